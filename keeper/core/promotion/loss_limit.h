/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * loss_limit.h - connects the parameter max_lag_bytes to a database: its
 * reports, its view and the lease.
 */
#ifndef KEEPER_CORE_PROMOTION_LOSS_LIMIT_H
#define KEEPER_CORE_PROMOTION_LOSS_LIMIT_H

#include <stdint.h>

#include "keeper/core/promotion/decide_loss.h"
#include "keeper/services/store/history.h"
#include "lib/moment.h"

struct database;
struct loss_facts;
struct record;
struct report;

/*
 * The watch remembers the primary's last report, for decide_loss().
 *
 * Pure; the clock is an argument. Nothing is stored on disk, because a keeper
 * that was restarted cannot know what the primary has done meanwhile.
 */

/* When reports have arrived, and the last interruption between them. */
struct loss_delivery {
	struct moment last_at, stalled_at, resumed_at;
};

/* All zero: nothing is known. */
struct loss_watch {
	struct loss_delivery delivery;
	struct loss_report last;
	struct moment read_at; /* of the position, by this node's clock */
	/* The active view that excludes the primary's node, and when it was
	 * first seen; 0: there is none. */
	uint64_t view;
	struct moment excluded_at;
	bool was_lent; /* it has been LOSS_VIEW_LENT */
};

enum loss_view {
	LOSS_VIEW_NONE,
	LOSS_VIEW_ACTIVE,
	/* Active with the vote of a quorum device other than the gateway, which
	 * may have voted for the primary until a moment ago. */
	LOSS_VIEW_LENT,
};

/* Must be called for the reports of all nodes. */
void loss_watch_on_report(
    struct loss_watch *watch, const struct report *report, struct moment now);

/* Must be called regularly, with the last record and the state of its view. */
void loss_watch_on_view(struct loss_watch *watch, const struct record *record,
    enum loss_view view, struct moment now);

/* A takeover may lose commits made up to this long after the primary's last
 * report. wait_ms is T_wait: lease_time.h. */
int64_t loss_watch_most_ms(int64_t wait_ms);

/* lease_over is the end of the last lease that this node knows of the primary's
 * node. */
void loss_watch_facts(const struct loss_watch *watch, int64_t wait_ms,
    struct moment lease_over, struct moment now, struct loss_facts *ret_facts);

/* Adds the parameter and the age of the position to this node's report, if the
 * parameter is set. */
void loss_limit_report(
    const struct database *database, struct moment now, struct report *report);

/* Must be called regularly. */
void loss_limit_tick(struct database *database, struct moment now);

void loss_limit_facts(const struct database *database, struct moment now,
    struct loss_facts *ret_facts);

/* Returns the highest max_lag_bytes of the nodes that report; 0: it is off. */
uint32_t loss_limit_bytes(const struct database *database, struct moment now);

/* Returns loss_watch_most_ms() for the present lease. */
int64_t loss_limit_most_ms(const struct database *database);

/* Notes the report of any node. */
void loss_limit_on_report(
    struct database *database, const struct report *report, struct moment now);

#endif
