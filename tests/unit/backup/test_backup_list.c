/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_list.h"

#include <glib.h>
#include <time.h>

#include "backup/decide_span.h"
#include "backup/wal_ends.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define WAL(n) ((struct lsn){ (n)*WAL_ARCHIVE_FILE_BYTES })

static struct backup backup = {
	.id = "A", .status = BACKUP_GOOD, .start_s = 100, .recovery_s = 110
};
static struct backup_facts facts = { .catalog = { .n = 1, .backups = &backup },
	.now_s = 1000 };
static struct wal_end end;

/* The archive has one file, since the time 700. */
static const char *
listed(time_t reach_s, bool as_json)
{
	struct archived_file file = { .begin = WAL(1), .time = 700 };
	static char text[4096];
	FILE *out = fmemopen(text, sizeof(text), "w");

	backup.stop_lsn = end.first = end.last = WAL(1);
	end.reach_s = reach_s;
	CHECK(backup_list_print("db", &facts,
	    &(struct archived_wal){ .n = 1, .files = &file },
	    &(struct wal_ends){ 1, &end }, as_json, out));
	CHECK_EQ(fclose(out), 0);
	return text;
}

static void
until_is_the_last_archived_wal_as_in_0_7_0(void)
{
	facts.has_primary = true;
	CHECK_HAS(listed(WAL_END_UNKNOWN, true),
	    "{\"from\":111,\"until\":700,\"latest\":1000,\"limit\":\"archive\"");
}

static void
without_a_primary_the_span_ends_before_the_last_commit(void)
{
	CHECK_HAS(listed(650, true), "\"until\":650,\"latest\":650,");
	CHECK_HAS(listed(105, true), "\"restorable\":[]");
	CHECK_HAS(listed(105, false), "Can only be tried: ");
}

static void
the_span_ends_with_an_archive_that_was_ended(void)
{
	facts.has_primary = facts.is_archive_off = true;
	CHECK_HAS(listed(650, true), "\"until\":650,\"latest\":650,");
	CHECK_HAS(listed(650, false), "(then the archive was ended)");
}

/* Each backup has 20 WAL files, and a restore has followed the middle one. */
static clock_t
time_storage(unsigned n)
{
	g_autofree struct backup *backups = g_new0(struct backup, n);
	g_autofree struct archived_file *files =
	    g_new0(struct archived_file, 20 * n);
	g_autofree bool *deletes = g_new(bool, n);
	const struct archived_wal archive = { .n = 20 * n, .files = files };
	const struct backup_facts all = { .config = { .keep = n / 2,
					      .options.skips_proofs = true },
		.catalog = { .n = n, .backups = backups },
		.restored_s = 1000 * (n / 2) + 500,
		.now_s = INT64_C(86400) * 10 * n };
	FILE *out = fopen("/dev/null", "w");
	clock_t begun;

	for (unsigned i = 0; i < n; i++)
		backups[i] = (struct backup){ .id = "A",
			.status = BACKUP_GOOD,
			.start_s = 1000 * i + 1,
			.recovery_s = 1000 * i + 10,
			.stop_lsn = WAL(20 * i + 1) };
	for (unsigned i = 0; i < 20 * n; i++)
		files[i] = (struct archived_file){ .begin = WAL(i + 1),
			.time = 50 * i + 20 };
	begun = clock();
	CHECK(backup_list_print("db", &all, &archive, NULL, true, out));
	CHECK(decide_restore_backup(
		  &(struct choice_facts){ .catalog = &all.catalog,
		      .archive = &archive,
		      .time_s = 1000 * n,
		      .now_s = all.now_s })
		  .backup == &backups[n - 1]);
	decide_backup_deletes(&all, deletes);
	CHECK(deletes[0] && !deletes[n - 1]);
	CHECK_EQ(fclose(out), 0);
	return clock() - begun;
}

/* Quadratic work would take 900 times as long. */
static void
the_list_a_choice_and_retention_take_linear_time(void)
{
	const clock_t few = time_storage(100);

	CHECK_LT(time_storage(3000), 150 * few);
}

/* Each history has 20 WAL files, and every tenth one begins with a restore. */
static clock_t
time_histories(unsigned n)
{
	g_autofree struct archived_file *files =
	    g_new0(struct archived_file, 21 * n);
	const struct archived_wal archive = { .n = 21 * n, .files = files };
	struct scratch scratch = scratch_make();
	const struct instance owner = scratch_instance(&scratch);
	struct wal_ends ends;
	clock_t took;

	for (unsigned i = 0; i < n; i++)
		files[i] = (struct archived_file){ .time = 1000 * (i + 1),
			.term = (i + 1) % 10 != 0 ? i + 1 : 0,
			.fork = WAL(20 * i + 21) };
	for (unsigned i = 0; i < 20 * n; i++)
		files[n + i] = (struct archived_file){ .begin = WAL(i + 1),
			.time = 50 * i + 20 };
	took = clock();
	CHECK(wal_ends_read(&owner,
	    &(struct wal_ends_request){ scratch.datadir, &archive, 0, true },
	    &ends));
	took = clock() - took;
	CHECK_EQ(ends.n, n + 1);
	for (unsigned i = 0; i < n; i++)
		CHECK(IS_EQ(ends.ends[i].first.bytes, WAL(1).bytes) &&
		      IS_EQ(ends.ends[i].last.bytes, WAL(20 * i + 20).bytes));
	wal_ends_done(&ends);
	scratch_drop(&scratch);
	return took;
}

static void
the_ends_of_the_histories_take_linear_time(void)
{
	const clock_t few = time_histories(100);

	CHECK_LT(time_histories(3000), 150 * few);
}

CHECK_CASES(the_span_ends_with_an_archive_that_was_ended,
    the_ends_of_the_histories_take_linear_time,
    the_list_a_choice_and_retention_take_linear_time,
    until_is_the_last_archived_wal_as_in_0_7_0,
    without_a_primary_the_span_ends_before_the_last_commit)
