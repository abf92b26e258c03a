/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/consistency.h"

#include <strings.h>

#include "keeper/database.h"
#include "keeper/region/region_state.h"
#include "lib/log.h"

/* The local server reports a final replay position only when all WAL is
 * replayed. Until then, the primary may know a later one. */
static struct lsn
local_replay_position(const struct database *database, const struct report *primary)
{
	const struct server_state *own = &database->observer.seen.state;
	struct lsn replayed = { 0 };

	if (own->replayed_all)
		replayed = own->lsn;
	for (unsigned i = 0; i < primary->nsenders; i++) {
		const struct report_sender *sender = &primary->senders[i];

		if (strcasecmp(sender->name, database->application_name) == 0 &&
		    lsn_cmp(sender->replayed, replayed) > 0)
			replayed = sender->replayed;
	}
	return replayed;
}

static struct consistency_facts
gather_consistency(const struct database *database, struct moment now)
{
	const struct observer *observer = &database->observer;
	struct consistency_facts facts = {
		.is_building = observer->is_building,
		.is_primary = observer_sees_primary(database),
		.has_died = observer->has_died && observer->pid != 0,
		.now = now,
	};
	const struct report *primary;

	if (!observer_sees_standby(database))
		return facts;
	facts.looked_at = observer->looked_at;
	facts.is_streaming = observer->seen.state.receiving;
	facts.received = observer->seen.state.lsn;
	if (!region_state_leads(database)) {
		if (observer->seen.state.replayed_all)
			facts.replayed = facts.received;
		facts.written = database->region->lag.seen.lsn;
		facts.heard = database->region->lag.seen_at;
		return facts;
	}
	primary = peers_primary(&database->peers, now);
	if (primary == NULL)
		return facts;
	facts.replayed = local_replay_position(database, primary);
	facts.written = primary->lsn;
	facts.heard = peers_get(&database->peers, primary->node)->heard;
	return facts;
}

static void
log_doubt(const char *name, enum consistency_doubt before,
    enum consistency_doubt after)
{
	static const char *const begins[] = {
		[CONSISTENCY_REBUILT] = "the data is rebuilt",
		[CONSISTENCY_CUT_OFF] = "it is cut off and behind the primary",
	};
	static const char *const ends[] = {
		[CONSISTENCY_REBUILT] = "the rebuilt data is consistent",
		[CONSISTENCY_CUT_OFF] = "it has caught up",
	};

	if (after == before)
		return;
	if (after == CONSISTENCY_SOUND)
		log_info("%s: %s: clients may read here", name, ends[before]);
	else
		log_info("%s: %s: no clients are sent here to read", name,
		    begins[after]);
}

void
consistency_review(struct database *database, struct moment now)
{
	struct consistency_facts facts = gather_consistency(database, now);
	enum consistency_doubt before = database->consistency->doubt;

	*database->consistency =
	    decide_consistency(*database->consistency, &facts);
	log_doubt(database->name, before, database->consistency->doubt);
}
