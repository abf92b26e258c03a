/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/decide_give_way.h"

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
	if (state->term != facts->term)
		state->since = (struct moment){ 0 };
	state->term = facts->term;
	if (moment_lasted_ms(&state->since, node != 0 && !facts->is_rebuilt,
		now) < GIVE_WAY_MS)
		return 0;
	state->tried[state->ntried++] = node;
	return node;
}
