/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/promotion_facts.h"

#include <string.h>

#include "keeper/database.h"
#include "keeper/promotion/decide_promotion.h"
#include "keeper/promotion/loss_limit.h"
#include "keeper/promotion/primary_place.h"
#include "keeper/promotion/promotion_run.h"
#include "keeper/promotion/switchover.h"
#include "keeper/region/region_grant.h"
#include "keeper/replication/decide_refusal.h"
#include "keeper/replication/lite.h"

/* True if this member has processed our request to refuse the old primary, and
 * has reported since. */
static bool
has_answered(const struct database *database, const struct report *report)
{
	const struct promotion_run *run = database->promotion_run;

	return report != NULL && report->heeded.view == run->view &&
	       report->heeded.ncalls >= run->number;
}

/*
 * A standby confirms that it has left the old primary only after it has
 * replayed all received WAL. A promotion does not wait for a standby with
 * delayed, paused or blocked replay, unless it may hold the only copy of a
 * commit.
 */
static bool
is_not_needed(const struct database *database, uint32_t node)
{
	const struct peer *peer = peers_get(&database->peers, node);

	return node != database->self && peer != NULL &&
	       (peer->report.survey.delay_ms != 0 ||
		   peer->report.survey.is_replay_paused ||
		   peer->report.holdup.reader[0] != '\0') &&
	       !decide_refusal_is_needed(
		   view_last_record(&database->view), node);
}

static bool
have_answered(const struct database *database, uint32_t but, struct moment now)
{
	const struct partition_group *group = &database->view.group;

	for (unsigned i = 0; i < group->nnodes; i++)
		if (group->nodes[i] != but &&
		    !has_answered(database,
			peers_find(&database->peers, group->nodes[i], now)) &&
		    !is_not_needed(database, group->nodes[i]))
			return false;
	return true;
}

bool
promotion_facts_all_heard(const struct database *database, struct moment now)
{
	return have_answered(database, 0, now);
}

/* For this node's own primary, uses the last observation, because its report
 * may still be on the way. */
static struct lsn
end_of_log(const struct database *database, const struct report *report)
{
	if (report->node == database->self && observer_sees_primary(database))
		return database->observer.seen.state.lsn;
	return report_has_position(report) ? report->lsn : (struct lsn){ 0 };
}

/* Without a known WAL position, a peer cannot be a candidate or a witness. */
static void
add_candidate(const struct database *database, const struct report *report,
    const struct place *home, struct promotion_facts *facts)
{
	bool is_own = report->node == database->self;

	if (!is_own && !report_has_position(report))
		return;
	facts->candidates[facts->ncandidates++] = (struct candidate){
		.data = report_data(report),
		.is_primary = report_is_primary(report),
		.has_grant = !is_own && report->has_grant,
		.refusing = report->refusing,
		.building = report->building,
		.cascaded = report->cascaded,
		.excluded = (database_preferences(database, report) &
				PREFERENCE_NEVER_PROMOTED) != 0,
		.unguarded = report->watchdog == WATCHDOG_MISSING,
		.ran_alone = report->ran_alone,
		.defect = report->defect.kind,
		.remote = place_is_remote(home, &report->place),
		.max_lag_bytes = report->max_lag_bytes,
		.position = { report->term, end_of_log(database, report) },
	};
}

void
promotion_facts_add_laggards(const struct database *database, struct moment now,
    struct promotion_facts *facts)
{
	PEERS_EACH_HEARD (report, &database->peers, now)
		if (!report->refusing && report->holdup.refusal[0] != '\0' &&
		    facts->nlaggards < PARTITION_NODES_MAX)
			facts->laggards[facts->nlaggards++] =
			    (struct promotion_laggard){ report->node,
				    report->holdup.refusal,
				    report->holdup.reader };
}

void
promotion_facts_gather(const struct database *database, struct moment now,
    struct promotion_facts *facts)
{
	const struct partition_group *group = &database->view.group;
	struct place home = primary_place_find(database);

	memset(facts, 0, sizeof(*facts));
	facts->record = view_record(&database->view);
	facts->node = database->self;
	facts->ndatabases = database->registration.ndatabases;
	facts->is_outdated =
	    facts->record != NULL && !decide_refusal_is_held(facts->record,
					 database->promotion_run->view,
					 database->promotion_run->call_term);
	facts->is_forced = switchover_forces_us(database, now);
	facts->is_wanted = switchover_is_for_us(database, now);
	facts->is_lite = lite_holds(database);
	region_grant_facts(database, now, facts);
	promotion_facts_add_laggards(database, now, facts);
	/* A planned switch must lose nothing. */
	if (database->promotion_run->is_handover)
		facts->is_forced = false;
	else
		loss_limit_facts(database, now, &facts->loss);
	for (unsigned i = 0; i < group->nnodes; i++) {
		const struct report *report =
		    peers_find(&database->peers, group->nodes[i], now);

		if (has_answered(database, report))
			add_candidate(database, report, &home, facts);
	}
}

bool
promotion_facts_are_enough(const struct database *database, struct moment now)
{
	const struct record *record = view_last_record(&database->view);
	static struct promotion_facts facts;

	if (record->primary.node == database->self ||
	    !have_answered(database, record->primary.node, now))
		return false;
	promotion_facts_gather(database, now, &facts);
	return decide_promotion(&facts).objection == PROMOTION_SAFE;
}

/*
 * The primary keeps writing while standbys are read, so its position may be
 * older than theirs. Only the second observation from here is certain to have
 * started after their reports.
 */
bool
promotion_facts_are_fresh(struct database *database)
{
	struct promotion_run *run = database->promotion_run;

	if (!observer_sees_primary(database))
		return true;
	if (run->look_wanted == 0)
		run->look_wanted = database->observer.nseen + 2;
	return database->observer.nseen >= run->look_wanted;
}

uint64_t
promotion_facts_term(const struct promotion_facts *facts)
{
	uint64_t highest = 0;

	for (unsigned i = 0; i < facts->ncandidates; i++)
		if (facts->candidates[i].position.term > highest)
			highest = facts->candidates[i].position.term;
	return highest;
}

bool
promotion_facts_may_improve(const struct database *database,
    const struct promotion_facts *facts,
    const struct promotion_verdict *verdict, struct moment now)
{
	const struct partition_group *group = &database->view.group;

	for (unsigned i = 0; i < group->nnodes; i++) {
		const struct report *report =
		    peers_find(&database->peers, group->nodes[i], now);

		if (report != NULL && report->running && !report->refusing &&
		    !report->building && !report_is_primary(report) &&
		    decide_promotion_awaits(facts, verdict, report->node))
			return true;
	}
	return false;
}
