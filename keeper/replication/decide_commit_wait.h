/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_commit_wait.h - would a commit on this primary wait, and since when?
 *
 * Remembers the end of the WAL, and measures how long the standbys take to
 * confirm it. That needs no test commit. It uses the server's own settings, not
 * the record, so it also holds in lite mode and during a change of the rule.
 */
#ifndef KEEPER_REPLICATION_DECIDE_COMMIT_WAIT_H
#define KEEPER_REPLICATION_DECIDE_COMMIT_WAIT_H

#include "gauss/lsn.h"
#include "keeper/report.h"
#include "lib/moment.h"

struct db_worker_observation;

/* A shorter wait is not reported: standbys need time to find a new primary. */
#define COMMIT_WAIT_MS 3000
/* An idle standby may report its replay only every 5 s. */
#define COMMIT_WAIT_REPLAY_MS 7000

/* Starts as zeros. */
struct commit_wait {
	struct lsn mark; /* the end of the WAL at `since` */
	struct moment since;
	bool is_confirmed; /* the standbys have the mark */
	enum wait_cause cause;
	int64_t waited_ms;
	unsigned nneeded, nstreaming; /* of the group that commits wait for */
};

/* Updates *wait from an observation of a primary, made at that time. */
void decide_commit_wait(struct commit_wait *wait,
    const struct db_worker_observation *seen, struct moment at);

#endif
