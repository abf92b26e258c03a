/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * promotion_status.h - reports the progress of this node's promotion to agents
 * and to the other parts of the keeper.
 */
#ifndef KEEPER_PROMOTION_PROMOTION_STATUS_H
#define KEEPER_PROMOTION_PROMOTION_STATUS_H

#include <stdbool.h>

#include "keeper/database.h"
#include "keeper/promotion/promotion.h"

struct answer;

/* Fills in kind, term and why of the answer. */
void promotion_status(const struct database *database, struct answer *answer);

/* Returns what the agent is told while it waits unusually long for a grant, and
 * shortly after a refusal. Otherwise "". */
const char *promotion_status_holdup(
    const struct database *database, struct moment now);

/* True if the node has a grant that may still produce a primary. */
bool promotion_status_has_grant(const struct database *database);

/* True if the grant is confirmed and synchronous_standby_names matches the
 * record. */
bool promotion_status_is_named(const struct database *database);

/* True if the watchdog is running or the server is already primary. Otherwise
 * promotion_run->why has the reason. */
bool promotion_status_is_guarded(struct database *database);

/* Like promotion_status_has_grant(), but also true after a restart of the
 * keeper if the result of an earlier grant is unknown. */
bool promotion_status_may_have_grant(const struct database *database);

/* Translates the step for the lower layers. */
enum database_grant promotion_status_grant(enum promotion_step step);

#endif
