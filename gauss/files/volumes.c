/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/volumes.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include "gauss/defect.h"
#include "gauss/files/file_system.h"
#include "gauss/instance.h"
#include "gauss/programs/owner_process.h"
#include "lib/file.h"
#include "lib/text.h"
#include "lib/why.h"

/*
 * The entries of a data directory that may lead to database files on another
 * file system. Links with other names are the administrator's own, for example
 * to backups.
 */
static const char *const parts[] = { "pg_xlog", "base", "global", "pg_clog",
	"pg_csnlog", "pg_multixact", "pg_twophase", "pg_replslot", "pg_llog",
	"pg_location", "undo" };

/*
 * Fills in *ret_volume for the entry `name` in the subdirectory `parent` of the
 * data directory. `parent` is "" or ends with a slash. Returns false if there
 * is no such entry.
 */
static bool
describe_volume(const char *datadir, const char *parent, const char *name,
    struct volume *ret_volume)
{
	char target[PATH_MAX];

	snprintf(
	    ret_volume->name, sizeof(ret_volume->name), "%s%s", parent, name);
	if (snprintf(ret_volume->path, PATH_MAX, "%s/%s%s", datadir, parent,
		name) >= PATH_MAX)
		return false;
	ret_volume->is_link = file_read_link(ret_volume->path, target);
	ret_volume->is_tablespace = strcmp(parent, "pg_tblspc/") == 0;
	if (!ret_volume->is_link)
		return errno == EINVAL;
	if (target[0] != '/')
		return snprintf(ret_volume->path, PATH_MAX, "%s/%s%s", datadir,
			   parent, target) < PATH_MAX;
	strcpy(ret_volume->path, target);
	return true;
}

/* Visits the links in "base" or "pg_tblspc" that the server uses: those that
 * are named by an OID, and pgsql_tmp. */
static void
each_link(const char *datadir, const char *parent,
    void (*visit)(const struct volume *volume, void *context), void *context)
{
	struct volume volume;

	DIRECTORY_EACH (entry, PATH_OF("%s/%s", datadir, parent))
		if (entry.type != DT_DIR &&
		    (entry.number >= 0 ||
			strcmp(entry.name, "pgsql_tmp") == 0) &&
		    describe_volume(datadir, parent, entry.name, &volume) &&
		    volume.is_link)
			visit(&volume, context);
}

void
volumes_each(const char *datadir,
    void (*visit)(const struct volume *volume, void *context), void *context)
{
	struct volume volume;

	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		if (describe_volume(datadir, "", parts[i], &volume))
			visit(&volume, context);
	if (describe_volume(datadir, "", "base", &volume) && !volume.is_link)
		each_link(datadir, "base/", visit, context);
	each_link(datadir, "pg_tblspc/", visit, context);
}

bool
volumes_find_unmounted(const char *datadir, const char *fstab, const char *path,
    char ret_mount[PATH_MAX])
{
	char real[2 * PATH_MAX], own[PATH_MAX];

	file_system_resolve(path, real, sizeof(real));
	return file_system_find_unmounted(fstab, real, ret_mount) &&
	       !(file_system_find_unmounted(fstab, datadir, own) &&
		   strcmp(own, ret_mount) == 0);
}

/* Returns what is wrong with the directory, or NULL. Even an empty tablespace
 * has a subdirectory PG_*, so its absence means that the data is missing. */
static const char *
find_absence(const struct volume *volume)
{
	SCOPED_LISTING entry = file_list(volume->path);

	if (entry.error == EACCES)
		return _("is closed to the database's user");
	if (entry.error == ENOENT || entry.error == ENOTDIR)
		return _("is missing");
	if (entry.error != 0 || !volume->is_tablespace)
		return NULL;
	while (file_list_next(&entry))
		if (text_starts(entry.name, "PG_") &&
		    strstr(entry.name, ".before-") == NULL)
			return NULL;
	return _("has no data");
}

struct volume_search {
	const char *datadir, *fstab;
	struct defect *defect;
};

static void
examine_volume(const struct volume *volume, void *context)
{
	const struct volume_search *search = context;
	const char *absence = find_absence(volume);
	char mount[PATH_MAX];
	bool is_unmounted = volumes_find_unmounted(
	    search->datadir, search->fstab, volume->path, mount);
	struct why why;

	if (absence == NULL && !is_unmounted)
		return;
	why_set(&why, "the %s %s (%s) %s",
	    volume->is_tablespace ? _("tablespace") : _("directory"),
	    volume->path, volume->name,
	    absence != NULL ? absence : _("is on the wrong disk"));
	if (is_unmounted)
		why_set(&why, "%s: %s is in %s, but is not mounted", why.text,
		    mount, search->fstab);
	decide_defect_add(search->defect,
	    absence != NULL ? DEFECT_DIRECTORY : DEFECT_START, why.text);
}

void
volumes_examine(const char *datadir, const char *fstab, struct defect *defect)
{
	struct volume_search search = { datadir, fstab, defect };

	volumes_each(datadir, examine_volume, &search);
}

#define BYTES_MB (UINT64_C(1024) * 1024)
#define CHILD_MS 100

struct usage_search {
	dev_t own; /* the device of the data directory */
	struct disk_usage *fullest;
};

bool
volumes_measure_disk(const char *directory, struct disk_usage *fullest)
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
	const struct usage_search *search = context;
	char real[PATH_MAX];
	struct stat st;

	if (stat(volume->path, &st) == 0 && st.st_dev != search->own &&
	    volumes_measure_disk(volume->path, search->fullest) &&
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
		    &(struct usage_search){ st.st_dev, ret_usage });
}

/*
 * Sets *needs_child for a volume that is a link. Such a volume is measured in a
 * child process: a standby whose tablespace hangs can still take part in a
 * failover, so the process that observes it must not hang too. pg_xlog needs no
 * child, because a standby whose WAL hangs cannot take part anyway.
 */
static void
note_risk(const struct volume *volume, void *needs_child)
{
	if (volume->is_link && strcmp(volume->name, "pg_xlog") != 0)
		*(bool *)needs_child = true;
}

void
volumes_observe_usage(const struct instance *instance, struct moment deadline,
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
	(void)volumes_measure_disk(instance->datadir, ret_usage);
}
