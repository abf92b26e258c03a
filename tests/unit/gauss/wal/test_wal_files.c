/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/wal_archived.h"

#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/gauss/wal/wal_scratch.h"

#define MB         (UINT64_C(1024) * 1024)
#define STATUS     "pg_xlog/archive_status/0000000100000000000000"
#define FILE_AT(n) ((n)*16 * MB)

static struct scratch
make_marks(void)
{
	struct scratch scratch = scratch_make();
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/pg_xlog", scratch.datadir);
	scratch_directory(&scratch, path, 0700);
	strcat(path, "/archive_status");
	scratch_directory(&scratch, path, 0700);
	return scratch;
}

static void
the_first_file_that_waits_says_how_far_the_archive_is(void)
{
	struct scratch scratch = make_marks();
	struct instance instance = scratch_instance(&scratch);
	struct wal_archive archive;

	scratch_file(&scratch, STATUS "02.done", "");
	CHECK(wal_archive_observe(
	    &instance, (struct lsn){ FILE_AT(5) + 100 }, &archive));
	CHECK(IS_EQ(archive.from.bytes, FILE_AT(5)) &&
	      IS_EQ(archive.nwaiting, 0));
	scratch_file(&scratch, STATUS "04.ready", "");
	scratch_file(&scratch, STATUS "03.ready", "");
	scratch_file(&scratch, STATUS "01.backup.ready", "");
	scratch_file(
	    &scratch, "pg_xlog/archive_status/00000002.history.ready", "");
	CHECK(wal_archive_observe(
	    &instance, (struct lsn){ FILE_AT(5) + 100 }, &archive));
	CHECK(IS_EQ(archive.from.bytes, FILE_AT(3)) &&
	      IS_EQ(archive.nwaiting, 2));
	scratch_drop(&scratch);
	CHECK(!wal_archive_observe(&instance, (struct lsn){ 1 }, &archive));
}

static void
complete_files_behind_the_archives_end_are_marked_again(void)
{
	struct scratch scratch = make_marks();
	struct instance instance = scratch_instance(&scratch);
	struct why why;

	scratch_file(&scratch, STATUS "01.done", "");
	scratch_file(&scratch, STATUS "02.ready", "");
	scratch_file(&scratch, STATUS "03.done", "");
	for (unsigned i = 1; i <= 6; i++) {
		char name[64];

		snprintf(name, sizeof(name), "pg_xlog/00000001%016X", i);
		scratch_file(&scratch, name, "");
	}
	scratch_file(&scratch, STATUS "05.done", "");
	CHECK(wal_archive_resume(&instance, (struct lsn){ FILE_AT(3) },
	    (struct lsn){ FILE_AT(5) + 100 }, &why));
	CHECK(scratch_has(&scratch, STATUS "01.done"));
	CHECK(scratch_has(&scratch, STATUS "02.done"));
	CHECK(scratch_has(&scratch, STATUS "03.ready"));
	CHECK(scratch_has(&scratch, STATUS "04.ready"));
	CHECK(scratch_has(&scratch, STATUS "05.done"));
	CHECK(!scratch_has(&scratch, STATUS "03.done"));
	CHECK(!scratch_has(&scratch, STATUS "06.ready"));
	scratch_drop(&scratch);
	CHECK(!wal_archive_resume(
	    &instance, (struct lsn){ 1 }, (struct lsn){ 2 }, &why));
	CHECK_HAS(why.text, "archive_status");
}

static void
write_wal(const struct scratch *scratch, uint64_t number, uint64_t content)
{
	const uint64_t header[2] = { 0, FILE_AT(content) };
	char name[WAL_ARCHIVE_NAME_MAX], path[PATH_MAX];
	FILE *file;

	snprintf(path, sizeof(path), "%s/pg_xlog/%s", scratch->datadir,
	    wal_archive_name((struct lsn){ FILE_AT(number) }, name));
	file = fopen(path, "w");
	CHECK(file != NULL &&
	      IS_EQ(fwrite(header, sizeof(header), 1, file), 1) &&
	      IS_EQ(fclose(file), 0));
}

static void
the_oldest_wal_is_not_behind_a_missing_or_recycled_file(void)
{
	struct scratch scratch = make_marks();
	struct instance instance = scratch_instance(&scratch);
	const struct lsn end = { FILE_AT(258) + 100 };

	write_wal(&scratch, 253, 253);
	write_wal(&scratch, 254, 254);
	CHECK_EQ(wal_archive_oldest(&instance, end).bytes, FILE_AT(258));
	write_wal(&scratch, 257, 257);
	write_wal(&scratch, 256, 256);
	CHECK(scratch_has(&scratch, "pg_xlog/000000010000000100000000"));
	CHECK_EQ(wal_archive_oldest(&instance, end).bytes, FILE_AT(256));
	write_wal(&scratch, 255, 7);
	CHECK_EQ(wal_archive_oldest(&instance, end).bytes, FILE_AT(256));
	CHECK(!wal_archive_has_file(&instance, (struct lsn){ FILE_AT(255) }));
	CHECK(wal_archive_has_file(&instance, (struct lsn){ FILE_AT(256) }));
	write_wal(&scratch, 255, 255);
	CHECK_EQ(wal_archive_oldest(&instance, end).bytes, FILE_AT(253));
	scratch_drop(&scratch);
}

#define WAL "00000001000000000000"

static struct scratch scratch;
static struct archived_wal archive;

