/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_content.h - can a standby that does not follow have acknowledged
 * commits that the primary lacks? The result is for gauss/decide_overwrite.h.
 *
 * openGauss reports a standby that lags behind and one that has diverged in the
 * same words. So the proof is by descent: the data has followed a primary of
 * this cluster, and every promotion since then was granted with the proof that
 * no acknowledged commit is lost. The watermark can refute that proof.
 */
#ifndef KEEPER_REPLICATION_DECIDE_CONTENT_H
#define KEEPER_REPLICATION_DECIDE_CONTENT_H

#include "gauss/decide_overwrite.h"
#include "keeper/record/watermark.h"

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
	bool primary_ran_alone; /* its position proves nothing */
	const struct history *history;
	/* A promotion enters the history when commits return. */
	bool is_history_late; /* that takes longer than usual */
	bool awaits_barrier;  /* the rules of earlier grants still stand */
};

struct content_verdict {
	enum content content;
	/* CONTENT_ACKNOWLEDGED: the WAL, and the promotion that lacked it. */
	struct lost_wal lost;
	uint64_t lost_by_term;
};

struct content_verdict decide_content(const struct content_facts *facts);

/* For a region that follows, and so has no primary: judges the data's descent,
 * and the promotions from the time when this cluster led. Returns
 * CONTENT_UNACKNOWLEDGED if neither is in doubt. */
struct content_verdict decide_content_of_follower(
    const struct content_facts *facts);

bool decide_content_may_have_lost(const struct promotion_entry *entry);

/* Names the last promotion that is not proven lossless; all 0 if there is none.
 * The id differs from that of a cluster that was set up anew. */
struct content_loss {
	uint64_t term;
	uint32_t id;
};

struct content_loss decide_content_last_loss(const struct history *history);

#endif
