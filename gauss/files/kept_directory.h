/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * kept_directory.h - renames data directories, to keep data that is replaced.
 * No server may run in them. kept_copy.h makes the result harmless.
 */
#ifndef GAUSS_FILES_KEPT_DIRECTORY_H
#define GAUSS_FILES_KEPT_DIRECTORY_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>

struct instance;
struct why;

#define KEPT_DIRECTORY_MAX (PATH_MAX + 32)

/* Returns "DIRECTORY.before-20260131-235959", for a restore at this time, in
 * UTC. */
void kept_directory_name(
    const char *directory, unsigned time_s, char ret_path[KEPT_DIRECTORY_MAX]);

/* Returns true for such a name. Pure, as is the next function. */
bool kept_directory_is_copy(const char *path);

/* Returns the length of DIRECTORY in such a name, or of any other path. */
size_t kept_directory_origin_length(const char *path);

/* Returns true if both paths have the same parent directory. Pure. */
bool kept_directory_is_beside(const char *a, const char *b);

/* Returns false and sets *why if renaming the directory would not move all of
 * the database: it is a mount point, or its WAL or a tablespace is elsewhere.
 * Also if the owner may not rename it. */
bool kept_directory_can_move(const struct instance *instance, struct why *why);

/* Returns false and sets *why if its WAL or a tablespace is elsewhere. */
bool kept_directory_is_whole(const struct instance *instance, struct why *why);

bool kept_directory_has_tablespaces(const struct instance *instance);

/* openGauss links a tablespace by an absolute path, even inside the data
 * directory. Corrects these links after the directory was renamed. */
bool kept_directory_relink(const struct instance *instance, struct why *why);

/* Renames the directory within its parent, with the owner's rights.
 * The change is on disk when this returns true. */
bool kept_directory_move(
    const struct instance *instance, const char *to, struct why *why);

/* The name of the node attribute that has the path of the node's kept data, or
 * that path after KEPT_DIRECTORY_NOT if the data was overwritten. */
#define KEPT_DIRECTORY_ATTRIBUTE "%.200s-kept"
#define KEPT_DIRECTORY_NOT       "not:"

#endif
