/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_replace.h - gaussha replace, which replaces a lost node with a new
 * machine.  The functions below plan its commands, and are pure.
 */
#ifndef CLI_NODES_COMMAND_REPLACE_H
#define CLI_NODES_COMMAND_REPLACE_H

#include <stdbool.h>

#include "cli/cluster/keeper_status.h"
#include "cli/setup/plan.h"

struct why;

struct replace_options {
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
	/* The nodes enforce local_access with the packet filter.  The keepers
	 * then add the new address themselves, once the new node has these
	 * rules too. */
	bool is_filtered;
	/* Commands for root on a remaining node: removal removes the lost node,
	 * and last adds the new machine once it is prepared. */
	struct plan removal, last;
	/* Runs instead of removal if that has already changed corosync.conf. */
	struct plan rest;
};

/* Returns false and sets *why if the replacement is not possible. */
bool replace_plan_make(const struct status_database *database,
    const struct replace_options *options, struct replace_plan *ret_plan,
    struct why *why);

/* Returns the first node without the new address in its configuration, or NULL
 * if all have it. */
const char *replace_plan_missing(
    const struct status_database *database, const char *to);

#endif
