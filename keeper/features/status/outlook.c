/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/outlook.h"

#include <string.h>

#include "keeper/core/promotion/promotion_facts.h"
#include "keeper/core/record/databases_view.h"
#include "keeper/core/record/decide_view.h"
#include "keeper/features/handover/decide_forecast.h"
#include "keeper/keeper.h"
#include "keeper/services/group/port_results.h"
#include "keeper/services/group/reach.h"
#include "lib/json.h"
#include "protocol/findings.h"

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

/* Returns true if this node of a pair may act on the other node's silence. */
static bool
may_act_alone(const struct database *database, uint32_t node, struct moment now)
{
	const struct partition_group half = { .nnodes = 1, .nodes = { node } };
	const struct keeper *keeper = database->keeper;

	return qdevice_state_declaration(&keeper->qdevice_state, now) ==
		   QDEVICE_DECLARED ||
	       databases_entitle(keeper, &half);
}

void
outlook_gather(const struct database *database, struct moment now,
    struct forecast_facts *ret_facts)
{
	const struct report *primary = peers_primary(&database->peers, now);
	const struct promotion_facts *world = &ret_facts->world;
	bool is_gateway = database->view.verdict.is_gateway;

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
		const struct report *report = &peer->report;

		ret_facts->nodes[i] = (struct forecast_node){
			.defect = report->defect,
			.lacks_device =
			    is_gateway && report->reach.ngateways == 0,
			.must_wait = is_gateway &&
				     database->view.group.nnodes == 2 &&
				     !may_act_alone(database, peer->node, now),
			.is_closed = port_results_is_worse(
			    &database->peers, peer->node, PORT_CLIENTS, now),
			.is_cut_off =
			    !report->receiving ||
			    peers_is_cut_off(&database->peers, peer->node, now),
			.is_catching_up = report->db_state == DB_STATE_CATCHUP,
			.is_replay_paused = report->survey.is_replay_paused,
			.obstacles = report->obstacles,
			.backlog = wal_replay_backlog(&peer->replay),
		};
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
outlook_awaited_node(const struct database *database, struct moment now)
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

/* Returns the facts for predicting a failover that may lose up to
 * max_lag_bytes, valid until the next call. A running primary is assumed to be
 * lost now. */
static const struct forecast_facts *
with_loss(const struct database *database, const struct forecast_facts *without,
    struct moment now)
{
	static struct forecast_facts facts;
	struct promotion_facts *world = &facts.world;

