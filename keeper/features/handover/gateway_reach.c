/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/gateway_reach.h"

#include "fencing/tolerance.h"
#include "keeper/database.h"
#include "keeper/keeper.h"
#include "keeper/services/group/reach.h"
#include "lib/log.h"

/* Returns a running standby that reaches more gateways, or NULL. */
static const struct report *
find_better(
    const struct database *database, const struct reach *own, struct moment now)
{
	const struct peers *peers = &database->peers;

	PEERS_EACH_REPORTING (report, peers, now)
		if (report->node != database->self &&
		    report_has_position(report) &&
		    decide_gateway_reach_is_less(own, &report->reach))
			return report;
	return NULL;
}

void
gateway_reach_tick(struct database *database, struct moment now)
{
	struct reach own =
	    qdevice_state_reach(&database->keeper->qdevice_state, now);
	const struct report *better = observer_sees_primary(database)
					  ? find_better(database, &own, now)
					  : NULL;

	if (better == NULL) {
		database->out_of_reach_since = MOMENT_UNSET;
		return;
	}
	if (moment_is_set(database->out_of_reach_since))
		return;
	database->out_of_reach_since = now;
	log_warning("%s: the primary reaches %u of %u gateways, and %s %u",
	    database->name, own.nanswering, own.ngateways, better->name,
	    better->reach.nanswering);
}

bool
gateway_reach_is_overdue(const struct database *database, struct moment now)
{
	unsigned after_s = database->registration.gateway_s;
	struct moment since = database->out_of_reach_since;

	return after_s != 0 && moment_is_set(since) &&
	       moment_between_ms(since, now) >=
		   tolerance_silence_ms(
		       database->peers.tolerance_s, (int64_t)after_s * 1000);
}
