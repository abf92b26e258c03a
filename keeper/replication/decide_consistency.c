/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/decide_consistency.h"

/* A report may be this old when it arrives. */
#define REPORT_AGE_MS 1500

static bool
is_far_behind(struct lsn local, struct lsn written)
{
	return local.bytes != 0 &&
	       written.bytes > local.bytes + CONSISTENCY_LACK_MAX;
}

static bool
is_sample_due(const struct consistency_state *state, struct moment looked_at)
{
	return moment_between_ms(state->noted_at, looked_at) >=
	       CONSISTENCY_STALL_MS;
}

static bool
is_cut_off(const struct consistency_state *state,
    const struct consistency_facts *facts)
{
	if (!facts->is_streaming)
		return facts->has_died ||
		       is_far_behind(facts->received, facts->written);
	return is_sample_due(state, facts->looked_at) &&
	       lsn_cmp(facts->received, state->received) == 0 &&
	       is_far_behind(facts->received, state->written);
}

static void
sample_positions(struct consistency_state *state, const struct consistency_facts *facts)
{
	if (!is_sample_due(state, facts->looked_at))
		return;
	state->noted_at = facts->now;
	state->received = facts->received;
	state->written = facts->written;
}

static void
doubt(struct consistency_state *state, enum consistency_doubt why,
    struct moment now)
{
	state->doubt = why;
	state->broken_at = now;
	state->needed.bytes = 0;
}

/* True if it has replayed all WAL that the primary had written when the problem
 * was last seen. */
static bool
has_caught_up(
    struct consistency_state *state, const struct consistency_facts *facts)
{
	if (state->needed.bytes == 0 &&
	    moment_between_ms(state->broken_at, facts->heard) > REPORT_AGE_MS)
		state->needed = facts->written;
	return state->needed.bytes != 0 &&
	       lsn_cmp(facts->replayed, state->needed) >= 0;
}

struct consistency_state
decide_consistency(
    struct consistency_state before, const struct consistency_facts *facts)
{
	struct consistency_state state = before;

	sample_positions(&state, facts);
	if (facts->is_building)
		doubt(&state, CONSISTENCY_REBUILT, facts->now);
	else if (!facts->is_primary && is_cut_off(&before, facts))
		doubt(&state,
		    before.doubt == CONSISTENCY_REBUILT ? CONSISTENCY_REBUILT
							: CONSISTENCY_CUT_OFF,
		    facts->now);
	else if (facts->is_primary || has_caught_up(&state, facts))
		/*
		 * A server is promoted only after it has replayed all its WAL.
		 */
		state.doubt = CONSISTENCY_SOUND;
	return state;
}
