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

struct answer;
struct database;
struct promotion_verdict;

/* Fills in kind, term and why of the answer. */
void promotion_status(const struct database *database, struct answer *answer);

/* Returns what the agent is told while it waits unusually long for a grant, and
 * shortly after a refusal. Otherwise "". */
const char *promotion_status_holdup(
    const struct database *database, struct moment now);

/* True if the node has a grant that may still produce a primary. */
bool promotion_status_has_grant(const struct database *database);

/* True if the watchdog is running or the server is already primary. Otherwise
 * promotion_run->why has the reason. */
bool promotion_status_is_guarded(struct database *database);

/* Like promotion_status_has_grant(), but also true after a restart of the
 * keeper if the result of an earlier grant is unknown. */
bool promotion_status_may_have_grant(const struct database *database);

/* Translates the step for the lower layers. */
enum database_grant promotion_status_grant(enum promotion_step step);

/* The next functions describe a promotion for the history. */

/* Finds the reason. Uses that of the requester, asked, if the keepers know no
 * better one. */
void promotion_cause_find(const struct database *database, const char *asked,
    struct moment now, char ret_cause[HISTORY_CAUSE_MAX]);

/* Returns the time at which the last primary was lost, or now if no loss is
 * known. */
struct moment promotion_cause_since(
    const struct database *database, struct moment now);

/* Returns true if the previous primary, from, was on this node, and the
 * promotion is not forced. */
bool promotion_cause_is_restart(
    const struct database *database, const char *from, struct moment now);

/* Remembers which node the status or a switchover names as the next primary. */
void promotion_cause_note_successor(
    struct database *database, uint32_t successor, struct moment now);

/* Finds the details of this node's grant. */
void promotion_cause_detail(const struct database *database,
    const struct promotion_verdict *verdict, struct moment now,
    struct promotion_details *ret_details);

#endif
