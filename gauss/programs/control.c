/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/control.h"

#include <errno.h>
#include <limits.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "gauss/programs/owner_process.h"
#include "lib/run.h"
#include "lib/why.h"

const char *
control_state_text(enum control_state state)
{
	switch (state) {
	case CONTROL_STARTING_UP:
		return "starting up";
	case CONTROL_SHUT_DOWN:
		return "shut down";
	case CONTROL_SHUT_DOWN_IN_RECOVERY:
		return "shut down in recovery";
	case CONTROL_SHUTTING_DOWN:
		return "shutting down";
	case CONTROL_IN_CRASH_RECOVERY:
		return "in crash recovery";
	case CONTROL_IN_ARCHIVE_RECOVERY:
		return "in archive recovery";
	case CONTROL_IN_PRODUCTION:
		return "in production";
	case CONTROL_UNKNOWN:
		break;
	}
	return "unknown";
}

static enum control_state
state_of(const char *text)
{
	for (int i = CONTROL_STARTING_UP; i <= CONTROL_IN_PRODUCTION; i++)
		if (strcmp(text, control_state_text((enum control_state)i)) ==
		    0)
			return (enum control_state)i;
	return CONTROL_UNKNOWN;
}

/* Copies the text after "label:"; returns false if no line has the label. */
static bool
find_value(const char *output, const char *label, char *ret_text, size_t size)
{
	size_t n = strlen(label);

	for (const char *p = output; p != NULL;) {
		size_t length = strcspn(p, "\n");

		if (length > n && strncmp(p, label, n) == 0 && p[n] == ':') {
			const char *text = p + n + 1;

			text += strspn(text, " \t");
			length = strcspn(text, "\r\n");
			if (length >= size)
				return false;
			memcpy(ret_text, text, length);
			ret_text[length] = '\0';
			return true;
		}
		p = p[length] == '\0' ? NULL : p + length + 1;
	}
	return false;
}

static bool
parse_identifier(const char *text, uint64_t *ret_number)
{
	char *end;

	errno = 0;
	*ret_number = strtoull(text, &end, 10);
	return text[0] >= '0' && text[0] <= '9' && *end == '\0' && errno == 0;
}

bool
control_parse(const char *output, struct control *ret_control)
{
	struct control control = { 0 };
	char text[64];

	if (!find_value(output, "Database cluster state", text, sizeof(text)))
		return false;
	control.state = state_of(text);
	if (!find_value(
		output, "Latest checkpoint location", text, sizeof(text)) ||
	    !lsn_parse(text, &control.checkpoint))
		return false;
	if (!find_value(
		output, "Database system identifier", text, sizeof(text)) ||
	    !parse_identifier(text, &control.system_identifier))
		return false;
	if (find_value(
		output, "Minimum recovery ending location", text, sizeof(text)))
		(void)lsn_parse(text, &control.minimum_recovery);
	if (find_value(output, "Current max_locks_per_xact setting", text,
		sizeof(text)))
		control.locks = (unsigned)strtoul(text, NULL, 10);
	*ret_control = control;
	return true;
}

bool
control_read(const struct instance *instance, struct moment deadline,
    struct control *ret_control, struct why *why)
{
	const char *argv[] = { "pg_controldata", instance->datadir, NULL };
	char program[OWNER_RUN_PROGRAM_MAX];
	struct run controldata;

	owner_run_prepare(instance, argv, deadline, program, &controldata);
	if (!run(&controldata, why))
		return false;
	if (control_parse(controldata.output, ret_control))
		return true;
	return why_fail(why, "pg_controldata says nothing of use about %s",
	    instance->datadir);
}
