/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_tolerate.h - whether the tolerance may change, and by which commands.
 */
#ifndef CLI_ADMIN_DECIDE_TOLERATE_H
#define CLI_ADMIN_DECIDE_TOLERATE_H

#include "cli/admin/tolerate_part.h"
#include "cli/check/check_facts.h"
#include "cli/remote.h"
#include "cli/setup/import_plan.h"

struct tolerate_nodes {
	unsigned n;
	struct tolerate_node {
		struct remote_node *remote;
		struct tolerate_state
		    state; /* if remote->state is REMOTE_DONE */
	} list[SETTINGS_NODES_MAX + 1];
};

/* Returns false and sets *why if this node cannot have the tolerance, for which
 * a watchdog must reset it within reset_s. */
bool decide_tolerate_node(const struct check_facts *facts, unsigned seconds,
    unsigned reset_s, struct why *why);

/* Returns a node that has replied and lacks the tolerance, or NULL. */
const char *decide_tolerate_find_pending(
    const struct tolerate_nodes *nodes, unsigned seconds);

/* Returns false and sets *why if a node has refused or has not replied.  Unless
 * needs_all is set, a node may be off. */
bool decide_tolerate_replies(
    const struct tolerate_nodes *nodes, bool needs_all, struct why *why);

/* Adds the command that gives the timeout this value. */
void decide_tolerate_step(
    const struct timeout *timeout, unsigned goal_s, struct import_plan *plan);

/* Estimates how long writes wait after a power cut of the primary. */
unsigned decide_tolerate_failover_s(unsigned tolerance_s, unsigned nnodes);

#endif
