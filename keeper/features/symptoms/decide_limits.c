/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/symptoms/decide_limits.h"

#include "keeper/services/group/peers.h"
#include "lib/why.h"

/*
 * Returns a node whose max_locks_per_transaction is too low to follow this one,
 * or NULL. Also uses reports from before the last change of the group, so that
 * the result does not change during a failover. Skips a node that has left the
 * group, because a change of its setting may be queued.
 */
static const struct report *
find_fewer_locks(const struct report *own, const struct peers *peers)
{
	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct peer *peer = &peers->peer[i];
		uint32_t most = peer->report.limits.locks_followed;

		if (peer->node != own->node && peer->is_member && most != 0 &&
		    most < own->limits.locks)
			return &peer->report;
	}
	return NULL;
}

void
decide_limits(
    const struct report *own, const struct peers *peers, struct defect *defect)
{
	const struct report *other = find_fewer_locks(own, peers);
	struct why why = { "" };

	if (report_is_primary(own) || decide_defect_harms_clients(defect->kind))
		return;
	if (own->limits.has_no_slots)
		why_set(&why, "it runs with max_replication_slots=0");
	else if (other != NULL)
		why_set(&why,
		    "it runs with max_locks_per_transaction=%u, and %s has only %u",
		    own->limits.locks, other->name,
		    other->limits.locks_followed);
	decide_defect_add(defect, DEFECT_LIMITS, why.text);
}
