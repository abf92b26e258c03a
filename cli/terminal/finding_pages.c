/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/terminal/finding_pages.h"

#include <string.h>
#include <unistd.h>

#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "protocol/findings.h"

#define CHINESE_FULL_STOP "\xe3\x80\x82"
#define SENTENCE_MAX      512

static const struct finding_row *
find(const struct finding_row *row, const char *id)
{
	for (; row->id != NULL; row++)
		if (strcmp(row->id, id) == 0)
			return row;
	return NULL;
}

bool
finding_pages_print(const char *id, FILE *out)
{
	const struct finding_kind *kind = finding_kind_named(id);
	const struct finding_row *row = find(finding_rows_english, id);
	const struct finding_row *chinese = find(finding_rows_chinese, id);

	if (kind == NULL || row == NULL)
		return false;
	if (chinese != NULL) {
		language_learn(row->meaning, chinese->meaning);
		language_learn(row->remedy, chinese->remedy);
	}
	fprintf(out, "%s (%s)\n\n", id,
	    language_translate(out, findings_severity(kind->severity)));
	output_line(out, row->meaning);
	if (row->remedy[0] != '\0')
		output_line_format(out, "What to do: %s", row->remedy);
	else
		output_line(out,
		    "What to do: Run gaussha check. The remedy depends on the cause, and is printed below the finding.");
	return true;
}

static void
copy_first_sentence(
    const char *text, const char *stop, char ret_text[SENTENCE_MAX])
{
	const char *end = strstr(text, stop);

	snprintf(ret_text, SENTENCE_MAX, "%.*s",
	    (int)(end == NULL ? strlen(text) : (size_t)(end - text)), text);
}

const struct finding_row *
finding_pages_substitute(
    const char *id, const char *node, const char *sentence, FILE *out)
{
	static struct why meaning;
	static struct finding_row substitute;
	const struct finding_row *row = find(finding_rows_english, id);
	const struct finding_row *chinese = find(finding_rows_chinese, id);
	char english[SENTENCE_MAX], first[SENTENCE_MAX];

	if (row == NULL || chinese == NULL || !language_is_chinese(out) ||
	    language_translate(out, sentence) != sentence)
		return NULL;
	copy_first_sentence(row->meaning, ". ", english);
	copy_first_sentence(chinese->meaning, CHINESE_FULL_STOP, first);
	language_learn(english, first);
	language_learn(row->remedy, chinese->remedy);
	why_set(&meaning, "%s", english);
	if (node[0] != '\0')
		why_prefix(&meaning, "%s", node);
	substitute = (struct finding_row){ row->id, meaning.text, row->remedy };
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
