/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/terminal/help.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "cli/arguments.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"

#define WORD_MAX 24
/* A word that needs this many edits is not treated as a typo. */
#define FAR 3u

static const char *const headings[PURPOSES_COUNT] = {
	[PURPOSE_SET_UP] = N_("Set up a cluster:"),
	[PURPOSE_INSPECT] = N_("Look at it:"),
	[PURPOSE_OPERATE] = N_("Operate it:"),
	[PURPOSE_EMERGENCY] = N_("In an emergency:"),
};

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

void
help_usage(FILE *out, const struct subcommand *subcommand)
{
	fprintf(out, "%sgaussha %s", _("usage: "), subcommand->name);
	for (unsigned i = 0; i < OPTIONS_COUNT; i++)
		put_option(out, subcommand, (enum option)i);
	if (subcommand->operand != NULL)
		fprintf(out, " %s", subcommand->operand);
	fputc('\n', out);
}

void
help_all(FILE *out, const struct subcommand *subcommands, size_t n)
{
	language_print(out, "usage: ");
	fputs("gaussha COMMAND [OPTION...] [OPERAND]\n\n", out);
	for (unsigned purpose = 0; purpose < PURPOSES_COUNT; purpose++) {
		output_line(out, headings[purpose]);
		for (size_t i = 0; i < n; i++) {
			if (subcommands[i].purpose != purpose)
				continue;
			fprintf(out, "    %-12s ", subcommands[i].name);
			output_line(out, subcommands[i].brief);
		}
		fputc('\n', out);
	}
	output_line(out,
	    _("\"gaussha help COMMAND\" shows its options; gaussha(1) describes everything."));
	output_line(out,
	    _("\"gaussha help ID\" explains a finding of status or check."));
}

static bool
is_same(char typed, char wanted)
{
	return tolower((unsigned char)typed) == wanted;
}

/* Counts the letters to insert, delete, replace or swap with a neighbour. */
static unsigned
count_edits(const char *word, const char *name)
{
	size_t m = strlen(word), n = strlen(name);
	unsigned edits[WORD_MAX][WORD_MAX] = { { 0 } };

	if (m >= WORD_MAX || n >= WORD_MAX)
		return FAR;
	for (unsigned i = 0; i < WORD_MAX; i++)
		edits[i][0] = edits[0][i] = i;
	for (size_t i = 0; i < m; i++)
		for (size_t j = 0; j < n; j++) {
			unsigned least =
			    edits[i][j] + !is_same(word[i], name[j]);

			least = MIN(least, edits[i][j + 1] + 1);
			least = MIN(least, edits[i + 1][j] + 1);
			if (i > 0 && j > 0 && is_same(word[i], name[j - 1]) &&
			    is_same(word[i - 1], name[j]))
				least = MIN(least, edits[i - 1][j - 1] + 1);
			edits[i + 1][j + 1] = least;
		}
	return edits[m][n];
}

/* Returns the edit distance from a typed word to a command's name.  An
 * abbreviation counts as one edit.  Returns FAR unless more than half of the
 * word is right. */
static unsigned
distance(const char *word, const char *name)
{
	unsigned nedits = count_edits(word, name);
	size_t n = strlen(word);

	if (n >= 2 && strncasecmp(word, name, n) == 0)
		return MIN(nedits, 1);
	return 2 * (size_t)nedits < n ? nedits : FAR;
}

bool
help_suggest(
    FILE *out, const char *word, const struct subcommand *subcommands, size_t n)
{
	const char *separator = "";
	unsigned least = FAR;

	for (size_t i = 0; i < n; i++)
		least = MIN(least, distance(word, subcommands[i].name));
	if (least == FAR)
		return false;
	language_print(out, "Did you mean: ");
	for (size_t i = 0; i < n; i++)
		if (distance(word, subcommands[i].name) == least) {
			fprintf(out, "%sgaussha %s", separator,
			    subcommands[i].name);
			separator = ", ";
		}
	fputc('\n', out);
	return true;
}

/*
 * Prints an option's line of help. A long option name leaves less space for its
 * value.
 */
static void
put_brief(FILE *out, const struct option_text *text)
{
	int width = 17 - (int)strlen(text->name);

	fprintf(out, "    %-9s %-*s ", text->name, width < 8 ? width : 8,
	    text->value == NULL ? "" : text->value);
	output_line(out, text->brief);
}

void
help_one(FILE *out, const struct subcommand *subcommand)
{
	help_usage(out, subcommand);
	fputc('\n', out);
	fprintf(out, "%s\n", _(subcommand->description));
	fputc('\n', out);
	for (unsigned i = 0; i < OPTIONS_COUNT; i++) {
		const struct option_text *text =
		    arguments_option_text((enum option)i);

		if (i == OPTION_JSON || (subcommand->accepts & ACCEPTS(i)) != 0)
			put_brief(out, text);
	}
	fputc('\n', out);
	language_print(out, "Example: ");
	fprintf(out, "%s\n", subcommand->example);
}
