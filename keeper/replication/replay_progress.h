/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * replay_progress.h - estimates how long a standby needs to replay the WAL that
 * it has received. A promotion has to wait for that. Pure.
 */
#ifndef KEEPER_REPLICATION_REPLAY_PROGRESS_H
#define KEEPER_REPLICATION_REPLAY_PROGRESS_H

#include <stdint.h>

#include "gauss/lsn.h"
#include "lib/moment.h"

#define REPLAY_PROGRESS_UNKNOWN (-1)

struct report_sender;

struct replay_progress {
	struct moment at;
	struct lsn replayed;
	uint64_t backlog; /* received, but not replayed, in bytes */
	uint64_t speed; /* bytes a second while it had a backlog; 0: unknown */
};

/* Takes the positions that the primary reports of the standby. */
void replay_progress_note(struct replay_progress *progress,
    const struct report_sender *standby, struct moment now);

/* Returns the time for the backlog in ms, or REPLAY_PROGRESS_UNKNOWN if the
 * speed is not known. */
int64_t replay_progress_left_ms(const struct replay_progress *progress);

#endif
