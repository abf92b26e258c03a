/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * promotion_status.h - reports this node's promotion to agents, to the other
 * parts of the keeper, and in the history.
 */
#ifndef KEEPER_CORE_PROMOTION_PROMOTION_STATUS_H
#define KEEPER_CORE_PROMOTION_PROMOTION_STATUS_H

#include <stdbool.h>

#include "keeper/core/promotion/promotion.h"
#include "keeper/database.h"
#include "keeper/services/store/history.h"
#include "lib/moment.h"

/*
 * Fills in the answer to the agent with the state, term and reason of the
 * promotion.
 */
void promotion_status(const struct database *database, struct answer *answer);

/*
 * Returns the reason if the agent has waited unusually long for a grant, or if
 * its request was rejected a moment ago. Otherwise returns "".
 */
const char *promotion_status_obstacle(
    const struct database *database, struct moment now);

/* True if the node has a grant that may still produce a primary. */
bool promotion_status_has_grant(const struct database *database);

/* Like promotion_status_has_grant(), but also true after a restart of the
 * keeper if the result of an earlier grant is unknown. */
bool promotion_status_may_have_grant(const struct database *database);

/* The next functions describe a promotion for the history. */

/*
 * Writes the cause of the promotion to ret_cause. asked is the cause that the
 * requester gave; it is used if the keepers know no better one.
 */
void promotion_cause_find(const struct database *database, const char *asked,
    struct moment now, char ret_cause[HISTORY_CAUSE_MAX]);

/* Returns when the previous primary was lost, or `now` if no loss is known. */
struct moment promotion_cause_since(
    const struct database *database, struct moment now);

/*
 * Remembers which node `gaussha status` or a switchover names as the next
 * primary, so that the history can explain why another node was promoted.
 */
void promotion_cause_note_successor(
    struct database *database, uint32_t successor, struct moment now);

/*
 * Fills in the history's details of this node's grant: whether commits may be
 * lost, and why the node that had been named as the next primary was not
 * promoted.
 */
void promotion_cause_detail(const struct database *database,
    const struct promotion_verdict *verdict, struct moment now,
    struct promotion_details *ret_details);

#endif
