/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * commit_watch.h - watches whether this primary's commits wait, and gathers the
 * facts for decide_handover.h.
 */
#ifndef KEEPER_PROMOTION_COMMIT_WATCH_H
#define KEEPER_PROMOTION_COMMIT_WATCH_H

#include "keeper/promotion/decide_handover.h"
#include "keeper/replication/decide_commit_wait.h"

struct database;

struct commit_watch {
	unsigned nseen; /* the last observation that was judged */
	struct commit_wait wait;
	struct handover handover;
	/* The node has the score of a sick one. That lasts beyond the demotion,
	 * until it streams: otherwise its unacknowledged WAL would make it the
	 * best candidate. */
	bool hands_over;
	/* It was demoted for a handover, and replication has not worked since.
	 */
	bool has_tried;
};

void commit_watch_review(struct database *database, struct moment now);

/* Sets the members about commits. */
void commit_watch_report(
    const struct database *database, struct service_state *service);

#endif
