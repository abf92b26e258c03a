/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/decide_drain.h"

/*
 * Writes stay stopped only for a reason that expires by itself: a request that
 * the command repeats, or the switchover that follows it. Otherwise new
 * transactions would begin just before the primary stops.
 */
enum drain_verdict
decide_drain(const struct drain_facts *facts)
{
	bool has_begun = facts->drained_term != 0;

	if (facts->is_primary &&
	    (facts->is_wanted || (has_begun && facts->is_switching &&
				     facts->drained_term == facts->term)))
		return DRAIN_WRITES_STOP;
	return has_begun || facts->may_be_marked ? DRAIN_WRITES_RESUME
						 : DRAIN_NOTHING;
}