	facts = *without;
	loss_limit_facts(database, now, &world->loss);
	if (facts.primary != 0) {
		world->loss.is_ended = true;
		world->loss.unreported_ms = world->loss.most_ms;
	}
	for (unsigned i = 0; i < world->ncandidates; i++) {
		struct candidate *candidate = &world->candidates[i];
		const struct report *report =
		    &peers_get(&database->peers, candidate->data.node)->report;

		candidate->max_lag_bytes = report->max_lag_bytes;
		/*
		 * Use the exact position: the ordinary forecast ignores a small
		 * lag, but here those bytes would be lost.
		 */
		if (report_has_position(report))
			candidate->position =
			    (struct position){ report->term, report->lsn };
	}
	return &facts;
}

/* Replaces the forecast's sentence if only max_lag_bytes can allow a takeover.
 */
static void
consider_loss(const struct database *database,
    const struct forecast_facts *facts, struct moment now, struct why *why)
{
	struct forecast_verdict verdict;

	if (loss_limit_bytes(database, now) == 0 ||
	    decide_forecast(facts).promotion.veto != PROMOTION_OWNER_ONLY)
		return;
	facts = with_loss(database, facts, now);
	verdict = decide_forecast(facts);
	/* Keep the ordinary sentence if no standby could take over after the
	 * loss of the primary's node, because max_lag_bytes applies only to
	 * that case. */
	if (verdict.forecast != FORECAST_DATABASE_ONLY)
		decide_forecast_why(
		    facts, &verdict, peers_names(&database->peers), why);
}

static void
print_loss(struct json *json, const struct loss *loss)
{
	json_number(json, "bytes", (int64_t)loss->bytes);
	json_number(json, "unreported_ms", loss->unreported_ms);
}

static void
print_limit(struct json *json, const struct database *database,
    const struct forecast_facts *facts, struct moment now)
{
	struct forecast_verdict verdict =
	    decide_forecast(with_loss(database, facts, now));

	json_open(json, "loss_limit", '{');
	json_number(json, "max_lag_bytes", loss_limit_bytes(database, now));
	json_number(json, "max_unreported_ms", loss_limit_most_ms(database));
	json_flag(json, "would_lose",
	    (verdict.forecast == FORECAST_TAKES_OVER ||
		verdict.forecast == FORECAST_WITH_DEVICE) &&
		verdict.promotion.limit == LOSS_ALLOWED);
	json_close(json, '}');
}

static bool
is_within_lag(const struct promotion_entry *entry)
{
	return (entry->details.risks & HISTORY_WITHIN_LAG) != 0;
}

/* Returns the newest takeover with a loss, or NULL. */
static const struct promotion_entry *
find_last(const struct history *history)
{
	for (unsigned i = history->n; i-- > 0;)
		if (is_within_lag(&history->entries[i]))
			return &history->entries[i];
	return NULL;
}

void
outlook_add_findings(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct report *primary = peers_primary(&database->peers, now);
	uint32_t bytes = loss_limit_bytes(database, now);
	const struct promotion_entry *last = find_last(&database->history);

	if (bytes != 0 && primary != NULL && primary->watchdog == WATCHDOG_SOFT)
		findings_raise_on(findings, FINDING_MAX_LAG_USELESS, "",
		    "max_lag_bytes has no effect with lease=soft");
	else if (bytes != 0)
		findings_raise_on(findings, FINDING_MAX_LAG_SET, "",
		    "max_lag_bytes is set: while commits wait for no standby, a failover may lose %u bytes of WAL and %.1f s of later commits",
		    bytes, (double)loss_limit_most_ms(database) / 1000);
	if (last != NULL &&
	    last->term == view_last_record(&database->view)->term)
		findings_raise_on(findings, FINDING_MAX_LAG_USED, last->to,
		    "%s took over from %s by %s", last->to, last->from,
		    last->cause);
}

void
outlook_print_loss(struct json *json, const struct promotion_entry *entry)
{
	if (!is_within_lag(entry))
		return;
	json_open(json, "loss", '{');
	print_loss(json, &entry->details.loss);
	json_close(json, '}');
}

static const char *const declaration_codes[] = {
	[QDEVICE_UNDECLARED] = "none",
	[QDEVICE_DECLARED] = "counts",
	[QDEVICE_DECLARED_ELSEWHERE] = "partial",
	[QDEVICE_DECLARED_HERE] = "partial",
	[QDEVICE_DECLARED_SEVERAL] = "several",
	[QDEVICE_DECLARED_NO_RELAY] = "no_relay",
	[QDEVICE_DECLARED_PAUSED] = "paused",
};

/* Returns what the primary of a pair would do without its standby. */
static const char *
outcome_code(const struct database *database, const struct report *primary,
    struct moment now)
{
	const struct snapshot_cib *cib = snapshot_known_cib(database->keeper);

	if (database->registration.sync_least > 0)
		return "needs_standby";
	if (primary->reach.ngateways == 0 ||
	    decide_gateway_reach_is_too_low(&primary->reach))
		return "needs_gateway";
	if (may_act_alone(database, primary->node, now))
		return "continues";
	return cib != NULL && cib->has_switch ? "needs_switch" : "waits";
}

/* Adds the member "silence", if the gateway has a vote, and all of an even
 * number of nodes are in an active view. */
static void
print_silence(
    struct json *json, const struct database *database, struct moment now)
{
	const struct view *view = &database->view;
	const struct report *primary = peers_primary(&database->peers, now);
	const uint32_t *nodes = view->group.nodes;
	size_t declaration =
	    qdevice_state_declaration(&database->keeper->qdevice_state, now);

