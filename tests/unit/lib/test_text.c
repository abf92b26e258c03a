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

CHECK_CASES(every_word_is_found, only_one_whole_word_is_found,
    case_is_ignored_on_request)
