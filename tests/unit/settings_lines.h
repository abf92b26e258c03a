/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * settings_lines.h - a node's reply to gaussha set, as a test writes it: in
 * JSON, or in the lines of 0.6.0.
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
	return settings_reply_decode(&replies[turn]);
}

static inline const struct settings_reply *
reply_of_lines(const struct envelope_legacy *legacy, const char *lines)
{
	static char output[8192], text[1 << 17];
	struct json data = json_begin(text, sizeof(text));
	struct why why;

	snprintf(output, sizeof(output), "%s", lines);
	json_open(&data, NULL, '{');
	(void)legacy->parse_reply(output, 0, &data, &why);
	json_close(&data, '}');
	return reply_of_json(text);
}

#endif
