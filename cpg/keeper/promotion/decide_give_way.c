/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/keeper/promotion/decide_give_way.h"

static bool
was_tried(const struct give_way *state, uint32_t node)
{
	for (unsigned i = 0; i < state->ntried; i++)
		if (state->tried[i] == node)
			return true;
	return state->ntried == PARTITION_NODES_MAX;
}

uint32_t
decide_give_way(struct give_way *state, const struct give_way_facts *facts,
    struct moment now)
{
	uint32_t node = 0;

	for (unsigned i = 0; i < facts->nidle; i++)
		if (!was_tried(state, facts->idle[i]))
			node = facts->idle[i];
	if (node == 0 || facts->is_rebuilt) {
		state->since = (struct moment){ 0 };
		return 0;
	}
	if (state->since.ms == 0 || state->term != facts->term)
		state->since = now;
	state->term = facts->term;
	if (moment_between_ms(state->since, now) < GIVE_WAY_MS)
		return 0;
	state->tried[state->ntried++] = node;
	return node;
}
