/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/disk_usage.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include "gauss/files/file_system.h"
#include "gauss/files/volumes.h"
#include "gauss/instance.h"
#include "gauss/programs/owner_call.h"

#define BYTES_MB (UINT64_C(1024) * 1024)
#define CHILD_MS 100

struct search {
	dev_t own; /* the device of the data directory */
	struct disk_usage *fullest;
};

/* Replaces *fullest and returns true if this file system is fuller. Space
 * reserved for root does not count as free. */
static bool
measure(const char *directory, struct disk_usage *fullest)
{
	struct statvfs st;
	uint64_t used, all;
	uint8_t percent;

	if (statvfs(directory, &st) != 0 || st.f_blocks <= st.f_bfree)
		return false;
	used = st.f_blocks - st.f_bfree;
	all = used + st.f_bavail;
	percent = (uint8_t)((used * 100 + all - 1) / all);
	if (percent <= fullest->percent)
		return false;
	*fullest = (struct disk_usage){ percent,
		(uint32_t)((uint64_t)st.f_bavail * st.f_frsize / BYTES_MB),
		"" };
	return true;
}

static void
measure_volume(const struct volume *volume, void *context)
{
	const struct search *search = context;
	char real[PATH_MAX];
	struct stat st;

	if (stat(volume->path, &st) == 0 && st.st_dev != search->own &&
	    measure(volume->path, search->fullest) &&
	    realpath(volume->path, real) != NULL)
		(void)file_system_find_listed(FILE_SYSTEM_MOUNTS, real,
		    search->fullest->mount, DISK_USAGE_MOUNT_MAX);
}

static void
measure_volumes(const struct instance *instance, const void *argument,
    struct moment deadline, void *ret_usage)
{
	struct stat st;

	(void)argument;
	(void)deadline;
	memset(ret_usage, 0, sizeof(struct disk_usage));
	if (stat(instance->datadir, &st) == 0)
		volumes_each(instance->datadir, measure_volume,
		    &(struct search){ st.st_dev, ret_usage });
}

/* A standby whose tablespace hangs can still take part in a failover, so its
 * observer must not hang with it. Without its WAL it cannot anyway. */
static void
note_risk(const struct volume *volume, void *needs_child)
{
	if (volume->is_link && strcmp(volume->name, "pg_xlog") != 0)
		*(bool *)needs_child = true;
}

void
disk_usage_observe(const struct instance *instance, struct moment deadline,
    struct disk_usage *ret_usage)
{
	static struct disk_usage last;
	bool needs_child = false;

	deadline =
	    moment_earlier(deadline, moment_after(moment_now(), CHILD_MS));
	volumes_each(instance->datadir, note_risk, &needs_child);
	if (!needs_child)
		measure_volumes(instance, NULL, deadline, &last);
	else if (owner_call(instance, measure_volumes, NULL, deadline,
		     ret_usage, sizeof(*ret_usage)))
		last = *ret_usage;
	*ret_usage = last;
	(void)measure(instance->datadir, ret_usage);
}
