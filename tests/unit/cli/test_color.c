/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/output.h"

#include <string.h>

#include "tests/unit/check.h"

static void
a_terminal_is_in_colour_unless_somebody_minds(void)
{
	CHECK(color_is_wanted("auto", true, NULL, "xterm"));
	CHECK(color_is_wanted("auto", true, "", NULL));
	CHECK(!color_is_wanted("auto", true, "1", "xterm"));
	CHECK(!color_is_wanted("auto", true, NULL, "dumb"));
	CHECK(!color_is_wanted("auto", false, NULL, "xterm"));
}

static void
who_says_it_is_obeyed(void)
{
	CHECK(color_is_wanted("always", false, "1", "dumb"));
	CHECK(!color_is_wanted("never", true, NULL, "xterm"));
}

static void
what_has_no_colour_is_printed_as_it_is(void)
{
	char text[64] = "";
	FILE *out = fmemopen(text, sizeof(text), "w");

	color_begin(out, COLOR_NONE, false);
	fputs("a", out);
	color_end(out, COLOR_NONE, false);
	color_begin(out, COLOR_NONE, true);
	fputs("b", out);
	color_end(out, COLOR_NONE, true);
	fclose(out);
	CHECK_STR(text, "a\033[7mb\033[0m");
}

CHECK_CASES(a_terminal_is_in_colour_unless_somebody_minds,
    who_says_it_is_obeyed, what_has_no_colour_is_printed_as_it_is)
