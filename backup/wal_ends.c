/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/wal_ends.h"

#include <unistd.h>

#include "backup/backup_host.h"

#define MILLION 1000000

bool
wal_commits_add_record(const struct wal_record *record, void *context)
{
	struct wal_commits *commits = context;

	if (record->time_us == 0)
		return true;
	if (commits->before_s != 0 &&
	    record->time_us / MILLION >= commits->before_s)
		commits->has_later = true;
	else
		commits->reach_s =
		    MAX(commits->reach_s, (record->time_us - 1) / MILLION);
	return true;
}

/*
 * The files of one history. The next history keeps those that the two share, so
 * that the work is linear in the files and in the sequences that are found.
 */
struct ends_view {
	const struct wal_ends_request *request;
	/* When this history and the next one began; 0: there is no note. */
	time_t since_s, before_s;
	size_t n;
	const struct archived_file **files;
	/* The indexes of the files that continue no sequence. */
	size_t nfirsts, *firsts;
	size_t own_end;    /* no file from this index on is the history's own */
	uint64_t shared;   /* the next history may differ from here on */
	uint64_t restored; /* older files after this position are abandoned */
	/* All WAL files by time, and the number of those before since_s. */
	GPtrArray *by_time;
	unsigned npast;
	uint64_t top; /* the last position that was archived until before_s */
};

/* A commit counts only if its whole record is in this file. */
static struct wal_commits
read_commits(const struct ends_view *view, const struct archived_file *file)
{
	SCOPED_FD fd =
	    small_file_open_regular(view->request->directory, file->name);
	struct wal_commits commits = { .before_s = view->before_s };

	(void)wal_records_add_file(
	    &commits.reader, fd, file->begin, wal_commits_add_record, &commits);
	return commits;
}

static bool
is_newer(const struct ends_view *view, const struct archived_file *file)
{
	return view->before_s != 0 && file->time > view->before_s;
}

static bool
is_in_sequence(const struct ends_view *view, const struct archived_file *file)
{
	return !file->is_damaged && !is_newer(view, file);
}

/* Returns the history's version of a WAL file, or NULL. */
static const struct archived_file *
file_at(const struct ends_view *view, uint64_t begin)
{
	const struct archived_file *file = wal_history_choose(
	    view->request->archive, view->before_s, (struct lsn){ begin });

	return file != NULL && begin > view->restored &&
		       file->time < view->since_s
		   ? NULL
		   : file;
}

/*
 * Returns the latest time to which the WAL files `first` to `last` can be
 * recovered. Also reads the files after them: a restore may have used a node's
 * unarchived WAL, which the next primary then archived, followed by its own
 * commits.
 */
static time_t
read_reach(const struct ends_view *view, size_t first, size_t last)
{
	const struct archived_file *file = view->files[last];
	struct wal_commits commits = read_commits(view, file);
	time_t reach_s = commits.reach_s;

	if (commits.reader.npages == 0)
		return WAL_END_UNKNOWN;
	while (!commits.has_later &&
	       (file = file_at(view,
		    file->begin.bytes + WAL_ARCHIVE_FILE_BYTES)) != NULL &&
	       !file->is_damaged) {
		commits = read_commits(view, file);
		reach_s = MAX(reach_s, commits.reach_s);
	}
	while (reach_s == 0 && last > first)
		reach_s = read_commits(view, view->files[--last]).reach_s;
	return reach_s;
}

static void
add_ends(const struct ends_view *view, GArray *ends)
{
	for (size_t i = 0; i < view->nfirsts; i++) {
		const size_t first = view->firsts[i];
		const size_t next =
		    i + 1 < view->nfirsts ? view->firsts[i + 1] : view->n;
		struct wal_end end = { view->before_s,
			view->files[first]->begin, view->files[next - 1]->begin,
			next < view->own_end, WAL_END_UNKNOWN };

		if (!is_in_sequence(view, view->files[first]))
			continue;
		if (end.has_gap || view->before_s != 0 ||
		    view->request->wants_present)
			end.reach_s = read_reach(view, first, next - 1);
		g_array_append_val(ends, end);
	}
}

static void
append_file(struct ends_view *view, const struct archived_file *file)
{
	const struct archived_file *last =
	    view->n > 0 ? view->files[view->n - 1] : NULL;

	if (last == NULL || !is_in_sequence(view, last) ||
	    !is_in_sequence(view, file) ||
	    file->begin.bytes != last->begin.bytes + WAL_ARCHIVE_FILE_BYTES)
		view->firsts[view->nfirsts++] = view->n;
	view->files[view->n++] = file;
	if (file->time < view->since_s)
		return;
	view->shared = MIN(view->shared, file->begin.bytes);
	if (!is_newer(view, file))
		view->own_end = view->n;
}

