/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/time_span.h"

#include <stdlib.h>
#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

#define NOW 1798761600 /* 2027-01-01 00:00:00 UTC */

static struct time_span span;
static struct why why;

static bool
parse(const char *since, const char *from, const char *to)
{
	(void)setenv("TZ", "UTC", 1);
	tzset();
	return time_span_parse(since, from, to, NOW, &span, &why);
}

static bool
finds(const char *text, size_t limit, const char *expected, bool is_cut)
{
	struct log_span found =
	    time_span_find_in_log(text, strlen(text), span, NOW, limit);

	return IS_EQ(found.end - found.begin, strlen(expected)) &&
	       IS_EQ(found.is_cut, is_cut) &&
	       IS_MEM(text + found.begin, expected, strlen(expected));
}

static void
a_span_is_a_duration_or_two_times(void)
{
	CHECK(parse(NULL, NULL, NULL) && IS_EQ(span.from, NOW - 86400) &&
	      IS_EQ(span.to, NOW));
	CHECK(parse("2h", NULL, NULL) && IS_EQ(span.from, NOW - 7200));
	CHECK(parse(NULL, "2026-12-31 23:59", "00:01") &&
	      IS_EQ(span.from, NOW - 60) && IS_EQ(span.to, NOW + 60));
	CHECK(parse(NULL, "@5", "@6") && IS_EQ(span.from, 5) &&
	      IS_EQ(span.to, 6));
}

static void
a_bad_span_is_refused(void)
{
	CHECK(!parse("2", NULL, NULL) && !parse("0h", NULL, NULL) &&
	      !parse("2hx", NULL, NULL));
	CHECK(!parse("2h", "00:00", NULL));
	CHECK(!parse(NULL, "2026-02-30", NULL) && !parse(NULL, "@", NULL));
	CHECK(
	    !parse(NULL, NULL, "n2") && HAS_STR(why.text, "--to takes a time"));
	CHECK(!parse(NULL, "10:00", NULL) && HAS_STR(why.text, "future"));
}

static void
entries_of_the_span_are_found_across_the_new_year(void)
{
	CHECK(parse(NULL, "2026-12-31 23:00", "00:00"));
	CHECK(finds(
	    "Dec 31 22:59:59 a\n\tb\nDec 31 23:00:00 c\nJan  1 00:00:00 d\n\te\nJan 01 00:00:01 f\n",
	    999, "Dec 31 23:00:00 c\nJan  1 00:00:00 d\n\te\n", false));
	CHECK(finds("[7] 2026-12-31 22:00:00.1 a\n[7] 2026-12-31T23:30:00 b",
	    999, "[7] 2026-12-31T23:30:00 b", false));
	CHECK(finds("2020-01-01 00:00:00 a\n", 999, "", false));
	CHECK(finds("no time\n", 999, "no time\n", false));
}

static void
the_limit_keeps_the_newest_whole_entries(void)
{
	CHECK(parse("1h", NULL, NULL));
	CHECK(finds("Dec 31 23:10:00 password\n'x'\nDec 31 23:20:00 b\n", 25,
	    "Dec 31 23:20:00 b\n", true));
}

CHECK_CASES(a_span_is_a_duration_or_two_times, a_bad_span_is_refused,
    entries_of_the_span_are_found_across_the_new_year,
    the_limit_keeps_the_newest_whole_entries)
