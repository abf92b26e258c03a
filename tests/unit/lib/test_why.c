/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/unit/check.h"

#include <string.h>

#include "lib/why.h"

static void
a_sentence_replaces_the_one_before(void)
{
	struct why why = { "old" };

	why_set(&why, "%s has %d lives", "it", 9);
	CHECK_STR(why.text, "it has 9 lives");
}

static void
a_prefix_goes_in_front_of_the_sentence(void)
{
	struct why why = { "the disk is full" };

	why_prefix(&why, "start of %s", "db");
	CHECK_STR(why.text, "start of db: the disk is full");
}

static void
a_prefix_alone_is_the_sentence(void)
{
	struct why why = { "" };

	why_prefix(&why, "start");
	CHECK_STR(why.text, "start");
}

static void
a_sentence_may_quote_the_one_it_replaces(void)
{
	struct why why = { "inner" };

	why_set(&why, "outer (%s)", why.text);
	CHECK_STR(why.text, "outer (inner)");
}

static void
too_long_a_sentence_is_cut_and_marked(void)
{
	struct why why = { "" };
	char text[2 * WHY_MAX];

	memset(text, 'x', sizeof(text) - 1);
	text[sizeof(text) - 1] = '\0';
	why_set(&why, "%s", text);
	CHECK_EQ(strlen(why.text), WHY_MAX - 2);
	CHECK_STR(why.text + WHY_MAX - 7, "(...)");
	why_prefix(&why, "prefix");
	CHECK(IS_STRN(why.text, "prefix: xxx", 11));
	CHECK_EQ(strlen(why.text), WHY_MAX - 2);
}

static void
nobody_need_ask_why(void)
{
	why_set(NULL, "%d", 1);
	why_prefix(NULL, "x");
	CHECK(1);
}

static void
a_code_survives_a_prefix_and_not_a_new_sentence(void)
{
	struct why why = { "" };

	CHECK(!why_fail_as(&why, WHY_NO_ROOM, "%600s", "full"));
	why_prefix(&why, "cannot unpack");
	CHECK_EQ(why_code(&why), WHY_NO_ROOM);
	CHECK_EQ(strlen(why.text), WHY_MAX - 2);
	why_set(&why, "something else");
	CHECK_EQ(why_code(&why), WHY_GENERIC);
}

CHECK_CASES(a_code_survives_a_prefix_and_not_a_new_sentence,
    a_sentence_replaces_the_one_before, a_prefix_goes_in_front_of_the_sentence,
    a_prefix_alone_is_the_sentence, a_sentence_may_quote_the_one_it_replaces,
    too_long_a_sentence_is_cut_and_marked, nobody_need_ask_why)
