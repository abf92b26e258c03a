/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/help.h"

#include <ctype.h>
#include <iconv.h>
#include <langinfo.h>
#include <locale.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "cli/arguments.h"
#include "cli/subcommand.h"

#define CHARSET_MAX 32
#define TEXT_MAX    1024

/* Returns the locale of a category such as "LC_CTYPE", as in locale(7).  It is
 * read from the environment.  gettext would translate nothing unless the locale
 * is installed, and servers often lack the locale that ssh passes on.  The
 * process stays in the C locale, so that parsing is unaffected. */
static const char *
locale_of(const char *category)
{
	const char *const variables[] = { "LC_ALL", category, "LANG" };

	for (size_t i = 0; i < sizeof(variables) / sizeof(variables[0]); i++) {
		const char *value = getenv(variables[i]);

		if (value != NULL && value[0] != '\0')
			return value;
	}
	return "C";
}

/* locale: such as "zh_CN.GBK", or the rest of a list such as "zh:en". */
static bool
has_language(const char *locale, const char *language)
{
	size_t n = strcspn(locale, "_.@:");

	return n == strlen(language) && strncmp(locale, language, n) == 0;
}

static bool
is_c_locale(const char *locale)
{
	return has_language(locale, "C") || has_language(locale, "POSIX");
}

/* As in gettext, LANGUAGE takes precedence over every locale but C. */
static bool
wants_chinese(void)
{
	const char *locale = locale_of("LC_MESSAGES");
	const char *list = getenv("LANGUAGE");

	if (is_c_locale(locale))
		return false;
	while (list != NULL && *list != '\0') {
		if (has_language(list, "zh"))
			return true;
		if (has_language(list, "en") || is_c_locale(list))
			return false;
		list += strcspn(list, ":");
		list += strspn(list, ":");
	}
	return has_language(locale, "zh");
}

/* Uses the character set of the installed locale, or else the one in its name,
 * or else UTF-8. */
static void
find_charset(char charset[CHARSET_MAX])
{
	const char *name = locale_of("LC_CTYPE");
	const char *dot;
	locale_t locale;

	if (strcmp(name, "C") == 0 || strcmp(name, "POSIX") == 0)
		name = locale_of("LC_MESSAGES");
	dot = strchr(name, '.');
	locale = newlocale(LC_CTYPE_MASK, name, NULL);
	if (locale != NULL) {
		snprintf(
		    charset, CHARSET_MAX, "%s", nl_langinfo_l(CODESET, locale));
		freelocale(locale);
	} else if (dot != NULL && strcspn(dot + 1, "@/") > 0)
		snprintf(charset, CHARSET_MAX, "%.*s",
		    (int)strcspn(dot + 1, "@/"), dot + 1);
	else
		snprintf(charset, CHARSET_MAX, "UTF-8");
}

/* Returns false, and prints nothing, if the text cannot be converted. */
static bool
put_converted(FILE *out, const char *utf8)
{
	char charset[CHARSET_MAX], text[TEXT_MAX];
	char *from = (char *)utf8, *to = text;
	size_t left = strlen(utf8), nfree = sizeof(text);
	iconv_t converter;
	bool is_converted;

	find_charset(charset);
	converter = iconv_open(charset, "UTF-8");
	if ((intptr_t)converter == -1)
		return false;
	is_converted = iconv(converter, &from, &left, &to, &nfree) == 0;
	iconv_close(converter);
	if (is_converted)
		fwrite(text, 1, (size_t)(to - text), out);
	return is_converted;
}

/* Prints the translation of a text in the user's character set.  Prints the
 * English text if there is no translation, or if it cannot be converted. */
static void
put_translated(FILE *out, const char *english)
{
	const char *chinese = wants_chinese() ? chinese_find(english) : NULL;

	if (chinese == NULL || !put_converted(out, chinese))
		fputs(english, out);
}

#define WORD_MAX 24
/* A word that needs so many corrections is no typo. */
#define FAR 3u

static const char *const headings[PURPOSES_COUNT] = {
	[PURPOSE_SET_UP] = "Set up a cluster:",
	[PURPOSE_INSPECT] = "Look at it:",
	[PURPOSE_OPERATE] = "Operate it:",
	[PURPOSE_EMERGENCY] = "In an emergency:",
};

/* A description is the last column of its line, so the width of its
 * translation does not affect the alignment. */
static void
put_line(FILE *out, const char *english)
{
	put_translated(out, english);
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
	put_translated(out, "usage: ");
	put_form(out, subcommand);
}

void
help_all(FILE *out, const struct subcommand *subcommands, size_t n)
{
	put_translated(out, "usage: ");
	fputs("gaussha COMMAND [OPTION...] [OPERAND]\n\n", out);
	for (unsigned purpose = 0; purpose < PURPOSES_COUNT; purpose++) {
		put_line(out, headings[purpose]);
		for (size_t i = 0; i < n; i++) {
			if (subcommands[i].purpose != purpose)
				continue;
			fprintf(out, "    %-12s ", subcommands[i].name);
			put_line(out, subcommands[i].brief);
		}
		fputc('\n', out);
	}
	put_line(out,
	    "\"gaussha help COMMAND\" shows its options; gaussha(1) describes everything.");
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

/* An abbreviation is as near as one wrong letter. Otherwise more than half of
 * the word must be right. */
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
	put_translated(out, "Did you mean: ");
	for (size_t i = 0; i < n; i++)
		if (distance(word, subcommands[i].name) == least) {
			fprintf(out, "%sgaussha %s", separator,
			    subcommands[i].name);
			separator = ", ";
		}
	fputc('\n', out);
	return true;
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
	put_line(out, subcommand->description);
	if (subcommand->accepts != 0)
		fputc('\n', out);
	for (unsigned i = 0; i < OPTIONS_COUNT; i++) {
		const struct option_text *text =
		    arguments_option_text((enum option)i);

		if ((subcommand->accepts & ACCEPTS(i)) != 0)
			put_brief(out, text);
	}
	fputc('\n', out);
	put_translated(out, "Example: ");
	fprintf(out, "%s\n", subcommand->example);
}
