/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_tolerate.h - gaussha tolerate, which sets how long a node may stall.
 */
#ifndef CLI_ADMIN_COMMAND_TOLERATE_H
#define CLI_ADMIN_COMMAND_TOLERATE_H

#include <stdbool.h>

#include "cli/admin/tolerate_node.h"
#include "cli/check/check_facts.h"
#include "cli/remote/remote.h"

struct tolerate_nodes {
	unsigned n;
	struct tolerate_node {
		struct remote_node *remote;
		bool has_succeeded;
		struct tolerate_state state; /* valid if has_succeeded */
	} list[SETTINGS_NODES_MAX + 1];
};

/*
 * Returns the name of a node that has replied, but whose corosync.conf,
 * Corosync or keeper does not have this tolerance for stalls yet; NULL if there
 * is none.
 */
const char *decide_tolerate_find_pending(
    const struct tolerate_nodes *nodes, unsigned seconds);

/*
 * Returns false and sets *why if a node has refused or has not replied. An
 * offline node is an error only if needs_all is set.
 */
bool decide_tolerate_replies(
    const struct tolerate_nodes *nodes, bool needs_all, struct why *why);

/* Estimates how long writes wait after a power cut of the primary. */
unsigned decide_tolerate_failover_s(unsigned tolerance_s, unsigned nnodes);

#endif
