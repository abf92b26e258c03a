/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/wal_files.h"

#include <utime.h>

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define WAL "00000001000000000000"

static struct scratch scratch;
static struct archived_wal archive;

/* Adds a file with this time, and lists the directory again. */
static void
add(const char *name, time_t time)
{
	const struct instance instance = scratch_instance(&scratch);
	const struct utimbuf times = { time, time };
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", scratch.datadir, name);
	scratch_write(&scratch, path, "");
	CHECK_EQ(utime(path, &times), 0);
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
the_first_restore_after_a_time_is_found(void)
{
	scratch = scratch_make();
	add(WAL "0001", 150);
	add(".gaussha-restored-300", 0);
	add(".gaussha-restored-100", 0);
	add(".gaussha-restored-200", 0);
	CHECK_EQ(wal_archived_restore_after(&archive, 99), 100);
	CHECK_EQ(wal_archived_restore_after(&archive, 100), 200);
	CHECK_EQ(wal_archived_restore_after(&archive, 300), 0);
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

CHECK_CASES(the_directory_is_found_in_a_command, the_newest_gap_is_found,
    the_first_restore_after_a_time_is_found,
    only_files_of_the_same_history_count_as_beyond_the_end)
