/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * roots_directory.h - the only place where root gives a directory to the
 * database's user.
 *
 * The path must be one that root has chosen. Both functions return 0 or -errno,
 * and -EPERM if another user could have changed where it leads.
 */
#ifndef GAUSS_FILES_ROOTS_DIRECTORY_H
#define GAUSS_FILES_ROOTS_DIRECTORY_H

#include <sys/types.h>

/* Creates the directory with mode 0700, if only root can change its parent.
 * Returns -EEXIST if the name exists. */
int roots_directory_make(const char *path, uid_t uid, gid_t gid);

/* Gives away an empty directory of root, with mode 0700. It must be a mount
 * point or have a parent that only root can change, because a user can rename
 * any other directory within a directory of his own. */
int roots_directory_give(const char *path, uid_t uid, gid_t gid);

#endif
