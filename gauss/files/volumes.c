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
#include "lib/text.h"
#include "lib/why.h"

/*
 * The entries of a data directory that may lead to database files on another
 * file system. Links with other names are the administrator's own, for example
 * to backups. A name with a slash stands for the links in that directory.
 */
static const char *const parts[] = { "pg_xlog", "base", "global", "pg_clog",
	"pg_csnlog", "pg_multixact", "pg_twophase", "pg_replslot", "pg_llog",
	"pg_location", "undo", "base/", "pg_tblspc/", NULL };

/*
 * Fills in *volume for the entry `name` in the subdirectory `parent` of the
 * data directory. `parent` is "" or ends with a slash. Returns false if there
 * is no such entry.
 */
static bool
describe_volume(const char *parent, const char *name, struct volume *volume)
{
	const char *datadir = volume->datadir;
	char target[PATH_MAX];

	snprintf(volume->name, sizeof(volume->name), "%s%s", parent, name);
	if (snprintf(volume->path, PATH_MAX, "%s/%s%s", datadir, parent,
		name) >= PATH_MAX)
		return false;
	volume->is_link = file_read_link(volume->path, target);
	volume->is_tablespace = strcmp(parent, "pg_tblspc/") == 0;
	if (!volume->is_link)
		return errno == EINVAL;
	if (target[0] != '/')
		return snprintf(volume->path, PATH_MAX, "%s/%s%s", datadir,
			   parent, target) < PATH_MAX;
	strcpy(volume->path, target);
	return true;
}

/* Finds the next link that the server uses: one that is named by an OID, or
 * pgsql_tmp. */
static bool
next_link(struct volume *volume)
{
	struct file_listing *entry = &volume->links;

	while (entry->fd >= 0 && file_list_next(entry))
		if (entry->type != DT_DIR &&
		    (entry->number >= 0 ||
			strcmp(entry->name, "pgsql_tmp") == 0) &&
		    describe_volume(
			parts[volume->nparts - 1], entry->name, volume) &&
		    volume->is_link)
			return true;
	file_list_end(entry);
	return false;
}

bool
volumes_next(struct volume *volume)
{
	while (!next_link(volume)) {
		const char *part = parts[volume->nparts];

		if (part == NULL)
			return false;
		volume->nparts++;
		if (strchr(part, '/') == NULL) {
			if (describe_volume("", part, volume))
				return true;
		} else if (strcmp(part, "base/") != 0 ||
			   (describe_volume("", "base", volume) &&
			       !volume->is_link)) {
			volume->links =
			    file_list(PATH_OF("%s/%s", volume->datadir, part));
		}
	}
	return true;
}

void
volumes_end(struct volume *volume)
{
	file_list_end(&volume->links);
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

void
volumes_examine(const char *datadir, const char *fstab, struct defect *defect)
{
	VOLUMES_EACH (volume, datadir) {
		const char *absence = find_absence(&volume);
		char mount[PATH_MAX];
		bool is_unmounted =
		    volumes_find_unmounted(datadir, fstab, volume.path, mount);
		struct why why;

		if (absence == NULL && !is_unmounted)
			continue;
		why_set(&why, "the %s %s (%s) %s",
		    volume.is_tablespace ? _("tablespace") : _("directory"),
		    volume.path, volume.name,
		    absence != NULL ? absence : _("is on the wrong disk"));
		if (is_unmounted)
			why_set(&why, "%s: %s is in %s, but is not mounted",
			    why.text, mount, fstab);
		decide_defect_add(defect,
		    absence != NULL ? DEFECT_DIRECTORY : DEFECT_START,
		    why.text);
	}
}

#define BYTES_MB (UINT64_C(1024) * 1024)
#define CHILD_MS 100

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
measure_volumes(const struct instance *instance, const void *argument,
    struct moment deadline, void *ret_usage)
{
	struct disk_usage *fullest = ret_usage;
	char real[PATH_MAX];
	struct stat own, st;

	(void)argument;
	(void)deadline;
	memset(fullest, 0, sizeof(*fullest));
	if (stat(instance->datadir, &own) != 0)
		return;
	VOLUMES_EACH (volume, instance->datadir)
		if (stat(volume.path, &st) == 0 && st.st_dev != own.st_dev &&
		    volumes_measure_disk(volume.path, fullest) &&
		    realpath(volume.path, real) != NULL)
			(void)file_system_find_listed(FILE_SYSTEM_MOUNTS, real,
			    fullest->mount, DISK_USAGE_MOUNT_MAX);
}

void
volumes_observe_usage(const struct instance *instance, struct moment deadline,
    struct disk_usage *ret_usage)
{
	static struct disk_usage last;
	bool needs_child = false;

	deadline = moment_within(deadline, CHILD_MS);
	/*
	 * A link is measured in a child process: a standby whose tablespace
	 * hangs can still take part in a failover, so the process that observes
	 * it must not hang too. pg_xlog needs no child, because a standby whose
	 * WAL hangs cannot take part anyway.
	 */
	VOLUMES_EACH (volume, instance->datadir)
		needs_child |=
		    volume.is_link && strcmp(volume.name, "pg_xlog") != 0;
	if (!needs_child)
		measure_volumes(instance, NULL, deadline, &last);
	else if (owner_call(instance, measure_volumes, NULL, deadline,
		     ret_usage, sizeof(*ret_usage)))
		last = *ret_usage;
	*ret_usage = last;
	(void)volumes_measure_disk(instance->datadir, ret_usage);
}
