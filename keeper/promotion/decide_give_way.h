/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_give_way.h - should a promotion that waits for a standby fail early?
 * Pure.
 *
 * The promote action of a restarted primary waits until a standby has its WAL.
 * Meanwhile Pacemaker starts nothing, not even that standby on a node that has
 * just booted. After a failed action it starts the standby and promotes again.
 *
 * A node may have no database on purpose, so the promotion fails at most once
 * for each node.
 */
#ifndef KEEPER_PROMOTION_DECIDE_GIVE_WAY_H
#define KEEPER_PROMOTION_DECIDE_GIVE_WAY_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/partition.h"
#include "lib/moment.h"

/* By then Pacemaker on a booted node has joined the cluster. */
#define GIVE_WAY_MS 8000

struct give_way_facts {
	uint64_t term; /* of the promotion */
	/* A standby is being rebuilt, and needs this primary for that. */
	bool is_rebuilt;
	unsigned nidle;
	uint32_t idle[PARTITION_NODES_MAX]; /* online, but no server runs */
};

/* Clear it when commits return. */
struct give_way {
	uint64_t term;
	struct moment since; /* 0: there is no reason */
	unsigned ntried;
	uint32_t tried[PARTITION_NODES_MAX];
};

/* Call it regularly during the wait. Returns the node for which the promotion
 * fails now, or 0. */
uint32_t decide_give_way(struct give_way *state,
    const struct give_way_facts *facts, struct moment now);

#endif
