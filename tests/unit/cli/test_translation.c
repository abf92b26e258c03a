/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/translation.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "tests/unit/check.h"

static struct translation_entry entries[] = {
	{ "", "the header" },
	{ "%s: %s", "%s：%s" },
	{ "%s or %s", "%s 或 %s" },
	{ "%s, promotions are paused", "%s，升主已暂停" },
	{ "%s does not stream from %s", "%2$s 没有向 %1$s 复制" },
	{ "%u fault%s, %u warning%s", "%u 个故障%.0s，%u 个警告%.0s" },
	{ "the disk is %u%% full", "磁盘已用 %u%%" },
	{ "nobody may be promoted", "没有节点可以升主" },
	{ "%s%s of %s", "%3$s 的 %1$s%2$s" },
	{ "%s is %s", "%s 为 %s" },
	{ "%s; its log has: %s", "%s；其日志显示：%-s" },
	{ "Nodes", "节点" },
	{ "Type %s:", "请输入 %s：" },
};

static enum translation_extent extent;

static const char *
translated(const char *english)
{
	static const struct translation_catalog catalog = {
		sizeof(entries) / sizeof(entries[0]), entries
	};
	static char text[256];

	extent = translation_make(&catalog, english, text, sizeof(text));
	return extent == TRANSLATION_NONE ? "(English)" : text;
}

static void
arguments_move_into_the_translation(void)
{
	CHECK_STR(
	    translated("n2 does not stream from n1"), "n1 没有向 n2 复制");
	CHECK_STR(translated("the disk is 97% full"), "磁盘已用 97%");
	CHECK_STR(translated("the disk is very% full"), "(English)");
}

static void
nested_and_appended_sentences_are_translated(void)
{
	CHECK_STR(translated("nobody may be promoted: n2 does not stream from "
			     "n1, promotions are paused"),
	    "没有节点可以升主：n1 没有向 n2 复制，升主已暂停");
}

static void
only_the_ending_of_a_plural_is_dropped(void)
{
	CHECK_STR(translated("1 fault, 2 warnings"), "1 个故障，2 个警告");
	CHECK_STR(translated("1 fault, 2 warnings on n3"), "(English)");
}

static void
foreign_sentences_and_names_are_copied(void)
{
	CHECK_STR(
	    translated("nobody may be promoted: No such file or directory"),
	    "没有节点可以升主：No such file or directory");
	CHECK_EQ(extent, TRANSLATION_PARTLY);
	CHECK_STR(translated("n1 or n2"), "n1 或 n2");
	CHECK_EQ(extent, TRANSLATION_WHOLE);
	CHECK_STR(translated("Nodes"), "节点");
	CHECK_STR(translated("Type Nodes:"), "请输入 Nodes：");
	CHECK_STR(translated("something new"), "(English)");
	CHECK_STR(translated(""), "(English)");
}

static void
a_phrase_takes_plain_words_only_in_place_of_a_name(void)
{
	CHECK_STR(translated("nobody may be promoted: the disk of /a is full"),
	    "没有节点可以升主：the disk of /a is full");
	CHECK_STR(translated("out of memory"), "(English)");
	CHECK_STR(translated("ann or bob does not stream from n1"),
	    "n1 没有向 ann 或 bob 复制");
}

static void
a_name_ends_with_its_clause(void)
{
	CHECK_STR(translated("n2 does not stream from n1: ETIMEDOUT"),
	    "n1 没有向 n2 复制：ETIMEDOUT");
}

static void
a_quotation_is_not_changed(void)
{
	CHECK_STR(translated("n1; its log has: LOG: nobody may be promoted"),
	    "n1；其日志显示：LOG: nobody may be promoted");
}

static void
a_result_is_never_cut(void)
{
	char english[1200];

	memset(english, 'x', sizeof(english));
	strcpy(english + 300, " does not stream from n1");
	CHECK_STR(translated(english), "(English)");
	memset(english, 'x', sizeof(english));
	strcpy(english + 1100, " does not stream from n1");
	CHECK_STR(translated(english), "(English)");
}

static void
a_damaged_file_is_refused(void)
{
	struct {
		uint32_t words[9];
		char texts[4];
	} file = { { 0x950412de, 0, 1, 20, 28, 1, 36, 1, 38 }, "a\0b" };
	struct translation_catalog catalog = { 0 };

	for (size_t size = 0; size < sizeof(file); size++)
		CHECK(!translation_parse((char *)&file, size, &catalog));
	CHECK(translation_parse((char *)&file, sizeof(file), &catalog));
	CHECK_EQ(catalog.n, 1);
	CHECK_STR(catalog.entries[0].english, "a");
	CHECK_STR(catalog.entries[0].translated, "b");
	free(catalog.entries);
	file.words[8] = UINT32_MAX;
	CHECK(!translation_parse((char *)&file, sizeof(file), &catalog));
}

CHECK_CASES(arguments_move_into_the_translation,
    nested_and_appended_sentences_are_translated,
    only_the_ending_of_a_plural_is_dropped,
    foreign_sentences_and_names_are_copied,
    a_phrase_takes_plain_words_only_in_place_of_a_name,
    a_name_ends_with_its_clause, a_quotation_is_not_changed,
    a_result_is_never_cut, a_damaged_file_is_refused)
