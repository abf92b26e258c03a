/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/failover_facts.h"

#include <string.h>

#include "keeper/database.h"
#include "keeper/promotion/decide_outlook.h"
#include "keeper/promotion/decide_switchover.h"
#include "keeper/promotion/double_primary.h"
#include "keeper/promotion/primary_place.h"
#include "keeper/promotion/promotion_facts.h"
#include "keeper/promotion/promotion_run.h"
#include "keeper/promotion/promotion_status.h"
#include "keeper/promotion/restart_in_place.h"
#include "keeper/promotion/switchover.h"
#include "keeper/record/decide_view.h"
#include "keeper/region/region_grant.h"
#include "keeper/replication/lite.h"
#include "keeper/replication/port_results.h"

/*
 * A standby that follows closely gets the primary's position. Otherwise the
 * small differences between such standbys would change the result all the time.
 *
 * A standby that reports more WAL than the primary in the same term also gets
 * the primary's position. It cannot really be ahead: the primary's last report
 * is just older than the standby's.
 */
static struct position
position_of(const struct database *database, const struct report *report,
    struct moment now)
{
	const struct report *primary = peers_primary(&database->peers, now);
	struct position position = { report->term, report->lsn };

	if (primary != NULL && (peers_is_near(&database->peers, report, now) ||
				   (report->term == primary->term &&
				       lsn_cmp(report->lsn, primary->lsn) > 0)))
		position = (struct position){ primary->term, primary->lsn };
	return position;
}

static struct candidate
candidate_of(const struct database *database, const struct report *report,
    const struct place *home, struct moment now)
{
	return (struct candidate){
		.data = report_data(report),
		.refusing = true,
		.building = report->building,
		.cascaded = report->cascaded,
		.excluded = (database_preferences(database, report) &
				PREFERENCE_NEVER_PROMOTED) != 0,
		.unguarded = report->watchdog == WATCHDOG_MISSING,
		.ran_alone = report->ran_alone,
		.defect = report->defect.kind,
		.remote = place_is_remote(home, &report->place),
		.position = report_has_position(report)
				? position_of(database, report, now)
				: (struct position){ 0 },
	};
}

bool
failover_facts_is_last(
    const struct database *database, const struct report *report)
{
	return report->survey.delay_ms > 0 || report->survey.is_replay_paused ||
	       port_results_is_worse(&database->peers, report->node,
		   PORT_REPLICATION, moment_now()) ||
	       report->holdup.reader[0] != '\0' ||
	       port_results_is_worse(&database->peers, report->node,
		   PORT_CLIENTS, moment_now()) ||
	       (database_preferences(database, report) &
		   PREFERENCE_PROMOTED_LAST) != 0;
}

void
failover_facts_gather(const struct database *database, uint32_t node,
    struct moment now, struct promotion_facts *ret_world)
{
	const struct peers *peers = &database->peers;
	struct place home = primary_place_find(database);

	memset(ret_world, 0, sizeof(*ret_world));
	ret_world->record = view_record(&database->view);
	if (ret_world->record == NULL && view_is_active(&database->view))
		ret_world->record = view_last_record(&database->view);
	ret_world->node = node;
	ret_world->is_wanted =
	    node == database->self && switchover_is_for_us(database, now);
	ret_world->is_lite = lite_holds(database);
	region_grant_facts(database, now, ret_world);
	ret_world->ndatabases = database->registration.ndatabases;
	PEERS_EACH_HEARD (report, peers, now) {
		if (!report->has_database || report_is_primary(report) ||
		    (report->node != node && !report_has_position(report)))
			continue;
		ret_world->candidates[ret_world->ncandidates++] =
		    candidate_of(database, report, &home, now);
	}
}

static bool
is_under_way(const struct database *database, struct moment now)
{
	const struct peers *peers = &database->peers;

	PEERS_EACH_HEARD (report, peers, now)
		if (report->has_grant)
			return true;
	return moment_left_ms(database->switchover->until, now) > 0 &&
	       database->switchover->node != 0;
}

