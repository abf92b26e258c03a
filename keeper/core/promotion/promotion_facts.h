/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * promotion_facts.h - builds the input of decide_promotion() from the peers'
 * reports. A real promotion uses only reports that were sent after the
 * candidate asked the standbys to refuse the old primary.
 */
#ifndef KEEPER_CORE_PROMOTION_PROMOTION_FACTS_H
#define KEEPER_CORE_PROMOTION_PROMOTION_FACTS_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/services/group/report.h"
#include "lib/moment.h"

struct database;
struct promotion_facts;
struct promotion_verdict;

/*
 * True if the promotion should be judged now: the members whose answers are
 * needed have processed the request to refuse the old primary and reported
 * since, or were waited for long enough.
 */
bool promotion_facts_are_ready(
    const struct database *database, struct moment now);

/* False until a candidate that runs as primary has been queried since the first
 * call, which follows the last awaited answer. */
bool promotion_facts_are_fresh(struct database *database);

/* Fills in the facts for decide_promotion(). Only members that have processed
 * the request to refuse the old primary, and have reported since, become
 * candidates. */
void promotion_facts_gather(const struct database *database, struct moment now,
    struct promotion_facts *ret_facts);

/*
 * True if the promotion is vetoed only because a running standby has not yet
 * disconnected from the old primary. That standby keeps trying, so the
 * candidate should wait.
 */
bool promotion_facts_may_improve(const struct database *database,
    const struct promotion_facts *facts,
    const struct promotion_verdict *verdict, struct moment now);

/*
 * Adds to facts->laggards the standbys that have failed to cut their stream
 * from the old primary. The added strings point into those standbys' reports.
 */
void promotion_facts_add_laggards(const struct database *database,
    struct moment now, struct promotion_facts *facts);

/*
 * The next functions simulate a promotion.
 *
 * They fill in the input of decide_promotion() from the peers' reports as if
 * the primary were gone and all standbys had disconnected from it. Promotion
 * scores and `gaussha status` use the result, which is called a "world".
 */

/* Simulates the promotion of that node after the loss of the primary. */
void promotion_facts_simulate(const struct database *database, uint32_t node,
    struct moment now, struct promotion_facts *ret_world);

/*
 * True if the reporting node is promoted only when no other can be:
 * promoted_last lists it, its replay is delayed, paused or blocked, one of its
 * ports is unreachable, or it has given up the primary role too often.
 */
bool promotion_facts_is_last(
    const struct database *database, const struct report *report);

/*
 * True, with the reason, if this node should leave the promotion to another
 * standby: see decide_takeover_yields_to().
 */
bool promotion_facts_must_yield(
    const struct database *database, struct moment now, struct why *ret_why);

#endif
