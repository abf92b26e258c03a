/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/decide_span.h"

#include <stdint.h>
#include <sys/param.h>

#include "backup/backup_catalog.h"
#include "backup/wal_ends.h"
#include "lib/array.h"

#define NEVER INT64_MAX

/* Saves decide_span_after() a pass over everything for each backup. */
struct span_memo {
	time_t begun_s, next_s; /* the histories of the last find_gap() */
	struct lsn first, last; /* it finds the same from these files on */
	time_t until_s;
	struct archived_gap gap;
	time_t restore_s, end_s; /* the last history_end() */
	size_t npast;            /* the first backups end before time_s */
};

#define MEMO_OF(facts)                                                         \
	((facts)->memo != NULL ? (facts)->memo : &(struct span_memo){ 0 })

/*
 * Returns the restore or promotion with which the history of this time began.
 * Its time is 0 for the first history.
 */
static struct archived_file
history_start(const struct choice_facts *facts, time_t time_s)
{
	const struct archived_file noted =
	    wal_history_start(facts->archive, time_s);
	const time_t last_s = facts->last_restore_s;

	if (last_s <= time_s &&
	    (last_s > noted.time || (last_s == noted.time && noted.term != 0)))
		return (struct archived_file){ .time = last_s };
	return noted;
}

/* Returns when the next history after that of facts->time_s began, or NEVER. */
static time_t
next_history(const struct choice_facts *facts)
{
	const time_t next_s = wal_archived_next_history(
	    facts->archive, facts->last_restore_s, facts->time_s);

	return next_s != 0 ? next_s : NEVER;
}

/* Returns the version of a WAL file in the history of facts->time_s, or NULL.
 */
static const struct archived_file *
file_at(const struct choice_facts *facts, struct lsn begin)
{
	const time_t next_s = next_history(facts);

	return wal_history_choose(
	    facts->archive, next_s != NEVER ? next_s : 0, begin);
}

/*
 * Finds the first gap in the WAL after a backup, which contains its WAL up to
 * stop_lsn. A file of an earlier history is no evidence of a gap, because it
 * may be abandoned.
 */
static struct archived_gap
find_gap(const struct choice_facts *facts, const struct backup *backup,
    struct span_memo *memo)
{
	const struct archived_wal *archive = facts->archive;
	const time_t begun_s = history_start(facts, backup->start_s).time;
	const time_t start_s = history_start(facts, facts->time_s).time;
	const time_t next_s = next_history(facts);
	struct lsn wanted = wal_archive_file_begin(backup->stop_lsn);
	const struct archived_file *file;

	if (memo->begun_s == begun_s && memo->next_s == next_s &&
	    memo->first.bytes <= wanted.bytes &&
	    wanted.bytes <= memo->last.bytes)
		return memo->gap;
	*memo = (struct span_memo){ begun_s, next_s, wanted, wanted,
		.npast = memo->npast };
	while ((file = file_at(facts, wanted)) != NULL && !file->is_damaged &&
	       file->time >= begun_s) {
		memo->last = file->time >= memo->until_s ? wanted : memo->last;
		memo->until_s = MAX(memo->until_s, file->time);
		wanted.bytes += WAL_ARCHIVE_FILE_BYTES;
	}
	if (file != NULL && file->is_damaged && file->time >= begun_s)
		memo->gap = wal_archived_gap_before(file, wanted);
	for (size_t i = wal_archived_find(archive->files, archive->n, wanted);
	     i < archive->n && memo->gap.nmissing == 0; i++) {
		file = &archive->files[i];
		if (lsn_cmp(file->begin, wanted) > 0 && file->time >= start_s &&
		    file->time <= next_s)
			memo->gap = wal_archived_gap_before(file, wanted);
	}
	return memo->gap;
}

/* Returns the last time before that gap, or NEVER. */
static time_t
gap_after(const struct choice_facts *facts, const struct backup *backup)
{
	struct span_memo *memo = MEMO_OF(facts);

	return find_gap(facts, backup, memo).nmissing != 0
		   ? MAX(memo->until_s, backup->recovery_s)
		   : NEVER;
}

