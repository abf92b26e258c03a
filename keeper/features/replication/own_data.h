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
 * Returns the highest position that as many standbys as a commit needs under
 * "rule" have replayed, but at most "end", the end of the primary's WAL.
 * Returns 0 if too few of them stream. Flushed positions are not used, because
 * they may lie inside a WAL record, which a promotion rightly drops.
 */
struct lsn decide_watermark(const struct rule *rule, struct lsn end,
    const struct sender_fact senders[], unsigned nsenders);

/* Stores the cluster's id in the watermark. Clears a watermark from another
 * cluster, because its terms are unrelated. Returns true after a change. */
bool decide_watermark_cluster(struct watermark *mark, uint32_t cluster);

/*
 * Could a standby that fails to follow the primary hold acknowledged commits
 * that the primary lacks? The result is for gauss/decide_overwrite.h.
 *
 * openGauss reports a standby that lags behind and one that has diverged in the
 * same words. So the proof uses the data's origin: it has followed a primary of
 * this cluster, and every promotion since then was granted with the proof that
 * no acknowledged commit is lost. The watermark can refute that proof.
 */

struct content_facts {
	/* The incarnation and the term of the standby's data. */
	uint64_t incarnation, term;
	struct lsn end; /* the end of its WAL; 0: not known */
	bool is_other_database;
	const struct watermark *watermark;
	/* The data was managed by an older GaussHA version, which stored no
	 * watermark. */
	bool is_inherited;

	/*
	 * The name of the recorded primary; NULL unless it runs in the term for
	 * which it was promoted.
	 */
	const char *primary;
	uint64_t primary_term;
	struct lsn primary_end;
	/* The primary has run outside of the cluster's control, so its WAL
	 * position proves nothing. */
	bool primary_ran_alone;
	const struct history *history;
	/* The present primary's promotion should be in the history by now. A
	 * promotion is entered when its commits are acknowledged. */
	bool is_history_late;
	/*
	 * The record still lists the synchronous standbys of earlier primaries,
	 * because the standbys have not confirmed the new primary's WAL yet.
	 */
	bool awaits_barrier;
};

struct content_verdict {
	enum content content;
	/* For CONTENT_ACKNOWLEDGED: the range of WAL that was lost, and the
	 * term of the promotion that lost it. */
	struct lost_wal lost;
	uint64_t lost_by_term;
};

struct content_verdict decide_content(const struct content_facts *facts);

/*
 * Like decide_content(), for a region that follows and so has no primary.
 * Checks where the data came from, and the promotions from the time when this
 * region led. Returns CONTENT_UNACKNOWLEDGED if neither check raises a doubt.
 */
struct content_verdict decide_content_of_follower(
    const struct content_facts *facts);

/* Identifies the last promotion that is not proven lossless; all 0 if there is
 * none. id is the time of that promotion, which distinguishes it from one with
 * the same term in a cluster that was set up anew. */
struct content_loss {
	uint64_t term;
	uint32_t id;
};

struct content_loss decide_content_last_loss(const struct history *history);

struct own_data {
	struct watermark watermark;
	bool is_inherited;        /* see struct content_facts */
	bool is_new;              /* the watermark is newer than its file */
	bool is_writing;          /* a write is pending */
	struct moment written_at; /* end of the last write */
	/* The position up to which this node, as the primary, may have
	 * acknowledged commits. */
	struct lsn acknowledged;
	/* The end of this node's WAL when it was first seen as the granted
	 * primary. */
	struct lsn granted_end;
	uint64_t primary_term; /* of the recorded primary */
	/* Since when the primary runs with that term. */
	struct moment primary_at;
	/*
	 * Why the agent leaves the rebuild to an administrator; CONTENT_UNSEEN
	 * if it does not.
	 */
	enum content held;
	/* The server has run outside of the cluster's control. The agent notes
	 * that too: gauss/markers/lone_run.h. */
	bool ran_alone;
	bool was_promoted_by_hand;
	/* The value of seen.run, which identifies one start of the server,
	 * while the server is a standby. */
	int64_t standby_run;
	/* The value of seen.run when the server was last seen to replicate. */
	int64_t replicated_run;
};

/*
 * Initializes the watermark, the position up to which this node's data has
 * acknowledged commits. "found" is the stored one, or NULL. In the latter case,
 * is_inherited says whether an older GaussHA version has managed this database
 * on this node.
 */
void own_data_load(struct database *database, const struct watermark *found,
    bool is_inherited);

void own_data_tick(struct database *database, struct moment now);

void own_data_on_written(struct database *database, bool ok, struct moment now);

/* Returns the facts about this node's data: as observed if its server runs,
 * otherwise as stored. */
struct content_facts own_data_facts(
    const struct database *database, struct moment now);

/*
 * Sets the members "content", "sees_server", "is_replicated" and "is_astray" in
 * the agent's answer. is_replicated: since this server started, it has streamed
 * from the recorded primary; or it is that primary, and its standbys have all
 * WAL that it had at its grant. is_astray: this standby streams from another
 * primary, or was promoted by hand.
 */
void own_data_fill_answer(const struct database *database, struct moment now,
    struct answer_surroundings *around);

void own_data_report(const struct database *database, struct report *report);

#endif
