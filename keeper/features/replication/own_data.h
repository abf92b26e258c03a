/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * own_data.h - what the keeper knows about the commits in this node's data:
 * maintains the watermark, gives the agent the verdict of decide_content(), and
 * publishes a loss that it detects.
 */
#ifndef KEEPER_FEATURES_REPLICATION_OWN_DATA_H
#define KEEPER_FEATURES_REPLICATION_OWN_DATA_H

#include "gauss/decide_overwrite.h"
#include "keeper/core/sync/decide_sync_names.h"
#include "keeper/services/store/watermark.h"
#include "lib/moment.h"

struct answer_surroundings;
struct database;
struct report;

/*
 * Up to which position may a primary have acknowledged commits, so that every
 * lossless promotion must include it?
 */

/*
 * end is the end of the primary's WAL. Returns 0 if too few members of the rule
 * stream. Uses their replayed positions: a flushed one may be inside a WAL
 * record, which a promotion rightly drops.
 */
struct lsn decide_watermark(const struct rule *rule, struct lsn end,
    const struct sender_fact senders[], unsigned nsenders);

/* Stores the cluster's id in the watermark. Clears a watermark from another
 * cluster, because its terms are unrelated. Returns true after a change. */
bool decide_watermark_cluster(struct watermark *mark, uint32_t cluster);

/*
 * Can a standby that does not follow have acknowledged commits that the primary
 * lacks? The result is for gauss/decide_overwrite.h.
 *
 * openGauss reports a standby that lags behind and one that has diverged in the
 * same words. So the proof uses the data's origin: it has followed a primary of
 * this cluster, and every promotion since then was granted with the proof that
 * no acknowledged commit is lost. The watermark can refute that proof.
 */

struct content_facts {
	/* The data. */
	uint64_t incarnation, term;
	struct lsn end; /* 0: not known */
	bool is_other_database;
	const struct watermark *watermark;
	/* An earlier release, which stored no watermark, has managed it. */
	bool is_inherited;

	/* The recorded primary; NULL if it does not run with its term. */
	const char *primary;
	uint64_t primary_term;
	struct lsn primary_end;
	/* It ran without the cluster, so its position proves nothing. */
	bool primary_ran_alone;
	const struct history *history;
	/* A promotion enters the history when its commits are acknowledged. */
	bool is_history_late; /* the last one is overdue there */
	/* The record still has the rules of earlier grants. */
	bool awaits_barrier;
};

struct content_verdict {
	enum content content;
	/* CONTENT_ACKNOWLEDGED: the WAL, and the promotion that lacked it. */
	struct lost_wal lost;
	uint64_t lost_by_term;
};

struct content_verdict decide_content(const struct content_facts *facts);

/*
 * Like decide_content(), for a region that follows and so has no primary.
 * Judges the data's origin, and the promotions from the time when this cluster
 * led. Returns CONTENT_UNACKNOWLEDGED if neither is in doubt.
 */
struct content_verdict decide_content_of_follower(
    const struct content_facts *facts);

/* Names the last promotion that is not proven lossless; all 0 if there is none.
 * The id differs from that of a cluster that was set up anew. */
struct content_loss {
	uint64_t term;
	uint32_t id;
};

struct content_loss decide_content_last_loss(const struct history *history);

struct own_data {
	struct watermark watermark;
	bool is_inherited;        /* see struct content_facts */
	bool is_new;              /* newer than the file */
	bool is_writing;          /* a write is pending */
	struct moment written_at; /* end of the last write */
	struct lsn acknowledged;  /* by this node as the primary */
	/* End of its WAL when it was first seen with its grant. */
	struct lsn granted_end;
	uint64_t primary_term; /* of the recorded primary */
	/* Since when the primary runs with that term. */
	struct moment primary_at;
	/*
	 * Why the agent leaves the rebuild to an administrator; CONTENT_UNSEEN
	 * if it does not.
	 */
	enum content held;
	bool ran_alone; /* by the agent's note: gauss/markers/lone_run.h */
	bool was_promoted_by_hand;
	int64_t standby_run; /* the server's run, while it is a standby */
	/* The server's run in which it last replicated. */
	int64_t replicated_run;
};

/* found is the stored watermark, or NULL. Without one, is_inherited is true if
 * an earlier release has managed this database here. */
void own_data_load(struct database *database, const struct watermark *found,
    bool is_inherited);

void own_data_tick(struct database *database, struct moment now);

void own_data_on_written(struct database *database, bool ok, struct moment now);

/* Returns the facts about this node's data: as observed if its server runs,
 * otherwise as stored. */
struct content_facts own_data_facts(
    const struct database *database, struct moment now);

/*
 * Sets content, sees_server and two more members. is_replicated: since the
 * server's start, the recorded primary has streamed to it; or it is that
 * primary, and its standbys have the WAL that it had at its grant. is_astray:
 * this standby streams from another primary, or was promoted by hand.
 */
void own_data_fill_answer(const struct database *database, struct moment now,
    struct answer_surroundings *around);

void own_data_report(const struct database *database, struct report *report);

#endif
