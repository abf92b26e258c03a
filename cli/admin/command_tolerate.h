/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_tolerate.h - gaussha tolerate, which sets how long a node may stall.
 */
#ifndef CLI_ADMIN_COMMAND_TOLERATE_H
#define CLI_ADMIN_COMMAND_TOLERATE_H

#include <stdbool.h>

#include "cli/admin/corosync_change.h"
#include "cli/check/check_facts.h"
#include "cli/remote/remote_commands.h"

/*
 * Returns the name of a node that has replied, but whose corosync.conf,
 * Corosync or keeper does not have this tolerance for stalls yet; NULL if there
 * is none.
 */
const char *decide_tolerate_find_pending(
    const struct remote_nodes *nodes, unsigned seconds);

/* Estimates how long writes wait after a power cut of the primary. */
unsigned decide_tolerate_failover_s(unsigned tolerance_s, unsigned nnodes);

/*
 * Returns false and sets *why if this node cannot have the requested tolerance
 * for stalls, which needs a watchdog that resets the node within reset_s.
 */
bool decide_tolerate_node(const struct check_facts *facts, unsigned seconds,
    unsigned reset_s, struct why *why);

#endif
