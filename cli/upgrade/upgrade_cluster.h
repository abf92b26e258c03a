/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upgrade_cluster.h - collects the facts for an upgrade from Pacemaker, the
 * keeper and all nodes, and sends tasks to the nodes.
 */
#ifndef CLI_UPGRADE_UPGRADE_CLUSTER_H
#define CLI_UPGRADE_UPGRADE_CLUSTER_H

#include <stdio.h>

#include "cli/cluster/cib.h"
#include "cli/remote/remote.h"
#include "cli/upgrade/decide_upgrade.h"

/* This structure is too large for the stack.  It starts as all zeros. */
struct upgrade_cluster {
	struct cib_database resource;
	struct remote_nodes nodes;
	struct upgrade_facts facts;
};

/*
 * Collects the facts for upgrading this database, or the only one if database
 * is "".
 */
bool upgrade_cluster_observe(
    const char *database, struct upgrade_cluster *cluster, struct why *why);

/*
 * Runs a task of upgrade_node.h on the given node. If node is NULL, runs it on
 * all nodes whose server answers.
 */
bool upgrade_cluster_run(struct upgrade_cluster *cluster,
    const struct upgrade_node *node, const char *task,
    struct upgrade_state state, struct why *why);

/* Prints each node's release. */
void upgrade_cluster_print(const struct upgrade_cluster *cluster, FILE *out);

/* For gaussha status: describes the upgrade of this database, if there is one.
 */
void upgrade_cluster_print_status(
    const struct cib *cib, const char *database, FILE *out);

#endif
