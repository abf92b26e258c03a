/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/db_worker_check.h"

#include <string.h>

#include "keeper/sql/db_worker_request.h"
#include "lib/untrusted.h"

static void
check_state(struct server_state *state)
{
	state->role =
	    untrusted_enumerator(state->role, ROLE_PENDING, ROLE_UNKNOWN);
	state->db_state = untrusted_enumerator(
	    state->db_state, DB_STATE_COREDUMP, DB_STATE_UNKNOWN);
	state->detail = untrusted_enumerator(
	    state->detail, DETAIL_DCF_LOG_LOSS, DETAIL_UNKNOWN);
	untrusted_read_flag(&state->receiving);
	untrusted_read_flag(&state->replayed_all);
	UNTRUSTED_END_TEXT(state->upstream);
}

static void
check_senders(struct sender senders[SENDERS_MAX])
{
	for (unsigned i = 0; i < SENDERS_MAX; i++) {
		UNTRUSTED_END_TEXT(senders[i].name);
		UNTRUSTED_END_TEXT(senders[i].address);
		UNTRUSTED_END_TEXT(senders[i].state);
		UNTRUSTED_END_TEXT(senders[i].sync_state);
	}
}

static bool
check_observation(struct db_worker_observation *seen)
{
	seen->failure =
	    untrusted_enumerator(seen->failure, SESSION_DENIED, SESSION_DENIED);
	check_state(&seen->state);
	seen->following = untrusted_enumerator(
	    seen->following, FOLLOWING_NOBODY, FOLLOWING_UNKNOWN);
	untrusted_read_flag(&seen->is_refusing);
	UNTRUSTED_END_TEXT(seen->sync_settings.names);
	untrusted_read_flag(&seen->is_statement_old);
	check_senders(seen->senders);
	UNTRUSTED_END_TEXT(seen->ha_host);
	return seen->nsenders <= SENDERS_MAX;
}

static void
check_slots(struct slots *slots)
{
	untrusted_read_flag(&slots->is_known);
	untrusted_read_flag(&slots->are_logged);
	untrusted_read_flag(&slots->oldest.is_logical);
	UNTRUSTED_END_TEXT(slots->oldest.name);
	UNTRUSTED_END_TEXT(slots->unused);
	if (!slots_is_name(slots->oldest.name))
		slots->oldest = (struct slot){ 0 };
}

static void
check_survey(struct survey *survey)
{
	untrusted_read_flag(&survey->is_made);
	untrusted_read_flag(&survey->is_read_only);
	untrusted_read_flag(&survey->has_write_stop);
	untrusted_read_flag(&survey->has_kept_copy);
	untrusted_read_flag(&survey->lowers_locks);
	untrusted_read_flag(&survey->is_replay_paused);
	untrusted_read_flag(&survey->has_more_channels);
	if (survey->used_percent > 100)
		survey->used_percent = 100;
	UNTRUSTED_END_TEXT(survey->pending);
	UNTRUSTED_END_TEXT(survey->peers);
	UNTRUSTED_END_TEXT(survey->own_host);
	check_slots(&survey->slots);
	if (survey->port > 65535)
		survey->port = 0;
	if (survey->other_local_port > 65535)
		survey->other_local_port = 0;
}

static void
check_readers(struct readers *readers)
{
	for (unsigned i = 0; i < READERS_NAMED_MAX; i++) {
		UNTRUSTED_END_TEXT(readers->named[i].user);
		UNTRUSTED_END_TEXT(readers->named[i].application);
		UNTRUSTED_END_TEXT(readers->named[i].host);
	}
}

bool
db_worker_check_answer(struct db_worker_answer *answer, size_t size)
{
	if (size < DB_WORKER_ANSWER_LEAST || size > sizeof(*answer) ||
	    answer->operation > DB_WORKER_REGION_READ ||
	    answer->outcome > DB_WORKER_FAILED || answer->pid < 0)
		return false;
	/* An answer without a survey, or from a worker of an earlier release,
	 * is shorter: set the rest to zero. */
	memset((char *)answer + size, 0, sizeof(*answer) - size);
	UNTRUSTED_END_TEXT(answer->why.text);
	UNTRUSTED_END_TEXT(answer->notice);
	UNTRUSTED_END_TEXT(answer->fullest);
	untrusted_read_flag(&answer->probe_waited);
	untrusted_read_flag(&answer->has_resumed);
	untrusted_read_flag(&answer->is_building);
	if (answer->percent < 0 || answer->percent > 100)
		answer->percent = -1;
	check_survey(&answer->survey);
	check_readers(&answer->suspects);
	check_readers(&answer->ended);
	return check_observation(&answer->seen);
}
