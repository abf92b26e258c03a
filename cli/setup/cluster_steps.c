/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/cluster_steps.h"

#include <stdio.h>
#include <string.h>

#include "fencing/tolerance.h"

unsigned
cluster_steps_tolerance_s(const struct cluster_tolerance *tolerance)
{
	if (tolerance->option_s != 0)
		return tolerance->option_s;
	if (tolerance->has_cluster)
		return tolerance->present_s;
	return tolerance->is_virtual ? TOLERANCE_VIRTUAL_S
				     : TOLERANCE_HARDWARE_S;
}

const char *
cluster_steps_origin(const struct cluster_tolerance *tolerance)
{
	if (tolerance->option_s != 0)
		return _("as --tolerate says");
	return tolerance->is_virtual
		   ? _("the default in a virtual machine (--tolerate)")
		   : _("the default on hardware (--tolerate)");
}

/*
 * After each message Corosync passes its token around this often before it lets
 * it rest. The keepers send many messages, and with the default of 30 Corosync
 * needs more than twice the CPU time.
 */
#define IDLE_ROTATIONS 3

void
cluster_steps_totem(unsigned tolerance_s, struct plan *plan)
{
	struct tolerance_timers timers = tolerance_timers(tolerance_s);

	plan_step_add(plan,
	    "totem token=%u token_coefficient=0 token_retransmits_before_loss_const=%u consensus=%u seqno_unchanged_const=%u",
	    timers.token_ms, timers.retransmits, timers.consensus_ms,
	    IDLE_ROTATIONS);
}

void
cluster_steps_tolerate(unsigned tolerance_s, struct plan *plan)
{
	plan_await_primary(plan);
	plan_step_begin(plan, "gaussha tolerate %u --apply --yes", tolerance_s)
	    ->why = _(
	    "Fit the cluster's timeouts, wal_sender_timeout and wal_receiver_timeout to the tolerance");
}

void
cluster_steps_authorise(
    const struct cluster_node *nodes, unsigned nnodes, struct plan *plan)
{
	plan_step_begin(plan, "pcs host auth");
	for (unsigned i = 0; i < nnodes; i++)
		plan_step_add(
		    plan, "%s addr=%s", nodes[i].name, nodes[i].addresses[0]);
}

void
cluster_steps_log_in(const struct cluster_node *nodes, unsigned nnodes,
    const char *why, struct plan *plan)
{
	cluster_steps_authorise(nodes, nnodes, plan);
	plan_step_add(plan, "-u hacluster");
	plan_step_last(plan)->takes_password = true;
	plan_step_last(plan)->why = why;
}

void
cluster_steps_set_up(const char *cluster, const struct cluster_node *nodes,
    unsigned nnodes, unsigned tolerance_s, const char *origin,
    struct plan *plan)
{
	struct tolerance_timers timers = tolerance_timers(tolerance_s);

	plan_step_begin(plan, "pcs cluster setup %s", cluster);
	for (unsigned i = 0; i < nnodes; i++) {
		plan_step_arg(plan, "%s", nodes[i].name);
		for (unsigned a = 0; a < nodes[i].naddresses; a++)
			plan_step_arg(plan, "addr=%s", nodes[i].addresses[a]);
	}
	plan_step_add(plan, "transport knet link_mode=active");
	/* pcs assigns these options to the links in their order. */
	for (unsigned i = 0; i < nodes[0].naddresses; i++)
		plan_step_add(plan,
		    "link ping_interval=%u ping_timeout=%u pong_count=%u",
		    timers.ping_interval_ms, timers.ping_timeout_ms,
		    timers.pong_count);
	cluster_steps_totem(tolerance_s, plan);
	plan->tolerance_s = tolerance_s;
	snprintf(plan->cluster_comment, sizeof(plan->cluster_comment),
	    _("The cluster tolerates stalls of %u s, %s"), tolerance_s, origin);
	plan_step_last(plan)->why = plan->cluster_comment;
}

void
cluster_steps_add(const struct cluster_node *node, struct plan *plan)
{
	plan_step_begin(plan, "pcs cluster node add %s", node->name);
	for (unsigned a = 0; a < node->naddresses; a++)
		plan_step_arg(plan, "addr=%s", node->addresses[a]);
	plan_step_add(plan, "--start --enable");
	plan_step_last(plan)->awaited = "pcs to add the node";
}

/* A running node gets a long timeout to stop its database, because after the
 * timeout pcs continues even if the node has not stopped. */
void
cluster_steps_remove(const char *node, bool is_off, struct plan *plan)
{
	plan_step_begin(plan, "pcs --request-timeout=%d cluster node remove %s",
	    is_off ? 20 : 240, node);
	if (is_off)
		plan_step_add(plan, "--skip-offline --force");
	plan_step_last(plan)->awaited = "pcs to remove the node";
}

void
cluster_steps_spread(struct plan *plan)
{
	plan_step_begin(plan, "pcs cluster sync corosync")->why =
	    _("Finish an interrupted removal on all remaining nodes");
	plan_step_begin(plan, "pcs cluster reload corosync");
}

void
cluster_steps_forget(const char *node, struct plan *plan)
{
	plan_step_begin(plan, "crm_node --force --remove %s", node);
}

void
cluster_steps_database(struct plan *plan, const char *name, const char *datadir,
    const char *gausshome)
{
	plan_step_begin(plan,
	    "pcs resource create %s ocf:gaussha:opengauss datadir=%s gausshome=%s replication_access=nodes",
	    name, datadir, gausshome);
}

void
cluster_steps_address(struct plan *plan, const char *name, const char *vip)
{
	size_t n = strcspn(vip, "/");

	plan_step_begin(plan, "pcs resource create %s ocf:gaussha:vip ip=%.*s",
	    name, (int)n, vip);
	if (vip[n] == '/')
		plan_step_arg(plan, "cidr_netmask=%s", vip + n + 1);
	plan_step_add(plan, "meta failure-timeout=60s --disabled");
}

static bool
has_bond(const struct cib *cib, const struct cib_vip *vip, bool is_order)
{
	for (unsigned i = 0; vip != NULL && i < cib->nbonds; i++)
		if (strcmp(cib->bonds[i].what, vip->whole) == 0 &&
		    cib->bonds[i].is_order == is_order)
			return true;
	return false;
}

bool
cluster_steps_bind(struct plan *plan, const char *name, const char *clone,
    const char *option, const struct cib *cib, const struct cib_vip *existing)
{
	unsigned nbefore = plan->nsteps;

	if (!has_bond(cib, existing, false)) {
		plan_step_begin(plan,
		    "pcs constraint colocation add %s with Promoted %s", name,
		    clone);
		plan_step_add_list(plan, option);
	}
	if (!has_bond(cib, existing, true))
		plan_step_begin(plan,
		    "pcs constraint order promote %s then start %s", clone,
		    name);
	return plan->nsteps > nbefore;
}
