/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/replication/archive_handover.h"

#include "gauss/wal/wal_files.h"
#include "tests/unit/check.h"

#define FILE_AT(n) ((n)*WAL_ARCHIVE_FILE_BYTES)

static struct archive_handover handover;

static uint64_t
learn(struct archive_facts facts)
{
	archive_handover_learn(&handover, &facts);
	return archive_handover_position(&handover).bytes;
}

#define LEARN(...) learn((struct archive_facts){ __VA_ARGS__ })
#define STANDBY(file, ...)                                                     \
	LEARN(.is_standby = true, .end = { FILE_AT(file) + 40 }, __VA_ARGS__)
#define PRIMARY_AT(file)                                                       \
	.is_primary_reporting = true, .primary = { FILE_AT(file) }

static void
a_standby_without_a_primarys_report_archives_all_its_wal(void)
{
	handover = (struct archive_handover){ 0 };
	CHECK_EQ(STANDBY(9, .data = 1), WAL_ARCHIVE_UNKNOWN);
	CHECK_EQ(LEARN(.is_primary = true, .own = { FILE_AT(9) }),
	    WAL_ARCHIVE_UNKNOWN);
	CHECK(handover.is_due);
}

static void
the_reported_position_holds_for_the_same_data(void)
{
	handover = (struct archive_handover){ 0 };
	CHECK_EQ(STANDBY(9, .data = 1, PRIMARY_AT(6)), FILE_AT(6));
	CHECK_EQ(STANDBY(9, .data = 1), FILE_AT(6));
	CHECK_EQ(LEARN(.data = 0), FILE_AT(6));
	CHECK_EQ(STANDBY(9, .data = 2), WAL_ARCHIVE_UNKNOWN);
}

static void
files_that_the_standby_lacks_do_not_count_as_archived(void)
{
	handover = (struct archive_handover){ 0 };
	CHECK_EQ(STANDBY(5, PRIMARY_AT(9)), FILE_AT(5));
	CHECK_EQ(STANDBY(12, .data = 0), FILE_AT(5));
}

static void
a_primary_that_is_restarted_continues_where_it_was(void)
{
	handover = (struct archive_handover){ 0 };
	(void)LEARN(.is_primary = true, .own = { FILE_AT(7) });
	CHECK(!handover.is_due);
	CHECK(IS_EQ(STANDBY(9, .data = 0), FILE_AT(7)) && handover.is_due);
}

CHECK_CASES(a_standby_without_a_primarys_report_archives_all_its_wal,
    the_reported_position_holds_for_the_same_data,
    files_that_the_standby_lacks_do_not_count_as_archived,
    a_primary_that_is_restarted_continues_where_it_was)
