/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_successor.h - which standby should replace the primary?
 *
 * Pacemaker's scores, the last line of gaussha status and gaussha switchover
 * all use this ranking, so they name the same node. It only orders the
 * candidates: decide_promotion() decides whether a promotion is safe.
 */
#ifndef KEEPER_CORE_PROMOTION_DECIDE_SUCCESSOR_H
#define KEEPER_CORE_PROMOTION_DECIDE_SUCCESSOR_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/partition.h"

struct promotion_facts;
struct why;

/* A standby's rank as successor, from the worst to the best. */
enum standing {
	/* A node with one of the next five ranks gets no promotion score. */
	STANDING_VETOED,         /* decide_promotion() refuses it */
	STANDING_NEEDS_BUILD,    /* it must be rebuilt */
	STANDING_YIELDS,         /* a standby with later WAL goes first */
	STANDING_FEWER_GATEWAYS, /* another node reaches more gateways */
	STANDING_FORMER,         /* it has just lost the primary role */
	/*
	 * A node with one of the following ranks is promoted if no better node
	 * can be.
	 */
	STANDING_POSTPONED, /* another node would get its grant much sooner */
	STANDING_SICK,      /* it would not serve clients well */
	STANDING_DEFECTIVE, /* another node has a lesser defect */
	/* It is promoted only if no other node can be. */
	STANDING_LAST,
	STANDING_REPLAYING, /* another node would end its replay much sooner */
	/* It is catching up, far behind the primary, or not synchronous. */
	STANDING_LAGGING,
	STANDING_NEXT, /* another node in its zone has later WAL */
	STANDING_READY,
};

struct successor {
	uint32_t node;
	enum standing standing;
	/* For STANDING_FEWER_GATEWAYS: the node that reaches more. */
	uint32_t better;
};

/*
 * All candidates, beginning with the best one. Among equal standings, the
 * nearer zone comes first, then the later WAL, and then the lower node id.
 */
struct succession {
	unsigned n;
	struct successor ranks[PARTITION_NODES_MAX];
};

/*
 * Ranks all candidates in world, the facts of a simulated promotion.
 * world->node matters only if world->is_wanted is set: it is the node that an
 * administrator has chosen.
 */
struct succession decide_succession(const struct promotion_facts *world);

/* Returns the best node that may be promoted, or 0. */
uint32_t decide_successor(const struct promotion_facts *world);

/* Returns NULL if the node is no candidate. */
const struct successor *decide_succession_find(
    const struct succession *succession, uint32_t node);

/*
 * Why the node that `gaussha status` had named as the next primary was not the
 * one promoted. These values are stored in the history.
 */
enum passing_reason {
	PASSED_BY_PACEMAKER, /* it was fit, but Pacemaker chose another */
	PASSED_ABSENT,
	PASSED_BEHIND,
	PASSED_REPLAYING,
	PASSED_UNFIT,
};

/*
 * Returns why world->node is promoted instead of `announced`, the node that
 * `gaussha status` had named as the next primary.
 */
enum passing_reason decide_successor_passing(
    const struct promotion_facts *world, uint32_t announced);

void decide_successor_passing_why(
    unsigned reason, const char *announced, struct why *ret_why);

#endif
