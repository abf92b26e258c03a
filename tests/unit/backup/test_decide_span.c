/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/decide_span.h"

#include <stdlib.h>

#include "backup/backup_catalog.h"
#include "backup/wal_archived.h"
#include "backup/wal_ends.h"
#include "lib/text.h"
#include "tests/unit/check.h"

#define NOW    1000
#define WAL(n) ((struct lsn){ (n)*WAL_ARCHIVE_FILE_BYTES })

static struct backup backups[8];
static struct archived_file files[32];
static struct backup_catalog catalog = { .backups = backups };
static struct archived_wal archive = { .files = files };
static struct choice_facts facts = {
	.catalog = &catalog, .archive = &archive, .release = 5, .now_s = NOW
};
static struct backup_choice choice;

/* The ids are A, B, C and so on.  A backup takes 10 s. */
static struct backup *
add(time_t start_s, unsigned file)
{
	struct backup *backup = &backups[catalog.n];

	*backup = (struct backup){ .id = { (char)('A' + catalog.n++) },
		.status = BACKUP_GOOD,
		.start_s = start_s,
		.recovery_s = start_s + 10,
		.stop_lsn = WAL(file) };
	return backup;
}

/* Call it before archived(). */
static void
restored(time_t time_s, time_t target_s)
{
	files[archive.n++] =
	    (struct archived_file){ .time = time_s, .target = target_s };
}

/* The fork is in the middle of the file.  Call it before archived(). */
static void
promoted(time_t time_s, uint64_t term, unsigned file)
{
	files[archive.n++] = (struct archived_file){
		.time = time_s, .term = term, .fork = { WAL(file).bytes + 1000 }
	};
}

static void
archived(unsigned file, time_t time_s)
{
	files[archive.n++] =
	    (struct archived_file){ .begin = WAL(file), .time = time_s };
}

/* Returns the id of the chosen backup, or "". */
static const char *
choose(time_t time_s)
{
	facts.time_s = time_s;
	choice = decide_restore_backup(&facts);
	return choice.backup != NULL ? choice.backup->id : "";
}

/* Returns "FROM-UNTIL:LIMIT " for each span, with a "?" if it is doubtful. */
static const char *
spans(void)
{
	struct backup_span span = { 0 };
	static char text[256];

	text[0] = '\0';
	while (decide_span_after(&facts, span.until_s, &span))
		(void)TEXT_APPEND(text, "%d-%d:%c%s ", (int)span.from_s,
		    (int)span.until_s, "pgrbf"[span.limit],
		    span.is_doubtful ? "?" : "");
	return text;
}

static void
add_four(void)
{
	add(100, 1);
	add(200, 1);
	add(300, 1);
	add(600, 1);
}

static void
the_newest_good_backup_before_the_time_is_chosen(void)
{
	add_four();
	CHECK_STR(choose(1000), "D");
	CHECK_STR(choose(311), "C");
	CHECK_STR(choose(310), "B");
	CHECK(!*choose(110) && IS_EQ(choice.verdict, CHOICE_TOO_EARLY));
	CHECK(!*choose(1001) && IS_EQ(choice.verdict, CHOICE_FUTURE));
	CHECK_STR(spans(), "111-1000:p ");
	backups[3].status = BACKUP_DOUBTFUL;
	backups[2].release = 4;
	CHECK_STR(choose(1000), "B");
	backups[0].status = backups[1].status = BACKUP_FAILED;
	CHECK(!*choose(1000) && IS_EQ(choice.verdict, CHOICE_NO_BACKUP));
	CHECK_STR(spans(), "");
}

static void
a_backup_of_an_abandoned_history_is_never_chosen(void)
{
	add_four();
	facts.last_restore_s = 400;
	CHECK(!*choose(500) && IS_EQ(choice.verdict, CHOICE_AFTER_RESTORE));
	CHECK_EQ(choice.restore_s, 400);
	CHECK_STR(choose(399), "C");
	CHECK_STR(choose(700), "D");
	CHECK_STR(spans(), "111-399:r 611-1000:p ");
	restored(400, 250);
	restored(400, 0);
	CHECK_STR(choose(500), "B");
	CHECK_STR(spans(), "111-399:r 400-1000:p ");
	restored(facts.last_restore_s = 450, 420);
	CHECK_STR(choose(500), "B");
	CHECK_STR(spans(), "111-399:r 400-449:r 450-1000:p ");
	/* The archive has the first restore's WAL after 250. */
	files[2].target = 350;
	CHECK_STR(choose(500), "");
	CHECK_STR(choose(440), "B");
}

