/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/unmounted.h"

#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/files/file_system.h"

static bool
is_above(const char *mount, const char *directory)
{
	size_t n = strlen(mount);

	return n > 1 && n < PATH_MAX && strncmp(mount, directory, n) == 0 &&
	       strchr("/", directory[n]) != NULL;
}

static bool
is_mounted(const char *mount)
{
	static struct file_system found;

	return file_system_find(mount, &found) &&
	       strcmp(found.mount, mount) == 0;
}

void
unmounted_resolve(const char *path, char *ret_path, size_t size)
{
	char head[PATH_MAX], real[PATH_MAX] = "";
	char *slash;

	snprintf(head, sizeof(head), "%s", path);
	while (realpath(head, real) == NULL) {
		real[0] = '\0';
		slash = strrchr(head, '/');
		if (slash == NULL)
			break;
		*slash = '\0';
	}
	if ((size_t)snprintf(
		ret_path, size, "%s%s", real, path + strlen(head)) >= size)
		ret_path[0] = '\0';
}

bool
unmounted_find(
    const char *fstab, const char *directory, char ret_mount[PATH_MAX])
{
	FILE *file = setmntent(fstab, "re");
	struct mntent *entry;
	bool is_found = false;

	while (file != NULL && !is_found && (entry = getmntent(file)) != NULL) {
		for (size_t n = strlen(entry->mnt_dir);
		     n > 1 && entry->mnt_dir[n - 1] == '/'; n--)
			entry->mnt_dir[n - 1] = '\0';
		is_found = is_above(entry->mnt_dir, directory) &&
			   !is_mounted(entry->mnt_dir);
		if (is_found)
			strcpy(ret_mount, entry->mnt_dir);
	}
	if (file != NULL)
		endmntent(file);
	return is_found;
}
