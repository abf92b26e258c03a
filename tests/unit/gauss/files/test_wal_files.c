/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/wal_files.h"

#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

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
	write_wal(&scratch, 255, 255);
	CHECK_EQ(wal_archive_oldest(&instance, end).bytes, FILE_AT(253));
	scratch_drop(&scratch);
}

CHECK_CASES(the_oldest_wal_is_not_behind_a_missing_or_recycled_file,
    the_first_file_that_waits_says_how_far_the_archive_is,
    complete_files_behind_the_archives_end_are_marked_again)
