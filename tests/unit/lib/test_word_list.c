/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/text.h"

#include "tests/unit/check.h"

static void
every_word_is_found(void)
{
	CHECK(word_list_has("off on  reboot", "off"));
	CHECK(word_list_has("off on  reboot", "on"));
	CHECK(word_list_has("off on  reboot", "reboot"));
}

static void
only_one_whole_word_is_found(void)
{
	CHECK(!word_list_has("off on", "of"));
	CHECK(!word_list_has("off on", "only"));
	CHECK(!word_list_has("off on", "off on"));
	CHECK(!word_list_has(" off on", ""));
	CHECK(!word_list_has("", "on"));
}

static void
case_is_ignored_on_request(void)
{
	CHECK(!word_list_has("off on", "ON"));
	CHECK(word_list_has_any_case("off on", "ON"));
}

CHECK_CASES(every_word_is_found, only_one_whole_word_is_found,
    case_is_ignored_on_request)
