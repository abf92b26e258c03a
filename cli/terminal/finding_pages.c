/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/terminal/finding_pages.h"

#include <glib.h>
#include <string.h>
#include <unistd.h>

#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "protocol/findings.h"

#define CHINESE_FULL_STOP "\xe3\x80\x82"

static const struct finding_row *
find(const struct finding_row *row, const char *id)
{
	for (; row->id != NULL; row++)
		if (strcmp(row->id, id) == 0)
			return row;
	return NULL;
}

/* Returns a copy of a text in UTF-8 in the user's character set. */
static char *
convert(const char *text)
{
	const char *charset;

	(void)g_get_charset(&charset);
	return g_convert_with_fallback(
	    text, -1, charset, "UTF-8", "?", NULL, NULL, NULL);
}

/* Returns the row in the user's language and character set, valid until the
 * next call, or NULL. */
static const struct finding_row *
find_translated(const char *id)
{
	static struct finding_row converted;
	const struct finding_row *row = find(finding_rows_chinese, id);

	if (row == NULL || !language_is_chinese())
		return find(finding_rows_english, id);
	g_free((char *)converted.meaning);
	g_free((char *)converted.remedy);
	converted = (struct finding_row){ row->id, convert(row->meaning),
		convert(row->remedy) };
	return &converted;
}

bool
finding_pages_print(const char *id, FILE *out)
{
	const struct finding_kind *kind = finding_kind_named(id);
	const struct finding_row *row = find_translated(id);

	if (kind == NULL || row == NULL)
		return false;
	fprintf(
	    out, _("%s (%s)\n\n"), id, _(findings_severity(kind->severity)));
	output_line(out, row->meaning);
	if (row->remedy[0] != '\0')
		output_line_format(out, "What to do: %s", row->remedy);
	else
		output_line(out,
		    "What to do: Run gaussha check. The remedy depends on the cause, and is printed below the finding.");
	return true;
}

const struct finding_row *
finding_pages_substitute(const char *id, const char *node, const char *sentence)
{
	static struct why meaning;
	static struct finding_row substitute;
	const struct finding_row *row = find(finding_rows_chinese, id);
	g_auto(GStrv) sentences = NULL;
	g_autofree char *first = NULL;

	if (row == NULL || !language_is_chinese() || !g_str_is_ascii(sentence))
		return NULL;
	sentences = g_strsplit(row->meaning, CHINESE_FULL_STOP, 2);
	first = convert(sentences[0]);
	why_set(&meaning, "%s", first);
	if (node[0] != '\0')
		why_prefix(&meaning, "%s", node);
	substitute = (struct finding_row){ row->id, meaning.text,
		find_translated(id)->remedy };
	return &substitute;
}

bool
finding_pages_shows_ids(FILE *out)
{
	return isatty(out == stderr ? STDERR_FILENO : STDOUT_FILENO) == 1 &&
	       (out == stdout || out == stderr);
}

void
finding_pages_print_line(const char *id, const char *sentence, FILE *out)
{
	output_text(out, sentence, COLOR_NONE, false);
	if (id[0] != '\0')
		output_line_format(out, " [%s]", id);
	else
		fputc('\n', out);
}

void
finding_pages_print_rest(const struct finding_row *substitute,
    const char *sentence, const char *remedy, int indent, FILE *out)
{
	fprintf(out, "%*s", indent, "");
	output_line_format(out, "in its own words: \"%s%s%s\"", sentence,
	    remedy[0] == '\0' ? "" : "; ", remedy);
	if (substitute->remedy[0] == '\0')
		return;
	fprintf(out, "%*s", indent, "");
	output_line_format(out, "What to do: %s", substitute->remedy);
}
