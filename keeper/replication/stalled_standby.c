/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/stalled_standby.h"

#include "keeper/database.h"
#include "keeper/replication/decide_stalled.h"
#include "keeper/replication/lite.h"
#include "keeper/replication/standby_task.h"
#include "keeper/replication/upstream.h"
#include "lib/log.h"

void
stalled_standby_review(struct database *database, struct moment now)
{
	const struct server_state *state = &database->observer.seen.state;
	const struct record *record = view_record(&database->view);
	const struct report *primary = peers_primary(&database->peers, now);
	struct stalled_facts facts = {
		.is_idle = observer_sees_standby(database) &&
			   state->role != ROLE_CASCADE_STANDBY &&
			   !state->receiving && state->replayed_all &&
			   !detail_needs_build(state->detail),
		.own_term = state->term,
	};

	if (primary != NULL && record != NULL && !record->paused &&
	    !lite_holds(database) &&
	    upstream_verdict(database) == REFUSAL_FOLLOWS)
		facts.primary_term = primary->term;
	if (!decide_stalled(database->stalled, &facts, now))
		return;
	log_warning(
	    "%s: the standby has not connected to the new primary for %d s: it is restarted",
	    database->name, STALLED_MS / 1000);
	standby_task_restart(database, now);
}
