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
	char link[PATH_MAX]; /* DATADIR/pg_tblspc/OID */
	/* The link's target, or `link` itself if that is a plain directory. */
	char location[PATH_MAX];
	bool is_outer; /* the location is outside the data directory */
};

/* Calls visit for each tablespace, with the owner's rights, until it returns
 * false. */
bool tablespaces_each(const struct instance *instance,
    bool (*visit)(
	const struct tablespace *tablespace, void *context, struct why *why),
    void *context, struct why *why);

/*
 * Finds the directory PG_9.2_DATE_NAME in the tablespace's location whose NAME
 * is node_name.
 */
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
 * A second database on the node, such as a kept copy or a backup that is being
 * recovered, has links to the same tablespace locations as the node's database.
 * It therefore runs with a pgxc_node_name of its own, its "private node name",
 * and never uses the other database's files. That holds even when it replays
 * CREATE TABLESPACE, which empties its directory in the location.
 */

/* Returns ret_name, the private node name, which is derived from the last
 * component of the path. Pure. */
const char *tablespaces_private_name(
    const char *directory, char ret_name[TABLESPACE_NAME_MAX]);

/* Returns true if any tablespace has files under this pgxc_node_name. */
bool tablespaces_have_name(const struct instance *instance, const char *name);

/* Moves the files of each tablespace to another node name. Skips a tablespace
 * that has files under the new name already, so the call can be repeated. */
bool tablespaces_rename(const struct instance *instance, const char *from,
    const char *to, struct why *why);

/*
 * Renames the files of each tablespace inside the data directory to the
 * pgxc_node_name `name`, whichever node name they have now.
 */
bool tablespaces_adopt_inner(
    const struct instance *instance, const char *name, struct why *why);

/*
 * Prepares to rename tablespace files from the pgxc_node_name `private_name` to
 * `name`. In each tablespace that has files under `private_name`, the existing
 * directory for `name` is renamed to PATH.before-TIME. No database may be using
 * that directory.
 */
bool tablespaces_make_way(const struct instance *instance,
    const char *private_name, const char *name, struct why *why);

/*
 * Deletes the tablespace files that this instance has stored under the
 * pgxc_node_name from tablespaces_private_name().
 */
bool tablespaces_remove_private(
    const struct instance *instance, struct why *why);

/*
 * The functions below work on a single tablespace. The caller must have
 * switched to the owner's rights.
 */

/* Moves the directory PG_9.2_DATE_NAME at path into location, with name as its
 * new NAME. */
bool tablespace_move_files(
    const char *path, const char *location, const char *name, struct why *why);

/* Renames the path to PATH.before-TIME. */
bool tablespace_set_aside(const char *path, struct why *why);

/*
 * Finds the tablespace's directory for the pgxc_node_name `preferred`. If there
 * is none, but exactly one for another node name, finds that one.
 */
bool tablespace_find_any_files(const struct tablespace *tablespace,
    const char *preferred, char ret_path[PATH_MAX]);

#endif
