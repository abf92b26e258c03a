/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hba_address.c - adds and removes the rules for a node's address; see hba.h.
 */
#include "gauss/settings/hba.h"

#include <stdio.h>
#include <string.h>

#include "lib/text.h"

#define LINE_MAX_BYTES 1024
#define BLANKS         " \t"

/* Returns the result of the functions in hba.h. */
static ssize_t
result_of(const struct text_buffer *out, bool has_changed)
{
	if (!out->ok)
		return -1;
	return has_changed ? (ssize_t)out->n : 0;
}

/* Returns the address in the line, where it is a whole word or is followed by a
 * mask such as "/32". Returns NULL if it is missing or in a comment. */
static const char *
find_address(const char *line, size_t n, const char *address)
{
	size_t length = strlen(address);

	for (size_t at = 0; at + length <= n && line[at] != '#'; at++) {
		const char *behind = line + at + length;

		if ((at == 0 || strchr(BLANKS, line[at - 1]) != NULL) &&
		    strncmp(line + at, address, length) == 0 &&
		    (at + length == n || strchr("/\r" BLANKS, *behind) != NULL))
			return line + at;
	}
	return NULL;
}

/* Copies the line with every occurrence of the address replaced. Returns "" if
 * the line does not have the address, or is too long for a rule. */
static void
translate_rule(const char *line, size_t n, const char *from, const char *to,
    char ret_line[LINE_MAX_BYTES])
{
	struct text_buffer out = text_buffer_begin(ret_line, LINE_MAX_BYTES);
	const char *rest = line, *end = line + n, *at;

	for (; (at = find_address(rest, (size_t)(end - rest), from)) != NULL;
	     rest = at + strlen(from))
		text_buffer_add(&out, "%.*s%s", (int)(at - rest), rest, to);
	text_buffer_add(&out, "%.*s", (int)(end - rest), rest);
	if (!out.ok || rest == line)
		ret_line[0] = '\0';
}

static bool
has_line(const char *text, const char *wanted)
{
	struct text_line line;

	while (text_next_line(&text, &line))
		if (line.length == strlen(wanted) &&
		    memcmp(line.at, wanted, line.length) == 0)
			return true;
	return false;
}

ssize_t
hba_address_add(const char *text, const char *from, const char *to,
    char *ret_text, size_t size)
{
	struct text_buffer out = text_buffer_begin(ret_text, size);
	char rule[LINE_MAX_BYTES];
	struct text_line line;
	bool is_new = false;

	while (out.ok && text_next_line(&text, &line)) {
		text_buffer_add(&out, "%.*s", (int)(text - line.at), line.at);
		translate_rule(line.at, line.length, from, to, rule);
		if (rule[0] == '\0' || has_line(text, rule) ||
		    has_line(ret_text, rule))
			continue;
		text_buffer_add(
		    &out, "%s%s\n", line.has_newline ? "" : "\n", rule);
		is_new = true;
	}
	return result_of(&out, is_new);
}

/* Writes the words of a rule, each followed by a blank. Returns "" for a
 * comment, a blank line, or a line that is too long. */
static void
simplify_rule(const char *line, size_t n, char ret_rule[LINE_MAX_BYTES])
{
	struct text_buffer out = text_buffer_begin(ret_rule, LINE_MAX_BYTES);

	for (const char *end = line + n; line < end && *line != '#';
	     line += n + 1) {
		n = strcspn(line, "\r\n" BLANKS);
		if (n > 0)
			text_buffer_add(&out, "%.*s ", (int)n, line);
	}
	if (!out.ok)
		ret_rule[0] = '\0';
}

static void
write_rule(const char *user, const char *address, char ret_rule[LINE_MAX_BYTES])
{
	snprintf(ret_rule, LINE_MAX_BYTES, "host all %s %s/%s trust ", user,
	    address, strchr(address, ':') != NULL ? "128" : "32");
}

ssize_t
hba_address_trust(const char *text, const char *user, const char *address,
    char *ret_text, size_t size)
{
	struct text_buffer out = text_buffer_begin(ret_text, size);
	char wanted[LINE_MAX_BYTES], rule[LINE_MAX_BYTES];
	const char *place = NULL, *rest = text;
	struct text_line line;

	write_rule(user, address, wanted);
	while (text_next_line(&rest, &line)) {
		simplify_rule(line.at, line.length, rule);
		if (strcmp(rule, wanted) == 0)
			return 0;
		if (place == NULL && text_starts(rule, "host"))
			place = line.at;
	}
	if (place == NULL)
		place = rest;
	text_buffer_add(&out, "%.*s%s%.*s\n%s", (int)(place - text), text,
	    place > text && place[-1] != '\n' ? "\n" : "",
	    (int)strlen(wanted) - 1, wanted, place);
	return result_of(&out, true);
}

ssize_t
hba_address_distrust(const char *text, const char *user, const char *address,
    char *ret_text, size_t size)
{
	struct text_buffer out = text_buffer_begin(ret_text, size);
	char unwanted[LINE_MAX_BYTES], rule[LINE_MAX_BYTES];
	struct text_line line;
	bool is_found = false;

	write_rule(user, address, unwanted);
	while (text_next_line(&text, &line)) {
		simplify_rule(line.at, line.length, rule);
		if (strcmp(rule, unwanted) == 0)
			is_found = true;
		else
			text_buffer_add(
			    &out, "%.*s", (int)(text - line.at), line.at);
	}
	return result_of(&out, is_found);
}
