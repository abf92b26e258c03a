/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_progress.h - how fast WAL is written and replayed. Pure.
 */
#ifndef KEEPER_SERVICES_GROUP_WAL_PROGRESS_H
#define KEEPER_SERVICES_GROUP_WAL_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/lsn.h"
#include "lib/moment.h"

/*
 * struct wal_rate measures how fast a node's WAL has grown in the last five to
 * ten minutes.
 */

struct wal_rate {
	struct wal_sample {
		struct moment at;
		struct lsn end;
	} first, middle, last;
};

void wal_rate_note(struct wal_rate *rate, struct lsn end, struct moment now);

/* Returns bytes a second, or 0 if the time is too short to tell. */
uint64_t wal_rate_get(const struct wal_rate *rate);

/*
 * struct replay_progress estimates how long a standby needs to replay the WAL
 * that it has received. A promotion has to wait for that.
 */

/* The delay of a late replay whose speed or end is not known. */
#define REPLAY_UNKNOWN_MS INT32_MAX

struct replay_sample {
	struct lsn replayed;
	struct lsn end; /* of its WAL; 0: the server does not report it */
	bool is_held;   /* replay is paused, or blocked by a reader */
};

struct replay_progress {
	struct lsn replayed, end; /* the last ones that were reported */
	/*
	 * When replay last advanced, was idle or was held, and the end of the
	 * WAL at that time.
	 */
	struct moment moved_at;
	struct lsn end_then;
	/*
	 * The bytes and the time of recent replay, since it last ran out of
	 * WAL.
	 */
	uint64_t busy_bytes;
	int64_t busy_ms;
	struct moment late_at; /* when it was last found late */
	/*
	 * The estimated time to replay the backlog if the standby is late,
	 * otherwise 0. It stays late for some seconds, so that rules and scores
	 * change rarely.
	 */
	int64_t delay_ms;
	bool advances; /* it is busy, and has advanced lately */
};

void wal_replay_note(struct replay_progress *progress,
    const struct replay_sample *sample, struct moment now);

/* Returns the bytes that are received but not replayed, or 0 if unknown. */
uint64_t wal_replay_backlog(const struct replay_progress *progress);

/*
 * Returns true if delay_ms is more than twice other_ms. A smaller difference
 * may be an error of the estimate.
 */
bool wal_replay_is_much_longer(int64_t delay_ms, int64_t other_ms);

#endif
