/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/keeper/replication/decide_stalled.h"

bool
decide_stalled(struct stalled *stalled, const struct stalled_facts *facts,
    struct moment now)
{
	if (!facts->is_idle || facts->own_term >= facts->primary_term ||
	    stalled->restarted_term == facts->primary_term) {
		stalled->since = (struct moment){ 0 };
		return false;
	}
	if (stalled->since.ms == 0)
		stalled->since = now;
	if (moment_between_ms(stalled->since, now) < STALLED_MS)
		return false;
	*stalled = (struct stalled){ .restarted_term = facts->primary_term };
	return true;
}
