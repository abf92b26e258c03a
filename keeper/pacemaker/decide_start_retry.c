/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/decide_start_retry.h"

bool
decide_start_retry(const struct start_retry_facts *facts)
{
	if (facts->has_primary ? facts->may_be_reloaded
			       : facts->has_other_candidate)
		return false;
	return facts->took_ms < START_RETRY_SLOW_MS &&
	       facts->failed_ms >= START_RETRY_PAUSE_MS &&
	       facts->waited_ms >= START_RETRY_PAUSE_MS &&
	       facts->waited_ms < START_RETRY_GIVE_UP_MS;
}
