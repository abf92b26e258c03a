/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * owner_directory.h - creates the data directory for its owner.
 */
#ifndef GAUSS_FILES_OWNER_DIRECTORY_H
#define GAUSS_FILES_OWNER_DIRECTORY_H

#include <sys/types.h>

struct instance;

/*
 * This module is the only place where root gives a directory
 * to the database's user.
 *
 * For that, the path must be one that root chose. The result is 0 or -errno,
 * and -EPERM if another user could have changed where it leads.
 */

/* Creates the directory with mode 0700, if only root can change its parent.
 * Returns -EEXIST if the name exists. */
int owner_directory_make_as_root(const char *path, uid_t uid, gid_t gid);

/*
 * Creates the directory with mode 0700, or accepts the owner's. Returns 0 or
 * -errno.
 *
 * directory is where the data was, which the owner may have chosen: it is used
 * with his rights only. If they do not suffice, root acts on datadir, the
 * resource's parameter, within the limits above.
 */
int owner_directory_make(
    const struct instance *owner, const char *datadir, const char *directory);

/* The same with the owner's rights alone. */
int owner_directory_make_own(const struct instance *owner, const char *path);

#endif
