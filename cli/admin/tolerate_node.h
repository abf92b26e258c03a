/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tolerate_node.h - the part of gaussha tolerate that runs on each node.
 */
#ifndef CLI_ADMIN_TOLERATE_NODE_H
#define CLI_ADMIN_TOLERATE_NODE_H

#include <stdbool.h>
#include <stdint.h>

struct check_facts;
struct why;

/*
 * The verbs are:
 *
 *   show   changes nothing
 *   try    also tests whether this node could have that tolerance
 *   write  puts its timers into this node's corosync.conf
 */
struct tolerate_request {
	const char *verb;
	int64_t seconds;
};

/* The reply: the tolerance in corosync.conf, in the running Corosync and in the
 * keeper, before any change.  A value is 0 unless all timers there match one
 * tolerance. */
struct tolerate_state {
	int64_t file_s, corosync_s, keeper_s;
};

extern const struct envelope_command tolerate_node_command;

/*
 * Returns false and sets *why if this node cannot have the requested tolerance
 * for stalls, which needs a watchdog that resets the node within reset_s.
 */
bool decide_tolerate_node(const struct check_facts *facts, unsigned seconds,
    unsigned reset_s, struct why *why);

#endif
