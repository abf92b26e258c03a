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
	enum database_requester requester; /* of the pending update */
	/* Effects of the view that were not passed on yet. */
	enum view_effect queued[VIEW_RUN_QUEUED_MAX];
	unsigned nqueued;
	bool is_dispatching;
	struct moment writing_since;
	unsigned nabandoned; /* writes of the record that took too long */
};

/* found is the stored record, or NULL if there is none. */
void view_run_init(struct database *database, const struct stored_state *found);

void view_run_on_group(struct database *database,
    const struct partition_group *group, struct moment now);
void view_run_on_verdict(struct database *database,
    const struct partition_verdict *verdict, struct moment now);
void view_run_on_message(struct database *database,
    const struct message *message, struct moment now);

/* A write of the record has ended. */
void view_run_on_written(struct database *database, bool ok, struct moment now);

/* Gives up a write that takes too long, and tries a failed disk again. Call it
 * at each tick. */
void view_run_check_disk(struct database *database, struct moment now);

/* Carries out view_announce_witness(). Call it at each tick. */
void view_run_announce_witness(struct database *database, struct moment now);

#endif
