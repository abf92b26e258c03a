/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * blocking_readers.h - names the readers that block this standby's replay: in
 * the node's report, and in the log and the history once the database worker
 * has ended them (gauss/sessions/replay_watch.h).
 */
#ifndef KEEPER_REPLICATION_BLOCKING_READERS_H
#define KEEPER_REPLICATION_BLOCKING_READERS_H

#include <stddef.h>

#include "gauss/sessions/readers.h"

struct database;
struct db_worker_answer;

/* Ended sessions that the history does not name yet. */
struct blocking_readers {
	uint32_t nended;
	struct reader last;
	uint64_t term; /* the standby's, when the first one was ended */
	struct moment sent_at;
};

/* Logs and remembers the sessions that an operation has ended. */
void blocking_readers_on_answer(
    struct database *database, const struct db_worker_answer *answer);

/* Adds the ended sessions to their promotion, once the history has it. */
void blocking_readers_review(struct database *database, struct moment now);

/* Names the session that blocks replay now; "" if there is none. */
void blocking_readers_text(
    const struct database *database, char *ret_text, size_t size);

#endif
