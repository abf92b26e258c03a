/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_mirror.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <glob.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/restore/restore_observe.h"
#include "gauss/files/small_file.h"
#include "gauss/owner.h"
#include "lib/own_files.h"
#include "lib/tree.h"

#define CONTROL "backup.control"
#define MATCH   (FNM_PATHNAME | FNM_PERIOD)

static char control[256 * 1024];

/* Paths in the catalog that gs_probackup may write, and does not need. */
static bool
is_left_out(const char *path)
{
	return strcmp(path, "/log") == 0 ||
	       fnmatch("/backups/*/*/*.pid", path, MATCH) == 0 ||
	       fnmatch("/backups/*/*/*.tmp", path, MATCH) == 0;
}

/* A backup whose control file is unreadable stays so in the mirror. */
static int
copy_control(const char *from, const char *to)
{
	const ssize_t n =
	    small_file_read(from, CONTROL, control, sizeof(control));

	return n < 0 ? 0 : small_file_write(to, CONTROL, control, (size_t)n);
}

static int mirror_directory(
    const struct backup_place *place, const char *mirror, const char *below);

static int
mirror_entry(
    const struct backup_place *place, const char *mirror, const char *path)
{
	char from[PATH_MAX], to[PATH_MAX];
	const char *instance = place->backups + strlen(place->catalog);
	const size_t n = strlen(instance);
	struct stat st;

	snprintf(from, sizeof(from), "%s%s", place->catalog, path);
	snprintf(to, sizeof(to), "%s%s", mirror, path);
	if (fnmatch("/backups/*/*/" CONTROL, path, MATCH) == 0)
		return copy_control(dirname(from), dirname(to));
	if (strcmp(path, "/backups") == 0 || strcmp(path, instance) == 0 ||
	    (strncmp(path, instance, n) == 0 &&
		fnmatch("/*", path + n, MATCH) == 0 && stat(from, &st) == 0 &&
		S_ISDIR(st.st_mode)))
		return mkdir(to, 0700) != 0
			   ? -errno
			   : mirror_directory(place, mirror, path);
	return is_left_out(path) || symlink(from, to) == 0 ? 0 : -errno;
}

/* If a directory cannot be read, gs_probackup reports what it lacks. */
static int
mirror_directory(
    const struct backup_place *place, const char *mirror, const char *below)
{
	const struct dirent *entry;
	char path[PATH_MAX / 2];
	int error = 0;
	DIR *entries;

	snprintf(path, sizeof(path), "%s%s", place->catalog, below);
	entries = opendir(path);
	if (entries == NULL)
		return 0;
	while (error == 0 && (entry = readdir(entries)) != NULL) {
		snprintf(path, sizeof(path), "%s/%s", below, entry->d_name);
		if (strcmp(entry->d_name, ".") != 0 &&
		    strcmp(entry->d_name, "..") != 0)
			error = mirror_entry(place, mirror, path);
	}
	closedir(entries);
	return error;
}

bool
restore_mirror_make(
    const struct restore *restore, char ret_path[PATH_MAX], struct why *why)
{
	const struct instance *owner = &restore->present;
	int error = own_directory_make(OWN_DIRECTORY_RUN);
	struct owner_euid saved;

	snprintf(ret_path, PATH_MAX, OWN_DIRECTORY_RUN "/%s.%s-catalog",
	    restore->resource.name,
	    restore->order.is_trial ? "trial" : "restore");
	if (error == 0)
		error = tree_remove(ret_path);
	if (error == 0)
		error = owner_directory_make_as_root(
		    ret_path, owner->uid, owner->gid);
	if (error == 0 && !owner_euid_switch(owner, &saved))
		error = -errno;
	else if (error == 0) {
		error = mirror_directory(&restore->source.place, ret_path, "");
		owner_euid_restore(&saved);
	}
	return error == 0 || why_fail(why, "%.300s cannot be created: %s",
				 ret_path, strerror(-error));
}

bool
restore_mirror_pass_on_damage(const struct restore *restore, const char *path)
{
	char pattern[PATH_MAX + 16], real[2 * PATH_MAX];
	struct owner_euid saved;
	glob_t found = { 0 };
	bool is_noted = false;

	if (!owner_euid_switch(&restore->present, &saved))
		return false;
	snprintf(pattern, sizeof(pattern), "%s/backups/*/*/", path);
	(void)glob(pattern, 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *backup = found.gl_pathv[i];
		const ssize_t n =
		    small_file_read(backup, CONTROL, control, sizeof(control));

		snprintf(real, sizeof(real), "%s%s",
		    restore->source.place.catalog, backup + strlen(path));
		if (n > 0 && (strstr(control, "\nstatus = CORRUPT") != NULL ||
				 strstr(control, "\nstatus = ORPHAN") != NULL))
			is_noted |= small_file_write(
					real, CONTROL, control, (size_t)n) == 0;
	}
	globfree(&found);
	owner_euid_restore(&saved);
	return is_noted;
}
