/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/forecast_facts.h"

#include <string.h>

#include "keeper/core/promotion/promotion_facts.h"
#include "keeper/core/record/databases_view.h"
#include "keeper/core/record/decide_view.h"
#include "keeper/features/handover/decide_forecast.h"
#include "keeper/keeper.h"
#include "keeper/services/group/port_results.h"
#include "keeper/services/group/reach.h"

/* Counts the votes that would remain if the primary's node failed now. The
 * quorum device's votes are included only if every node in Corosync's ring runs
 * a keeper. */
static void
count_votes(const struct view *view, struct forecast_facts *facts)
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

bool
forecast_may_act_alone(
    const struct database *database, uint32_t node, struct moment now)
{
	const struct partition_group half = { .nnodes = 1, .nodes = { node } };
	const struct keeper *keeper = database->keeper;

	return qdevice_state_declaration(&keeper->qdevice_state, now) ==
		   QDEVICE_DECLARED ||
	       databases_entitle(keeper, &half);
}

void
forecast_facts_gather(const struct database *database, struct moment now,
    struct forecast_facts *ret_facts)
{
	const struct report *primary = peers_primary(&database->peers, now);
	const struct promotion_facts *world = &ret_facts->world;

	memset(ret_facts, 0, sizeof(*ret_facts));
	promotion_facts_simulate(database, 0, now, &ret_facts->world);
	if (primary != NULL) {
		ret_facts->primary = primary->node;
		ret_facts->primarys_defect = primary->defect.kind;
	} else {
		promotion_facts_add_laggards(database, now, &ret_facts->world);
	}
	for (unsigned i = 0; i < world->ncandidates; i++) {
		const struct peer *peer =
		    peers_get(&database->peers, world->candidates[i].data.node);

		ret_facts->nodes[i].defect = peer->report.defect;
		ret_facts->nodes[i].lacks_device =
		    database->view.verdict.is_gateway &&
		    peer->report.reach.ngateways == 0;
		ret_facts->nodes[i].must_wait =
		    database->view.verdict.is_gateway &&
		    database->view.group.nnodes == 2 &&
		    !forecast_may_act_alone(database, peer->node, now);
		ret_facts->nodes[i].is_closed = port_results_is_worse(
		    &database->peers, peer->node, PORT_CLIENTS, now);
		ret_facts->nodes[i].is_replay_paused =
		    peer->report.survey.is_replay_paused;
		ret_facts->nodes[i].obstacles = peer->report.obstacles;
		ret_facts->nodes[i].backlog = wal_replay_backlog(&peer->replay);
	}
	ret_facts->tolerance_s = database->peers.tolerance_s;
	count_votes(&database->view, ret_facts);
	ret_facts->lacks_gateway = !PEERS_ANY(report, &database->peers, now,
	    report->node != ret_facts->primary &&
		!decide_gateway_reach_is_too_low(&report->reach));
}

static bool
may_help_promotion(const struct database *database, const struct report *report,
    struct moment now)
{
	const struct rule *rule =
	    record_last_rule(view_record(&database->view));
	struct promotion_facts world;
	enum promotion_veto veto;

	/*
	 * A standby that has just booted reports no database until Pacemaker
	 * starts it. It may still help if the record's last rule lists it as a
	 * synchronous standby.
	 */
	if (!report->has_database)
		return rule != NULL && rule_names(rule, report->node);
	if (report_must_be_built(report))
		return false;
	if (!report_has_position(report))
		return true;
	promotion_facts_simulate(database, report->node, now, &world);
	veto = decide_promotion(&world).veto;
	/*
	 * Also count a node that is blocked only by something that blocks all
	 * nodes, such as a pause of promotions. Waiting for the absent node
	 * would not help then.
	 */
	return veto == PROMOTION_SAFE || decide_promotion_halt(veto)[0] != '\0';
}

uint32_t
forecast_awaited_node(const struct database *database, struct moment now)
{
	const struct record *record = view_record(&database->view);

	if (record == NULL || database->has_primary ||
	    record->primary.node == REGION_NODE ||
	    decide_view_has(&database->view.group, record->primary.node) ||
	    !peers_all_reporting(&database->peers, now))
		return 0;
	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (may_help_promotion(database, report, now))
			return 0;
	return record->primary.node;
}
