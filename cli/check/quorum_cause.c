/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/quorum_cause.h"

#include <stdio.h>
#include <string.h>

#define LINE_SIZE 512

/*
 * Lines look like "Dec 18 18:00:28.562 error   [MAIN  ] parse error in config:
 * ...", possibly without the time.  Output that bypasses corosync's log has no
 * prefix at all.
 */
static const char *
message_of(const char *line)
{
	static const char *const levels[] = { "emerg", "alert", "crit",
		"error" };
	const char *tag = strchr(line, '['), *end = strstr(line, "] ");

	if (tag == NULL || end == NULL || end < tag)
		return line;
	for (size_t i = 0; i < sizeof(levels) / sizeof(levels[0]); i++) {
		const char *level = strstr(line, levels[i]);

		if (level != NULL && level < tag)
			return end + 2;
	}
	return NULL;
}

bool
quorum_cause_find(const char *output, char *ret_message, size_t size)
{
	while (*output != '\0') {
		size_t n = strcspn(output, "\n");
		char line[LINE_SIZE];
		const char *message;

		snprintf(line, sizeof(line), "%.*s", (int)n, output);
		output += n + (output[n] == '\n');
		message = message_of(line);
		if (message == NULL ||
		    message[strspn(message, " \t\r")] == '\0' ||
		    strstr(message, "exiting with status") != NULL)
			continue;
		snprintf(ret_message, size, "%s", message);
		return true;
	}
	return false;
}
