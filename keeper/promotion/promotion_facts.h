/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * promotion_facts.h - builds the input of decide_promotion() from the reports
 * that peers have sent since the candidate requested refusals.
 */
#ifndef KEEPER_PROMOTION_PROMOTION_FACTS_H
#define KEEPER_PROMOTION_PROMOTION_FACTS_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

struct database;
struct promotion_facts;
struct promotion_verdict;

/* True if all nodes except the old primary's have answered and the promotion is
 * already safe. A dead node then causes no delay. */
bool promotion_facts_are_enough(
    const struct database *database, struct moment now);

/* True if every member of the view has processed the request and reported
 * since. */
bool promotion_facts_all_heard(
    const struct database *database, struct moment now);

/* True if this node's own primary was observed after the others reported.
 * Always true for a standby. */
bool promotion_facts_are_fresh(struct database *database);

/* Fills in the facts for decide_promotion(). Only members that have processed
 * the request to refuse the old primary, and have reported since, become
 * candidates. */
void promotion_facts_gather(const struct database *database, struct moment now,
    struct promotion_facts *ret_facts);

/* Adds the standbys that have failed to cut their stream from the old primary.
 * The texts point into their reports. */
void promotion_facts_add_laggards(const struct database *database,
    struct moment now, struct promotion_facts *facts);

/* True if the promotion only lacks a running standby that has not cut its
 * stream yet. The standby keeps trying, so waiting helps. */
bool promotion_facts_may_improve(const struct database *database,
    const struct promotion_facts *facts,
    const struct promotion_verdict *verdict, struct moment now);

/* The highest term that any candidate knows. */
uint64_t promotion_facts_term(const struct promotion_facts *facts);

#endif
