/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_tolerate.h - gaussha tolerate, which sets how long a node may stall.
 */
#ifndef CLI_ADMIN_COMMAND_TOLERATE_H
#define CLI_ADMIN_COMMAND_TOLERATE_H

#include <stdbool.h>

#include "cli/check/check_facts.h"
#include "cli/remote.h"
#include "cli/setup/import_plan.h"

/*
 * "gaussha tolerate-part" does one node's share of the work. It is not for
 * users.
 *
 * Its input is "VERB SECONDS":
 *
 *   show   changes nothing
 *   try    also tests whether this node could have that tolerance
 *   write  puts its timers into this node's corosync.conf
 *
 * It prints the numbers of struct tolerate_state from before any change, or a
 * reason and exits with 1.
 */

/* The tolerance in each place; 0 unless all timers there belong to one. */
struct tolerate_state {
	unsigned file_s, corosync_s, keeper_s;
};

/* Returns the exit status. */
int tolerate_part_main(void);

bool tolerate_part_parse(const char *output, struct tolerate_state *ret_state);

/* May the tolerance change, and by which commands? */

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
    const struct timeout *timeout, unsigned goal_s, struct plan *plan);

/* Estimates how long writes wait after a power cut of the primary. */
unsigned decide_tolerate_failover_s(unsigned tolerance_s, unsigned nnodes);

#endif
