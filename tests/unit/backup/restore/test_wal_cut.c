/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/wal_cut.h"

#include <stdlib.h>
#include <string.h>

#include "lib/text.h"
#include "tests/unit/check.h"

#define NOON_US INT64_C(1769860800000000)

static struct wal_search search;

/*
 * Each word is a record: a letter, then the seconds since the target, and
 * ":XID". Returns the number of records before the cut, with "?" if the cut is
 * doubtful, "-N" for commits that are left out, and "!" if the WAL ends first.
 */
static const char *
cut(const char *words)
{
	static const char letters[] = "ocapis";
	static char text[32];
	struct wal_record record = { .is_intact = true };
	struct wal_cut found;
	char *at = (char *)words;

	memset(&search, 0, sizeof(search));
	search.target_us = NOON_US;
	do {
		const char letter = *at++;
		const double seconds = *at > ' ' ? strtod(at, &at) : 0;

		record.was_prepared = letter == 'C';
		record.is_intact = letter != 'x';
		record.term += letter == 't';
		record.kind =
		    letter == 'C' ? WAL_COMMIT
		    : strchr(letters, letter) != NULL
			? (enum wal_kind)(strchr(letters, letter) - letters)
			: WAL_OTHER;
		record.time_us = strchr("cCap", letter) != NULL
				     ? NOON_US + (int64_t)(seconds * 1e6)
				     : 0;
		record.xid = *at == ':' ? strtoul(at + 1, &at, 10) : 99;
		record.begin.bytes = record.end.bytes + 1;
		record.end = record.begin;
	} while (wal_cut_add_record(&record, &search) && *at++ != '\0');
	found = decide_wal_cut(&search);
	snprintf(text, sizeof(text), "%d%s%s", (int)found.point.end.bytes,
	    found.is_doubtful ? "?" : "", found.next_us == 0 ? "!" : "");
	if (found.nleft_out > 0)
		(void)TEXT_APPEND(text, "-%d", (int)found.nleft_out);
	return text;
}

static void
the_cut_precedes_the_first_later_end_of_any_kind(void)
{
	CHECK_STR(cut("c-5 c0 o c0.001 c9"), "3");
	CHECK_STR(cut("p-5 o C1 c2"), "2");
	CHECK_STR(cut("c-5 o p1 C2 c3"), "2");
	CHECK_STR(cut("c-5 a1 c3"), "1");
	CHECK_STR(cut("c-5 c-4 o"), "3!");
	CHECK_STR(cut("c-5 x c-4 c1"), "1!");
}

static void
concurrent_transactions_are_no_wrong_clock(void)
{
	CHECK_STR(cut("c-1 c0.1 c-0.1 c0.2"), "1");
	CHECK_STR(cut("c-1 c0.1 p-60 c0.2"), "1");
	CHECK_STR(cut("c-1 p-60 c0.1"), "2");
}

static void
an_irrevocable_record_stays_only_with_its_commit(void)
{
	CHECK_STR(cut("c-5 i:1 c-1:1 i:2 o c1:2"), "3");
	CHECK_STR(cut("c-5 i:1 c1:2 c2:1"), "1");
	CHECK_STR(cut("c-5 i:0 c-4 i:0 c1"), "3");
	CHECK_STR(cut("c-5 i:1 c-1:2 c1:1"), "1-1");
	CHECK_STR(cut("c-5 i:1 i:2 c-1:1 c1:2"), "1-1");
	CHECK_STR(cut("c-5 i:1 a-4:1 c-1 c1"), "4");
	CHECK_STR(cut("a-5:1 i:1 c-1 c1"), "3");
	CHECK_STR(cut("i:1 s c-1 c1"), "3");
	CHECK_STR(cut("i:1 t c-1 c1"), "3");
}

static void
commits_with_a_wrong_clock_do_not_move_the_cut(void)
{
	CHECK_STR(cut("c-60 c28800 c28801 c-30 c-20 c10"), "5");
	CHECK_STR(cut("c-60 c99999999 c-30 c28800 c-20 c10"), "5");
	CHECK_STR(cut("c-60 c10 c-28800 c-28799 c20"), "1");
	CHECK_STR(cut("c-60 c-28800 c-20 c10"), "3");
	CHECK_STR(cut("c-60 c10 c28800 c20"), "1");
	CHECK_STR(cut("c-60 c28800 c-30"), "3!");
}

static void
a_time_that_the_clock_skipped_or_repeated_is_doubtful(void)
{
	CHECK_STR(cut("c-60 c28800 c10"), "1?");
	CHECK_STR(cut("c-60 c-28800 c10"), "2?");
	CHECK_STR(cut("c-1 c1 c600 c-600 c-1 c1"), "5?");
	CHECK_STR(cut("c-60 c5 c-5 c10"), "3?");
	CHECK_STR(cut("c-60 c10 c-28800"), "1?");
}

static void
the_search_ends_a_day_after_the_cut(void)
{
	CHECK_STR(cut("c-1 c1 c90000 c-1 c1"), "1");
	CHECK_EQ(search.point.end.bytes, 3);
}

static void
prepared_transactions_are_counted(void)
{
	(void)cut("C-9 p-8 p-7 C-6 p-5 C-4 C-3 c1");
	CHECK_EQ(decide_wal_cut(&search).nprepared, 2);
}

CHECK_CASES(the_cut_precedes_the_first_later_end_of_any_kind,
    concurrent_transactions_are_no_wrong_clock,
    an_irrevocable_record_stays_only_with_its_commit,
    commits_with_a_wrong_clock_do_not_move_the_cut,
    a_time_that_the_clock_skipped_or_repeated_is_doubtful,
    the_search_ends_a_day_after_the_cut, prepared_transactions_are_counted)
