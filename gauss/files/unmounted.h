/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * unmounted.h - finds a file system that /etc/fstab mounts above a directory,
 * and that is not mounted.
 */
#ifndef GAUSS_FILES_UNMOUNTED_H
#define GAUSS_FILES_UNMOUNTED_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>

#define UNMOUNTED_FSTAB "/etc/fstab"

/* Resolves the symbolic links in the part of the path that exists. The result
 * is empty if it does not fit. */
void unmounted_resolve(const char *path, char *ret_path, size_t size);

/* directory must be without symbolic links, and need not exist. Returns false
 * if all file systems above it are mounted. */
bool unmounted_find(
    const char *fstab, const char *directory, char ret_mount[PATH_MAX]);

#endif
