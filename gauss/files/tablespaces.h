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

/* Reads pgxc_node_name from postgresql.conf. */
bool tablespaces_node_name(const struct instance *instance,
    char ret_name[TABLESPACE_NAME_MAX], struct why *why);

#endif
