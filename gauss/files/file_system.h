/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * file_system.h - identifies the file system of a directory, to detect later
 * whether the same one is mounted.
 *
 * The mount point of a file system that is not mounted looks like an empty
 * directory.
 */
#ifndef GAUSS_FILES_FILE_SYSTEM_H
#define GAUSS_FILES_FILE_SYSTEM_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define FILE_SYSTEM_MOUNTS "/proc/self/mounts"

struct file_system {
	char mount[PATH_MAX]; /* its mount point */
	/* The file system's id from statfs(2); 0 if it has none. */
	uint64_t id;
	uint64_t device; /* device number; may change at a reboot */
};

/* path must be without symbolic links. Returns false and sets errno on
 * failure. */
bool file_system_find(const char *path, struct file_system *ret_file_system);

/*
 * Finds the mount point of path in a table such as FILE_SYSTEM_MOUNTS, without
 * accessing a file system that may hang. The result is "/" if no entry matches.
 * Returns false if the table cannot be read.
 */
bool file_system_find_listed(
    const char *table, const char *path, char *ret_mount, size_t size);

/* Returns true if the directory fd is on another mount than its parent, and so
 * the root of that mount. */
bool file_system_is_mounted(int fd, int parent);

/* Returns true if mount point and file system are the same. */
bool file_system_is_same(
    const struct file_system *a, const struct file_system *b);

/*
 * file_system_find_unmounted() finds a file system that should contain a
 * directory according to /etc/fstab, but is not mounted.
 */

#define UNMOUNTED_FSTAB "/etc/fstab"

/* Resolves the symbolic links in the part of the path that exists. The result
 * is empty if it does not fit. */
void file_system_resolve(const char *path, char *ret_path, size_t size);

/*
 * Returns true and sets ret_mount if fstab lists a file system above
 * `directory` that is not mounted. The directory need not exist, but its path
 * must have no symbolic links.
 */
bool file_system_find_unmounted(
    const char *fstab, const char *directory, char ret_mount[PATH_MAX]);

#endif