/*
 * Drops the files that this history may not share with the preceding one.
 * Returns the last position that was archived in this history.
 */
static uint64_t
keep_shared(struct ends_view *view, uint64_t fork)
{
	/* The present history has no displaced files. */
	uint64_t from = view->before_s != 0 ? MIN(view->shared, fork) : 0;
	uint64_t last = 0;

	for (unsigned i = view->npast; i < view->by_time->len; i++) {
		const struct archived_file *file = view->by_time->pdata[i];

		if (is_newer(view, file))
			break;
		view->npast += file->time < view->before_s;
		from = MIN(from, file->begin.bytes);
		last = MAX(last, file->begin.bytes);
	}
	while (view->n > 0 && view->files[view->n - 1]->begin.bytes >= from)
		view->n--;
	while (view->nfirsts > 0 && view->firsts[view->nfirsts - 1] >= view->n)
		view->nfirsts--;
	view->own_end = 0;
	view->shared = fork;
	view->restored = UINT64_MAX;
	view->top = MAX(view->top, last);
	return last;
}

/*
 * Selects the history's version of each WAL file. The note of a restore has no
 * fork, so an older file counts as abandoned if it follows one of this history.
 */
static void
choose_files(struct ends_view *view)
{
	const struct archived_wal *archive = view->request->archive;
	const struct archived_file start =
	    wal_history_start(archive, view->since_s);
	const bool has_fork = start.time == view->since_s && start.term != 0;
	const uint64_t fork = start.term != 0
				  ? wal_archive_file_begin(start.fork).bytes
				  : UINT64_MAX;
	const uint64_t last_own = keep_shared(view, fork);
	const uint64_t last_older =
	    MIN(view->top, has_fork ? fork : UINT64_MAX);
	struct lsn at = { view->n > 0 ? view->files[view->n - 1]->begin.bytes
				      : 0 };

	while ((at = wal_archived_next(archive, at)).bytes != 0 &&
	       at.bytes <= MAX(last_own, MIN(last_older, view->restored))) {
		const struct archived_file *file = file_at(view, at.bytes);

		if (file == NULL)
			continue;
		append_file(view, file);
		if (!has_fork && !file->is_damaged &&
		    file->time >= view->since_s)
			view->restored = MIN(view->restored, at.bytes);
	}
}

static int
compare_times(const void *a, const void *b)
{
	const time_t one = (*(struct archived_file *const *)a)->time;
	const time_t other = (*(struct archived_file *const *)b)->time;

	return (one > other) - (one < other);
}

bool
wal_ends_read(const struct instance *owner,
    const struct wal_ends_request *request, struct wal_ends *ret_ends)
{
	const struct archived_wal *archive = request->archive;
	const size_t n = archive->n + archive->ndisplaced;
	g_autofree const struct archived_file **files =
	    g_new(const struct archived_file *, n);
	g_autofree size_t *firsts = g_new(size_t, n);
	g_autoptr(GPtrArray) by_time = g_ptr_array_new();
	struct ends_view view = { .request = request,
		.files = files,
		.firsts = firsts,
		.by_time = by_time };
	GArray *ends;

	*ret_ends = (struct wal_ends){ 0 };
	AS_OWNER_OR(owner, return false);
	for (size_t i = 0; i < archive->n; i++)
		if (archive->files[i].begin.bytes != 0)
			g_ptr_array_add(by_time, &archive->files[i]);
	for (size_t i = 0; i < archive->ndisplaced; i++)
		g_ptr_array_add(by_time, &archive->displaced[i]);
	g_ptr_array_sort(by_time, compare_times);
	ends = g_array_new(false, false, sizeof(struct wal_end));
	do {
		view.since_s = view.before_s;
		view.before_s = wal_archived_next_history(
		    archive, request->last_restore_s, view.since_s);
		choose_files(&view);
		add_ends(&view, ends);
	} while (view.before_s != 0);
	ret_ends->n = ends->len;
	ret_ends->ends = (void *)g_array_free(ends, false);
	return true;
}

void
wal_ends_done(struct wal_ends *ends)
{
	g_free(ends->ends);
	*ends = (struct wal_ends){ 0 };
}
