/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upgrade_state.h - the resource's parameter "upgrade", such as
 * "92862:92974:applied", and what each phase requires of a server. Pure.
 *
 * The numbers are openGauss's own for the old and the new release. Pacemaker
 * stores the parameter, so it also holds after a crash, and for a node that was
 * off. doc/developers/upgrading.md has the order of the phases.
 */
#ifndef GAUSS_UPGRADE_STATE_H
#define GAUSS_UPGRADE_STATE_H

#include <stdbool.h>

#define UPGRADE_STATE_MAX 32

struct why;

enum upgrade_phase {
	UPGRADE_NONE,
	UPGRADE_PREPARING,  /* the first scripts run, with the old programs */
	UPGRADE_SWITCHING,  /* the nodes restart with the new programs */
	UPGRADE_COMPLETING, /* the remaining scripts run */
	UPGRADE_APPLIED,    /* the administrator commits or undoes it */
	UPGRADE_COMMITTED,  /* until every node has left the upgrade mode */
	UPGRADE_UNDOING,    /* the remaining scripts are rolled back */
	UPGRADE_REVERTING,  /* then the programs, and the first scripts */
	UPGRADE_UNDONE,     /* until every node has left the upgrade mode */
	UPGRADE_REPAIRING,  /* all scripts run, for programs replaced by hand */
	UPGRADE_INVALID,
};

struct upgrade_state {
	unsigned from, to;
	enum upgrade_phase phase;
};

/* "" is UPGRADE_NONE. */
struct upgrade_state upgrade_state_parse(const char *text);
void upgrade_state_format(
    struct upgrade_state state, char ret_text[UPGRADE_STATE_MAX]);

/* Parses "92862", or "92.862" as in version.cfg, up to the end of the line.
 * Returns 0 for anything else. */
unsigned upgrade_state_parse_number(const char *text);

/* Returns true until the upgrade is committed or undone. */
bool upgrade_state_is_open(struct upgrade_state state);

bool upgrade_state_needs_new_programs(struct upgrade_state state);

/* Returns true if the new programs must write only what the old ones can read.
 */
bool upgrade_state_keeps_old_formats(struct upgrade_state state);

/* Returns the value of openGauss's setting upgrade_mode. A reload that changes
 * it to 0 makes the server write the new formats. */
const char *upgrade_state_mode(struct upgrade_state state);

/* Returns the command that continues from this phase. */
const char *upgrade_state_command(struct upgrade_state state);

/* For any phase but UPGRADE_NONE. */
void upgrade_state_describe(struct upgrade_state state, struct why *ret_why);

#endif
