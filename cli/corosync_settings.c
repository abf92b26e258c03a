/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/corosync_settings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cpg/corosync_conf.h"
#include "gauss/files/small_file.h"

#define DEPTH_MAX 8

/* A substring. */
struct piece {
	const char *at;
	size_t n;
};

static struct piece
trim(struct piece piece)
{
	while (piece.n > 0 && strchr(" \t\r", piece.at[0]) != NULL) {
		piece.at++;
		piece.n--;
	}
	while (piece.n > 0 && strchr(" \t\r", piece.at[piece.n - 1]) != NULL)
		piece.n--;
	return piece;
}

/* Returns false after the last line. */
static bool
next_line(const char **text, struct piece *ret_line)
{
	if (**text == '\0')
		return false;
	ret_line->at = *text;
	ret_line->n = strcspn(*text, "\n");
	*text += ret_line->n + ((*text)[ret_line->n] == '\n');
	*ret_line = trim(*ret_line);
	return true;
}

static void
add(struct settings *settings, const char *prefix, struct piece name,
    struct piece value)
{
	struct setting *setting = &settings->list[settings->n];

	if (settings->n == SETTINGS_MAX ||
	    strlen(prefix) + name.n >= sizeof(setting->name) ||
	    value.n >= sizeof(setting->value) || name.n == 0)
		return;
	snprintf(setting->name, sizeof(setting->name), "%s%.*s", prefix,
	    (int)name.n, name.at);
	snprintf(setting->value, sizeof(setting->value), "%.*s", (int)value.n,
	    value.at);
	settings->n++;
}

void
settings_of_cmap(const char *text, struct settings *ret_settings)
{
	struct piece line;

	ret_settings->n = 0;
	while (next_line(&text, &line)) {
		struct piece name = { line.at, 0 }, value;
		const char *type = memchr(line.at, '(', line.n);
		const char *equals = memchr(line.at, '=', line.n);

		if (type == NULL || equals == NULL || type > equals)
			continue;
		name.n = (size_t)(type - line.at);
		value.at = equals + 1;
		value.n = line.n - (size_t)(value.at - line.at);
		add(ret_settings, "", trim(name), trim(value));
	}
}

/* The parser's position in the file. prefix is, for example,
 * "totem.interface.0.". */
struct location {
	unsigned depth;
	size_t length[DEPTH_MAX]; /* length of prefix outside each section */
	char prefix[SETTINGS_NAME_MAX];
	unsigned nodes, interfaces;
};

/* Enters a section of the file.  Numbers the nodes and interfaces, as corosync
 * does. */
static bool
enter(struct location *place, struct piece name)
{
	size_t n = strlen(place->prefix);
	char number[16] = "";
	int length;

	if (place->depth == DEPTH_MAX)
		return false;
	if (strcmp(place->prefix, "nodelist.") == 0)
		snprintf(number, sizeof(number), ".%u", place->nodes++);
	else if (strcmp(place->prefix, "totem.") == 0)
		snprintf(number, sizeof(number), ".%u", place->interfaces++);
	place->length[place->depth++] = n;
	length = snprintf(place->prefix + n, sizeof(place->prefix) - n,
	    "%.*s%s.", (int)name.n, name.at, number);
	return length > 0 && (size_t)length < sizeof(place->prefix) - n;
}

static bool
leave(struct location *place)
{
	if (place->depth == 0)
		return false;
	place->prefix[place->length[--place->depth]] = '\0';
	return true;
}

/* Removes everything that corosync treats as a blank in this file. */
static struct piece
strip(struct piece piece)
{
	static const char blanks[] = " \t\xa0";

	while (piece.n > 0 && strchr(blanks, piece.at[0]) != NULL) {
		piece.at++;
		piece.n--;
	}
	while (piece.n > 0 && strchr(blanks, piece.at[piece.n - 1]) != NULL)
		piece.n--;
	return piece;
}

/* Splits a line at the first separator. */
static bool
split(struct piece line, char separator, struct piece *ret_name,
    struct piece *ret_rest)
{
	const char *at = memchr(line.at, separator, line.n);

