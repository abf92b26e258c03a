/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_list.h"

#include "backup/wal_ends.h"
#include "tests/unit/check.h"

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

CHECK_CASES(until_is_the_last_archived_wal_as_in_0_7_0,
    without_a_primary_the_span_ends_before_the_last_commit)
