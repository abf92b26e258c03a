/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * settings_lines.h - a node's reply to gaussha set, as a test writes it.
 */
#ifndef TESTS_SETTINGS_LINES_H
#define TESTS_SETTINGS_LINES_H

#include <stdio.h>
#include <stdlib.h>

#include "cli/settings/settings_reply.h"

/* The last four results are valid. */
static inline const struct settings_reply *
reply_of_json(const char *text)
{
	static struct settings_reply replies[4];
	static struct json_storage *storages[4];
	static unsigned turn;
	struct why why;

	turn = (turn + 1) % 4;
	json_table_free(storages[turn]);
	storages[turn] =
	    json_table_parse(text, &settings_reply_table, &replies[turn], &why);
	if (storages[turn] == NULL) {
		fprintf(stderr, "%s: %s\n", why.text, text);
		abort();
	}
	return &replies[turn];
}

/* Returns a list whose setting "a" has the default 1, and a line with each
 * value that is not NULL. */
static inline const struct settings_reply *
reply_of_files(const char *first, const char *second, const char *rules)
{
	const struct written_setting last = { NULL, "a", second, "", true };
	const struct written_setting line = { second != NULL ? &last : NULL,
		"a", first, "", true };
	const struct shown_setting shown = { .name = "a", .fallback = "1" };
	static char text[1 << 17];
	struct json data = json_begin(text, sizeof(text));

	json_open(&data, NULL, '{');
	envelope_add_members(&data, &settings_reply_table,
	    &(struct settings_reply){ .written = first != NULL ? &line : NULL,
		.shown = &shown,
		.shared_rules = rules });
	json_close(&data, '}');
	return reply_of_json(text);
}

#endif
