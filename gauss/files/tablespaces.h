/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tablespaces.h - the files of a data directory's tablespaces.
 *
 * pg_tblspc/OID is a link to the tablespace's location. A server uses only the
 * directory PG_9.2_DATE_NAME there, where NAME is its pgxc_node_name.
 */
#ifndef GAUSS_FILES_TABLESPACES_H
#define GAUSS_FILES_TABLESPACES_H

#include <limits.h>
#include <stdbool.h>

#include "gauss/files/outside_parts.h"

struct instance;
struct why;

struct tablespace {
	char link[PATH_MAX];     /* DATADIR/pg_tblspc/OID */
	char location[PATH_MAX]; /* its target; the link if it is a directory */
	bool is_outer; /* the location is outside the data directory */
};

/* Calls visit for each tablespace, with the owner's rights, until it returns
 * false. */
bool tablespaces_each(const struct instance *instance,
    bool (*visit)(
	const struct tablespace *tablespace, void *context, struct why *why),
    void *context, struct why *why);

/* Finds the directory of this node name in the location. */
bool tablespace_find_files(const struct tablespace *tablespace,
    const char *node_name, char ret_path[PATH_MAX]);

/* As tablespace_find_files(), but also finds a directory without a node name,
 * which any server uses. */
bool tablespace_find_used_files(const struct tablespace *tablespace,
    const char *node_name, char ret_path[PATH_MAX]);

/* Reads pgxc_node_name from postgresql.conf. */
bool tablespaces_node_name(const struct instance *instance,
    char ret_name[TABLESPACE_NAME_MAX], struct why *why);

/*
 * A database beside the node's own, such as a kept copy or a backup that is
 * recovered, has links to the same locations. It runs under a private node
 * name, so it never uses the files of the node's database there. That holds
 * even when it replays CREATE TABLESPACE, which empties the directory.
 */

/* Returns ret_name, the private node name, which is derived from the last
 * component of the path. Pure. */
const char *tablespaces_private_name(
    const char *directory, char ret_name[TABLESPACE_NAME_MAX]);

/* Returns true if any tablespace has files under this name. */
bool tablespaces_have_name(const struct instance *instance, const char *name);

/* Moves the files of each tablespace to another node name. Skips a tablespace
 * that has files under the new name already, so the call can be repeated. */
bool tablespaces_rename(const struct instance *instance, const char *from,
    const char *to, struct why *why);

/* Moves the files of each tablespace inside the data directory to this node
 * name, whichever name they have. */
bool tablespaces_adopt_inner(
    const struct instance *instance, const char *name, struct why *why);

/* Where a tablespace has files under private_name, renames its directory for
 * name to PATH.before-TIME. No database may be using that directory. */
bool tablespaces_make_way(const struct instance *instance,
    const char *private_name, const char *name, struct why *why);

/* Deletes the instance's tablespace files under its private node name. */
bool tablespaces_remove_private(
    const struct instance *instance, struct why *why);

/* The steps of the functions above, for a caller with the owner's rights. */

/* Moves the directory PG_9.2_DATE_NAME at path into location, with name as its
 * new NAME. */
bool tablespace_move_files(
    const char *path, const char *location, const char *name, struct why *why);

/* Renames the path to PATH.before-TIME. */
bool tablespace_set_aside(const char *path, struct why *why);

/* Finds the directory of the preferred node name, or else the location's only
 * directory with a node name. */
bool tablespace_find_any_files(const struct tablespace *tablespace,
    const char *preferred, char ret_path[PATH_MAX]);

#endif
