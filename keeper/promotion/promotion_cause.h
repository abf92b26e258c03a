/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * promotion_cause.h - finds the reason for a promotion, for the history.
 */
#ifndef KEEPER_PROMOTION_PROMOTION_CAUSE_H
#define KEEPER_PROMOTION_PROMOTION_CAUSE_H

#include "keeper/record/history.h"
#include "lib/moment.h"

struct database;

/* Finds the reason. Uses that of the requester, asked, if the keepers know no
 * better one. */
void promotion_cause_find(const struct database *database, const char *asked,
    struct moment now, char ret_cause[HISTORY_CAUSE_MAX]);

/* Returns the time at which the last primary was lost, or now if no loss is
 * known. */
struct moment promotion_cause_since(
    const struct database *database, struct moment now);

/* Makes the history entry of this node's promotion, which has ended now. */
void promotion_cause_entry(const struct database *database, struct moment now,
    struct promotion_entry *ret_entry);

/* Returns true if the previous primary, from, was on this node, and the
 * promotion is not forced. */
bool promotion_cause_is_restart(
    const struct database *database, const char *from, struct moment now);

#endif