static void
a_gap_divides_the_times_that_can_be_restored(void)
{
	add(100, 1);
	add(600, 4);
	archived(1, 150);
	archived(2, 300);
	archived(3, 500);
	archived(4, 700);
	CHECK_STR(spans(), "111-1000:p ");
	CHECK_EQ(decide_span_archived(&archive), 700);
	files[2] = files[--archive.n];
	CHECK_STR(spans(), "111-300:g 611-1000:p ");
	CHECK(!*choose(301) && IS_EQ(choice.verdict, CHOICE_AFTER_GAP));
}

static void
a_damaged_file_is_a_gap_even_if_it_is_the_last(void)
{
	const struct backup *backup = add(100, 1);

	archived(1, 150);
	archived(2, 300);
	archived(3, 500);
	CHECK_EQ(decide_span_gap(&facts, backup).nmissing, 0);
	files[2].is_damaged = true;
	CHECK_STR(spans(), "111-300:g ");
	CHECK_STR(
	    decide_span_gap(&facts, backup).first, "000000010000000000000003");
	CHECK_EQ(decide_span_gap(&facts, add(600, 4)).nmissing, 0);
}

static void
only_a_backup_before_the_fork_leads_past_a_promotion(void)
{
	add(100, 1);
	add(200, 2);
	add(300, 3);
	promoted(400, 7, 2);
	CHECK_STR(choose(399), "C");
	CHECK_STR(choose(400), "B");
	CHECK_STR(spans(), "111-399:f 400-1000:p ");
	/* The former primary's standby makes one more. */
	add(410, 3)->term = 6;
	CHECK_STR(choose(500), "B");
	backups[3].term = 7;
	CHECK_STR(choose(500), "D");
	/* The new primary's standby has a clock that is behind. */
	backups[2].term = 7;
	CHECK_STR(choose(399), "B");
}

static void
a_restore_into_an_abandoned_history_needs_a_new_backup(void)
{
	add(100, 1);
	promoted(400, 7, 2);
	restored(600, 350);
	CHECK(!*choose(700) && IS_EQ(choice.verdict, CHOICE_AFTER_RESTORE));
	files[1].target = 450;
	CHECK_STR(choose(700), "A");
}

static void
an_abandoned_file_fills_no_gap(void)
{
	const struct backup *backup = add(100, 1);

	promoted(400, 7, 2);
	archived(1, 150);
	archived(2, 450);
	archived(3, 390);
	CHECK_EQ(decide_span_gap(&facts, backup).nmissing, 0);
	archived(4, 500);
	CHECK_EQ(decide_span_gap(&facts, backup).nmissing, 1);
}

static void
abandoned_wal_shows_no_gap(void)
{
	add(100, 1);
	restored(400, 200);
	archived(1, 150);
	archived(2, 450);
	archived(3, 500);
	archived(7, 390);
	CHECK_STR(spans(), "111-390:r 400-1000:p ");
	add(600, 4);
	CHECK_STR(spans(), "111-390:r 400-1000:p ");
}

static void
a_span_before_a_restore_ends_with_its_last_archived_wal(void)
{
	add(100, 1);
	restored(400, 200);
	archived(1, 150);
	archived(2, 450);
	CHECK_STR(spans(), "111-200:r 400-1000:p ");
	files[0].displaced = 380;
	CHECK_STR(spans(), "111-380:r 400-1000:p ");
	CHECK(!*choose(381) && IS_EQ(choice.verdict, CHOICE_UNARCHIVED));
}

static void
a_span_ends_before_the_last_commit_of_its_files(void)
{
	struct wal_end ends[] = { { 900, WAL(1), WAL(1), true, 140 },
		{ 900, WAL(3), WAL(3), false, 640 } };

	add(100, 1);
	add(300, 3);
	restored(900, 0);
	archived(1, 700);
	archived(3, 701);
	CHECK_STR(spans(), "111-701:r ");
	facts.ends = &(struct wal_ends){ 2, ends };
	CHECK_STR(spans(), "111-140:g 311-640:r ");
	ends[1].reach_s = 305;
	CHECK_STR(spans(), "111-140:g ");
}

