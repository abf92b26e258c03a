/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cluster_steps.h - the steps that make a cluster of nodes, the same for
 * gaussha create, adopt and import.  Pure.
 */
#ifndef CLI_PLAN_CLUSTER_STEPS_H
#define CLI_PLAN_CLUSTER_STEPS_H

#include "cli/common/settings.h"
#include "cli/plan/import_plan.h"

#define CLUSTER_LINKS_MAX 4

struct cluster_node {
	char name[SETTINGS_VALUE_MAX];
	unsigned naddresses;
	char addresses[CLUSTER_LINKS_MAX][64]; /* one in each network */
};

/* Adds "pcs host auth". */
void cluster_steps_authorise(const struct cluster_node *nodes, unsigned nnodes,
    struct import_plan *plan);

/* Adds "pcs cluster setup" with the recommended settings. */
void cluster_steps_set_up(const char *cluster, const struct cluster_node *nodes,
    unsigned nnodes, struct import_plan *plan);

/* Adds the step by which a node joins the cluster, now and at boot. */
void cluster_steps_add(
    const struct cluster_node *node, struct import_plan *plan);

void cluster_steps_remove(
    const char *node, bool is_off, struct import_plan *plan);

/* Adds the steps that make all remaining nodes use this node's corosync.conf.
 * "pcs cluster node remove" cannot be repeated once it has changed that file.
 */
void cluster_steps_spread(struct import_plan *plan);

/* Adds the step that removes a node from Pacemaker's configuration. */
void cluster_steps_forget(const char *node, struct import_plan *plan);

#endif