/* Adds a file with this time, and lists the directory again. */
static void
add(const char *name, time_t time)
{
	const struct instance instance = scratch_instance(&scratch);

	wal_scratch_write(&scratch, name, 1, time);
	wal_archived_done(&archive);
	CHECK(wal_archived_read(&instance, scratch.datadir, &archive));
}

static void
finish(void)
{
	wal_archived_done(&archive);
	scratch_drop(&scratch);
}

static bool
names(const char *command, const char *wanted)
{
	char directory[PATH_MAX];

	return wal_archived_directory(command, directory)
		   ? strcmp(directory, wanted) == 0
		   : wanted[0] == '\0';
}

static void
the_directory_is_found_in_a_command(void)
{
	CHECK(names("cp /mnt/archive/%f %p", "/mnt/archive"));
	CHECK(names("/bin/gaussha-archive %p /mnt/a/%f", "/mnt/a"));
	CHECK(names("cp \"/mnt/a/%f\" \"%p\"", "/mnt/a"));
	CHECK(names("scp %p host:/mnt/a/%f", ""));
	CHECK(names("cp ../a/%f %p", ""));
	CHECK(names("false", ""));
}

static void
the_newest_gap_is_found(void)
{
	struct archived_gap gap;

	scratch = scratch_make();
	add(".gaussha-restored-100", 0);
	CHECK(wal_archived_is_empty(&archive));
	add(WAL "00FE", 0);
	add(WAL "00FF.gz", 0);
	add("000000010000000100000000", 0);
	add(WAL "0003.00000028.backup", 0);
	wal_archived_find_gap(&archive, &gap);
	CHECK(!wal_archived_is_empty(&archive) && IS_EQ(gap.nmissing, 0));
	add(WAL "00F0", 0);
	add("000000010000000100000003", 0);
	add("000000010000000100000001.20260131T120000", 0);
	wal_archived_find_gap(&archive, &gap);
	CHECK_EQ(gap.nmissing, 2);
	CHECK_STR(gap.first, "000000010000000100000001");
	CHECK_STR(gap.next, "000000010000000100000003");
	finish();
}

static void
a_gap_tells_when_older_wal_has_narrowed_it(void)
{
	struct archived_gap gap;

	scratch = scratch_make();
	add(WAL "0001", 100);
	add(WAL "0005", 200);
	wal_archived_find_gap(&archive, &gap);
	CHECK(IS_EQ(gap.nmissing, 3) && IS_EQ(gap.narrowed_s, 0));
	add(WAL "0002", 300);
	wal_archived_find_gap(&archive, &gap);
	CHECK(IS_EQ(gap.nmissing, 2) && IS_EQ(gap.narrowed_s, 300));
	finish();
}

static void
the_first_restore_after_a_time_is_found(void)
{
	scratch = scratch_make();
	add(WAL "0001", 150);
	add(".gaussha-restored-300", 0);
	add(".gaussha-restored-100", 0);
	add(".gaussha-restored-200", 0);
	CHECK_EQ(wal_archived_next_history(&archive, 0, 99), 100);
	CHECK_EQ(wal_archived_next_history(&archive, 0, 100), 200);
	CHECK_EQ(wal_archived_next_history(&archive, 0, 300), 0);
	finish();
}

/* Later releases must read this name. */
static void
a_restore_is_noted_with_its_target(void)
{
	struct instance instance;

	scratch = scratch_make();
	instance = scratch_instance(&scratch);
	CHECK_EQ(
	    wal_archived_note_target(&instance, scratch.datadir, 300, 250), 0);
	CHECK(scratch_has(&scratch, ".gaussha-restored-300-to-250"));
	add(WAL "0001", 150);
	CHECK(IS_EQ(archive.files[0].time, 300) &&
	      IS_EQ(archive.files[0].target, 250));
	finish();
}

static void
only_files_of_the_same_history_count_as_beyond_the_end(void)
{
	const struct lsn end = { 3 * WAL_ARCHIVE_FILE_BYTES + 40 };

	scratch = scratch_make();
	add(WAL "0002", 200);
	add(WAL "0004", 100);
	add(WAL "0005", 400);
	CHECK_EQ(wal_archived_count_beyond(&archive, end, 300), 0);
	CHECK_EQ(wal_archived_count_beyond(&archive, end, 500), 1);
	finish();
}

static void
the_files_are_counted(void)
{
	struct scratch tree = scratch_make();
	struct instance instance = scratch_instance(&tree);
	struct wal_usage kept = { 0 };
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/pg_xlog", tree.datadir);
	scratch_directory(&tree, path, 0700);
	scratch_file(&tree, "pg_xlog/000000010000000000000002", "");
	scratch_file(&tree, "pg_xlog/000000010000000A000000FF", "");
	scratch_file(&tree, "pg_xlog/000000010000000000000002.backup", "");
	scratch_file(&tree, "pg_xlog/00000002.history", "");
	wal_usage_observe(&instance, &kept);
	CHECK(IS_EQ(kept.mb, 32) && IS_GT(kept.free_mb, 0));
	scratch_drop(&tree);
}

CHECK_CASES(a_gap_tells_when_older_wal_has_narrowed_it,
    the_oldest_wal_is_not_behind_a_missing_or_recycled_file,
    the_first_file_that_waits_says_how_far_the_archive_is,
    complete_files_behind_the_archives_end_are_marked_again,
    the_directory_is_found_in_a_command, the_newest_gap_is_found,
    the_first_restore_after_a_time_is_found, a_restore_is_noted_with_its_target,
    only_files_of_the_same_history_count_as_beyond_the_end,
    the_files_are_counted)
