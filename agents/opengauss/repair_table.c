/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/repair_table.h"

#include <stddef.h>

#include "agents/opengauss/facts.h"
#include "agents/opengauss/repair_rules.h"
#include "lib/array.h"
#include "lib/text.h"

/*
 * The least I/O that counts as progress of a copy; less may be only gs_ctl's
 * own messages.
 */
#define COPY_PROGRESS_KB 32
/*
 * A server counts as starting for this long even if it streams, because it may
 * still be replaying its old WAL.
 */
#define YOUNG_SERVER_S 60
/*
 * For this long after a stop, the agent remembers that the server crashed at
 * its start. Later an administrator may have repaired the files.
 */
#define CRASH_RECALL_S 10

static const struct repair_transition repair_transitions[] = {
	{ REPAIR_IDLE, REPAIR_ON_DAMAGE, REPAIR_WAITING, REPAIR_DO_NOTHING },
	{ REPAIR_IDLE, REPAIR_ON_NEED, REPAIR_WAITING, REPAIR_DO_NOTHING },

	{ REPAIR_STARTING, REPAIR_ON_DAMAGE, REPAIR_WAITING,
	    REPAIR_DO_NOTHING },
	{ REPAIR_STARTING, REPAIR_ON_NEED, REPAIR_WAITING, REPAIR_DO_NOTHING },
	{ REPAIR_STARTING, REPAIR_ON_SERVICE, REPAIR_IDLE, REPAIR_DO_NOTHING },
	{ REPAIR_STARTING, REPAIR_ON_EXIT, REPAIR_STARTING, REPAIR_DO_START },
	{ REPAIR_STARTING, REPAIR_ON_FAILED_START, REPAIR_IDLE,
	    REPAIR_DO_NOTHING },

	{ REPAIR_WAITING, REPAIR_ON_MANUAL_COPY, REPAIR_COPYING,
	    REPAIR_DO_NOTHING },
	{ REPAIR_WAITING, REPAIR_ON_STARTABLE, REPAIR_STARTING,
	    REPAIR_DO_START },
	{ REPAIR_WAITING, REPAIR_ON_NO_NEED, REPAIR_IDLE, REPAIR_DO_NOTHING },
	{ REPAIR_WAITING, REPAIR_ON_HOLD, REPAIR_REFUSED, REPAIR_DO_NOTHING },
	{ REPAIR_WAITING, REPAIR_ON_PERMIT, REPAIR_CHECKING,
	    REPAIR_DO_INSPECT },
	{ REPAIR_WAITING, REPAIR_ON_UNCHECKED_ORDER, REPAIR_CHECKING,
	    REPAIR_DO_INSPECT },

	{ REPAIR_CHECKING, REPAIR_ON_HOLD, REPAIR_REFUSED, REPAIR_DO_NOTHING },
	{ REPAIR_CHECKING, REPAIR_ON_FAILED_CHECK, REPAIR_REFUSED,
	    REPAIR_DO_NOTHING },
	{ REPAIR_CHECKING, REPAIR_ON_NO_PERMIT, REPAIR_WAITING,
	    REPAIR_DO_NOTHING },
	{ REPAIR_CHECKING, REPAIR_ON_GATE_KEEP, REPAIR_WAITING,
	    REPAIR_DO_KEEP },
	{ REPAIR_CHECKING, REPAIR_ON_GATE_OPEN, REPAIR_COPYING,
	    REPAIR_DO_COPY },

	{ REPAIR_REFUSED, REPAIR_ON_PAUSE_OVER, REPAIR_WAITING,
	    REPAIR_DO_NOTHING },

	{ REPAIR_COPYING, REPAIR_ON_COPY_DONE, REPAIR_STARTING,
	    REPAIR_DO_START },
	{ REPAIR_COPYING, REPAIR_ON_COPY_FAILED, REPAIR_WAITING,
	    REPAIR_DO_END_COPY },
	{ REPAIR_COPYING, REPAIR_ON_NEW_PRIMARY, REPAIR_WAITING,
	    REPAIR_DO_END_COPY },
	{ REPAIR_COPYING, REPAIR_ON_STALL, REPAIR_WAITING, REPAIR_DO_END_COPY },
};

const struct repair_transition *
decide_repair(const struct agent_facts *facts)
{
	ARRAY_EACH (row, repair_transitions)
		if (row->step == facts->memory.repair &&
		    decide_repair_event(row->event, facts))
			return row;
	return NULL;
}

