/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/conf_change.h"

#include <string.h>

#include "gauss/files/conf_file.h"
#include "tests/unit/check.h"

static char changed[8192];

/* Is this what becomes of the text when "names" gets the value "none"? */
static int
becomes(const char *text, const char *expected)
{
	return IS_EQ(conf_text_set(
			 text, "names", "none", changed, sizeof(changed)),
		   (ssize_t)strlen(expected)) &&
	       IS_STR(changed, expected);
}

static int
stays(const char *text)
{
	return IS_EQ(
	    conf_text_set(text, "names", "none", changed, sizeof(changed)), 0);
}

static void
the_value_is_changed_and_nothing_else(void)
{
	CHECK(becomes("# names = 'a'\nport = 1\nnames = 'a, b'\t# who\nx = 2\n",
	    "# names = 'a'\nport = 1\nnames = 'none'\t# who\nx = 2\n"));
	CHECK(becomes("names 'a''b'", "names = 'none'"));
	CHECK(
	    becomes("  NAMES='a'\r\nx = 2\r\n", "names = 'none'\r\nx = 2\r\n"));
}

static void
of_several_lines_the_last_counts(void)
{
	CHECK(becomes("names = 'none'\nNames = 'a'\n",
	    "names = 'none'\nnames = 'none'\n"));
	CHECK(stays("names = 'a'\nNames = none\n"));
}

static void
what_is_not_there_comes_to_the_end(void)
{
	CHECK(becomes("", "names = 'none'\n"));
	CHECK(becomes("port = 1", "port = 1\nnames = 'none'\n"));
	CHECK(becomes("#names = ''\r\nport = 1\r\n",
	    "#names = ''\r\nport = 1\r\nnames = 'none'\r\n"));
	CHECK(becomes("\xef\xbb\xbf# by hand\nport = 1\n",
	    "\xef\xbb\xbf# by hand\nport = 1\nnames = 'none'\n"));
}

static void
what_comes_later_and_may_say_otherwise_does_not_win(void)
{
	CHECK(becomes("names = 'none'\ninclude 'x.conf'\n",
	    "names = 'none'\ninclude 'x.conf'\nnames = 'none'\n"));
	CHECK(becomes("names = 'none'\nINCLUDE_IF_EXISTS = 'x'",
	    "names = 'none'\nINCLUDE_IF_EXISTS = 'x'\nnames = 'none'\n"));
	CHECK(becomes("names = 'none'\nnames = 1 2\n",
	    "names = 'none'\nnames = 1 2\nnames = 'none'\n"));
	CHECK(stays("include 'x.conf'\nnames = 'none'\n\n # end\n"));
}

static void
a_value_is_quoted_or_refused(void)
{
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX],
	    big[CONF_VALUE_MAX + 1];

	CHECK_GT(conf_text_set("", "a", "x'y\\z", changed, sizeof(changed)), 0);
	CHECK(conf_file_parse_line(changed, name, value));
	CHECK_STR(value, "x'y\\z");
	CHECK_EQ(conf_text_set("", "a", "x\ny", changed, sizeof(changed)), -1);
	memset(big, 'x', sizeof(big) - 1);
	big[sizeof(big) - 1] = '\0';
	CHECK_EQ(conf_text_set("", "a", big, changed, sizeof(changed)), -1);
	CHECK_EQ(conf_text_set("port = 1\n", "a", "b", changed, 16), -1);
}

CHECK_CASES(the_value_is_changed_and_nothing_else,
    of_several_lines_the_last_counts, what_is_not_there_comes_to_the_end,
    what_comes_later_and_may_say_otherwise_does_not_win,
    a_value_is_quoted_or_refused)
