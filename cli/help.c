/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/help.h"

#include <string.h>

#include "cli/common/arguments.h"
#include "cli/common/subcommand.h"
#include "cli/language.h"

/* A description is the last column of its line, so the width of its
 * translation does not affect the alignment. */
static void
put_line(FILE *out, const char *english)
{
	language_put(out, english);
	fputc('\n', out);
}

static void
put_option(FILE *out, const struct subcommand *subcommand, enum option option)
{
	const struct option_text *text = arguments_option_text(option);
	bool is_needed = (subcommand->needs & ACCEPTS(option)) != 0;

	if ((subcommand->accepts & ACCEPTS(option)) == 0)
		return;
	fprintf(out, " %s%s%s%s%s", is_needed ? "" : "[", text->name,
	    text->value == NULL ? "" : " ",
	    text->value == NULL ? "" : text->value, is_needed ? "" : "]");
}

static void
put_form(FILE *out, const struct subcommand *subcommand)
{
	fprintf(out, "gaussha %s", subcommand->name);
	for (unsigned i = 0; i < OPTIONS_COUNT; i++)
		put_option(out, subcommand, (enum option)i);
	if (subcommand->operand != NULL)
		fprintf(out, " %s", subcommand->operand);
	fputc('\n', out);
}

void
help_usage(FILE *out, const struct subcommand *subcommand)
{
	language_put(out, "usage: ");
	put_form(out, subcommand);
}

void
help_all(FILE *out, const struct subcommand *subcommands, size_t n)
{
	language_put(out, "usage: ");
	fputs("gaussha COMMAND [OPTION...] [OPERAND]\n\n", out);
	for (size_t i = 0; i < n; i++) {
		fprintf(out, "    %-12s ", subcommands[i].name);
		put_line(out, subcommands[i].brief);
	}
	fputc('\n', out);
	put_line(out,
	    "\"gaussha help COMMAND\" shows its options; gaussha(1) describes everything.");
}

/* A long option name leaves less space for the value. */
static void
put_brief(FILE *out, const struct option_text *text)
{
	int width = 17 - (int)strlen(text->name);

	fprintf(out, "    %-9s %-*s ", text->name, width < 8 ? width : 8,
	    text->value == NULL ? "" : text->value);
	put_line(out, text->brief);
}

void
help_one(FILE *out, const struct subcommand *subcommand)
{
	help_usage(out, subcommand);
	fputc('\n', out);
	put_line(out, subcommand->brief);
	if (subcommand->accepts != 0)
		fputc('\n', out);
	for (unsigned i = 0; i < OPTIONS_COUNT; i++) {
		const struct option_text *text =
		    arguments_option_text((enum option)i);

		if ((subcommand->accepts & ACCEPTS(i)) != 0)
			put_brief(out, text);
	}
}