	if (!view->verdict.is_gateway || !view->verdict.has_device ||
	    !view_is_active(view) || view->group.nnodes % 2 == 1 ||
	    view->group.nnodes != view->verdict.nvoters)
		return;
	json_open(json, "silence", '{');
	json_text(json, "declaration",
	    declaration <
		    sizeof(declaration_codes) / sizeof(declaration_codes[0])
		? declaration_codes[declaration]
		: "none");
	if (view->group.nnodes == 2 && primary != NULL) {
		json_text(json, "standby",
		    peers_name(&database->peers,
			nodes[0] == primary->node ? nodes[1] : nodes[0]));
		json_text(
		    json, "outcome", outcome_code(database, primary, now));
	}
	json_close(json, '}');
}

/* In a region that does not lead, or whose lead is contested, replaces the
 * forecast's sentence. */
static void
consider_regions(
    const struct database *database, struct moment now, struct why *why)
{
	const struct report *leader = region_state_head(database, now);
	struct region_facts facts = region_state_facts(database, now);

	if (!view_is_active(&database->view))
		return;
	if (decide_region_is_contested(&facts) && !facts.is_confirmed)
		why_set(why, "%s",
		    facts.has_head
			? "the other region serves: gaussha region follow keeps a copy of this one's data, and attaches it again"
			: "both regions have led: run gaussha region takeover in the one whose data is to stay");
	if (region_state_leads(database))
		return;
	if (!region_state_is_on(database))
		why_set(why,
		    "this cluster has followed another region: gaussha promote --force makes it independent");
	else if (region_state_own(database).stance == REGION_HELD)
		why_set(why,
		    "this region was replaced: gaussha region follow keeps a copy of its data, and attaches it again");
	else if (leader == NULL)
		why_set(why,
		    "this region has no leader that answers, so it cannot take over");
	else
		why_set(why,
		    "if the other region is lost, gaussha region takeover promotes %s",
		    leader->name);
}

bool
outlook_is_safe(const struct database *database,
    const struct forecast_facts *facts, struct moment now, struct why *ret_why)
{
	struct forecast_verdict verdict = decide_forecast(facts);

	decide_forecast_why(
	    facts, &verdict, peers_names(&database->peers), ret_why);
	consider_loss(database, facts, now, ret_why);
	consider_regions(database, now, ret_why);
	return verdict.forecast == FORECAST_TAKES_OVER ||
	       verdict.forecast == FORECAST_WITH_DEVICE;
}

void
outlook_print(struct json *json, const struct database *database,
    const struct forecast_facts *facts, struct moment now)
{
	struct forecast_verdict verdict = decide_forecast(facts);
	const struct promotion_entry *last = find_last(&database->history);
	const struct peer *next = peers_get(&database->peers, verdict.node);
	struct why why;
	bool is_safe = outlook_is_safe(database, facts, now, &why);

	json_open(json, "outlook", '{');
	json_flag(json, "safe", is_safe);
	json_text(json, "node",
	    verdict.node == 0 ? ""
			      : peers_name(&database->peers, verdict.node));
	json_text(json, "sentence", why.text);
	json_flag(
	    json, "needs_device", verdict.forecast == FORECAST_WITH_DEVICE);
	if (next != NULL && next->replay.delay_ms != REPLAY_UNKNOWN_MS)
		json_number(json, "replay_ms", next->replay.delay_ms);
	json_number(json, "takeover_ms", decide_forecast_ms(facts, &verdict));
	json_close(json, '}');
	print_silence(json, database, now);
	if (loss_limit_bytes(database, now) != 0)
		print_limit(json, database, facts, now);
	if (last == NULL)
		return;
	json_open(json, "last_loss", '{');
	json_number(json, "term", (int64_t)last->term);
	json_number(json, "when", last->when_s);
	print_loss(json, &last->details.loss);
	json_close(json, '}');
}
