/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The catalog and the archive that 0.7.0 wrote on a real openGauss, and its own
 * list of them: tests/unit/compat/storage.py. */
#include <time.h>

#include "backup/backup_storage.h"
#include "backup/decide_span.h"
#include "backup/wal_archived.h"
#include "cli/cluster/json_table.h"
#include "gauss/owner.h"
#include "lib/run.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

struct listed_backup {
	const struct listed_backup *next;
	const char *id, *status, *start_lsn, *stop_lsn;
	int64_t started, ended, restores_from, bytes;
};

struct listed_span {
	const struct listed_span *next;
	int64_t from, until;
};

struct listed {
	const struct listed_backup *backups;
	const struct listed_span *restorable;
};

static const struct json_row backup_rows[] = {
	JSON_VALUE_ROW(listed_backup, id),
	JSON_VALUE_ROW(listed_backup, status),
	JSON_VALUE_ROW(listed_backup, start_lsn),
	JSON_VALUE_ROW(listed_backup, stop_lsn),
	JSON_VALUE_ROW(listed_backup, started),
	JSON_VALUE_ROW(listed_backup, ended),
	JSON_VALUE_ROW(listed_backup, restores_from),
	JSON_VALUE_ROW(listed_backup, bytes),
};
static const struct json_row span_rows[] = {
	JSON_VALUE_ROW(listed_span, from),
	JSON_VALUE_ROW(listed_span, until),
};
static const struct json_table listed_backup_table =
    JSON_TABLE(listed_backup, backup_rows);
static const struct json_table listed_span_table =
    JSON_TABLE(listed_span, span_rows);
static const struct json_row rows[] = {
	JSON_LIST_ROW(listed, backups, listed_backup),
	JSON_LIST_ROW(listed, restorable, listed_span),
};
static const struct json_table table = JSON_TABLE(listed, rows);

static struct scratch scratch;
static struct backup_storage storage;
static struct backup_catalog catalog;
static struct archived_wal archive;
static struct listed listed;
static struct json_storage *listed_storage;
static struct why why;

/* The sample has only the first page of each WAL file. */
static void
set_up(void)
{
	static char text[8192], owner[32];
	static struct run tar;
	const char *const argv[] = { "sh", "-ec",
		"tar --no-same-owner -C \"$0\" -xJf tests/unit/compat/0.7.0/storage.tar.xz; "
		"for f in \"$0\"/archive/0*[0-9A-F]; do touch -r $f \"$0/time\"; "
		"truncate -s 16M $f; touch -r \"$0/time\" $f; done; chown -R $1 \"$0\"",
		scratch.datadir, owner, NULL };

	check_need_tools();
	setenv("TZ", "UTC", 1);
	tzset();
	scratch = scratch_make();
	snprintf(owner, sizeof(owner), "%u", (unsigned)scratch.uid);
	tar = (struct run){ .argv = argv,
		.deadline = moment_after(moment_now(), 60000) };
	CHECK(run(&tar, &why));
	storage.owner = scratch_instance(&scratch);
	backup_place_of(scratch.datadir, "db", &storage.place);
	CHECK_GT(
	    owner_file_read(&storage.owner, "list.json", text, sizeof(text)),
	    0);
	listed_storage = json_table_parse(text, &table, &listed, &why);
	CHECK(backup_catalog_read(
	    &storage.owner, &storage.place, &catalog, &why));
	CHECK(
	    wal_archived_read(&storage.owner, storage.place.archive, &archive));
}

static void
tear_down(void)
{
	json_table_free(listed_storage);
	wal_archived_done(&archive);
	backup_catalog_done(&catalog);
	scratch_drop(&scratch);
}

static void
each_backup_is_read_as_that_release_listed_it(void)
{
	const struct listed_backup *said = listed.backups;
	char lsn[LSN_TEXT_MAX];
	size_t i = 0;

	for (; said != NULL && i < catalog.n; said = said->next, i++) {
		const struct backup *backup = &catalog.backups[i];

		CHECK_STR(backup->id, said->id);
		CHECK_STR(backup->status_text, said->status);
		CHECK_STR(lsn_text(backup->start_lsn, lsn), said->start_lsn);
		CHECK_STR(lsn_text(backup->stop_lsn, lsn), said->stop_lsn);
		CHECK_EQ(backup->start_s, said->started);
		CHECK_EQ(backup->end_s, said->ended);
		CHECK_EQ(backup->recovery_s, said->restores_from);
		CHECK_EQ(backup->bytes, said->bytes);
		CHECK_NE(backup->release, 0);
		CHECK_EQ(backup->proof.verdict, BACKUP_UNPROVEN);
		CHECK_EQ(backup->lacks_tablespace, i == 2);
	}
	CHECK(said == NULL && IS_EQ(i, 3) && IS_EQ(catalog.n, 3));
}

static void
the_archive_has_its_mark_no_gap_and_the_notes_of_its_restore(void)
{
	struct archived_gap gap = { 0 };
	enum backup_mark mark;
	size_t ntargets = 0;

	storage.identifier = catalog.system_identifier;
	CHECK(backup_storage_read_mark(&storage, &mark, &why) &&
	      IS_EQ(mark, BACKUP_MARK_OURS));
	wal_archived_find_gap(&archive, &gap);
	CHECK_EQ(gap.nmissing, 0);
	for (size_t i = 0; i < archive.n; i++)
		ntargets += archive.files[i].target != 0;
	CHECK_EQ(ntargets, 1);
}

static void
its_restore_explains_the_displaced_files(void)
{
	const struct wal_replayed all = { storage.place.archive, &archive,
		"000000010000000000000000", "00000001FFFFFFFF00000000", 0 };
	const struct archived_wal files = { archive.n - 2, archive.files + 2,
		archive.ndisplaced, archive.displaced };
	const struct wal_replayed without_notes = { storage.place.archive,
		&files, all.first, all.last, 0 };
	char name[WAL_DISPLACED_NAME_MAX];

	CHECK(!wal_displaced_find(&storage.owner, &all, name));
	CHECK(wal_displaced_find(&storage.owner, &without_notes, name));
}

/* That release listed the second in which a backup ended, which is too early,
 * and the time between the last archived file and the restore. */
static void
each_listed_time_has_a_backup_with_all_its_tables(void)
{
	struct choice_facts facts = { &catalog, &archive, .now_s = INT32_MAX };
	const time_t archived_s = 1799054730, restored_s = 1799054738;
	size_t n = 0;

	for (const struct listed_span *span = listed.restorable; span != NULL;
	     span = span->next)
		for (facts.time_s = span->from + 1; facts.time_s < span->until;
		     facts.time_s++, n++) {
			struct backup_choice choice =
			    decide_restore_backup(&facts);

			if (facts.time_s > archived_s &&
			    facts.time_s < restored_s)
				CHECK_EQ(choice.verdict, CHOICE_UNARCHIVED);
			else
				CHECK(IS_EQ(choice.verdict, CHOICE_MADE) &&
				      !choice.backup->lacks_tablespace);
		}
	CHECK_GT(n, 0);
}

CHECK_CASES_WITH(set_up, tear_down,
    each_backup_is_read_as_that_release_listed_it,
    the_archive_has_its_mark_no_gap_and_the_notes_of_its_restore,
    its_restore_explains_the_displaced_files,
    each_listed_time_has_a_backup_with_all_its_tables)
