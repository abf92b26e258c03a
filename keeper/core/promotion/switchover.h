/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * switchover.h - an administrator's request for another primary.
 *
 * All keepers know the request, and it expires by itself. It moves the primary
 * by a temporary promotion score, so no constraint can be left behind in
 * Pacemaker.
 */
#ifndef KEEPER_CORE_PROMOTION_SWITCHOVER_H
#define KEEPER_CORE_PROMOTION_SWITCHOVER_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/services/store/history.h"
#include "lib/moment.h"

struct database;
struct switchover_message;

/*
 * How long a request for another primary stays valid. A planned switchover must
 * outlast a fast shutdown; a forced promotion may also wait for a majority and
 * a rebuild.
 */
#define SWITCHOVER_PLANNED_MS 30000
#define SWITCHOVER_FORCED_MS  120000

struct switchover {
	uint32_t node; /* requested primary; 0: none */
	uint32_t from; /* the recorded primary when the request arrived */
	bool is_forced;
	/* The record's term when the request arrived, or when a view next
	 * formed. */
	bool has_term;
	uint64_t term;
	struct moment asked_at, until;
	struct moment latest; /* `until` is never extended beyond this */
	char cause[HISTORY_CAUSE_MAX]; /* cause for the history; may be "" */
};

void switchover_on_message(struct database *database,
    const struct switchover_message *message, struct moment now);

/* True if an unexpired request names this node as the new primary. */
bool switchover_is_for_us(const struct database *database, struct moment now);
bool switchover_forces_us(const struct database *database, struct moment now);

/* Ends the request when it is fulfilled or has expired. */
void switchover_tick(struct database *database, struct moment now);

/* Discards this keeper's copy of the request at once. */
void switchover_drop(struct database *database);

#endif
