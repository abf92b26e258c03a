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

struct instance;
struct why;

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

/* Call this while the server runs: lists the directories that root may create
 * again after a reboot (granted_directory.h). */
void server_directories_learn(
    const struct instance *instance, const char *resource);

/*
 * Creates the directory for the owner, with mode 0700. A component that the
 * owner may not create is created only if it is on the list of
 * granted_directory.h.
 */
bool server_directories_make(const struct instance *instance,
    const char *resource, struct server_directory *directory, struct why *why);

#endif
