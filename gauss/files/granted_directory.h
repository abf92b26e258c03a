/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * granted_directory.h - lists the owner's directories directly below /run and
 * /var/log, where only root can create one.
 *
 * The paths come from the server's settings, which the owner controls, and
 * another program of root may use a directory of that name. So root creates
 * only directories that belonged to the owner before, because an administrator
 * had created them. The list is a file in /var/lib/gaussha, with a line "UID
 * PATH" for each directory.
 */
#ifndef GAUSS_FILES_GRANTED_DIRECTORY_H
#define GAUSS_FILES_GRANTED_DIRECTORY_H

#include <stdbool.h>
#include <sys/types.h>

struct instance;

/* Adds the directory below /run or /var/log that contains this path, if it
 * exists and belongs to the owner. */
void granted_directory_learn(
    const struct instance *instance, const char *resource, const char *path);

/* Creates a directory again. Returns 0 or -errno, -EACCES if it is not on the
 * list. */
int granted_directory_restore(
    const struct instance *instance, const char *resource, const char *path);

/* Returns true for a directory directly below /run or /var/log. */
bool granted_directory_is_possible(const char *path);

/* Returns true if the text of the list has the directory. Pure; exported for
 * the tests. */
bool granted_directory_is_listed(const char *list, uid_t uid, const char *path);

#endif