void
failover_facts_of_switchover(const struct database *database, uint32_t node,
    bool is_forced, struct moment now, struct switchover_facts *ret_facts)
{
	const struct peer *peer = peers_get(&database->peers, node);
	const struct report *report = peers_find(&database->peers, node, now);
	const struct report *primary = peers_primary(&database->peers, now);

	memset(ret_facts, 0, sizeof(*ret_facts));
	failover_facts_gather(database, node, now, &ret_facts->world);
	ret_facts->world.is_forced = is_forced;
	ret_facts->is_forced = is_forced;
	ret_facts->is_known = peer != NULL && peer->has_report;
	ret_facts->has_primary = primary != NULL;
	if (primary != NULL)
		ret_facts->primarys_defect = primary->defect.kind;
	ret_facts->is_under_way = is_under_way(database, now);
	if (report == NULL)
		return;
	ret_facts->is_primary = report->running && report->role == ROLE_PRIMARY;
	ret_facts->is_heard = report->running && report->answered;
	ret_facts->defect = report->defect;
	ret_facts->follows = report->receiving;
	ret_facts->is_near = peers_is_near(&database->peers, report, now);
}

/* Counts the votes that would remain if the primary's node failed now. The
 * quorum device's are included only if every node in Corosync's ring runs a
 * keeper. */
static void
count_votes(const struct view *view, struct outlook_facts *facts)
{
	struct partition_verdict weighed = view->verdict;
	const struct partition_verdict *verdict = &weighed;

	(void)electors_weigh(view_electors(view), &weighed);
	facts->nkeepers = verdict->nvoters;
	facts->nkeepers_here = view->group.nnodes;
	facts->quorum = verdict->quorum;
	facts->device_votes = verdict->device_votes;
	for (unsigned i = 0; i < verdict->nvoters; i++) {
		const struct voter *voter = &verdict->voters[i];

		if (voter->node == facts->primary)
			continue;
		if (decide_view_has(&view->group, voter->node))
			facts->votes += voter->votes;
		else if (voter->in_ring)
			facts->device_votes = 0;
	}
}

static bool
lacks_gateway(const struct peers *peers, uint32_t primary, struct moment now)
{
	PEERS_EACH_HEARD (report, peers, now)
		if (report->node != primary &&
		    !decide_gateway_reach_is_too_low(&report->reach))
			return false;
	return true;
}

void
failover_facts_of_outlook(const struct database *database, struct moment now,
    struct outlook_facts *ret_facts)
{
	const struct report *primary = peers_primary(&database->peers, now);
	const struct promotion_facts *world = &ret_facts->world;
	struct place home = primary_place_find(database);

	memset(ret_facts, 0, sizeof(*ret_facts));
	failover_facts_gather(database, 0, now, &ret_facts->world);
	if (primary != NULL) {
		ret_facts->primary = primary->node;
		ret_facts->primarys_defect = primary->defect.kind;
	} else {
		promotion_facts_add_laggards(database, now, &ret_facts->world);
	}
	for (unsigned i = 0; i < world->ncandidates; i++) {
		const struct peer *peer =
		    peers_get(&database->peers, world->candidates[i].data.node);

		ret_facts->nodes[i].distance =
		    place_distance(&home, &peer->report.place);
		ret_facts->nodes[i].defect = peer->report.defect;
		ret_facts->nodes[i].lacks_device =
		    database->view.verdict.is_gateway &&
		    peer->report.reach.ngateways == 0;
		ret_facts->nodes[i].is_closed = port_results_is_worse(
		    &database->peers, peer->node, PORT_CLIENTS, now);
		ret_facts->nodes[i].catches_up =
		    peer->report.db_state == DB_STATE_CATCHUP;
		ret_facts->nodes[i].is_last =
		    failover_facts_is_last(database, &peer->report);
		ret_facts->nodes[i].is_replay_paused =
		    peer->report.survey.is_replay_paused;
		ret_facts->nodes[i].holdup = peer->report.holdup;
		if (primary == NULL)
			continue; /* positions of an earlier primary */
		ret_facts->nodes[i].backlog = peer->replay.backlog;
		ret_facts->nodes[i].replay_ms =
		    replay_progress_left_ms(&peer->replay);
	}
	count_votes(&database->view, ret_facts);
	ret_facts->lacks_gateway =
	    lacks_gateway(&database->peers, ret_facts->primary, now);
}
