/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/upgrade_state.h"

#include <stdio.h>
#include <string.h>

#include "lib/why.h"

#define APPLY  "gaussha upgrade --apply"
#define COMMIT "gaussha upgrade --commit"
#define UNDO   "gaussha upgrade --undo"

enum { OPEN = 1, NEW_PROGRAMS = 2, OLD_FORMATS = 4 };

static const struct {
	const char *name, *command;
	unsigned flags;
} phases[] = {
	[UPGRADE_NONE] = { "", APPLY, 0 },
	[UPGRADE_PREPARING] = { "preparing", APPLY, OPEN },
	[UPGRADE_SWITCHING] = { "switching", APPLY,
	    OPEN | NEW_PROGRAMS | OLD_FORMATS },
	[UPGRADE_COMPLETING] = { "completing", APPLY,
	    OPEN | NEW_PROGRAMS | OLD_FORMATS },
	[UPGRADE_APPLIED] = { "applied", COMMIT,
	    OPEN | NEW_PROGRAMS | OLD_FORMATS },
	[UPGRADE_COMMITTED] = { "committed", COMMIT, NEW_PROGRAMS },
	[UPGRADE_UNDOING] = { "undoing", UNDO,
	    OPEN | NEW_PROGRAMS | OLD_FORMATS },
	[UPGRADE_REVERTING] = { "reverting", UNDO, OPEN },
	[UPGRADE_UNDONE] = { "undone", UNDO, 0 },
	[UPGRADE_REPAIRING] = { "repairing", APPLY, OPEN | NEW_PROGRAMS },
	[UPGRADE_INVALID] = { "invalid", "gaussha upgrade", OPEN },
};

unsigned
upgrade_state_parse_number(const char *text)
{
	unsigned number = 0;

	for (unsigned i = 0; i < 5; i++, text++) {
		if (i == 2 && *text == '.')
			text++;
		if (*text < (i == 0 ? '1' : '0') || *text > '9')
			return 0;
		number = number * 10 + (unsigned)(*text - '0');
	}
	return strcspn(text, "\r\n") == 0 ? number : 0;
}

struct upgrade_state
upgrade_state_parse(const char *text)
{
	struct upgrade_state state = { 0 };
	char from[6] = "", to[6] = "";
	int n = 0;

	if (text[0] == '\0')
		return state;
	(void)sscanf(text, "%5[0-9]:%5[0-9]:%n", from, to, &n);
	state.from = upgrade_state_parse_number(from);
	state.to = upgrade_state_parse_number(to);
	state.phase = state.from != 0 && state.from < state.to
			  ? UPGRADE_PREPARING
			  : UPGRADE_INVALID;
	while (state.phase < UPGRADE_INVALID &&
	       strcmp(text + n, phases[state.phase].name) != 0)
		state.phase++;
	return state;
}

void
upgrade_state_format(
    struct upgrade_state state, char ret_text[UPGRADE_STATE_MAX])
{
	ret_text[0] = '\0';
	if (state.phase != UPGRADE_NONE)
		snprintf(ret_text, UPGRADE_STATE_MAX, "%u:%u:%s", state.from,
		    state.to, phases[state.phase].name);
}

bool
upgrade_state_is_open(struct upgrade_state state)
{
	return (phases[state.phase].flags & OPEN) != 0;
}

bool
upgrade_state_needs_new_programs(struct upgrade_state state)
{
	return (phases[state.phase].flags & NEW_PROGRAMS) != 0;
}

bool
upgrade_state_keeps_old_formats(struct upgrade_state state)
{
	return (phases[state.phase].flags & OLD_FORMATS) != 0;
}

const char *
upgrade_state_mode(struct upgrade_state state)
{
	return upgrade_state_is_open(state) ? "2" : "0";
}

const char *
upgrade_state_command(struct upgrade_state state)
{
	return phases[state.phase].command;
}

void
upgrade_state_describe(struct upgrade_state state, struct why *ret_why)
{
	const char *progress = "is not complete";

	if (state.phase == UPGRADE_APPLIED)
		progress =
		    "is applied; --undo goes back until you make it final";
	else if (state.phase == UPGRADE_COMMITTED)
		progress = "is committed, but not closed on all nodes";
	else if (strcmp(phases[state.phase].command, UNDO) == 0)
		progress = "is being undone";
	if (state.phase == UPGRADE_INVALID)
		why_set(ret_why,
		    "the parameter upgrade is invalid, so no server can start");
	else
		why_set(ret_why, "the upgrade of openGauss from %u to %u %s",
		    state.from, state.to, progress);
}
