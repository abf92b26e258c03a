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

struct replace_options {
	const char *old, *new; /* names of nodes */
	/* The new node's addresses; the first is for the database. */
	const char *addresses;
	/* The links in corosync.conf, each of which needs an address; 0 if
	 * unknown. */
	unsigned nlinks;
	/* This node's corosync.conf no longer lists the old node. */
	bool is_removed;
};

struct replace_plan {
	/*
	 * The old and the new node's address for replication. They are equal if
	 * the new machine has the old one's address.
	 */
	char from[64], to[64];
	/*
	 * True if the nodes enforce the resource parameter "local_access" with
	 * the packet filter. The keepers then add the new address to the
	 * database's configuration themselves, once the new node has the
	 * filter's rules too.
	 */
	bool is_filtered;
	/*
	 * Commands for root on a remaining node: the plan "removal" removes the
	 * lost node, and the plan "last" adds the new machine once it is
	 * prepared.
	 */
	struct plan removal, last;
	/*
	 * The steps that run instead of the plan "removal" if pcs has already
	 * removed the node from corosync.conf.
	 */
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
