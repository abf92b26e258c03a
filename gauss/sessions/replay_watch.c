/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/replay_watch.h"

#include <stddef.h>

#include "gauss/sessions/session_memory.h"

/* A query that misses the deadline would break the session. */
#define QUERIES_MS 150

static void
remedy(struct replay_watch *watch, struct session *session,
    struct moment deadline, struct moment now)
{
	const struct reader *victim = &watch->stall.victim;

	switch (decide_stall_remedy(&watch->stall, &watch->suspects, now)) {
	case STALL_WAIT:
		break;
	case STALL_DISCONNECT:
		readers_disconnect(session, deadline, victim);
		break;
	case STALL_END_VICTIM:
		readers_end(session, deadline, victim, &watch->ended);
		break;
	case STALL_END_ALL:
		readers_end(session, deadline, NULL, &watch->ended);
		readers_disconnect(session, deadline, NULL);
		break;
	}
}

bool
replay_watch_review(struct replay_watch *watch, struct session *session,
    struct moment deadline, const struct server_state *state, bool is_needed)
{
	struct stall *stall = &watch->stall;
	struct moment now = moment_now(), since = stall->since;
	bool is_due = decide_stall_note(
	    stall, state, session_memory(session)->replayed, is_needed, now);
	enum replay_activity activity;

	if (stall->since.ms != since.ms)
		watch->suspects.n = 0;
	if (!is_due || moment_left_ms(deadline, now) < QUERIES_MS)
		return false;
	activity = readers_observe_replay(session, deadline);
	if (!decide_stall_is_blocked(stall, activity, is_needed, now)) {
		if (activity == REPLAY_WORKS)
			watch->suspects.n = 0;
		return false;
	}
	readers_find(session, deadline, activity, &watch->suspects);
	if (!is_needed)
		return false;
	remedy(watch, session, deadline, now);
	return activity == REPLAY_CONFLICTS;
}
