/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_cut.h - decides where the WAL must end for a restore to a time. Pure.
 *
 * The cut lies before the first commit, abort or prepare after that time. It
 * moves back so that no irrevocable record loses its commit.
 *
 * If a clock was set, the WAL passes the time more than once. Between two such
 * crossings lie later and then earlier timestamps, and one of these two runs is
 * wrong. If the order is restored by leaving out one run, but not by leaving
 * out the other, that decides. Otherwise the cut is doubtful.
 */
#ifndef BACKUP_RESTORE_WAL_CUT_H
#define BACKUP_RESTORE_WAL_CUT_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/wal/wal_records.h"

/* A position between two records. */
struct wal_point {
	struct lsn last, end; /* the last record before it; 0: none */
	int64_t commit_us;    /* the last commit before it, or 0 */
	uint64_t ncommits;
};

struct wal_cut {
	struct wal_point point;
	/*
	 * The time of the record that shows the target to be reached, or 0 if
	 * the WAL ends before.
	 */
	int64_t next_us;
	bool is_doubtful;
	/* Commits before the target that follow an irrevocable record. */
	uint64_t nleft_out;
	/* The most transactions that were prepared at the same time. */
	uint64_t nprepared;
};

#define WAL_CUT_OPEN_MAX  1024
#define WAL_CUT_ENDED_MAX 16384

/* Set the first two members, and the others to zeros. */
struct wal_search {
	int64_t target_us;
	struct lsn start; /* where the replay begins */

	struct wal_point point; /* after the last record */
	bool is_late;           /* the timestamps are after the target */
	/* The last timestamp, and the highest one up to the target. */
	int64_t last_us, highest_us;
	/* The best cut so far, and the last timestamp before its crossing. */
	struct wal_cut cut;
	int64_t before_us;
	/* The timestamps before and after the last step back over the target.
	 */
	int64_t from_us, to_us;
	uint64_t nprepared, nprepared_max;
	uint32_t term;
	uint64_t ended[WAL_CUT_ENDED_MAX]; /* the ids that have ended last */
	/* The transactions that have an irrevocable record, and no end yet. */
	unsigned nopen;
	struct wal_open {
		uint64_t xid;
		struct wal_point safe; /* the cut, if its commit is too late */
	} open[WAL_CUT_OPEN_MAX];
};

/* A wal_visitor for a struct wal_search. Returns false at a damaged record, and
 * once the WAL has continued for a day after the cut. */
bool wal_cut_add_record(const struct wal_record *record, void *search);

struct wal_cut decide_wal_cut(const struct wal_search *search);

#endif