/*
 * If a later restore has abandoned the WAL of facts->time_s, returns the time
 * up to which that WAL was archived. Returns NEVER if there is no later
 * restore, or if the time is unknown. The database archives nothing when it
 * stops for a restore, so its last commits are only in the data directories
 * that the nodes have kept. After a promotion only the WAL can tell, because
 * the new primary archives the commits that it has received.
 */
static time_t
history_end(const struct choice_facts *facts)
{
	const time_t restore_s = next_history(facts);
	struct span_memo *memo = MEMO_OF(facts);
	time_t end_s = 0, target_s = 0;

	if (restore_s == NEVER || history_start(facts, restore_s).term != 0)
		return NEVER;
	if (memo->restore_s == restore_s)
		return memo->end_s;
	EACH_OF (file, facts->archive->files, facts->archive->n) {
		if (file->begin.bytes != 0 && file->time <= restore_s)
			end_s = MAX(end_s, file->time);
		if (file->begin.bytes == 0 && file->time == restore_s) {
			end_s = MAX(end_s, file->displaced);
			target_s = MAX(target_s, file->target);
		}
	}
	memo->restore_s = restore_s;
	return memo->end_s = end_s != 0 ? MAX(end_s, target_s) : NEVER;
}

/*
 * Returns where the unbroken series of WAL files after a backup ends, among the
 * files of the period between restores that contains facts->time_s. Since the
 * last restore, the series counts as endless unless it has a gap.
 */
static struct wal_end
end_after(const struct choice_facts *facts, const struct backup *backup)
{
	const struct lsn wanted = wal_archive_file_begin(backup->stop_lsn);
	const time_t next_s = next_history(facts);
	const time_t before_s = next_s != NEVER ? next_s : 0;
	struct wal_end end = { .reach_s = NEVER };

	if (facts->ends == NULL)
		return end;
	end.reach_s = 0;
	EACH_OF (one, facts->ends->ends, facts->ends->n)
		if (one->before_s == before_s &&
		    lsn_cmp(one->first, wanted) <= 0 &&
		    lsn_cmp(wanted, one->last) <= 0)
			end = *one;
	if (before_s == 0 && !end.has_gap)
		end.reach_s = NEVER;
	return end;
}

bool
decide_span_follows(
    const struct backup *backup, const struct archived_file *note)
{
	return backup->start_s >= note->time &&
	       (backup->term == 0 || backup->term >= note->term);
}

/*
 * Returns true if the WAL of facts->time_s can be replayed onto the backup.
 * openGauss has no timelines, so it would not notice WAL of another history.
 *
 * A backup from before a promotion fits the later WAL only if it ends before
 * the fork, and one from before a restore only if it ended before the target.
 * Even then the archive lacks the needed WAL if that target lies in a still
 * earlier history. A backup's end is rounded down to a second, so one that ends
 * in the second of the limit may be too late.
 */
static bool
is_in_history(const struct choice_facts *facts, const struct backup *backup)
{
	const struct archived_file end =
	    history_start(facts, next_history(facts));
	struct archived_file note = history_start(facts, facts->time_s);
	time_t limit_s = facts->time_s;

	if (end.time > facts->time_s && end.term != 0 &&
	    backup->start_s >= note.time && backup->term >= end.term)
		return false;
	while (!decide_span_follows(backup, &note)) {
		const struct archived_file earlier =
		    history_start(facts, note.time - 1);

		if (note.term != 0
			? lsn_cmp(backup->stop_lsn, note.fork) > 0
			: note.target == 0 || note.target > note.time ||
			      note.target < earlier.time)
			return false;
		if (note.term == 0)
			limit_s = note.target;
		note = earlier;
	}
	return backup->recovery_s < limit_s;
}