/*
 * Changes the repair's step; no other function does. Entering REPAIR_IDLE or
 * REPAIR_STARTING also clears why the repair was needed, and its errors.
 */
static void
enter_step(enum repair_step step, unsigned now_s, struct memory *memory)
{
	memory->repair = step;
	memory->repair_s = now_s;
	if (step != REPAIR_IDLE && step != REPAIR_STARTING)
		return;
	memory->crashed_s = 0;
	memory->rebuilding = memory->is_damaged = memory->is_ordered = false;
	memory->repair_error[0] = memory->copy_error[0] = '\0';
}

void
repair_note_interruption(enum repair_interruption interruption, unsigned now_s,
    struct memory *memory)
{
	enum repair_step step = REPAIR_STARTING;

	if (interruption == REPAIR_BY_STOP || interruption == REPAIR_BY_START)
		step = REPAIR_IDLE;
	else if (interruption == REPAIR_BY_FOUND_COPY)
		step = REPAIR_COPYING;
	enter_step(step, now_s, memory);
	memory->start_deferred = interruption == REPAIR_BY_DEFERRED_LAUNCH;
	memory->rebuilding = memory->repair == REPAIR_COPYING;
}

void
repair_note_stop(bool was_dead, unsigned now_s, struct memory *memory)
{
	bool was_starting = memory->repair == REPAIR_STARTING ||
			    memory->is_damaged ||
			    now_s < memory->launched_s + YOUNG_SERVER_S;
	bool has_crashed =
	    was_dead && was_starting && memory->launched_s != 0 &&
	    memory->repair != REPAIR_COPYING && memory->held == CONTENT_UNSEEN;

	repair_note_interruption(REPAIR_BY_STOP, now_s, memory);
	memory->crashed_s = has_crashed ? now_s : 0;
}

bool
decide_start_has_crashed(const struct agent_facts *facts)
{
	const struct memory *memory = &facts->memory;

	return decide_repair_event(REPAIR_ON_FAILED_START, facts) &&
	       (memory->repair == REPAIR_STARTING ||
		   (memory->crashed_s != 0 &&
		       facts->now_s <= memory->crashed_s + CRASH_RECALL_S));
}

bool
decide_start_rebuilds(const struct agent_facts *facts)
{
	return decide_repair_is_ordered(facts) ||
	       origin_forbids_start(&facts->origin);
}

void
repair_note_start(const struct agent_facts *facts, struct memory *memory)
{
	repair_note_interruption(REPAIR_BY_START, facts->now_s, memory);
	/*
	 * A start, as after "pcs resource cleanup", ends the long pause after
	 * many failed builds.
	 */
	if (memory->builds >= REBUILDS_MAX)
		memory->builds = 1;
}

/*
 * Records that a repair is needed. From now on, monitors do not report a server
 * that is down as a failure.
 */
static void
note_repair_need(const struct agent_facts *facts, struct memory *memory)
{
	memory->rebuilding = facts->presence != PROCESS_RUNNING;
	memory->start_deferred = false;
	memory->is_damaged = facts->origin.damage.text[0] != '\0';
	memory->built_data =
	    origin_forbids_start(&facts->origin) ? 0 : facts->origin.data_id;
}

static void
note_data_given_up(const struct agent_facts *facts, struct memory *memory)
{
	memory->rebuilding = true;
	memory->is_ordered |=
	    decide_repair_is_ordered(facts) || facts->origin.superseded;
	memory->builds = decide_repair_tries(facts);
	memory->built_term = (unsigned)facts->around.primary_term;
	memory->built_leader = facts->leader_id;
	/*
	 * Forget the hash that identifies the data under repair, because an
	 * administrator may move the renamed data directory back.
	 */
	memory->built_data = 0;
	memory->held = CONTENT_UNSEEN;
	memory->repair_error[0] = '\0';
}

static void
note_repair_refusal(enum repair_event event, const struct agent_facts *facts,
    struct memory *memory)
{
	enum content content = decide_origin_content(facts);
	struct why why;

	if (event == REPAIR_ON_HOLD)
		memory->held = decide_overwrite_is_proof(content)
				   ? CONTENT_UNPROVEN
				   : content;
	decide_repair_why(facts, &why);
	TEXT_COPY(memory->repair_error, why.text);
}

