/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/terminal/catalog_format.h"

#include <inttypes.h>
#include <string.h>

#include "tests/unit/check.h"

static const char *const entries[][2] = {
	{ "%s does not stream from %s", "%2$s SENDS NOTHING TO %1$s" },
	{ "%u fault%s", "%u FAULT%.0s" },
	{ "%s is being %s", "%s IS %+s" },
	{ "its log has: %s", "LOG: %-s" },
	{ "%d %% at %u:%u, %f s", "%d%% %u:%u %f" },
	{ "%s: %s", "%s:: %s" },
	{ "%s is wrong", "%2$s" },
	{ "on %s", "ON %s" },
	{ "the disk is full", "FULL" },
	{ "rebuilt", "REBUILT" },
	{ "only 30% of it", "30% ONLY" },
};

static const char *
find_entry(const char *english)
{
	for (size_t i = 0; i < sizeof(entries) / sizeof(entries[0]); i++)
		if (strcmp(entries[i][0], english) == 0)
			return entries[i][1];
	return NULL;
}

static const char *
find_formatted(const char *english)
{
	return strcmp(english, "n2 is away") == 0 ? "n2 AWAY" : NULL;
}

static const struct catalog catalog = { find_entry, find_formatted, strlen };
static char text[CATALOG_TEXT_MAX];

__attribute__((format(printf, 1, 2))) static const char *
translated(const char *format, ...)
{
	va_list ap;
	bool ok;

	va_start(ap, format);
	ok = catalog_format(&catalog, text, format, ap);
	va_end(ap);
	return ok ? text : "(English)";
}

static void
arguments_move_and_keep_their_form(void)
{
	CHECK_STR(translated("%.*s does not stream from %s", 2, "n2.x", "n1"),
	    "n1 SENDS NOTHING TO n2");
	CHECK_STR(translated("%zu fault%s", (size_t)2, "s"), "2 FAULT");
	CHECK_STR(translated("%" PRId64 " %% at %02u:%*u, %.1f s", INT64_MIN,
		      3u, 2, 7u, 1.26),
	    "-9223372036854775808% 03: 7 1.3");
}

static void
an_argument_is_translated_unless_it_could_be_a_name_or_is_quoted(void)
{
	CHECK_STR(translated("%s: %s", "n2 is away", "the disk is full"),
	    "n2 AWAY:: FULL");
	CHECK_STR(translated("%s: %s", "only 30% of it", "on %s"),
	    "30% ONLY:: on %s");
	CHECK_STR(translated("%s is being %s", "rebuilt", "rebuilt"),
	    "rebuilt IS REBUILT");
	CHECK_STR(translated("its log has: %s", "the disk is full"),
	    "LOG: the disk is full");
	CHECK_STR(
	    translated("%-9s|%8s|", "rebuilt", "n1"), "REBUILT  |      n1|");
}

static void
a_text_of_another_program_is_never_taken_apart(void)
{
	CHECK_STR(translated("%s", "n2 does not stream from n1"), "(English)");
	CHECK_STR(translated("%s: %s", "n1", "no such file"), "(English)");
	CHECK(!catalog_text(&catalog, text, "on %s"));
}

static void
a_command_and_the_margins_stay(void)
{
	CHECK_STR(translated("df %s   # on %s", "/a", "n2"), "df /a   # ON n2");
	CHECK_STR(translated("\n# on %s\n\n", "n2"), "\n# ON n2\n\n");
	CHECK(catalog_text(&catalog, text, "    the disk is full\n"));
	CHECK_STR(text, "    FULL\n");
}

static void
a_wrong_entry_or_a_long_text_leaves_english(void)
{
	static char name[CATALOG_TEXT_MAX];

	CHECK_STR(translated("%s is wrong", "n1"), "(English)");
	memset(name, 'n', sizeof(name) - 3);
	CHECK_STR(translated("on %s", name), "(English)");
}

CHECK_CASES(arguments_move_and_keep_their_form,
    an_argument_is_translated_unless_it_could_be_a_name_or_is_quoted,
    a_text_of_another_program_is_never_taken_apart,
    a_command_and_the_margins_stay, a_wrong_entry_or_a_long_text_leaves_english)
