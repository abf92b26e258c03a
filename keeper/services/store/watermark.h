/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * watermark.h - the WAL position up to which this node's data is known to have
 * acknowledged commits.
 *
 * The record protects commits only while the nodes keep what they have stored.
 * A node that was set back to a snapshot breaks that, and no other node can
 * detect it. So each node stores its own watermark, and compares it on its
 * return with the position at which the next primary began. It is a lower
 * bound: it trails the commits by the standbys' replay, and by the interval of
 * its writes. A plain value.
 */
#ifndef KEEPER_SERVICES_STORE_WATERMARK_H
#define KEEPER_SERVICES_STORE_WATERMARK_H

#include "keeper/services/store/history.h"

/* Acknowledged WAL that this node had and the primary lacks. */
struct lost_wal {
	struct lsn from, to; /* from 0: not known; to 0: nothing is lost */
	bool was_allowed;    /* by a forced promotion, or by max_lag_bytes */
};

struct watermark {
	/*
	 * The data that last was a primary or followed one on this node; 0:
	 * none.
	 */
	uint64_t incarnation;
	uint64_t term;
	char primary[HISTORY_NAME_MAX]; /* of that term; "": not known */
	struct lsn lsn;                 /* 0: not known */
	/* The server could later acknowledge commits without a grant. */
	bool wrote_alone;
	/* The other region's loss_id when the data last followed a primary. */
	uint32_t other_loss_id;
	struct lost_wal lost; /* until the node has no kept copy any more */
	uint32_t cluster; /* the cluster that granted the term; 0: not known */
};

#endif
