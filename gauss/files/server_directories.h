/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_directories.h - creates directories outside of the data directory that
 * a server needs to start.
 *
 * /run is empty after a boot, and cleanup jobs remove old files from /tmp and
 * /var/log. The server itself creates at most the last component of such a
 * path.
 */
#ifndef GAUSS_FILES_SERVER_DIRECTORIES_H
#define GAUSS_FILES_SERVER_DIRECTORIES_H

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

struct instance;
struct why;

/*
 * Only root can create a directory directly below /run or /var/log.
 *
 * The paths come from the server's settings, which the owner controls, and
 * another program of root may use a directory of that name. So root creates
 * such a directory only if it is "granted": it belonged to the owner before,
 * because an administrator had created it. The granted directories are listed
 * in a file in /var/lib/gaussha, with a line "UID PATH" for each.
 */

/*
 * Returns true if root may create the directory `path` for the user uid. `list`
 * is the text of the file that has a line "UID PATH" for each such directory.
 * Pure; exported for the tests.
 */
bool server_directory_is_granted(const char *list, uid_t uid, const char *path);

#define SERVER_DIRECTORIES_MAX 5

struct server_directory {
	/* setting in postgresql.conf, or environment variable */
	const char *setting;
	char path[PATH_MAX];
};

/* Finds directories that are configured but do not exist. Returns their
 * number. */
unsigned server_directories_missing(const struct instance *instance,
    struct server_directory ret_missing[SERVER_DIRECTORIES_MAX]);

/* Returns false and sets *why if the server could neither write to a configured
 * directory nor get it created. The real user must be the owner. */
bool server_directories_are_usable(
    const struct instance *instance, struct why *why);

/* Call this while the server runs: records the directories that root may create
 * again after a reboot. */
void server_directories_learn(
    const struct instance *instance, const char *resource);

/*
 * Creates the directory for the database's owner, with mode 0700. Root creates
 * a component of the path that the owner may not create, but only if
 * server_directories_learn() has recorded it.
 */
bool server_directories_make(const struct instance *instance,
    const char *resource, struct server_directory *directory, struct why *why);

#endif