static void
a_backup_without_a_tablespace_or_its_base_offers_no_span(void)
{
	add(100, 1)->lacks_tablespace = true;
	TEXT_COPY(add(200, 1)->parent, "A");
	TEXT_COPY(add(300, 1)->parent, "X");
	CHECK_STR(spans(), "");
	add(400, 1);
	TEXT_COPY(add(500, 1)->parent, "D");
	CHECK_STR(spans(), "411-1000:p ");
	CHECK_STR(choose(1000), "E");
	backups[3].status = BACKUP_DOUBTFUL;
	CHECK_STR(spans(), "");
}

static void
a_backup_whose_proof_has_failed_is_the_last_resort(void)
{
	add(100, 1)->proof.verdict = BACKUP_DISPROVEN;
	add(300, 1);
	add(600, 1)->proof.verdict = BACKUP_DISPROVEN;
	CHECK_STR(choose(200), "A");
	CHECK_STR(choose(1000), "B");
	CHECK_STR(spans(), "111-310:b? 311-1000:p ");
}

static int
draw(int n)
{
	static unsigned seed = 1;

	return rand_r(&seed) % n;
}

/* A listing has the notes in this order. */
static int
compare_notes(const void *a, const void *b)
{
	const struct archived_file *one = a, *other = b;

	return (one->time > other->time) - (one->time < other->time);
}

static void
draw_history(void)
{
	catalog.n = archive.n = 0;
	facts.last_restore_s = draw(2) ? draw(NOW) : 0;
	for (int start = 1 + draw(300); start < NOW + 50 && catalog.n < 8;
	     start += 1 + draw(400)) {
		struct backup *backup = add(start, 1 + (unsigned)start / 100);

		backup->recovery_s += draw(3) == 0 ? draw(300) : 0;
		backup->proof.verdict = (unsigned)draw(3);
		backup->lacks_tablespace = draw(8) == 0;
	}
	for (int n = draw(4); n > 0; n--)
		restored(1 + draw(NOW), draw(NOW));
	for (int n = draw(3); n > 0; n--)
		promoted(1 + draw(NOW), 7, 1 + (unsigned)draw(10));
	qsort(files, archive.n, sizeof(files[0]), compare_notes);
	for (unsigned file = 1; file <= 10; file++)
		if (draw(6) != 0)
			archived(file, draw(4) ? (int)file * 100 : draw(NOW));
}

static void
the_spans_are_exactly_the_times_that_are_accepted(void)
{
	for (int round = 0; round < 300; round++) {
		struct backup_span span = { 0 };
		time_t time_s = 1;

		draw_history();
		while (decide_span_after(&facts, span.until_s, &span))
			for (; time_s <= span.until_s; time_s++)
				CHECK_EQ(*choose(time_s) != '\0',
				    time_s >= span.from_s);
		for (; time_s <= NOW + 1; time_s++)
			CHECK_STR(choose(time_s), "");
	}
}

static void
a_proven_backup_is_preferred_if_the_archive_continues_it(void)
{
	add(100, 1)->proof.verdict = BACKUP_PROVEN;
	add(200, 2)->proof.verdict = BACKUP_PROVEN;
	add(300, 4);
	archived(1, 150);
	archived(2, 250);
	archived(3, 290);
	facts.prefers_proven = true;
	CHECK_STR(choose(400), "C");
	archived(4, 350);
	CHECK_STR(choose(400), "B");
	CHECK_STR(choose(205), "A");
	files[2].is_damaged = true;
	CHECK_STR(choose(400), "C");
	files[2].is_damaged = false;
	facts.prefers_proven = false;
	CHECK_STR(choose(400), "C");
}

CHECK_CASES(a_proven_backup_is_preferred_if_the_archive_continues_it,
    a_damaged_file_is_a_gap_even_if_it_is_the_last,
    only_a_backup_before_the_fork_leads_past_a_promotion,
    a_restore_into_an_abandoned_history_needs_a_new_backup,
    an_abandoned_file_fills_no_gap,
    a_span_ends_before_the_last_commit_of_its_files,
    a_span_before_a_restore_ends_with_its_last_archived_wal,
    the_newest_good_backup_before_the_time_is_chosen,
    a_backup_of_an_abandoned_history_is_never_chosen,
    a_gap_divides_the_times_that_can_be_restored, abandoned_wal_shows_no_gap,
    a_backup_without_a_tablespace_or_its_base_offers_no_span,
    a_backup_whose_proof_has_failed_is_the_last_resort,
    the_spans_are_exactly_the_times_that_are_accepted)
