/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_progress.h - how fast WAL is written and replayed. Pure.
 */
#ifndef KEEPER_REPLICATION_WAL_PROGRESS_H
#define KEEPER_REPLICATION_WAL_PROGRESS_H

#include <stdint.h>

#include "gauss/lsn.h"
#include "lib/moment.h"

struct report_sender;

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

#define REPLAY_PROGRESS_UNKNOWN (-1)

struct replay_progress {
	struct moment at;
	struct lsn replayed;
	uint64_t backlog; /* received, but not replayed, in bytes */
	uint64_t speed; /* bytes a second while it had a backlog; 0: unknown */
};

/* Takes the positions that the primary reports of the standby. */
void wal_replay_note(struct replay_progress *progress,
    const struct report_sender *standby, struct moment now);

/* Returns the time for the backlog in ms, or REPLAY_PROGRESS_UNKNOWN if the
 * speed is not known. */
int64_t wal_replay_left_ms(const struct replay_progress *progress);

#endif
