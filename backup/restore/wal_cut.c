/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/wal_cut.h"

#include <sys/param.h>

/* Concurrent transactions may write their timestamps this far out of order. */
#define DISORDER_US INT64_C(2000000)
/* How far the search continues for a clock that is set back. */
#define AHEAD_US (INT64_C(24) * 3600 * 1000000)

static bool
is_before(int64_t a_us, int64_t b_us)
{
	return a_us < b_us - DISORDER_US;
}

static void
move_back(struct wal_point *point, const struct wal_point *other)
{
	if (lsn_cmp(other->end, point->end) < 0)
		*point = *other;
}

/*
 * If the table is full, its last entry stands for the new transaction too. MOT
 * writes its own rollback after the transaction's end.
 */
static void
open_transaction(struct wal_search *search, uint64_t xid)
{
	if (xid != 0 && search->ended[xid % WAL_CUT_ENDED_MAX] == xid)
		return;
	for (unsigned i = 0; i < search->nopen; i++)
		if (search->open[i].xid == xid)
			return;
	if (search->nopen == WAL_CUT_OPEN_MAX)
		search->open[search->nopen - 1].xid = xid;
	else
		search->open[search->nopen++] =
		    (struct wal_open){ xid, search->point };
}

/*
 * A cut for another open transaction would now separate this one from its
 * commit, so it must move back too. A record without a transaction id is dated
 * by the next end of any transaction.
 */
static void
close_transaction(struct wal_search *search, uint64_t xid)
{
	search->ended[xid % WAL_CUT_ENDED_MAX] = xid;
	for (unsigned i = search->nopen; i-- > 0;) {
		const struct wal_open closed = search->open[i];

		if (closed.xid != xid && closed.xid != 0)
			continue;
		search->open[i] = search->open[--search->nopen];
		for (unsigned j = 0; j < search->nopen; j++)
			move_back(&search->open[j].safe, &closed.safe);
	}
}

/* Handles a timestamp after the target that follows one before it. */
static void
cross(struct wal_search *search, int64_t time_us)
{
	struct wal_cut cut = { search->point, time_us,
		.is_doubtful = is_before(search->last_us, search->highest_us) };

	search->is_late = true;
	if (search->cut.next_us != 0) {
		const bool was_ahead =
		    !is_before(search->to_us, search->before_us);
		const bool was_behind = !is_before(time_us, search->from_us);

		if (was_behind && !was_ahead)
			return;
		cut.is_doubtful |= was_ahead == was_behind;
	}
	for (unsigned i = 0; i < search->nopen; i++)
		move_back(&cut.point, &search->open[i].safe);
	cut.nleft_out = search->point.ncommits - cut.point.ncommits;
	search->cut = cut;
	search->before_us = search->last_us;
}

static void
add_time(struct wal_search *search, const struct wal_record *record)
{
	const int64_t time_us = record->time_us;
	const bool is_late = time_us > search->target_us;

	if (is_late && !search->is_late)
		cross(search, time_us);
	/* The timestamp of a prepare may be much older than its record. */
	else if (record->kind == WAL_PREPARE)
		return;
	else if (is_late)
		search->cut.is_doubtful |=
		    is_before(time_us, search->cut.next_us);
	else if (search->is_late && is_before(time_us, search->last_us)) {
		search->is_late = false;
		search->from_us = search->last_us;
		search->to_us = time_us;
	}
	if (is_late == search->is_late)
		search->last_us = time_us;
	if (!search->is_late)
		search->highest_us = MAX(search->highest_us, time_us);
}

static void
follow_transactions(struct wal_search *search, const struct wal_record *record)
{
	/* A transaction that a crash has cut short never ends in the WAL. */
	if (record->kind == WAL_SHUTDOWN || record->term > search->term)
		search->nopen = 0;
	search->term = MAX(search->term, record->term);
	if (record->time_us != 0)
		add_time(search, record);
	if (record->kind == WAL_IRREVOCABLE)
		open_transaction(search, record->xid);
	else if (record->kind == WAL_COMMIT || record->kind == WAL_ABORT)
		close_transaction(search, record->xid);
	if (record->kind == WAL_PREPARE)
		search->nprepared++;
	else if (record->was_prepared && search->nprepared > 0)
		search->nprepared--;
	search->nprepared_max = MAX(search->nprepared_max, search->nprepared);
}

bool
wal_cut_add_record(const struct wal_record *record, void *context)
{
	struct wal_search *search = context;

	if (!record->is_intact)
		return false;
	if (lsn_cmp(record->begin, search->start) >= 0)
		follow_transactions(search, record);
	else if (record->time_us != 0 && record->time_us <= search->target_us)
		search->last_us = record->time_us;
	search->point.last = record->begin;
	search->point.end = record->end;
	if (record->kind == WAL_COMMIT) {
		search->point.commit_us = record->time_us;
		search->point.ncommits++;
	}
	return !search->is_late ||
	       search->last_us - search->cut.next_us < AHEAD_US;
}

struct wal_cut
decide_wal_cut(const struct wal_search *search)
{
	struct wal_cut cut = search->cut;

	if (!search->is_late && is_before(search->to_us, search->before_us))
		cut.is_doubtful = true;
	else if (!search->is_late)
		cut = (struct wal_cut){ .point = search->point };
	cut.nprepared = search->nprepared_max;
	return cut;
}
