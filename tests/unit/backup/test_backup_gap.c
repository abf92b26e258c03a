/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_gap.h"

#include "tests/unit/gauss/wal/wal_scratch.h"

#define OWN      "pg_xlog/0000000100000000000000"
#define ARCHIVED "archive/0000000100000000000000"

static struct scratch scratch;
static struct instance owner;
static char archive[PATH_MAX];

static void
set_up(void)
{
	scratch = scratch_make();
	owner = scratch_instance(&scratch);
	snprintf(archive, sizeof(archive), "%s/pg_xlog", scratch.datadir);
	scratch_directory(&scratch, archive, 0700);
	snprintf(archive, sizeof(archive), "%s/archive", scratch.datadir);
	scratch_directory(&scratch, archive, 0700);
	wal_scratch_write(&scratch, OWN "01", 5, 0);
	wal_scratch_write(&scratch, OWN "03", 5, 0);
	wal_scratch_write(&scratch, OWN "04", 5, 0);
	wal_scratch_write(&scratch, OWN "05", 5, 0);
	wal_scratch_write(&scratch, ARCHIVED "02", 5, 200);
}

static void
tear_down(void)
{
	scratch_drop(&scratch);
}

static void
a_missing_and_an_empty_file_are_copied(void)
{
	struct archived_wal files;
	struct archived_gap gap;

	scratch_file(&scratch, ARCHIVED "04", "");
	wal_scratch_write(&scratch, ARCHIVED "05", 5, 500);
	CHECK(backup_gap_fill(&owner, archive, 0));
	CHECK(wal_archived_read(&owner, archive, &files));
	wal_archived_find_gap(&files, &gap);
	CHECK(IS_EQ(gap.nmissing, 0) && IS_EQ(files.n, 4) &&
	      IS_EQ(files.files[1].time, 500));
	wal_archived_done(&files);
	CHECK(!backup_gap_fill(&owner, archive, 0));
}

static void
the_wal_of_another_history_is_not_copied(void)
{
	wal_scratch_write(&scratch, ARCHIVED "05", 6, 500);
	CHECK(!backup_gap_fill(&owner, archive, 0));
	CHECK(!scratch_has(&scratch, ARCHIVED "04"));
}

static void
the_files_after_the_archives_end_are_left_to_the_primary(void)
{
	CHECK(!backup_gap_fill(&owner, archive, 0));
	CHECK(!scratch_has(&scratch, ARCHIVED "03"));
}

CHECK_CASES_WITH(set_up, tear_down, a_missing_and_an_empty_file_are_copied,
    the_wal_of_another_history_is_not_copied,
    the_files_after_the_archives_end_are_left_to_the_primary)
