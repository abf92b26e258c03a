/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/terminal/output.h"

#include <glib.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/result.h"
#include "lib/text.h"
#include "lib/why.h"

bool
output_wants_color(
    const char *when, bool is_terminal, const char *no_color, const char *term)
{
	if (strcmp(when, "auto") != 0)
		return strcmp(when, "always") == 0;
	return is_terminal && (no_color == NULL || no_color[0] == '\0') &&
	       (term == NULL || strcmp(term, "dumb") != 0);
}

void
output_begin_color(FILE *out, enum color color, bool is_changed)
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
output_end_color(FILE *out, enum color color, bool is_changed)
{
	if (color != COLOR_NONE || is_changed)
		fputs("\033[0m", out);
}

static void
put(FILE *out, const char *text)
{
	while (*text != '\0') {
		size_t ncontrol = text_control_length(text);

		fputc(ncontrol > 0 ? '?' : *text, out);
		text += ncontrol > 0 ? ncontrol : 1;
	}
}

void
output_text(FILE *out, const char *text, enum color color, bool is_changed)
{
	output_begin_color(out, color, is_changed);
	put(out, _(text));
	output_end_color(out, color, is_changed);
}

void
output_line(FILE *out, const char *sentence)
{
	output_line_in_color(out, sentence, COLOR_NONE, false);
}

void
output_line_format(FILE *out, const char *format, ...)
{
	g_autofree char *line = NULL;
	va_list ap;

	va_start(ap, format);
	line = g_strdup_vprintf(_(format), ap);
	va_end(ap);
	output_line(out, line);
}

void
output_line_in_color(
    FILE *out, const char *sentence, enum color color, bool is_changed)
{
	output_text(out, sentence, color, is_changed);
	fputc('\n', out);
}

int
output_failure(const struct why *why)
{
	/* Flush first to keep the order, in case stdout and stderr are the same
	 * file. */
	(void)fflush(stdout);
	result_set_error(why->text);
	fputs("gaussha: ", stderr);
	output_line(stderr, why->text);
	return 1;
}

char *
output_local_time(time_t when)
{
	char text[32] = "?";
	struct tm parts;

	if (localtime_r(&when, &parts) != NULL)
		(void)strftime(text, sizeof(text), "%F %T", &parts);
	return g_strdup(text);
}

int
output_usage_error(const char *format, ...)
{
	struct why why = { "" };
	va_list args;

	va_start(args, format);
	vsnprintf(why.text, WHY_MAX - 1, _(format), args);
	va_end(args);
	(void)output_failure(&why);
	return STATUS_USAGE;
}