void
repair_note_transition(const struct repair_transition *row,
    const struct agent_facts *facts, struct memory *memory)
{
	if (row->step < REPAIR_WAITING && row->next == REPAIR_WAITING)
		note_repair_need(facts, memory);
	else if (row->next == REPAIR_REFUSED)
		note_repair_refusal(row->event, facts, memory);
	else if (row->action == REPAIR_DO_KEEP || row->action == REPAIR_DO_COPY)
		note_data_given_up(facts, memory);
	if (row->action == REPAIR_DO_COPY) {
		memory->builds++;
		memory->copied_kb = 0;
	}
	if (row->action == REPAIR_DO_COPY || row->event == REPAIR_ON_COPY_DONE)
		memory->built_data = facts->origin.data_id;
	if (row->action == REPAIR_DO_END_COPY)
		snprintf(memory->copy_error, sizeof(memory->copy_error), "%.*s",
		    (int)sizeof(memory->copy_error) - 1,
		    facts->inspection.error.text);
	if (row->step == REPAIR_COPYING)
		memory->built_s = facts->now_s;
	enter_step(row->next, facts->now_s, memory);
}

void
repair_note_facts(const struct agent_facts *facts, struct memory *memory)
{
	/*
	 * A rebuild without a repair step was begun by an older version of the
	 * agent, or before the last start action.
	 */
	if (memory->rebuilding && memory->repair == REPAIR_IDLE)
		repair_note_interruption(
		    REPAIR_BY_FOUND_COPY, facts->now_s, memory);
	/*
	 * A lower byte count is progress too: the sum falls when one of the
	 * build's processes is orphaned and exits.
	 */
	if (facts->copy.is_own &&
	    (facts->copy.is_busy || facts->copy.kb < memory->copied_kb ||
		facts->copy.kb >= memory->copied_kb + COPY_PROGRESS_KB)) {
		memory->copied_kb = facts->copy.kb;
		memory->repair_s = facts->now_s;
	}
	/*
	 * Forget earlier builds if other data has been put into the directory:
	 * the permission to overwrite what they left does not apply to that
	 * data.
	 */
	if (memory->repair != REPAIR_COPYING && !facts->origin.half_built &&
	    facts->origin.data_id != memory->built_data)
		memory->builds = 0;
	if (!facts->answers || facts->build == BUILD_RUNNING)
		return;
	memory->rebuilding = memory->is_damaged = memory->start_deferred =
	    false;
	if (decide_repair_event(REPAIR_ON_SERVICE, facts)) {
		memory->builds = 0;
		memory->held = CONTENT_UNSEEN;
	}
}

const char *
repair_step_text(enum repair_step step)
{
	static const char *const texts[] = {
		[REPAIR_IDLE] = "idle",
		[REPAIR_STARTING] = "starting",
		[REPAIR_WAITING] = "waiting",
		[REPAIR_CHECKING] = "checking",
		[REPAIR_REFUSED] = "refused",
		[REPAIR_COPYING] = "copying",
	};

	return texts[step];
}

const char *
repair_event_text(enum repair_event event)
{
	static const char *const texts[] = {
		[REPAIR_ON_NEED] = "a rebuild is needed or ordered",
		[REPAIR_ON_NO_NEED] = "no rebuild is needed",
		[REPAIR_ON_DAMAGE] = "the data is damaged",
		[REPAIR_ON_SERVICE] = "the server is in service",
		[REPAIR_ON_EXIT] = "the dead server has exited",
		[REPAIR_ON_FAILED_START] = "the server is down",
		[REPAIR_ON_STARTABLE] = "the data may start",
		[REPAIR_ON_MANUAL_COPY] = "a copy runs already",
		[REPAIR_ON_UNCHECKED_ORDER] = "the order must be checked",
		[REPAIR_ON_PERMIT] = "the rebuild is permitted",
		[REPAIR_ON_NO_PERMIT] = "the permission has ended",
		[REPAIR_ON_HOLD] = "an administrator must decide",
		[REPAIR_ON_FAILED_CHECK] = "the copy cannot begin",
		[REPAIR_ON_GATE_KEEP] = "the data must be kept",
		[REPAIR_ON_GATE_OPEN] = "the data may be overwritten",
		[REPAIR_ON_PAUSE_OVER] = "the pause is over",
		[REPAIR_ON_COPY_DONE] = "the copy is complete",
		[REPAIR_ON_COPY_FAILED] = "the copy has failed",
		[REPAIR_ON_NEW_PRIMARY] = "the primary has changed",
		[REPAIR_ON_STALL] = "the copy makes no progress",
	};

	return texts[event];
}
