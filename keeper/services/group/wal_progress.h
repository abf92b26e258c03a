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

/*
 * Returns the growth of the WAL in bytes a second, or 0 if it has not been
 * measured for long enough.
 */
uint64_t wal_rate_get(const struct wal_rate *rate);

/*
 * struct replay_progress estimates how long a standby needs to replay the WAL
 * that it has received. A promotion has to wait for that.
 */

/*
 * The value of delay_ms if a standby's replay is behind, but its speed or the
 * end of its WAL is not known.
 */
#define REPLAY_UNKNOWN_MS INT32_MAX

struct replay_sample {
	struct lsn replayed;
	/* The end of the standby's WAL; 0: the server does not report it. */
	struct lsn end;
	bool is_held; /* replay is paused, or blocked by a reader */
};

struct replay_progress {
	/*
	 * The standby's replay position and the end of its WAL, as last
	 * reported.
	 */
	struct lsn replayed, end;
	/*
	 * When replay last advanced, had nothing to do, or was paused or
	 * blocked; and the end of the WAL at that time.
	 */
	struct moment moved_at;
	struct lsn end_then;
	/*
	 * How many bytes were replayed in how much time, since replay last ran
	 * out of WAL. Their quotient is the speed of replay.
	 */
	uint64_t busy_bytes;
	int64_t busy_ms;
	/* When the estimated delay was last at least LATE_MS. */
	struct moment late_at;
	/*
	 * The estimated time to replay the received WAL if that is a second or
	 * more (the standby is "late"), otherwise 0. It stays above 0 for some
	 * seconds afterwards, so that the synchronous standbys and the
	 * promotion scores change rarely.
	 */
	int64_t delay_ms;
	/* Replay has WAL to work on, and has advanced recently. */
	bool advances;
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