	if (at == NULL)
		return false;
	*ret_name = strip((struct piece){ line.at, (size_t)(at - line.at) });
	*ret_rest = strip(
	    (struct piece){ at + 1, line.n - (size_t)(at - line.at) - 1 });
	return true;
}

/* Checks the line in the same order as corosync.  Returns false if corosync
 * would refuse it. */
static bool
parse_line(struct settings *settings, struct location *place, struct piece line)
{
	struct piece name, rest;

	line = strip(line);
	if (line.n == 0 || line.at[0] == '#')
		return true;
	if (split(line, '{', &name, &rest)) {
		while (
		    name.n > 0 && strchr(": \t", name.at[name.n - 1]) != NULL)
			name.n--;
		return name.n > 0 && rest.n == 0 && enter(place, name);
	}
	if (split(line, ':', &name, &rest)) {
		add(settings, place->prefix, name, rest);
		return name.n > 0;
	}
	return line.n == 1 && line.at[0] == '}' && leave(place);
}

bool
settings_of_file(const char *text, struct settings *ret_settings)
{
	struct location place = { 0 };
	struct piece line;

	ret_settings->n = 0;
	while (next_line(&text, &line))
		if (!parse_line(ret_settings, &place, line))
			return false;
	return place.depth == 0;
}

bool
settings_read(struct settings *ret_settings)
{
	static char text[COROSYNC_CONF_MAX];

	return small_file_read(
		   "/etc/corosync", "corosync.conf", text, sizeof(text)) > 0 &&
	       settings_of_file(text, ret_settings);
}

const char *
settings_find(const struct settings *settings, const char *name)
{
	for (size_t i = settings->n; i > 0; i--)
		if (strcmp(settings->list[i - 1].name, name) == 0)
			return settings->list[i - 1].value;
	return NULL;
}

long
settings_number(
    const struct settings *settings, const char *name, long fallback)
{
	const char *value = settings_find(settings, name);
	char *end;
	long number;

	if (value == NULL)
		return fallback;
	if (strcmp(value, "yes") == 0)
		return 1;
	if (strcmp(value, "no") == 0)
		return 0;
	number = strtol(value, &end, 10);
	return end == value || *end != '\0' ? fallback : number;
}

unsigned
settings_nodes(const struct settings *settings)
{
	unsigned n = 0;

	for (; n < SETTINGS_NODES_MAX; n++) {
		char prefix[SETTINGS_NAME_MAX];

		snprintf(prefix, sizeof(prefix), "nodelist.node.%u.", n);
		if (settings_count(settings, prefix) == 0)
			break;
	}
	return n;
}

/* Link numbers can have gaps, and need not start with 0. */
bool
settings_lists(const struct settings *settings, const char *node)
{
	for (unsigned i = 0; i < settings_nodes(settings); i++) {
		const char *name = settings_of_node(settings, i, "name");

		if (name == NULL)
			name = settings_of_node(settings, i, "ring0_addr");
		if (name != NULL && strcmp(name, node) == 0)
			return true;
	}
	return false;
}

unsigned
settings_links(const struct settings *settings)
{
	unsigned n = 0;

	for (unsigned link = 0; link < SETTINGS_LINKS_MAX; link++) {
		char what[16];

		snprintf(what, sizeof(what), "ring%u_addr", link);
		n += settings_of_node(settings, 0, what) != NULL;
	}
	return n;
}

size_t
settings_count(const struct settings *settings, const char *prefix)
{
	size_t n = 0;

	for (size_t i = 0; i < settings->n; i++)
		n += strncmp(settings->list[i].name, prefix, strlen(prefix)) ==
		     0;
	return n;
}

const char *
settings_of_node(
    const struct settings *settings, unsigned node, const char *what)
{
	char name[SETTINGS_NAME_MAX];

	snprintf(name, sizeof(name), "nodelist.node.%u.%s", node, what);
	return settings_find(settings, name);
}
