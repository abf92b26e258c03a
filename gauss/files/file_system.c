/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/file_system.h"

#include <errno.h>
#include <fcntl.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/vfs.h>

#include "lib/file.h"
#include "lib/text.h"

/* Reads the kernel's mount ID, which also distinguishes bind mounts. */
static bool
mount_id_of(int fd, long *ret_id)
{
	char text[512];
	const char *value;

	if (file_read(PATH_OF("/proc/self/fdinfo/%d", fd), text, sizeof(text)) <
	    0)
		return false;
	value = text_after(text, "mnt_id:");
	if (value == NULL) {
		errno = ENOTSUP;
		return false;
	}
	*ret_id = strtol(value, NULL, 10);
	return true;
}

static bool
mount_id(const char *path, long *ret_id)
{
	SCOPED_FD fd = open(path, O_PATH | O_DIRECTORY | O_CLOEXEC);

	return fd >= 0 && mount_id_of(fd, ret_id);
}

bool
file_system_is_mounted(int fd, int parent)
{
	long id, id_above;

	return mount_id_of(fd, &id) && mount_id_of(parent, &id_above) &&
	       id != id_above;
}

/* Returns true if the path is at or below a mount point other than "/". */
static bool
is_above(const char *mount, const char *path)
{
	const size_t n = strlen(mount);

	return n > 1 && n < PATH_MAX && text_starts(path, mount) &&
	       strchr("/", path[n]) != NULL;
}

bool
file_system_find_listed(
    const char *table, const char *path, char *ret_mount, size_t size)
{
	FILE *file = setmntent(table, "re");
	char line[2 * PATH_MAX];
	struct mntent entry;
	size_t longest = 1;

	snprintf(ret_mount, size, "/");
	if (file == NULL)
		return false;
	while (getmntent_r(file, &entry, line, sizeof(line)) != NULL)
		if (strlen(entry.mnt_dir) > longest &&
		    is_above(entry.mnt_dir, path))
			longest = (size_t)snprintf(
			    ret_mount, size, "%s", entry.mnt_dir);
	endmntent(file);
	return true;
}

static void
cut_last_name(char *path)
{
	char *slash = strrchr(path, '/');

	slash[slash == path ? 1 : 0] = '\0';
}

/* Finds the topmost parent directory of path that is on the same mount. */
static bool
find_mount(const char *path, char ret_mount[PATH_MAX])
{
	char above[PATH_MAX];
	long id, id_above;

	if (path[0] != '/' || strlen(path) >= PATH_MAX) {
		errno = EINVAL;
		return false;
	}
	/*
	 * On older kernels, such as RHEL 8's, /proc/self/fdinfo is readable
	 * only by root once the process has changed its user. Use the mount
	 * table then.
	 */
	if (!mount_id(path, &id))
		return errno == EACCES &&
		       file_system_find_listed(
			   FILE_SYSTEM_MOUNTS, path, ret_mount, PATH_MAX);
	strcpy(ret_mount, path);
	strcpy(above, path);
	while (above[1] != '\0') {
		cut_last_name(above);
		if (!mount_id(above, &id_above))
			return false;
		if (id_above != id)
			break;
		strcpy(ret_mount, above);
	}
	return true;
}

bool
file_system_find(const char *path, struct file_system *ret_file_system)
{
	struct file_system found = { .id = 0 };
	struct statfs fs;
	struct stat st;
	int id[2];

	if (!find_mount(path, found.mount) || stat(path, &st) != 0 ||
	    statfs(path, &fs) != 0)
		return false;
	memcpy(id, &fs.f_fsid, sizeof(id));
	found.id = (uint64_t)(uint32_t)id[0] << 32 | (uint32_t)id[1];
	found.device = st.st_dev;
	*ret_file_system = found;
	return true;
}

bool
file_system_is_same(const struct file_system *a, const struct file_system *b)
{
	if (strcmp(a->mount, b->mount) != 0)
		return false;
	return a->id != 0 || b->id != 0 ? a->id == b->id
					: a->device == b->device;
}

static bool
is_mounted(const char *mount)
{
	static struct file_system found;

	return file_system_find(mount, &found) &&
	       strcmp(found.mount, mount) == 0;
}

void
file_system_resolve(const char *path, char *ret_path, size_t size)
{
	char head[PATH_MAX], real[PATH_MAX] = "";
	char *slash;

	TEXT_COPY(head, path);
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
file_system_find_unmounted(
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
