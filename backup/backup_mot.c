/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_mot.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/files/small_file.h"
#include "lib/why.h"

#define NO_CHECKPOINT UINT64_MAX

/*
 * Returns true if the backup has all files of MOT's checkpoint with this id. An
 * empty file in the backup shows that the original vanished during the copy,
 * because gs_probackup stores nothing for a file that really is empty. ID.map
 * must exist, because MOT writes it after the tables.
 */
static bool
has_checkpoint(const char *directory, uint64_t id)
{
	char path[PATH_MAX], map[32];
	const struct dirent *entry;
	bool has_map = false, has_empty = false;
	struct stat st;
	DIR *files;

	snprintf(
	    path, sizeof(path), "%s/database/chkpt_%" PRIu64, directory, id);
	snprintf(map, sizeof(map), "%" PRIu64 ".map", id);
	files = opendir(path);
	if (files == NULL)
		return false;
	while ((entry = readdir(files)) != NULL) {
		has_map |= strcmp(entry->d_name, map) == 0;
		has_empty |=
		    fstatat(dirfd(files), entry->d_name, &st, 0) != 0 ||
		    (S_ISREG(st.st_mode) && st.st_size == 0);
	}
	closedir(files);
	return has_map && !has_empty;
}

bool
backup_mot_is_whole(const char *directory, struct why *why)
{
	char head[sizeof(uint64_t) + 1];
	const ssize_t n = small_file_read_head(
	    directory, "database/mot.ctrl", head, sizeof(head));
	uint64_t id = NO_CHECKPOINT;

	if (n < 0 && n != -ENOENT)
		return why_fail(why,
		    "%.300s/database/mot.ctrl cannot be read: %s", directory,
		    strerror((int)-n));
	if (n == sizeof(id))
		memcpy(&id, head, sizeof(id));
	return id == NO_CHECKPOINT || has_checkpoint(directory, id) ||
	       why_fail(why,
		   "a checkpoint has replaced the files of the MOT tables while they were copied: raise checkpoint_timeout above the duration of a backup");
}
