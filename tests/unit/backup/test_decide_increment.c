/* SPDX-License-Identifier: GPL-2.0-or-later */

#include "backup/decide_backup.h"
#include "lib/text.h"
#include "lib/why.h"
#include "tests/unit/check.h"

#define DAY    INT64_C(86400)
#define TODAY  (20000 * DAY)
#define ORIGIN "4-00000000000000aa"

static struct backup backups[16];
static struct backup_facts facts = {
	.config = { .keep = 2,
	    .since_s = TODAY - 30 * DAY,
	    .options.full_days = 3 },
	.catalog.backups = backups,
	.now_s = TODAY + 60,
	.scheduled_s = TODAY,
	.release = 92862,
};
static struct why why;

/* The ids are A, B, C and so on. */
static struct backup *
add(int days_ago, const char *parent)
{
	struct backup *backup = &backups[facts.catalog.n];

	*backup = (struct backup){ .id = { (char)('A' + facts.catalog.n++) },
		.status = BACKUP_GOOD,
		.start_s = TODAY - days_ago * DAY,
		.release = facts.release,
		.origin = ORIGIN };
	TEXT_COPY(backup->parent, parent);
	return backup;
}

static const char *
base(const char *origin)
{
	const struct backup *backup =
	    decide_increment_base(&facts, origin, &why);

	return backup != NULL ? backup->id : "";
}

static void
increments_follow_each_other_until_a_full_backup_is_due(void)
{
	CHECK_STR(base(ORIGIN), "");
	add(2, "");
	CHECK_STR(base(ORIGIN), "A");
	add(2, "")->status = BACKUP_FAILED;
	add(1, "A");
	CHECK_STR(base(ORIGIN), "C");
	/* The full backup was hours late. */
	backups[0].start_s = TODAY - 3 * DAY + 5 * INT64_C(3600);
	CHECK_STR(base(ORIGIN), "");
	CHECK_HAS(why.text, "is due");
}

static void
a_second_backup_of_the_day_is_full(void)
{
	add(0, "");
	CHECK_STR(base(ORIGIN), "");
}

static void
a_chain_ends_with_its_history(void)
{
	add(1, "");
	CHECK_STR(base("5-00000000000000aa"), "");
	CHECK_STR(base("4-00000000000000bb"), "");
	backups[0].origin[0] = '\0';
	CHECK_STR(base(""), "");
	CHECK_STR(base(ORIGIN), "");
	TEXT_COPY(backups[0].origin, ORIGIN);
	facts.restored_s = TODAY - 60;
	CHECK_STR(base(ORIGIN), "");
	facts.restored_s = TODAY - 2 * DAY;
	CHECK_STR(base(ORIGIN), "A");
	facts.release++;
	CHECK_STR(base(ORIGIN), "");
}

static void
nothing_is_built_on_a_doubtful_backup(void)
{
	add(2, "")->proof.verdict = BACKUP_DISPROVEN;
	add(1, "A");
	CHECK_STR(base(ORIGIN), "");
	backups[0].proof.verdict = BACKUP_PROVEN;
	add(1, "B")->status = BACKUP_DOUBTFUL;
	CHECK_STR(base(ORIGIN), "");
	backups[2].status = BACKUP_UNFINISHED;
	CHECK_STR(base(ORIGIN), "B");
}

static void
the_origin_is_read_from_the_note(void)
{
	backup_control_parse("TQVETF",
	    "note = 'gaussha release 92862 origin " ORIGIN "'\n", backups);
	CHECK_EQ(backups[0].release, 92862);
	CHECK_STR(backups[0].origin, ORIGIN);
	backup_control_parse(
	    "TQVETF", "note = 'gaussha release 92862'\n", backups);
	CHECK_STR(backups[0].origin, "");
}

CHECK_CASES(increments_follow_each_other_until_a_full_backup_is_due,
    a_second_backup_of_the_day_is_full, a_chain_ends_with_its_history,
    nothing_is_built_on_a_doubtful_backup, the_origin_is_read_from_the_note)
