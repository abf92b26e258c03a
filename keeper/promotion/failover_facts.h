/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * failover_facts.h - builds the facts for a simulated promotion.
 *
 * Fills in the input of decide_promotion() from the peers' reports as if the
 * primary were gone and all standbys had cut their streams. Promotion scores
 * and `gaussha status` use it.
 */
#ifndef KEEPER_PROMOTION_FAILOVER_FACTS_H
#define KEEPER_PROMOTION_FAILOVER_FACTS_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

struct database;
struct outlook_facts;
struct promotion_facts;
struct report;
struct switchover_facts;

/* Simulates the promotion of that node after the loss of the primary. */
void failover_facts_gather(const struct database *database, uint32_t node,
    struct moment now, struct promotion_facts *ret_world);

/* True if the node is promoted only when no other can be: by configuration,
 * because its replay is delayed, paused or blocked, or because a port is
 * closed. */
bool failover_facts_is_last(
    const struct database *database, const struct report *report);

void failover_facts_of_switchover(const struct database *database,
    uint32_t node, bool is_forced, struct moment now,
    struct switchover_facts *ret_facts);
void failover_facts_of_outlook(const struct database *database,
    struct moment now, struct outlook_facts *ret_facts);

#endif
