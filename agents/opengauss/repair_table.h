/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * repair_table.h - the state machine that repairs a standby. All of it is pure.
 *
 * repairer_run() drives it, and doc/developers/repair.md has its diagram.
 */
#ifndef AGENTS_OPENGAUSS_REPAIR_TABLE_H
#define AGENTS_OPENGAUSS_REPAIR_TABLE_H

#include <stdbool.h>

struct agent_facts;
struct memory;

/*
 * The steps of a repair. Their numbers are stored in the saved state, so add
 * new steps at the end.
 */
enum repair_step {
	REPAIR_IDLE,
	REPAIR_STARTING, /* from any start until the server streams */
	/*
	 * The rebuild waits until decide_repair_obstacle() finds no obstacle.
	 */
	REPAIR_WAITING,
	/*
	 * decide_copy() and decide_overwrite() judge whether the rebuild may
	 * begin.
	 */
	REPAIR_CHECKING,
	/*
	 * The rebuild was refused in REPAIR_CHECKING, and pauses before the
	 * next check.
	 */
	REPAIR_REFUSED,
	REPAIR_COPYING,
};

/* The events; decide_repair_event() has their conditions. */
enum repair_event {
	REPAIR_ON_NEED,
	REPAIR_ON_NO_NEED,
	REPAIR_ON_DAMAGE,
	REPAIR_ON_SERVICE,
	REPAIR_ON_EXIT,
	REPAIR_ON_FAILED_START,
	REPAIR_ON_STARTABLE,
	REPAIR_ON_MANUAL_COPY,
	REPAIR_ON_UNCHECKED_ORDER,
	REPAIR_ON_PERMIT,
	REPAIR_ON_NO_PERMIT,
	REPAIR_ON_HOLD,
	REPAIR_ON_FAILED_CHECK,
	REPAIR_ON_GATE_KEEP,
	REPAIR_ON_GATE_OPEN,
	REPAIR_ON_PAUSE_OVER,
	REPAIR_ON_COPY_DONE,
	REPAIR_ON_COPY_FAILED,
	REPAIR_ON_NEW_PRIMARY,
	REPAIR_ON_STALL,
};

/* The actions, which repair_act() carries out. */
enum repair_action {
	REPAIR_DO_NOTHING,
	/*
	 * Abort a dead server's core dump, and collect the facts that decide
	 * whether the rebuild may begin (struct repair_inspection).
	 */
	REPAIR_DO_INSPECT,
	/*
	 * Stop the server, and preserve its data by renaming the data
	 * directory.
	 */
	REPAIR_DO_KEEP,
	REPAIR_DO_COPY, /* begin gs_ctl build, which destroys the data */
	REPAIR_DO_END_COPY,
	REPAIR_DO_START,
};

struct repair_transition {
	enum repair_step step;
	enum repair_event event;
	enum repair_step next;
	enum repair_action action;
};

/* Returns the first transition from the current step that is due, or NULL. */
const struct repair_transition *decide_repair(const struct agent_facts *facts);

/*
 * Updates the saved state after the action of the transition `row` has
 * succeeded. `facts` are those from which decide_repair() chose that
 * transition.
 */
void repair_note_transition(const struct repair_transition *row,
    const struct agent_facts *facts, struct memory *memory);

/*
 * Updates the saved state from an observation. Call this before each
 * decide_repair().
 */
void repair_note_facts(const struct agent_facts *facts, struct memory *memory);

/*
 * The ways in which Pacemaker's actions interrupt a repair, whatever its step
 * is.
 */
enum repair_interruption {
	REPAIR_BY_STOP,
	REPAIR_BY_START, /* a start action that launches no server */
	REPAIR_BY_LAUNCH,
	/* The server's start is postponed until a dead server has exited. */
	REPAIR_BY_DEFERRED_LAUNCH,
	/*
	 * Pacemaker's action has found a "gs_ctl build" that was already
	 * running.
	 */
	REPAIR_BY_FOUND_COPY,
};

void repair_note_interruption(enum repair_interruption interruption,
    unsigned now_s, struct memory *memory);

/*
 * Records a stop action, and remembers if the server crashed while it was
 * starting: Pacemaker reacts to a crash with a stop and a start, which must not
 * hide damaged data. was_dead is true if the stop found no live server.
 */
void repair_note_stop(bool was_dead, unsigned now_s, struct memory *memory);

/* Returns true if the server has just died at its start, so that its log may
 * show damage. */
bool decide_start_has_crashed(const struct agent_facts *facts);

/*
 * Returns true if the start action must leave the instance to a rebuild, and
 * launch no server. The action then calls repair_note_start().
 */
bool decide_start_rebuilds(const struct agent_facts *facts);
void repair_note_start(const struct agent_facts *facts, struct memory *memory);

const char *repair_step_text(enum repair_step step);
const char *repair_event_text(enum repair_event event);

#endif
