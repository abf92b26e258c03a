/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/common/node_conf.h"

#include <stdio.h>
#include <string.h>

#include "ocf/why.h"

static const char blanks[] = " \t\r";

/* Copies a part of the text without the blanks around it, in lower case if it
 * is a name.  Returns false if it does not fit. */
static bool
copy(const char *from, size_t n, bool is_name, char *to, size_t size)
{
	while (n > 0 && strchr(blanks, from[0]) != NULL) {
		from++;
		n--;
	}
	while (n > 0 && strchr(blanks, from[n - 1]) != NULL)
		n--;
	if (n >= size)
		return false;
	memcpy(to, from, n);
	to[n] = '\0';
	for (char *c = to; is_name && *c != '\0'; c++)
		if (*c >= 'A' && *c <= 'Z')
			*c = (char)(*c - 'A' + 'a');
	return true;
}

/* Returns the length of a line without its comment. */
static size_t
without_comment(const char *line, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if ((line[i] == '#' || line[i] == ';') &&
		    (i == 0 || strchr(blanks, line[i - 1]) != NULL))
			return i;
	return n;
}

/* Returns an error message, or "". */
static const char *
parse_entry(
    const char *line, size_t n, const char *section, struct node_conf *conf)
{
	struct node_conf_entry *entry = &conf->list[conf->n];
	size_t end = strcspn(line, "=:");

	if (section[0] == '\0')
		return "it is not in a section";
	if (conf->n == NODE_CONF_MAX)
		return "there are too many settings";
	if (end >= n ||
	    !copy(line, end, true, entry->name, sizeof(entry->name)) ||
	    !copy(line + end + 1, n - end - 1, false, entry->value,
		sizeof(entry->value)) ||
	    entry->name[0] == '\0')
		return "it is not a setting, or too long";
	strcpy(entry->section, section);
	if (node_conf_find(conf, section, entry->name) != NULL)
		return "it is already set";
	conf->n++;
	return "";
}

static const char *
parse_line(const char *line, size_t n, char section[NODE_CONF_NAME_MAX],
    struct node_conf *conf)
{
	size_t indent = strspn(line, blanks);

	n = without_comment(line, n);
	if (indent >= n)
		return "";
	if (indent > 0)
		return "it continues the previous line, or is indented: use a single line";
	if (line[0] != '[')
		return parse_entry(line, n, section, conf);
	if (memchr(line, ']', n) == NULL ||
	    !copy(line + 1, strcspn(line, "]") - 1, true, section,
		NODE_CONF_NAME_MAX))
		return "the section's name does not end, or is too long";
	return "";
}

bool
node_conf_parse(const char *text, struct node_conf *ret_conf, struct why *why)
{
	char section[NODE_CONF_NAME_MAX] = "";

	ret_conf->n = 0;
	for (unsigned number = 1; *text != '\0'; number++) {
		size_t n = strcspn(text, "\n");
		unsigned before = ret_conf->n;
		const char *error = parse_line(text, n, section, ret_conf);

		if (error[0] != '\0') {
			why_set(why, "line %u: %s", number, error);
			return false;
		}
		if (ret_conf->n > before)
			ret_conf->list[before].line = number;
		text += n + (text[n] == '\n');
	}
	return true;
}

const struct node_conf_entry *
node_conf_find(
    const struct node_conf *conf, const char *section, const char *name)
{
	for (unsigned i = 0; i < conf->n; i++)
		if (strcmp(conf->list[i].section, section) == 0 &&
		    strcmp(conf->list[i].name, name) == 0)
			return &conf->list[i];
	return NULL;
}

const char *
node_conf_value(
    const struct node_conf *conf, const char *section, const char *name)
{
	const struct node_conf_entry *entry =
	    node_conf_find(conf, section, name);

	return entry == NULL ? "" : entry->value;
}
