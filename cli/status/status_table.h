/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * status_table.h - prints the keeper's status for people: for each database a
 * heading, a table of its nodes, and whether a failover would succeed.
 */
#ifndef CLI_STATUS_STATUS_TABLE_H
#define CLI_STATUS_STATUS_TABLE_H

#include <stdio.h>

#include "cli/cluster/keeper_status.h"

struct cib;
struct table_layout;

struct status_options {
	/* Names of nodes, separated by blanks, on which Pacemaker runs nothing.
	 */
	const char *in_standby;
	bool in_color;
	/* With colours, differences from this status are marked.  May be NULL.
	 */
	const struct keeper_status *before;
	/* Adds the address, and uses plainer words.  Other output must not
	 * change, because scripts read it. */
	bool is_terminal;
	const struct cib *cib;       /* has the virtual IPs; may be NULL */
	struct table_layout *layout; /* NULL: the columns fit their texts */
	/* Returns further lines about a database; may be NULL. */
	const char *(*find_differences)(const struct keeper_status *status,
	    const struct status_database *database);
};

/* Returns a layout with room for the states of a failover. */
struct table_layout status_table_layout(void);

void status_table_print(const struct keeper_status *status,
    const struct status_options *options, FILE *out);

#endif
