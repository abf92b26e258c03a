/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/wal/wal_history.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "gauss/files/small_file.h"
#include "gauss/owner.h"
#include "protocol/files.h"

#define RESTORED  STORAGE_PREFIX_RESTORED
#define PROMOTED  STORAGE_PREFIX_PROMOTED
#define NAME_SIZE 96

int
wal_archived_note_target(const struct instance *instance, const char *directory,
    time_t restore_s, time_t target_s)
{
	struct owner_euid saved_ids;
	char name[NAME_SIZE];
	int error;

	snprintf(name, sizeof(name), RESTORED "%lld-to-%lld",
	    (long long)restore_s, (long long)target_s);
	if (!owner_euid_switch(instance, &saved_ids))
		return -errno;
	error = small_file_write(directory, name, "", 0);
	owner_euid_restore(&saved_ids);
	return error;
}

int
wal_history_note_promotion(
    const char *directory, const struct archived_file *note)
{
	char name[NAME_SIZE], text[2];

	snprintf(name, sizeof(name),
	    PROMOTED "%lld-term-%" PRIu64 "-at-%016" PRIX64,
	    (long long)note->time, note->term, note->fork.bytes);
	return small_file_read_head(directory, name, text, sizeof(text)) >= 0
		   ? 0
		   : small_file_write(directory, name, "", 0);
}

bool
wal_history_parse_note(const char *name, struct archived_file *ret_note)
{
	uint64_t time_s = 0, target_s = 0;

	*ret_note = (struct archived_file){ 0 };
	if (sscanf(name, RESTORED "%12" SCNu64 "-to-%12" SCNu64, &time_s,
		&target_s) < 1 &&
	    (sscanf(name,
		 PROMOTED "%12" SCNu64 "-term-%18" SCNu64 "-at-%16" SCNx64,
		 &time_s, &ret_note->term, &ret_note->fork.bytes) != 3 ||
		ret_note->term == 0))
		return false;
	ret_note->time = (time_t)time_s;
	ret_note->target = (time_t)target_s;
	return ret_note->time > 0 && ret_note->target >= 0;
}

static size_t
count_notes(const struct archived_wal *archive)
{
	size_t n = 0;

	while (n < archive->n && archive->files[n].begin.bytes == 0)
		n++;
	return n;
}

/*
 * Orders the notes of one second. A restore has two notes, of which one has the
 * target. It comes last, because no promotion's fork applies to restored data.
 */
static bool
follows(const struct archived_file *note, const struct archived_file *other)
{
	if (note->time != other->time)
		return note->time > other->time;
	if (note->term == 0)
		return other->term != 0 || note->target != 0;
	return other->term != 0 && note->term > other->term;
}

struct archived_file
wal_history_start(const struct archived_wal *archive, time_t time_s)
{
	struct archived_file last = { 0 };

	for (size_t i = 0, n = count_notes(archive); i < n; i++)
		if (archive->files[i].time <= time_s &&
		    follows(&archive->files[i], &last))
			last = archive->files[i];
	return last;
}

static bool
is_beyond_fork(const struct archived_file *note, struct lsn begin)
{
	return note->term != 0 &&
	       lsn_cmp(begin, wal_archive_file_begin(note->fork)) >= 0;
}

/*
 * Only the two adjacent notes are compared with the file, because terms can
 * begin anew with a restore.
 */
static void
correct_time(const struct archived_wal *archive, struct archived_file *file)
{
	const struct archived_file start =
	    wal_history_start(archive, file->time);
	const struct archived_file end = wal_history_start(
	    archive, wal_archived_restore_after(archive, file->time - 1));

	if (file->begin.bytes == 0 || file->term == 0)
		return;
	if (is_beyond_fork(&start, file->begin) && file->term < start.term)
		file->time = start.time - 1;
	else if (is_beyond_fork(&end, file->begin) && file->term >= end.term)
		file->time = end.time + 1;
}

void
wal_history_correct_times(struct archived_wal *archive)
{
	for (size_t i = 0; i < archive->n; i++)
		correct_time(archive, &archive->files[i]);
	for (size_t i = 0; i < archive->ndisplaced; i++)
		correct_time(archive, &archive->displaced[i]);
}

/* Returns the index of the first file that does not precede `begin`. */
static size_t
find_first(const struct archived_file *files, size_t n, struct lsn begin)
{
	size_t low = 0;

	while (low < n) {
		const size_t middle = low + (n - low) / 2;

		if (lsn_cmp(files[middle].begin, begin) < 0)
			low = middle + 1;
		else
			n = middle;
	}
	return low;
}

/*
 * Applies a list of versions to the choice. The last one from before the end of
 * the history wins. Otherwise the first later one does, because the next
 * primary archives the WAL that was still waiting.
 */
static const struct archived_file *
choose_among(const struct archived_file *files, size_t n, time_t before_s,
    struct lsn begin, const struct archived_file *chosen)
{
	for (size_t i = find_first(files, n, begin);
	     i < n && lsn_cmp(files[i].begin, begin) == 0; i++)
		if (chosen == NULL || before_s == 0 ||
		    files[i].time <= before_s)
			chosen = &files[i];
	return chosen;
}

const struct archived_file *
wal_history_choose(
    const struct archived_wal *archive, time_t before_s, struct lsn begin)
{
	const struct archived_file start = wal_history_start(
	    archive, before_s != 0 ? before_s - 1 : INT64_MAX);
	const struct archived_file end = wal_history_start(archive, before_s);
	const struct archived_file *chosen = NULL;

	if (begin.bytes == 0)
		return NULL;
	if (before_s != 0)
		chosen = choose_among(archive->displaced, archive->ndisplaced,
		    before_s, begin, NULL);
	chosen =
	    choose_among(archive->files, archive->n, before_s, begin, chosen);
	if (chosen == NULL ||
	    (is_beyond_fork(&start, begin) && chosen->time < start.time))
		return NULL;
	return end.time == before_s && end.term != 0 &&
		       lsn_cmp(begin, end.fork) >= 0 && chosen->time > before_s
		   ? NULL
		   : chosen;
}
