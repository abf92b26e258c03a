/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * commit_watch.h - watches whether this primary's commits wait, and hands its
 * role over if that helps.
 */
#ifndef KEEPER_FEATURES_HANDOVER_COMMIT_WATCH_H
#define KEEPER_FEATURES_HANDOVER_COMMIT_WATCH_H

#include "gauss/lsn.h"
#include "keeper/core/promotion/decide_promotion.h"
#include "keeper/services/group/report.h"
#include "lib/moment.h"

struct database;
struct db_worker_observation;

/*
 * The first part finds out whether a commit on this primary would wait, and
 * since when. It remembers the end of the WAL, and measures how long the
 * standbys take to confirm it, so it needs no test commit. It uses the server's
 * own settings, not the record, so it also works in lite mode and during a
 * change of the synchronous standbys.
 */

/* Commits are reported as waiting only after this time, because standbys need a
 * moment to connect to a new primary. */
#define COMMIT_WAIT_MS 3000
/* The same limit for commits that wait for replay. It is longer, because an
 * idle standby may report its replay position only every 5 s. */
#define COMMIT_WAIT_REPLAY_MS 7000

/* Tracks how long the standbys take to confirm one WAL position, the mark.
 * Initially all zero. */
struct commit_wait {
	struct lsn mark; /* the end of the WAL at `since` */
	struct moment since;
	/* Enough standbys have confirmed the WAL up to "mark". */
	bool is_confirmed;
	enum wait_cause cause;
	int64_t waited_ms;
	/*
	 * The part of waited_ms during which too few standbys had flushed the
	 * WAL up to "mark".
	 */
	int64_t unflushed_ms;
	/* In the group of synchronous standbys that commits wait for: how many
	 * must confirm a commit, and how many stream. */
	unsigned nneeded, nstreaming;
};

/* Updates *wait from an observation of a primary, which was requested at
 * asked_at and arrived at answered_at. The duration of the observation itself
 * is not counted as waiting time of a commit. */
void decide_commit_wait(struct commit_wait *wait,
    const struct db_worker_observation *seen, struct moment asked_at,
    struct moment answered_at);

/*
 * A commit is slow if it takes this long, which is about the time between two
 * observations. A healthy disk or link never needs that long to flush a commit.
 * A few slow commits among fast ones do not count.
 */

#define COMMIT_SLOW_MS 400
/*
 * Commits count as fast again after this many fast ones in a row, or after this
 * time without a slow one.
 */
#define COMMIT_FAST_COUNT 3
#define COMMIT_CALM_MS    15000

/* Tracks whether the primary's commits are slow. Initially all zero. */
struct commit_pace {
	/* The last slow commit took at least so long; 0: commits are fast. */
	uint32_t slow_ms;
	struct moment slow_at;
	unsigned nfast;
};

/* Call this after each decide_commit_wait(), with the struct commit_wait as it
 * was before and after that call. */
void decide_commit_pace(struct commit_pace *pace,
    const struct commit_wait *before, const struct commit_wait *after,
    struct moment at);

/*
 * Should a primary whose commits wait give up its role?
 *
 * Only if that helps: too few healthy standbys get its WAL, one of them may be
 * promoted, and enough others reach that standby's replication port. The result
 * is an input of decide_stop(), which makes the final decision. A standby that
 * stays connected and is only slow is no reason, because a healthy primary is
 * never stopped. A standby whose own disk hangs does not cause a handover,
 * because it is marked as sick before HANDOVER_STARVED_MS has passed.
 */

/*
 * How long the conditions for a handover must hold without a break. PROBED
 * applies if the standbys' probes of the primary's port fail; UNPROBED if only
 * their streams break; STARVED if the streams stay open but carry no WAL; AGAIN
 * if an earlier handover ended with the same primary.
 */
#define HANDOVER_PROBED_MS   8000
#define HANDOVER_UNPROBED_MS 20000
#define HANDOVER_STARVED_MS  45000
#define HANDOVER_AGAIN_MS    300000

struct handover_standby {
	/* The standby answers, is not sick and needs no rebuild. */
	bool is_healthy;
	bool may_acknowledge; /* neither cascaded nor in never_sync */
	/* Both the primary and the standby report that it streams. */
	bool streams;
	/* The standby is not busy with replay: it has replayed all its WAL, or
	 * is connecting or connected. */
	bool wants_wal;
	bool replayed_all;
	/* A probe of the replication port between the standby and the primary
	 * fails. */
	bool fails_probe;
	/* Whether this standby reaches the replication port of each other
	 * standby, by index. */
	bool reaches[PARTITION_NODES_MAX];
};

struct handover_facts {
	/* A simulated promotion. Its candidates are the standbys, with the WAL
	 * positions that they have reported. */
	struct promotion_facts world;
	/* In the order of world.candidates. */
	struct handover_standby standbys[PARTITION_NODES_MAX];
	/* The primary as a candidate, as it would be after its demotion. */
	struct candidate primary;
	unsigned nneeded; /* standbys that a primary needs: 1 or more */
	/* An earlier handover ended with this node as the primary again. */
	bool has_tried;
};

/* What was observed of the standbys' streams while commits wait. Initially all
 * zero. */
struct handover {
	struct handover_stream {
		uint32_t node;
		struct lsn highest;
		/* What has happened since this standby's WAL last grew.
		 * has_broken: its stream has broken. has_retried: the standby
		 * was ready to receive WAL after that. */
		bool has_broken, has_retried;
	} streams[PARTITION_NODES_MAX];
	struct moment probed_since, unprobed_since, starved_since;
};

/* Returns true if the primary should hand its role over. Call it regularly
 * while commits wait for WAL to reach the standbys. */
bool decide_handover(struct handover *handover,
    const struct handover_facts *facts, struct moment now);

struct commit_watch {
	/* The value of observer.nseen at the last observation that was
	 * judged. */
	unsigned nseen;
	struct commit_wait wait;
	struct commit_pace pace;
	struct handover handover;
	/*
	 * decide_handover() has found that this primary should give up its
	 * role.
	 */
	bool is_overdue;
	/*
	 * stop_watch.c has lowered the node's score to SCORE_SICK for a
	 * handover. This flag stays set after the demotion, until the node
	 * streams; otherwise the node's unacknowledged WAL would make it the
	 * best candidate.
	 */
	bool hands_over;
	/* This node was demoted for a handover, and replication has not worked
	 * since. */
	bool has_tried;
};

void commit_watch_tick(struct database *database, struct moment now);

/* Fills in the members of *service that describe waiting commits. */
void commit_watch_report(
    const struct database *database, struct service_state *service);

#endif
