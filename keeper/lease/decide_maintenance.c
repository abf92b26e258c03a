/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/decide_maintenance.h"

/* If the record differs from Pacemaker's mode for longer, the administrator is
 * informed. */
#define FOLLOWS_MS 1000

bool
decide_maintenance_differs(const struct maintenance_facts *facts)
{
	if (facts->seen == MAINTENANCE_ON)
		return !facts->is_ordered &&
		       facts->primary != MAINTENANCE_PRIMARY_NONE;
	return facts->seen == MAINTENANCE_OFF && facts->is_ordered;
}

static bool
may_end(const struct maintenance_facts *facts)
{
	switch (facts->primary) {
	case MAINTENANCE_PRIMARY_NONE:
	case MAINTENANCE_PRIMARY_SAFE:
		return true;
	case MAINTENANCE_PRIMARY_UNSURE:
	case MAINTENANCE_PRIMARY_BESIDE:
		break;
	case MAINTENANCE_PRIMARY_AWAY:
		return facts->away_ms >= MAINTENANCE_GONE_MS;
	}
	return false;
}

enum maintenance_verdict
decide_maintenance(const struct maintenance_facts *facts)
{
	if (!facts->is_active)
		return MAINTENANCE_NOTHING;
	if (decide_maintenance_differs(facts) &&
	    facts->differs_ms >= (int64_t)facts->nbefore * MAINTENANCE_TURN_MS)
		return facts->seen == MAINTENANCE_ON ? MAINTENANCE_ORDERS
						     : MAINTENANCE_WITHDRAWS;
	if (facts->next == PAUSE_STAYS ||
	    (facts->next == PAUSE_ENDS && !may_end(facts)))
		return MAINTENANCE_NOTHING;
	return MAINTENANCE_ADVANCES;
}

void
decide_maintenance_why(
    const struct maintenance_facts *facts, struct why *ret_why)
{
	why_set(ret_why, "%s", "");
	if (facts->seen == MAINTENANCE_ON && facts->differs_ms >= FOLLOWS_MS &&
	    decide_maintenance_differs(facts))
		why_set(ret_why,
		    "Pacemaker is in maintenance, but the keepers have not agreed on a pause: if the cluster is stopped on %.64s, its database is stopped",
		    facts->node);
	else if (facts->is_ordered && facts->next == PAUSE_STAYS)
		why_set(ret_why,
		    "Pacemaker is in maintenance: the database runs on if the cluster is stopped");
	else if (facts->next == PAUSE_ENDS &&
		 facts->primary == MAINTENANCE_PRIMARY_BESIDE)
		why_set(ret_why,
		    "promotions stay paused, because %.64s serves without the cluster: type pcs cluster start %.64s",
		    facts->node, facts->node);
}