static bool
is_usable(const struct choice_facts *facts, const struct backup *backup,
    enum backup_problem worst)
{
	return backup_is_usable(facts->catalog, backup, facts->release) &&
	       backup_problem_of(facts->catalog, backup) <= worst;
}

static bool
has_backup_before(const struct choice_facts *facts, time_t end_s)
{
	EACH_OF (backup, facts->catalog->backups, facts->catalog->n)
		if (backup->recovery_s < end_s &&
		    is_usable(facts, backup, BACKUP_PROBLEM_PROOF))
			return true;
	return false;
}

static const struct backup *
newest_in_history(const struct choice_facts *facts, enum backup_problem worst)
{
	size_t i = MEMO_OF(facts)->npast;

	while (i < facts->catalog->n &&
	       facts->catalog->backups[i].start_s < facts->time_s)
		i++;
	while (i-- > 0) {
		const struct backup *backup = &facts->catalog->backups[i];

		if (backup->recovery_s < facts->time_s &&
		    is_usable(facts, backup, worst) &&
		    is_in_history(facts, backup))
			return backup;
	}
	return NULL;
}

/* Returns true if the archive has all WAL from one backup's end to another's.
 */
static bool
is_archived_between(const struct choice_facts *facts,
    const struct backup *older, const struct backup *newer)
{
	for (struct lsn at = wal_archive_file_begin(older->stop_lsn);
	     lsn_cmp(at, newer->stop_lsn) <= 0;
	     at.bytes += WAL_ARCHIVE_FILE_BYTES) {
		const struct archived_file *file = file_at(facts, at);

		if (file == NULL || file->is_damaged)
			return false;
	}
	return facts->time_s <= gap_after(facts, older);
}

static const struct backup *
proven_instead(const struct choice_facts *facts, const struct backup *chosen)
{
	for (size_t i = (size_t)(chosen - facts->catalog->backups) + 1;
	     facts->prefers_proven && i-- > 0;) {
		const struct backup *backup = &facts->catalog->backups[i];

		if (backup->proof.verdict == BACKUP_PROVEN &&
		    is_usable(facts, backup, BACKUP_PROBLEM_NONE) &&
		    is_in_history(facts, backup))
			return is_archived_between(facts, backup, chosen)
				   ? backup
				   : chosen;
	}
	return chosen;
}

/*
 * No older backup is tried after a gap in the archive, because it needs all the
 * WAL that a newer one needs.
 */
struct backup_choice
decide_restore_backup(const struct choice_facts *facts)
{
	static const enum backup_problem problems[] = { BACKUP_PROBLEM_NONE,
		BACKUP_PROBLEM_PROOF };
	struct backup_choice choice = { .verdict = CHOICE_AFTER_RESTORE,
		.restore_s = history_start(facts, facts->time_s).time };

	if (!has_backup_before(facts, NEVER))
		choice.verdict = CHOICE_NO_BACKUP;
	else if (facts->time_s > facts->now_s)
		choice.verdict = CHOICE_FUTURE;
	else if (!has_backup_before(facts, facts->time_s))
		choice.verdict = CHOICE_TOO_EARLY;
	else if (facts->time_s > history_end(facts))
		choice.verdict = CHOICE_UNARCHIVED;
	if (choice.verdict != CHOICE_AFTER_RESTORE)
		return choice;
	for (size_t i = 0; i < sizeof(problems) / sizeof(problems[0]); i++) {
		const struct backup *backup =
		    newest_in_history(facts, problems[i]);
		struct wal_end end;

		if (backup == NULL)
			continue;
		end = end_after(facts, backup);
		if (facts->time_s > gap_after(facts, backup))
			choice.verdict = CHOICE_AFTER_GAP;
		else if (facts->time_s > end.reach_s)
			choice.verdict =
			    end.has_gap ? CHOICE_AFTER_GAP : CHOICE_UNARCHIVED;
		else
			return (struct backup_choice){ CHOICE_MADE,
				proven_instead(facts, backup),
				choice.restore_s };
	}
	return choice;
}

