/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_grant.h - what a second region adds to the facts of a promotion, and
 * to its record.
 */
#ifndef KEEPER_CORE_PROMOTION_REGION_GRANT_H
#define KEEPER_CORE_PROMOTION_REGION_GRANT_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

struct database;
struct promotion_facts;
struct record;

void region_grant_facts(const struct database *database, struct moment now,
    struct promotion_facts *facts);

/* If the grant needs a new turn for this region, begins that turn in next. */
void region_grant_begin(const struct database *database, bool is_forced,
    uint64_t term_seen, struct moment now, struct record *next);

/* Changes the record so that it offers the next turn to the other region, with
 * the WAL of this node. Returns false if that region lacks any of it. */
bool region_grant_offer(const struct database *database,
    const struct promotion_facts *facts, struct moment now,
    struct record *next);

#endif
