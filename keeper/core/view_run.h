/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * view_run.h - runs the protocol of view.h for one database.
 *
 * It carries out the protocol's writes and messages. It tells promotion_run.h
 * and syncrep.h when a view begins or ends, and how their updates of the record
 * have ended.
 */
#ifndef KEEPER_CORE_VIEW_RUN_H
#define KEEPER_CORE_VIEW_RUN_H

#include <stdbool.h>

#include "keeper/core/record/record_update.h"
#include "keeper/core/record/view.h"
#include "lib/moment.h"

struct database;

#define VIEW_RUN_QUEUED_MAX 16

struct view_run {
	/* The module that has requested the pending update. */
	enum database_requester requester;
	/*
	 * Events, such as the end of a view or the result of an update, that
	 * were not yet passed to promotion_run.h and syncrep.h.
	 */
	enum view_effect queued[VIEW_RUN_QUEUED_MAX];
	unsigned nqueued;
	bool is_dispatching;
	struct moment writing_since;
	/*
	 * Writes of the record that have timed out, and whose late results must
	 * be skipped.
	 */
	unsigned nabandoned;
};

/*
 * `found` is the state that was read from the record's file, or NULL if there
 * is no such file.
 */
void view_run_init(struct database *database, const struct stored_state *found);

void view_run_on_group(struct database *database,
    const struct partition_group *group, struct moment now);
void view_run_on_verdict(struct database *database,
    const struct partition_verdict *verdict, struct moment now);
void view_run_on_message(struct database *database,
    const struct message *message, struct moment now);

/* Called when the store worker has finished a write of the record. */
void view_run_on_written(struct database *database, bool ok, struct moment now);

/*
 * Treats a write of the record that takes too long as failed, and retries the
 * write after a failure. Call it at each tick.
 */
void view_run_check_disk(struct database *database, struct moment now);

/*
 * Tells the other keepers if this node's copy of the record has begun to count
 * toward the majority: see view_announce_witness(). Call it at each tick.
 */
void view_run_announce_witness(struct database *database, struct moment now);

#endif
