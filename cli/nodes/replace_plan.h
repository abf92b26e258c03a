/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * replace_plan.h - plans the commands that replace a lost node with a new
 * machine.  Pure.
 */
#ifndef CLI_NODES_REPLACE_PLAN_H
#define CLI_NODES_REPLACE_PLAN_H

#include <stdbool.h>

#include "cli/json_read.h"
#include "cli/setup/import_plan.h"

struct why;

struct replace_wish {
	const char *old, *new; /* names of nodes */
	const char *addresses; /* of the new node, the database's first */
	unsigned nlinks;       /* in corosync.conf; 0 if unknown */
	bool is_removed; /* this node's corosync.conf no longer has the old one
			  */
};

struct replace_plan {
	/* The database's addresses.  They are equal if the new machine has the
	 * old one's. */
	char from[64], to[64];
	/* The nodes have the rules of local_access. The keepers then add the
	 * new address themselves, when the new node has these rules too. */
	bool is_filtered;
	/* Both as root on a remaining node, the second when the new machine is
	 * prepared. */
	struct import_plan here, last;
	/* Replaces "here" once that has changed corosync.conf. */
	struct import_plan rest;
};

/* Returns false and sets *why if the replacement is not possible. */
bool replace_plan_make(const struct json_value *database,
    const struct replace_wish *options, struct replace_plan *ret_plan,
    struct why *why);

/* Returns the first node without the new address in its configuration, or NULL
 * if all have it. */
const char *replace_plan_missing(
    const struct json_value *database, const char *to);

#endif