/*
 * Returns the next time after facts->time_s for which decide_restore_backup()
 * may give another result.
 */
static time_t
next_change(const struct choice_facts *facts, const struct backup *chosen)
{
	const struct backup *backups = facts->catalog->backups;
	time_t last_s = MIN(facts->now_s, next_history(facts) - 1);

	if (chosen != NULL)
		last_s = MIN(MIN(last_s, end_after(facts, chosen).reach_s),
		    MIN(gap_after(facts, chosen), history_end(facts)));
	for (size_t i = facts->memo->npast;
	     i < facts->catalog->n && backups[i].start_s <= last_s; i++)
		if (backups[i].recovery_s >= facts->time_s)
			last_s = MIN(last_s, backups[i].recovery_s);
		else if (i == facts->memo->npast)
			facts->memo->npast++;
	return last_s + 1;
}

static bool
is_doubtful(const struct choice_facts *facts, const struct backup *backup)
{
	return backup_problem_of(facts->catalog, backup) != BACKUP_PROBLEM_NONE;
}

static enum span_limit
limit_at(const struct choice_facts *facts, time_t note_s)
{
	return history_start(facts, note_s).term != 0 ? SPAN_LIMIT_PROMOTION
						      : SPAN_LIMIT_RESTORE;
}

/*
 * Returns true and sets span->limit if the span ends before facts->time_s. A
 * new history always ends a span, because its data does not continue the data
 * before it.
 */
static bool
ends_span(const struct choice_facts *facts, const struct backup_choice *choice,
    struct backup_span *span)
{
	if (choice->verdict == CHOICE_FUTURE)
		span->limit = SPAN_LIMIT_PRESENT;
	else if (choice->restore_s == facts->time_s)
		span->limit = limit_at(facts, facts->time_s);
	else if (choice->verdict == CHOICE_UNARCHIVED)
		span->limit = limit_at(facts, next_history(facts));
	else if (choice->backup == NULL ||
		 (!span->is_doubtful && is_doubtful(facts, choice->backup)))
		span->limit = SPAN_LIMIT_GAP;
	else if (span->is_doubtful && !is_doubtful(facts, choice->backup))
		span->limit = SPAN_LIMIT_BACKUP;
	else
		return false;
	span->until_s = facts->time_s - 1;
	return true;
}

bool
decide_span_after(const struct choice_facts *facts, time_t after_s,
    struct backup_span *ret_span)
{
	struct choice_facts at = *facts;
	struct backup_choice choice;

	at.memo = &(struct span_memo){ 0 };
	for (at.time_s = after_s + 1;
	     (choice = decide_restore_backup(&at)).backup == NULL;
	     at.time_s = next_change(&at, NULL))
		if (at.time_s > at.now_s)
			return false;
	*ret_span = (struct backup_span){ .from_s = at.time_s,
		.is_doubtful = is_doubtful(facts, choice.backup) };
	do {
		at.time_s = next_change(&at, choice.backup);
		choice = decide_restore_backup(&at);
	} while (!ends_span(&at, &choice, ret_span));
	return true;
}

struct archived_gap
decide_span_gap(const struct choice_facts *facts, const struct backup *backup)
{
	struct choice_facts present = *facts;

	present.time_s = NEVER;
	return is_in_history(&present, backup)
		   ? find_gap(&present, backup, MEMO_OF(facts))
		   : (struct archived_gap){ 0 };
}

time_t
decide_span_present_reach(const struct choice_facts *facts)
{
	for (size_t i = 0; facts->ends != NULL && i < facts->ends->n; i++) {
		const struct wal_end *end = &facts->ends->ends[i];

		if (end->before_s == 0 && !end->has_gap)
			return end->reach_s;
	}
	return NEVER;
}

time_t
decide_span_archived(const struct archived_wal *archive)
{
	time_t last_s = 0;

	EACH_OF (file, archive->files, archive->n)
		if (file->begin.bytes != 0)
			last_s = MAX(last_s, file->time);
	return last_s;
}
