/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/incumbent.h"

#include <string.h>

#include "gauss/sessions/state_query.h"
#include "keeper/database.h"

#define GRANT_MS 10000
/*
 * Delay before a running primary asks again for its grant, the keepers'
 * permission to be primary, after a refusal. It is short, because commits wait
 * for the grant.
 */
#define AGAIN_MS 500
/*
 * A primary that the record does not name counts as promoted by hand only after
 * this time, from the monitor that has shown its role to Pacemaker. Meanwhile
 * the history may arrive from the other nodes and show that the keepers had
 * allowed its promotion.
 */
#define USURPS_MS 5000
/* After gs_ctl switchover, Pacemaker has this long to restart the old primary
 * and promote the new one. */
#define HANDED_OVER_MS 30000

/* True if all configured databases have reported their positions and no other
 * one is a primary. */
static bool
is_the_only_one(const struct database *database, struct moment now)
{
	const struct peers *peers = &database->peers;

	return PEERS_COUNT(report, peers, now, report_has_position(report)) >=
		   database->registration.ndatabases &&
	       !PEERS_ANY(report, peers, now,
		   report->node != database->self &&
		       report_has_position(report) &&
		       report_is_primary(report));
}

static void
learn_term(struct database *database)
{
	const struct db_worker_observation *seen = &database->observer.seen;

	for (unsigned i = 0; i < seen->nsenders; i++) {
		const struct peer *peer =
		    peers_sender(&database->peers, &seen->senders[i]);

		if (peer != NULL &&
		    state_query_is_streaming(&seen->senders[i]) &&
		    peer->report.term > database->incumbent.term)
			database->incumbent.term = peer->report.term;
	}
}

/*
 * Returns true if the primary's term is known, or does not matter. The request
 * to record this server as the primary must wait for that, because with a term
 * of 0 it would seem to be behind its standbys.
 */
static bool
knows_its_term(const struct database *database)
{
	return database->observer.seen.state.term != 0 ||
	       database->incumbent.term != 0 ||
	       database->registration.ndatabases <= 1;
}

static bool
is_unrecorded(const struct database *database)
{
	const struct record *record = view_record(&database->view);

	return record != NULL && record->primary.node == 0 &&
	       record->nrules == 0 && !record->paused;
}

/*
 * Returns true if the history has this primary's promotion, but the record is
 * older. That happens when a node returns with an old record, and the majority
 * that allowed the promotion included a node whose disk was since restored to
 * an earlier state.
 */
static bool
is_forgotten(const struct database *database)
{
	const struct record *record = view_record(&database->view);
	const struct history *history = &database->history;
	uint64_t term = database->observer.seen.state.term;

	if (record == NULL || record->paused || record->term >= term)
		return false;
	for (unsigned i = 0; i < history->n; i++)
		if (history->entries[i].term == term)
			return strcmp(history->entries[i].to,
				   database->registration.node) == 0;
	return false;
}

static bool
record_names_another(const struct database *database)
{
	const struct record *record = view_record(&database->view);

	return record != NULL && !record->paused && record->primary.node != 0 &&
	       record->primary.node != database->self &&
	       !is_forgotten(database);
}

static bool
usurps(const struct database *database)
{
	return record_names_another(database) &&
	       observer_sees_primary(database);
}

/* The agent may see the new role before the keeper does. */
bool
incumbent_awaits_promotion(const struct database *database, struct moment now)
{
	return record_names_another(database) &&
	       !moment_is_due(
		   database->incumbent.promoted_since, HANDED_OVER_MS, now) &&
	       !PEERS_ANY(report, &database->peers, now,
		   report->node != database->self && report_is_primary(report));
}

bool
incumbent_is_usurper(const struct database *database, struct moment now)
{
	return moment_is_due(database->incumbent.usurps_since, USURPS_MS, now);
}

void
incumbent_on_monitor(struct database *database, struct moment now)
{
	(void)moment_lasted_ms(&database->incumbent.usurps_since,
	    usurps(database) && !incumbent_awaits_promotion(database, now),
	    now);
}

void
incumbent_tick(struct database *database, struct moment now)
{
	const struct promotion_run *run = &database->promotion_run;
	const bool is_usurping = usurps(database);

	(void)moment_lasted_ms(
	    &database->incumbent.promoted_since, is_usurping, now);
	if (!is_usurping)
		database->incumbent.usurps_since = MOMENT_UNSET;
	if (!database->is_registered ||
	    (!is_unrecorded(database) && !is_forgotten(database)) ||
	    !observer_sees_primary(database)) {
		database->incumbent.term = 0;
		return;
	}
	learn_term(database);
	if (database->observer.is_standing_down || run->is_asked ||
	    run->step != PROMOTION_IDLE ||
	    moment_is_recent(run->asked_at, AGAIN_MS, now) ||
	    !knows_its_term(database) || !is_the_only_one(database, now))
		return;
	promotion_run_ask(
	    database, "it was the primary already", GRANT_MS, now);
}
