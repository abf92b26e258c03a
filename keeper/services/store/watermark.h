/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * watermark.h - the WAL position up to which this node's data is known to have
 * acknowledged commits.
 *
 * The record protects commits only while the nodes keep what they have stored.
 * A node that was restored to an earlier state of its disk breaks that, and no
 * other node can detect it. So each node stores its own watermark, and after an
 * absence compares the watermark with the position at which the next primary
 * began. The watermark is a lower bound: it follows the standbys' replay, and
 * is stored at most once a second. A plain value.
 */
#ifndef KEEPER_SERVICES_STORE_WATERMARK_H
#define KEEPER_SERVICES_STORE_WATERMARK_H

#include "keeper/services/store/history.h"

/* Acknowledged WAL that this node had and the primary lacks. */
struct lost_wal {
	/*
	 * The range of that WAL. "from" is 0 if unknown; "to" is 0 if nothing
	 * is lost.
	 */
	struct lsn from, to;
	/* A forced promotion or max_lag_bytes has allowed the loss. */
	bool was_allowed;
};

struct watermark {
	/*
	 * The id (incarnation) of the data that last served as a primary, or
	 * followed one, on this node; 0: none.
	 */
	uint64_t incarnation;
	uint64_t term;
	/* The node that was the primary in that term; "": not known. */
	char primary[HISTORY_NAME_MAX];
	struct lsn lsn; /* 0: not known */
	/*
	 * After this position was stored, the server ran in a way that let it
	 * acknowledge commits without the keepers' permission.
	 */
	bool wrote_alone;
	/*
	 * The loss_id in the other region's notice when this data last followed
	 * a primary. It identifies that region's last promotion that may have
	 * lost commits.
	 */
	uint32_t other_loss_id;
	/*
	 * Acknowledged WAL that the primary lacks. It is remembered as long as
	 * this node keeps a copy of its old data.
	 */
	struct lost_wal lost;
	uint32_t cluster; /* the cluster that granted the term; 0: not known */
};

#endif
