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

/*
 * If this region must begin a new turn (record/region.h) for the grant, records
 * that turn in `next`, the changed copy of the record.
 */
void region_grant_begin(const struct database *database, bool is_forced,
    uint64_t term_seen, struct moment now, struct record *next);

/*
 * Changes `next`, a copy of the record, so that it offers the next turn to the
 * other region, at the end of this node's WAL. Returns false if no offer is
 * allowed yet, for example because that region lacks some of this WAL.
 */
bool region_grant_offer(const struct database *database,
    const struct promotion_facts *facts, struct moment now,
    struct record *next);

#endif
