/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/backup/decide_span.h"

#include <stdint.h>
#include <sys/param.h>

#include "cli/backup/backup_catalog.h"
#include "gauss/wal/wal_ends.h"
#include "gauss/wal/wal_files.h"

#define NEVER INT64_MAX

/*
 * Finds the last restore up to this time; the result's time is 0 if there is
 * none. In the archive's list, the files that record restores come before the
 * WAL files.
 */
static struct archived_file
last_restore(const struct choice_facts *facts, time_t time_s)
{
	struct archived_file last = { 0 };

	if (facts->last_restore_s <= time_s)
		last.time = facts->last_restore_s;
	for (size_t i = 0; i < facts->archive->n; i++) {
		const struct archived_file *note = &facts->archive->files[i];

		if (note->begin.bytes != 0)
			break;
		if (note->time <= time_s &&
		    (note->time > last.time ||
			(note->time == last.time && note->target != 0)))
			last = *note;
	}
	return last;
}

/*
 * Returns the last time before the first gap in the WAL after a backup, or
 * NEVER. A backup contains its WAL up to stop_lsn. A file from before the last
 * restore is no evidence of a gap, because that restore may have abandoned it.
 */
static time_t
gap_after(const struct choice_facts *facts, const struct backup *backup)
{
	const time_t begun_s = last_restore(facts, backup->start_s).time;
	const time_t restore_s = last_restore(facts, facts->time_s).time;
	struct lsn wanted = wal_archive_file_begin(backup->stop_lsn);
	time_t until_s = backup->recovery_s;

	for (size_t i = 0; i < facts->archive->n; i++) {
		const struct archived_file *file = &facts->archive->files[i];

		if (file->begin.bytes == 0 ||
		    lsn_cmp(file->begin, wanted) < 0 || file->time < begun_s)
			continue;
		if (lsn_cmp(file->begin, wanted) == 0) {
			until_s = MAX(until_s, file->time);
			wanted.bytes += WAL_ARCHIVE_FILE_BYTES;
		} else if (file->time >= restore_s) {
			return until_s;
		}
	}
	return NEVER;
}

/* Returns the time of the first restore after facts->time_s, or NEVER. */
static time_t
next_restore(const struct choice_facts *facts)
{
	time_t next_s =
	    wal_archived_restore_after(facts->archive, facts->time_s);

	if (next_s == 0)
		next_s = NEVER;
	return facts->last_restore_s > facts->time_s
		   ? MIN(next_s, facts->last_restore_s)
		   : next_s;
}

/*
 * If a later restore has abandoned the WAL of facts->time_s, returns the time
 * up to which that WAL was archived. Returns NEVER if there is no later
 * restore, or if the time is unknown. The database archives nothing when it
 * stops for a restore, so its last commits are only in the data directories
 * that the nodes have kept.
 */
static time_t
history_end(const struct choice_facts *facts)
{
	const time_t restore_s = next_restore(facts);
	time_t end_s = 0, target_s = 0;

	for (size_t i = 0; i < facts->archive->n && restore_s != NEVER; i++) {
		const struct archived_file *file = &facts->archive->files[i];

		if (file->begin.bytes != 0 && file->time <= restore_s)
			end_s = MAX(end_s, file->time);
		if (file->begin.bytes == 0 && file->time == restore_s) {
			end_s = MAX(end_s, file->displaced);
			target_s = MAX(target_s, file->target);
		}
	}
	return end_s != 0 ? MAX(end_s, target_s) : NEVER;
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
	const time_t next_s = next_restore(facts);
	const time_t before_s = next_s != NEVER ? next_s : 0;
	struct wal_end end = { .reach_s = NEVER };

	if (facts->ends == NULL)
		return end;
	end.reach_s = 0;
	for (size_t i = 0; i < facts->ends->n; i++) {
		const struct wal_end *one = &facts->ends->ends[i];

		if (one->before_s == before_s &&
		    lsn_cmp(one->first, wanted) <= 0 &&
		    lsn_cmp(wanted, one->last) <= 0)
			end = *one;
	}
	if (before_s == 0 && !end.has_gap)
		end.reach_s = NEVER;
	return end;
}

