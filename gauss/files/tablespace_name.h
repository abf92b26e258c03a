/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tablespace_name.h - under which pgxc_node_name a server's tablespaces are
 * stored.
 *
 * openGauss keeps their files in pg_tblspc/OID/PG_9.2_DATE_NAME, and looks only
 * under its own name. A build copies them under the name of its source.
 */
#ifndef GAUSS_FILES_TABLESPACE_NAME_H
#define GAUSS_FILES_TABLESPACE_NAME_H

#include <stdbool.h>

#define TABLESPACE_NAME_SETTING "pgxc_node_name"
#define TABLESPACE_NAME_MAX     64

struct tablespace_name {
	bool has_tablespaces;
	/* Under which a tablespace has files, although it has none under the
	 * name that was asked for; "" if there is no such tablespace. */
	char other[TABLESPACE_NAME_MAX];
};

struct tablespace_name tablespace_name_find(
    const char *datadir, const char *name);

/* Returns true if the text is safe in a path, a setting and a message. */
bool tablespace_name_is_valid(const char *text);

#endif
