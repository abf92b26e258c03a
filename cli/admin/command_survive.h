/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_survive.h - gaussha survive, which reduces a cluster that has lost
 * its majority to the remaining nodes.
 */
#ifndef CLI_ADMIN_COMMAND_SURVIVE_H
#define CLI_ADMIN_COMMAND_SURVIVE_H

#include <stdbool.h>
#include <stddef.h>

#include "cli/cluster/corosync_settings.h"
#include "cli/setup/import_plan.h"

struct status_database;
struct status_node;

/*
 * A node in the plan of gaussha survive: a remaining one (is_here), or a lost
 * one.
 */

struct survive_node {
	char name[SETTINGS_NAME_MAX];
	unsigned naddresses;
	/* The node's addresses. The strings belong to a struct settings. */
	const char *addresses[SETTINGS_LINKS_MAX];
	bool is_here;
};

struct survive_plan {
	unsigned nnodes;
	struct survive_node nodes[SETTINGS_NODES_MAX];
	/* The lost nodes, ending with NULL, and those of them that
	 * corosync.conf still lists. */
	const char *lost_names[SETTINGS_NODES_MAX + 1],
	    *listed_names[SETTINGS_NODES_MAX];
	unsigned nlost, nlisted;
	/* Names of the lost and remaining nodes: "n1 and n3". */
	struct why lost, left;
	/*
	 * Only one node remains. After the plan's first step, that node must
	 * remove the lost nodes from its own corosync.conf.
	 */
	bool is_alone;
	bool is_reduced; /* Corosync runs without the lost nodes already */
	struct plan steps;
};

struct survive_facts {
	const struct settings *running; /* corosync's nodelist and members */
	const struct settings *file;    /* corosync.conf */
	const char *resource;           /* name of the database's resource */
	/*
	 * The names of the lost nodes that an interrupted gaussha survive has
	 * saved in its file.
	 */
	const char *unfinished;
};

/* Returns false and sets *why if no node is lost. */
bool survive_plan_make(const struct survive_facts *facts,
    struct survive_plan *ret_plan, struct why *why);

/* Returns the node whose promotion must be forced now, or NULL. */
const struct status_node *survive_find_forced(
    const struct status_database *database, const struct survive_plan *plan);

#endif
