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
 * change of the rule.
 */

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
	/* The part of waited_ms until enough standbys had flushed the mark. */
	int64_t unflushed_ms;
	unsigned nneeded, nstreaming; /* of the group that commits wait for */
};

/* Updates *wait from an observation of a primary, made between the two moments.
 * The time that a slow query has taken does not count as a commit's wait. */
void decide_commit_wait(struct commit_wait *wait,
    const struct db_worker_observation *seen, struct moment asked_at,
    struct moment answered_at);

/*
 * A commit is slow if it takes this long, which is about the time between two
 * observations. No sound disk or link needs that long to flush one. A few slow
 * commits among fast ones do not count.
 */

#define COMMIT_SLOW_MS 400
/*
 * Commits count as fast again after this many fast ones in a row, or after this
 * time without a slow one.
 */
#define COMMIT_FAST_COUNT 3
#define COMMIT_CALM_MS    15000

/* Starts as zeros. */
struct commit_pace {
	/* The last slow commit took at least so long; 0: commits are fast. */
	uint32_t slow_ms;
	struct moment slow_at;
	unsigned nfast;
};

/* Call it with the argument and the result of each decide_commit_wait(). */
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
 * never stopped. A standby whose disk hangs is found sick before
 * HANDOVER_STARVED_MS has passed.
 */

/*
 * How long the conditions must hold without a break: if probes of the primary's
 * port fail, if only the streams fail, if they stay open but carry no WAL, and
 * after a handover that ended with the same primary.
 */
#define HANDOVER_PROBED_MS   8000
#define HANDOVER_UNPROBED_MS 20000
#define HANDOVER_STARVED_MS  45000
#define HANDOVER_AGAIN_MS    300000

struct handover_standby {
	bool is_healthy;      /* it answers, is not sick and needs no rebuild */
	bool may_acknowledge; /* neither cascaded nor in never_sync */
	bool streams;         /* according to the primary and to itself */
	bool wants_wal;       /* replay does not keep it from connecting */
	bool replayed_all;
	bool fails_probe; /* of its replication path to the primary */
	/* It reaches the replication port of the standby with this index. */
	bool reaches[PARTITION_NODES_MAX];
};

struct handover_facts {
	/* The candidates are the standbys, with their reported positions. */
	struct promotion_facts world;
	struct handover_standby standbys[PARTITION_NODES_MAX]; /* same order */
	struct candidate primary; /* as it would be after its demotion */
	unsigned nneeded;         /* standbys that a primary needs: 1 or more */
	bool has_tried;           /* a handover ended with this primary */
};

/* What was observed while commits wait. Starts as zeros. */
struct handover {
	struct handover_stream {
		uint32_t node;
		struct lsn highest;
		/* Since its WAL last grew: the stream has broken, and the
		 * standby has wanted WAL afterwards. */
		bool has_broken, has_retried;
	} streams[PARTITION_NODES_MAX];
	struct moment probed_since, unprobed_since, starved_since;
};

/* Call it regularly while commits wait for WAL to reach the standbys. */
bool decide_handover(struct handover *handover,
    const struct handover_facts *facts, struct moment now);

struct commit_watch {
	unsigned nseen; /* the last observation that was judged */
	struct commit_wait wait;
	struct commit_pace pace;
	struct handover handover;
	bool is_overdue; /* the result of decide_handover() */
	/*
	 * stop_watch.c has lowered the node's score to SCORE_SICK for a
	 * handover. That lasts beyond the demotion, until the node streams;
	 * otherwise its unacknowledged WAL would make it the best candidate.
	 */
	bool hands_over;
	/* It was demoted for a handover, and replication has not worked since.
	 */
	bool has_tried;
};

void commit_watch_tick(struct database *database, struct moment now);

/* Sets the members about commits. */
void commit_watch_report(
    const struct database *database, struct service_state *service);

#endif
