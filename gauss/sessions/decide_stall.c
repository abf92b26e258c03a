/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/decide_stall.h"

#include "gauss/sessions/session.h"

/* An ordinary refusal is over by then, so it costs no further query. */
#define GRACE_MS 1000
/* Intervals between queries: without and with a waiting promotion, and after a
 * reader was ended. */
#define LOOK_MS        1000
#define LOOK_NEEDED_MS 200
#define LOOK_ENDING_MS 30
/* How long replay may sleep before complete records, and before what may be the
 * end of its WAL. The latter outlasts an attempt to reach a dead primary. */
#define SLEEP_MS        1000
#define SLEEP_UNSURE_MS 4000
/* Time for an ended session to exit, and then for replay to notice it. */
#define EXIT_MS   2000
#define NOTICE_MS 400
/* So many readers are ended one at a time. */
#define SINGLE_ROUNDS 4
/* After this pause, a request belongs to another promotion. */
#define FORGET_MS 5000

static void
note_need(struct stall *stall, struct moment now)
{
	if (stall->needed_at.ms == 0 ||
	    moment_between_ms(stall->needed_at, now) > FORGET_MS) {
		stall->needed_since = now;
		stall->nrounds = 0;
	}
	stall->needed_at = now;
}

static void
note_positions(struct stall *stall, const struct server_state *state,
    struct lsn replayed, struct moment now)
{
	if (state->receiving && lsn_cmp(state->lsn, stall->received) != 0) {
		stall->complete = lsn_cmp(state->lsn, stall->received) > 0
				      ? stall->received
				      : (struct lsn){ 0 };
		stall->received = state->lsn;
	}
	if (state->replayed_all)
		stall->since = (struct moment){ 0 };
	else if (stall->since.ms == 0 ||
		 lsn_cmp(replayed, stall->replayed) != 0)
		stall->since = stall->quiet_since = now;
	if (state->receiving != stall->receives)
		stall->quiet_since = now;
	stall->receives = state->receiving;
	stall->replayed = replayed;
}

bool
decide_stall_note(struct stall *stall, const struct server_state *state,
    struct lsn replayed, bool is_needed, struct moment now)
{
	int64_t grace = GRACE_MS, interval = LOOK_MS;

	note_positions(stall, state, replayed, now);
	if (is_needed) {
		note_need(stall, now);
		interval = LOOK_NEEDED_MS;
		if (stall->nrounds > 0)
			grace = interval = LOOK_ENDING_MS;
	}
	return stall->since.ms != 0 &&
	       moment_between_ms(stall->since, now) >= grace &&
	       moment_between_ms(stall->looked_at, now) >= interval;
}

bool
decide_stall_is_blocked(struct stall *stall, enum replay_activity activity,
    bool is_needed, struct moment now)
{
	int64_t quiet_ms = moment_between_ms(stall->quiet_since, now);

	stall->looked_at = now;
	if (activity != REPLAY_SLEEPS) {
		stall->quiet_since = now;
		return activity == REPLAY_CONFLICTS;
	}
	if (lsn_cmp(stall->replayed, stall->complete) < 0 &&
	    !(is_needed && stall->receives))
		return quiet_ms >= SLEEP_MS;
	if (quiet_ms < SLEEP_UNSURE_MS)
		return false;
	if (is_needed)
		return moment_between_ms(stall->needed_since, now) >=
		       SLEEP_UNSURE_MS;
	return stall->receives;
}

static bool
has(const struct readers *readers, const struct reader *reader)
{
	for (unsigned i = 0; i < readers->n && i < READERS_NAMED_MAX; i++)
		if (readers->named[i].id == reader->id &&
		    readers->named[i].began_us == reader->began_us)
			return true;
	return false;
}

enum stall_remedy
decide_stall_remedy(
    struct stall *stall, const struct readers *suspects, struct moment now)
{
	if (stall->nrounds > 0 && stall->left_at.ms == 0) {
		if (has(suspects, &stall->victim) &&
		    moment_between_ms(stall->ended_at, now) < EXIT_MS)
			return STALL_DISCONNECT;
		stall->left_at = now;
	}
	if (suspects->n == 0 ||
	    (stall->nrounds > 0 &&
		moment_between_ms(stall->left_at, now) < NOTICE_MS))
		return STALL_WAIT;
	/* Replay does not queue for a lock. If readers overlap or reconnect, it
	 * needs a moment without any of them. */
	if (++stall->nrounds > SINGLE_ROUNDS)
		return STALL_END_ALL;
	stall->victim = suspects->named[0];
	stall->ended_at = now;
	stall->left_at = (struct moment){ 0 };
	return STALL_END_VICTIM;
}
