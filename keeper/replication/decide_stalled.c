/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/decide_stalled.h"

bool
decide_stalled(struct stalled *stalled, const struct stalled_facts *facts,
    struct moment now)
{
	bool is_stalled = facts->is_idle &&
			  facts->own_term < facts->primary_term &&
			  stalled->restarted_term != facts->primary_term;

	if (moment_lasted_ms(&stalled->since, is_stalled, now) < STALLED_MS)
		return false;
	*stalled = (struct stalled){ .restarted_term = facts->primary_term };
	return true;
}
