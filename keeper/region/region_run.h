/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_run.h - carries out decide_region.h: changes the record, chooses the
 * leader, and runs the administrator's commands.
 *
 * A planned switch is a promotion whose grant goes to the other region. All
 * nodes remove their scores, so that Pacemaker demotes the primary. One node
 * then proves, as a candidate does, that it has all acknowledged commits, and
 * records that the other region may lead, instead of promoting itself. Until
 * then the switch can fail, and this region promotes a node again.
 */
#ifndef KEEPER_REGION_REGION_RUN_H
#define KEEPER_REGION_REGION_RUN_H

#include "keeper/api/request.h"
#include "keeper/promotion/decide_promotion.h"
#include "lib/moment.h"

struct database;

/*
 * The regions add to a promotion's facts, and to its record.
 */

void region_grant_facts(const struct database *database, struct moment now,
    struct promotion_facts *facts);

/* Begins this region's turn in the record, if the grant is its first one. */
void region_grant_begin(const struct database *database, bool is_forced,
    uint64_t term_seen, struct moment now, struct record *next);

/* Changes the record so that it offers the next turn to the other region, with
 * the WAL of this node. Returns false if that region lacks any of it. */
bool region_grant_offer(const struct database *database,
    const struct promotion_facts *facts, struct moment now,
    struct record *next);

void region_run_tick(struct database *database, struct moment now);

/* Returns false and the reason if the command is refused. */
bool region_run_request(struct database *database,
    const struct request *request, struct moment now, struct why *why);

/* All keepers receive the request for a planned switch. for_ms 0 withdraws it,
 * which releases before 0.8.0 ignore. */
void region_run_on_switch(
    struct database *database, int64_t for_ms, struct moment now);

/* True if this node must have no promotion score. */
bool region_run_bars(const struct database *database, struct moment now);

#endif
