/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/cluster_steps.h"

#include <stdio.h>
#include <string.h>

#include "cli/setup/plan.h"
#include "fencing/tolerance.h"

#define HARDWARE_TOLERANCE_S 2
#define VIRTUAL_TOLERANCE_S  5

unsigned
cluster_steps_tolerance_s(const struct cluster_tolerance *tolerance)
{
	if (tolerance->option_s != 0)
		return tolerance->option_s;
	if (tolerance->has_cluster)
		return tolerance->present_s;
	return tolerance->is_virtual ? VIRTUAL_TOLERANCE_S
				     : HARDWARE_TOLERANCE_S;
}

const char *
cluster_steps_origin(const struct cluster_tolerance *tolerance)
{
	if (tolerance->option_s != 0)
		return "as --tolerate says";
	return tolerance->is_virtual
		   ? "the default in a virtual machine (--tolerate)"
		   : "the default on hardware (--tolerate)";
}

void
cluster_steps_totem(unsigned tolerance_s, struct import_plan *plan)
{
	struct tolerance_timers timers = tolerance_timers(tolerance_s);

	import_step_word(plan, "totem");
	import_step_word(plan, "token=%u", timers.token_ms);
	import_step_word(plan, "token_coefficient=0");
	import_step_word(
	    plan, "token_retransmits_before_loss_const=%u", timers.retransmits);
	import_step_word(plan, "consensus=%u", timers.consensus_ms);
}

void
cluster_steps_tolerate(unsigned tolerance_s, struct import_plan *plan)
{
	if (plan->nsteps > 0 &&
	    import_step_last(plan)->await == IMPORT_AWAIT_NOTHING)
		import_step_last(plan)->await = IMPORT_AWAIT_PRIMARY;
	import_step_begin(plan, "gaussha tolerate");
	import_step_word(plan, "%u", tolerance_s);
	import_step_add(plan, "--apply --yes");
	import_step_last(plan)->why =
	    "Fit the cluster's timeouts, wal_sender_timeout and wal_receiver_timeout to the tolerance";
}

/* pcs gives the options to the links in their order. */
static void
add_links(unsigned nlinks, unsigned tolerance_s, struct import_plan *plan)
{
	struct tolerance_timers timers = tolerance_timers(tolerance_s);

	import_step_add(plan, "transport knet link_mode=active");
	for (unsigned i = 0; i < nlinks; i++) {
		import_step_word(plan, "link");
		import_step_word(
		    plan, "ping_interval=%u", timers.ping_interval_ms);
		import_step_word(
		    plan, "ping_timeout=%u", timers.ping_timeout_ms);
		import_step_word(plan, "pong_count=%u", timers.pong_count);
	}
}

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
    unsigned nnodes, unsigned tolerance_s, const char *origin,
    struct import_plan *plan)
{
	import_step_begin(plan, "pcs cluster setup");
	import_step_word(plan, "%s", cluster);
	for (unsigned i = 0; i < nnodes; i++) {
		import_step_word(plan, "%s", nodes[i].name);
		for (unsigned a = 0; a < nodes[i].naddresses; a++)
			import_step_word(
			    plan, "addr=%s", nodes[i].addresses[a]);
	}
	add_links(nodes[0].naddresses, tolerance_s, plan);
	cluster_steps_totem(tolerance_s, plan);
	plan->tolerance_s = tolerance_s;
	snprintf(plan->cluster_comment, sizeof(plan->cluster_comment),
	    "The cluster tolerates stalls of %u s, %s", tolerance_s, origin);
	import_step_last(plan)->why = plan->cluster_comment;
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

void
resource_steps_database(struct import_plan *plan, const char *name,
    const char *datadir, const char *gausshome)
{
	import_step_begin(plan, "pcs resource create");
	import_step_word(plan, "%s", name);
	import_step_word(plan, "ocf:gaussha:opengauss");
	import_step_word(plan, "datadir=%s", datadir);
	import_step_word(plan, "gausshome=%s", gausshome);
	import_step_word(plan, "replication_access=nodes");
}

void
resource_steps_address(
    struct import_plan *plan, const char *name, const char *vip)
{
	size_t n = strcspn(vip, "/");

	import_step_begin(plan, "pcs resource create");
	import_step_word(plan, "%s", name);
	import_step_word(plan, "ocf:gaussha:vip");
	import_step_word(plan, "ip=%.*s", (int)n, vip);
	if (vip[n] == '/')
		import_step_word(plan, "cidr_netmask=%s", vip + n + 1);
	import_step_add(plan, "meta failure-timeout=60s --disabled");
}

void
resource_steps_colocate(struct import_plan *plan, const char *name,
    const char *clone, const char *option)
{
	import_step_begin(plan, "pcs constraint colocation add");
	import_step_word(plan, "%s", name);
	import_step_add(plan, "with Promoted");
	import_step_word(plan, "%s", clone);
	import_step_add(plan, option);
}

void
resource_steps_order(
    struct import_plan *plan, const char *name, const char *clone)
{
	import_step_begin(plan, "pcs constraint order promote");
	import_step_word(plan, "%s", clone);
	import_step_add(plan, "then start");
	import_step_word(plan, "%s", name);
}

void
resource_steps_bind(struct import_plan *plan, const char *name,
    const char *clone, const char *option)
{
	resource_steps_colocate(plan, name, clone, option);
	resource_steps_order(plan, name, clone);
}

void
resource_steps_enable(struct import_plan *plan, const char *name)
{
	import_step_begin(plan, "pcs resource enable");
	import_step_word(plan, "%s", name);
}
