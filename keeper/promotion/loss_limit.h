/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * loss_limit.h - connects the parameter max_lag_bytes to a database: its
 * reports, its view and the lease.
 */
#ifndef KEEPER_PROMOTION_LOSS_LIMIT_H
#define KEEPER_PROMOTION_LOSS_LIMIT_H

#include <stdint.h>

#include "lib/moment.h"

struct database;
struct loss_facts;
struct report;

/* Adds the parameter and the age of the position to this node's report, if the
 * parameter is set. */
void loss_limit_report(
    const struct database *database, struct moment now, struct report *report);

/* Must be called regularly. */
void loss_limit_review(struct database *database, struct moment now);

void loss_limit_facts(const struct database *database, struct moment now,
    struct loss_facts *ret_facts);

/* Returns the highest max_lag_bytes of the nodes that report; 0: it is off. */
uint32_t loss_limit_bytes(const struct database *database, struct moment now);

/* Returns loss_watch_most_ms() for the present lease. */
int64_t loss_limit_most_ms(const struct database *database);

#endif
