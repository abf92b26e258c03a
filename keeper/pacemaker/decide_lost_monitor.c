/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/decide_lost_monitor.h"

/* Returns the time without a monitor after which it counts as lost. One may be
 * skipped while Pacemaker is busy. */
static int64_t
limit_ms(const struct lost_monitor_facts *facts)
{
	if (facts->interval_s == 0)
		return LOST_MONITOR_UNKNOWN_MS;
	return LOST_MONITOR_LEAST_MS + (int64_t)facts->interval_s * 2 * 1000;
}

enum lost_monitor
decide_lost_monitor(const struct lost_monitor_facts *facts)
{
	if ((!facts->is_standby && !facts->is_primary) || !facts->has_primary ||
	    facts->since_ms < limit_ms(facts))
		return LOST_MONITOR_NOT;
	if (facts->managed_ms < LOST_MONITOR_CONFIRMED_MS)
		return LOST_MONITOR_SUSPECTED;
	return facts->is_primary || facts->was_refreshed
		   ? LOST_MONITOR_REPORTED
		   : LOST_MONITOR_REFRESHED;
}
