/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/plan/cluster_steps.h"

#include "cli/plan/import_step.h"

void
cluster_steps_authorise(
    const struct cluster_node *nodes, unsigned nnodes, struct import_plan *plan)
{
	import_step_begin(plan, "pcs host auth");
	for (unsigned i = 0; i < nnodes; i++) {
		import_step_word(plan, "%s", nodes[i].name);
		import_step_word(plan, "addr=%s", nodes[i].addresses[0]);
	}
}

void
cluster_steps_set_up(const char *cluster, const struct cluster_node *nodes,
    unsigned nnodes, struct import_plan *plan)
{
	import_step_begin(plan, "pcs cluster setup");
	import_step_word(plan, "%s", cluster);
	for (unsigned i = 0; i < nnodes; i++) {
		import_step_word(plan, "%s", nodes[i].name);
		for (unsigned a = 0; a < nodes[i].naddresses; a++)
			import_step_word(
			    plan, "addr=%s", nodes[i].addresses[a]);
	}
	import_step_add(plan, IMPORT_STEP_CLUSTER);
}

void
cluster_steps_add(const struct cluster_node *node, struct import_plan *plan)
{
	import_step_begin(plan, "pcs cluster node add");
	import_step_word(plan, "%s", node->name);
	for (unsigned a = 0; a < node->naddresses; a++)
		import_step_word(plan, "addr=%s", node->addresses[a]);
	import_step_add(plan, "--start --enable");
	import_step_last(plan)->awaited = "pcs to add the node";
}

/* After its timeout pcs continues even if the node has not stopped, so a node
 * that runs gets the time to stop its database. */
void
cluster_steps_remove(const char *node, bool is_off, struct import_plan *plan)
{
	import_step_begin(plan, "pcs");
	import_step_word(plan, "--request-timeout=%d", is_off ? 20 : 240);
	import_step_add(plan, "cluster node remove");
	import_step_word(plan, "%s", node);
	if (is_off)
		import_step_add(plan, "--skip-offline --force");
	import_step_last(plan)->awaited = "pcs to remove the node";
}

void
cluster_steps_spread(struct import_plan *plan)
{
	import_step_begin(plan, "pcs cluster sync corosync");
	import_step_last(plan)->why =
	    "Finish an interrupted removal on all remaining nodes";
	import_step_begin(plan, "pcs cluster reload corosync");
}

void
cluster_steps_forget(const char *node, struct import_plan *plan)
{
	import_step_begin(plan, "crm_node --force --remove");
	import_step_word(plan, "%s", node);
}
