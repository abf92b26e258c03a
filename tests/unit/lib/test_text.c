/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/text.h"

#include "tests/unit/check.h"

static void
every_word_is_found(void)
{
	CHECK(text_has_word("off on  reboot", "off"));
	CHECK(text_has_word("off on  reboot", "on"));
	CHECK(text_has_word("off on  reboot", "reboot"));
}

static void
only_one_whole_word_is_found(void)
{
	CHECK(!text_has_word("off on", "of"));
	CHECK(!text_has_word("off on", "only"));
	CHECK(!text_has_word("off on", "off on"));
	CHECK(!text_has_word(" off on", ""));
	CHECK(!text_has_word("", "on"));
}

static void
case_is_ignored_on_request(void)
{
	CHECK(!text_has_word("off on", "ON"));
	CHECK(text_has_word_any_case("off on", "ON"));
}

static void
a_copy_ends_within_its_array(void)
{
	struct {
		char name[4];
	} record;
	const char *volatile longer = "abcdef";

	CHECK_EQ(TEXT_COPY(record.name, "abc"), 3);
	CHECK_STR(record.name, "abc");
	CHECK_EQ(TEXT_COPY(record.name, longer), 6);
	CHECK_STR(record.name, "abc");
}

static void
appending_reports_a_truncation(void)
{
	char text[6] = "a";

	CHECK(TEXT_APPEND(text, "%d", 12));
	CHECK(TEXT_APPEND(text, "bc"));
	CHECK(TEXT_APPEND(text, "%s", ""));
	CHECK(!TEXT_APPEND(text, "d"));
	CHECK_STR(text, "a12bc");
	text[3] = '\0';
	CHECK(!TEXT_APPEND(text, "xyz"));
	CHECK_STR(text, "a12xy");
}

static void
every_line_is_read_once(void)
{
	const char *text = "ab\n\nc", *rest = text;
	struct text_line line;

	CHECK(text_next_line(&rest, &line) && IS_PTR(line.at, text) &&
	      IS_EQ(line.length, 2) && line.has_newline);
	CHECK(text_next_line(&rest, &line) && IS_EQ(line.length, 0) &&
	      line.has_newline);
	CHECK(text_next_line(&rest, &line) && IS_STR(line.at, "c") &&
	      IS_EQ(line.length, 1) && !line.has_newline);
	CHECK(!text_next_line(&rest, &line) && IS_STR(rest, ""));
	rest = "a\n";
	CHECK(text_next_line(&rest, &line) && !text_next_line(&rest, &line));
}

CHECK_CASES(a_copy_ends_within_its_array, appending_reports_a_truncation,
    every_line_is_read_once, every_word_is_found, only_one_whole_word_is_found,
    case_is_ignored_on_request)
