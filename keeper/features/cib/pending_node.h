/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pending_node.h - corrects the CIB if it has nodes as "pending" although
 * they have joined the DC.
 *
 * When two partitions merge, the last update of the DC that loses the election
 * may arrive after those of the winner. It has expected="down" for the nodes
 * that the loser has never seen. Pacemaker then runs no action on these nodes,
 * and fails nothing over from them, until the membership changes again.
 *
 * The loser is typically a node that booted while it was cut off, and so became
 * its own DC.
 */
#ifndef KEEPER_FEATURES_CIB_PENDING_NODE_H
#define KEEPER_FEATURES_CIB_PENDING_NODE_H

#include <stdint.h>

#include "lib/background_task.h"
#include "lib/moment.h"

struct keeper;
struct partition_group;

/* The CIB is read at a few fixed delays after a change of the membership.
 * changed_ms is the time since that change. Returns the longest of these delays
 * that has passed, or 0 if none has. */
int64_t decide_pending_node_read_ms(int64_t changed_ms);

/* The state of pending_node.c. */
struct pending_node {
	struct background_task task;
	/* When the membership last changed, or the last correction of the CIB
	 * ended. */
	struct moment changed_at;
};

void pending_node_on_group(struct keeper *keeper, uint32_t self,
    const struct partition_group *group, struct moment now);

/* Must be called often. */
void pending_node_tick(struct keeper *keeper, struct moment now);

#endif