/*
 * Returns the newest usable backup that began at or after begin_s and ended
 * before end_s. A backup's end is rounded down to a second, so one that ends in
 * the second end_s may be too late, and is excluded.
 */
static const struct backup *
newest_between(const struct choice_facts *facts, enum backup_problem worst,
    time_t begin_s, time_t end_s)
{
	for (size_t i = facts->catalog->n; i > 0; i--) {
		const struct backup *backup = &facts->catalog->backups[i - 1];

		if (backup->start_s >= begin_s && backup->recovery_s < end_s &&
		    backup_is_usable(facts->catalog, backup, facts->release) &&
		    backup_problem_of(facts->catalog, backup) <= worst)
			return backup;
	}
	return NULL;
}

/*
 * Returns the newest backup onto which the WAL of facts->time_s can be
 * replayed. openGauss has no timelines, so it would not notice WAL from a
 * history that a restore has abandoned. A backup from before a restore fits the
 * WAL after that restore only if the backup ended before the restore's target.
 * Even then the archive lacks the needed WAL if that target lies before a still
 * earlier restore.
 */
static const struct backup *
newest_in_history(const struct choice_facts *facts, enum backup_problem worst)
{
	struct archived_file restore = last_restore(facts, facts->time_s);
	const struct backup *backup =
	    newest_between(facts, worst, restore.time, facts->time_s);

	while (backup == NULL && restore.target != 0) {
		const time_t target_s = restore.target;

		if (target_s > restore.time)
			break;
		restore = last_restore(facts, restore.time - 1);
		if (restore.time > target_s)
			break;
		backup = newest_between(facts, worst, restore.time, target_s);
	}
	return backup;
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
		.restore_s = last_restore(facts, facts->time_s).time };

	if (newest_between(facts, BACKUP_PROBLEM_PROOF, 0, NEVER) == NULL)
		choice.verdict = CHOICE_NO_BACKUP;
	else if (facts->time_s > facts->now_s)
		choice.verdict = CHOICE_FUTURE;
	else if (newest_between(
		     facts, BACKUP_PROBLEM_PROOF, 0, facts->time_s) == NULL)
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
			return (struct backup_choice){ CHOICE_MADE, backup,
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
	time_t last_s = MIN(facts->now_s, next_restore(facts) - 1);

	if (chosen != NULL)
		last_s = MIN(MIN(last_s, end_after(facts, chosen).reach_s),
		    MIN(gap_after(facts, chosen), history_end(facts)));
	for (size_t i = 0; i < facts->catalog->n; i++)
		if (facts->catalog->backups[i].recovery_s >= facts->time_s)
			last_s =
			    MIN(last_s, facts->catalog->backups[i].recovery_s);
	return last_s + 1;
}

static bool
is_doubtful(const struct choice_facts *facts, const struct backup *backup)
{
	return backup_problem_of(facts->catalog, backup) != BACKUP_PROBLEM_NONE;
}

/*
 * Returns true and sets span->limit if the span ends before facts->time_s. A
 * restore always ends a span, because the data after it does not continue the
 * data before it.
 */
static bool
ends_span(const struct choice_facts *facts, const struct backup_choice *choice,
    struct backup_span *span)
{
	if (choice->verdict == CHOICE_FUTURE)
		span->limit = SPAN_LIMIT_PRESENT;
	else if (choice->restore_s == facts->time_s ||
		 choice->verdict == CHOICE_UNARCHIVED)
		span->limit = SPAN_LIMIT_RESTORE;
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

	for (size_t i = 0; i < archive->n; i++)
		if (archive->files[i].begin.bytes != 0)
			last_s = MAX(last_s, archive->files[i].time);
	return last_s;
}
