/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/backup_findings.h"

#include "lib/text.h"
#include "protocol/findings.h"
#include "tests/unit/check.h"

#define HOUR 3600

/* Returns the ids and sentences at this hour.  The schedule began at 1. */
static const char *
judged(const char *property, int64_t hour)
{
	const struct backup_config config = { .since_s = HOUR };
	static struct findings findings;
	struct backup_result result;
	struct backup_proving proving;
	static char text[2048];

	backup_result_parse(property, &result);
	findings.n = 0;
	decide_backup_findings(&config, &result, hour * HOUR, &findings);
	backup_proving_parse(property, &proving);
	decide_proving_findings(&config, &proving, hour * HOUR, &findings);
	text[0] = '\0';
	for (unsigned i = 0; i < findings.n; i++)
		(void)TEXT_APPEND(text, "%s: %s. ", findings.list[i].id,
		    findings.list[i].what.text);
	return text;
}

static void
a_backup_is_overdue_later_if_it_takes_long(void)
{
	CHECK_STR(judged("", 27), "");
	CHECK_STR(judged("", 28),
	    "backup_overdue: no backup has succeeded for 27 hours. ");
	CHECK_STR(judged("good=36000 took=3600", 38), "");
	CHECK_HAS(judged("good=36000 took=3600", 39), "backup_overdue");
}

static void
a_failure_is_reported_until_an_attempt_succeeds(void)
{
	CHECK_STR(
	    judged("good=5 begun=7 ended=8 node=n2 failure=it is full", 1),
	    "backup_failed: the last backup has failed on n2: it is full. ");
	CHECK_HAS(judged("good=5 begun=9 node=n3 failure=it is full", 1),
	    "n3 is repeating it");
	CHECK_HAS(judged("good=9 begun=9 ended=10 node=n3 failure=busy", 1),
	    "has not cleaned up: busy");
	CHECK_STR(judged("good=9 begun=9 ended=10 node=n3 later=word", 1), "");
}

static void
a_restore_or_an_upgrade_needs_a_backup(void)
{
	CHECK_STR(judged("good=5 then=restore", 1),
	    "backup_needed: there is no backup since the restore. ");
	CHECK_HAS(judged("good=5 then=upgrade", 1), "since the upgrade");
	CHECK_HAS(judged("then=tablespace", 1), "lacks a tablespace");
	CHECK_HAS(judged("good=5 then=promotion", 1), "since a promotion");
	CHECK_HAS(judged("good=5 then=gap", 1), "archive_gap: ");
}

static void
a_backup_that_is_not_proven_is_reported(void)
{
	CHECK_STR(judged("good=36000 waits=3600 begun=3600 node=n2", 27), "");
	CHECK_HAS(judged("good=36000 waits=3600", 28), "proven for 27 hours");
	CHECK_HAS(judged("failed=1 failure=torn", 1),
	    "backup_proof_failed: a backup has failed its proof, so no older one is deleted: torn");
	CHECK_HAS(judged("full=1 failure=9 MB", 1),
	    "backup_unproven: no node has room");
	CHECK_HAS(judged("failing=5 failure=cut", 1), "will be repeated: cut");
}

static void
an_archive_that_no_backup_prunes_is_reported(void)
{
	const struct backup_result result = { .good_s = HOUR };
	static struct findings findings;

	decide_unscheduled_findings(&result, true, 27 * HOUR, &findings);
	decide_unscheduled_findings(&result, false, 28 * HOUR, &findings);
	CHECK_EQ(findings.n, 0);
	decide_unscheduled_findings(&result, true, 28 * HOUR, &findings);
	CHECK(IS_EQ(findings.n, 1) &&
	      IS_STR(findings.list[0].id, "archive_growing"));
}

CHECK_CASES(an_archive_that_no_backup_prunes_is_reported,
    a_backup_that_is_not_proven_is_reported,
    a_backup_is_overdue_later_if_it_takes_long,
    a_failure_is_reported_until_an_attempt_succeeds,
    a_restore_or_an_upgrade_needs_a_backup)
