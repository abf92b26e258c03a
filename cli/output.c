/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/output.h"

#include <string.h>

bool
color_is_wanted(
    const char *when, bool is_terminal, const char *no_color, const char *term)
{
	if (strcmp(when, "auto") != 0)
		return strcmp(when, "always") == 0;
	return is_terminal && (no_color == NULL || no_color[0] == '\0') &&
	       (term == NULL || strcmp(term, "dumb") != 0);
}

void
color_begin(FILE *out, enum color color, bool is_changed)
{
	static const char *const signs[] = {
		[COLOR_NONE] = "",
		[COLOR_GOOD] = "\033[32m",
		[COLOR_WARNING] = "\033[33m",
		[COLOR_BAD] = "\033[1;31m",
	};

	fputs(signs[color], out);
	if (is_changed)
		fputs("\033[7m", out);
}

void
color_end(FILE *out, enum color color, bool is_changed)
{
	if (color != COLOR_NONE || is_changed)
		fputs("\033[0m", out);
}
