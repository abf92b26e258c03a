/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/promotion/promotion_facts.h"

#include <string.h>

#include "keeper/core/promotion/decide_promotion.h"
#include "keeper/core/promotion/decide_refusal.h"
#include "keeper/core/promotion/decide_takeover.h"
#include "keeper/core/sync/lite.h"
#include "keeper/keeper.h"
#include "keeper/services/group/port_results.h"

/* Returns the location of the recorded primary according to its last report; if
 * unknown, the first zone and its city. */
static struct location
primary_location(const struct database *database)
{
	uint32_t node = view_last_record(&database->view)->primary.node;
	const struct peer *peer = peers_get(&database->peers, node);

	if (peer == NULL || !peer->has_report ||
	    peer->report.location.zone == 0)
		return (struct location){ 1, 1 };
	return peer->report.location;
}

/* True if this member has processed our request to refuse the old primary, and
 * has reported since. */
static bool
has_answered(const struct database *database, const struct report *report)
{
	const struct promotion_run *run = &database->promotion_run;

	return report != NULL && report->heeded.view == run->view &&
	       report->heeded.ncalls >= run->number;
}

/*
 * True if the promotion need not wait for this standby's answer. A standby
 * confirms its refusal only after it has replayed all received WAL. So a
 * standby whose replay is late, delayed, paused or blocked is skipped, unless
 * it may hold the only copy of a commit.
 */
static bool
is_not_needed(const struct database *database, uint32_t node)
{
	const struct peer *peer = peers_get(&database->peers, node);

	return node != database->self && peer != NULL &&
	       (peer->replay.delay_ms != 0 ||
		   peer->report.survey.delay_ms != 0 ||
		   peer->report.survey.is_replay_paused ||
		   peer->report.obstacles.reader[0] != '\0') &&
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

/* Returns what a real and a simulated promotion know alike about a node. */
static struct candidate
reported_candidate(const struct database *database, const struct report *report)
{
	struct location home = primary_location(database);

	return (struct candidate){
		.data = report_data(report),
		.building = report->building,
		.cascaded = report->cascaded,
		.excluded = (database_preferences(database, report) &
				PREFERENCE_NEVER_PROMOTED) != 0,
		.unguarded = report->watchdog == WATCHDOG_MISSING,
		.ran_alone = report->ran_alone,
		.defect = report->defect.kind,
		.remote = report_location_is_remote(&home, &report->location),
	};
}

/*
 * Adds the reporting node to the facts. Another node is left out if its WAL
 * position is unknown, because its answer then proves nothing.
 */
static void
add_candidate(const struct database *database, const struct report *report,
    struct promotion_facts *facts)
{
	struct candidate candidate = reported_candidate(database, report);
	bool is_own = report->node == database->self;

	if (!is_own && !report_has_position(report))
		return;
	candidate.is_primary = report_is_primary(report);
	candidate.has_grant = !is_own && report->has_grant;
	candidate.refusing = report->refusing;
	candidate.max_lag_bytes = report->max_lag_bytes;
	candidate.position.term = report->term;
	/* The last observation of a primary may be newer than its report. */
	if (is_own && observer_sees_primary(database))
		candidate.position.lsn = database->observer.seen.state.lsn;
	else if (report_has_position(report))
		candidate.position.lsn = report->lsn;
	facts->candidates[facts->ncandidates++] = candidate;
}

/* Sets the facts that a real and a simulated promotion of the node share. */
static void
begin_facts(const struct database *database, uint32_t node, struct moment now,
    struct promotion_facts *facts)
{
	struct region_facts region = region_state_facts(database, now);

	*facts = (struct promotion_facts){
		.record = view_record(&database->view),
		.node = node,
		.ndatabases = database->registration.ndatabases,
		.is_wanted = node == database->self &&
			     switchover_is_for_us(database, now),
		.is_lite = lite_holds(database),
		.gate = decide_region_gate(&region),
		.offer = { region.other.offer_term, region.other.offer_lsn },
	};
}

void
promotion_facts_add_laggards(const struct database *database, struct moment now,
    struct promotion_facts *facts)
{
	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (!report->refusing && report->obstacles.refusal[0] != '\0' &&
		    facts->nlaggards < PARTITION_NODES_MAX)
			facts->laggards[facts->nlaggards++] =
			    (struct promotion_laggard){ report->node,
				    report->obstacles.refusal,
				    report->obstacles.reader };
}

void
promotion_facts_gather(const struct database *database, struct moment now,
    struct promotion_facts *facts)
{
	const struct partition_group *group = &database->view.group;

	begin_facts(database, database->self, now, facts);
	facts->is_outdated =
	    facts->record != NULL &&
	    !decide_refusal_is_held(facts->record, database->promotion_run.view,
		database->promotion_run.call_term);
	facts->is_forced = switchover_forces_us(database, now);
	promotion_facts_add_laggards(database, now, facts);
	/* A planned switch of regions must not lose commits. */
	if (database->promotion_run.is_handover)
		facts->is_forced = false;
	else
		loss_limit_facts(database, now, &facts->loss);
	for (unsigned i = 0; i < group->nnodes; i++) {
		const struct report *report =
		    peers_find(&database->peers, group->nodes[i], now);

		if (has_answered(database, report))
			add_candidate(database, report, facts);
	}
}

/*
 * True if all members except the old primary's node have answered the request
 * to refuse, and the promotion is already safe. The candidate then need not
 * wait for that node.
 */
static bool
are_enough(const struct database *database, struct moment now)
{
	uint32_t primary = view_last_record(&database->view)->primary.node;
	static struct promotion_facts facts;

	if (primary == database->self || !have_answered(database, primary, now))
		return false;
	promotion_facts_gather(database, now, &facts);
	return decide_promotion(&facts).veto == PROMOTION_SAFE;
}

/* How long a candidate waits for the answers of all members. */
#define ANSWERS_MS 1000

bool
promotion_facts_are_ready(const struct database *database, struct moment now)
{
	return have_answered(database, 0, now) || are_enough(database, now) ||
	       moment_is_due(
		   database->promotion_run.called_at, ANSWERS_MS, now);
}

bool
promotion_facts_are_fresh(struct database *database)
{
	struct promotion_run *run = &database->promotion_run;

	if (!observer_sees_primary(database))
		return true;
	/*
	 * A running primary keeps writing, so its last observed position may be
	 * older than its standbys' reports. An observation may be under way
	 * already, so only the second is certain to have begun after them.
	 */
	if (run->nseen_wanted == 0)
		run->nseen_wanted = database->observer.nseen + 2;
	return database->observer.nseen >= run->nseen_wanted;
}

/*
 * How long a candidate normally waits for standbys that have not yet
 * disconnected from the old primary.
 */
#define IMPROVES_MS 10000

/*
 * True if it is still worth waiting for this node to disconnect from the old
 * primary. The wait exceeds IMPROVES_MS only if the node's replay will end in
 * the first half of the promotion's timeout. With a later grant, the promote
 * action could time out; Pacemaker would then restart the candidate's server,
 * which would have to repeat its replay.
 */
static bool
may_refuse_soon(
    const struct database *database, uint32_t node, struct moment now)
{
	const struct promotion_run *run = &database->promotion_run;
	const struct replay_progress *replay =
	    &peers_get(&database->peers, node)->replay;
	int64_t waited_ms = moment_between_ms(run->called_at, now);

	return waited_ms < IMPROVES_MS ||
	       (replay->delay_ms > 0 &&
		   waited_ms + replay->delay_ms <
		       moment_between_ms(run->called_at, run->deadline) / 2);
}

/*
 * True if the promotion is vetoed because the reporting node has not answered
 * the request to refuse the old primary. That node may be the candidate itself:
 * while its server still replays, its keeper answers only after the first
 * attempt to refuse has timed out.
 */
static bool
is_awaited(const struct promotion_facts *facts,
    const struct promotion_verdict *verdict, const struct report *report)
{
	if (verdict->veto == PROMOTION_NOT_REPORTING)
		return report->node == facts->node &&
		       report->replayed.bytes != 0;
	return decide_promotion_awaits(facts, verdict, report->node);
}

/*
 * True if the candidate is a primary already, as after gs_ctl switchover, and
 * this is the old one, which may be restarting. The candidate does not count as
 * refusing, so it needs the old primary's refusal. A veto would make Pacemaker
 * stop it.
 */
static bool
is_owner_needed(const struct database *database,
    const struct promotion_verdict *verdict, const struct report *report)
{
	return observer_sees_primary(database) &&
	       (verdict->veto == PROMOTION_TOO_FEW ||
		   verdict->veto == PROMOTION_OWNER_ONLY) &&
	       verdict->rule->owner.node == report->node &&
	       report->has_database && !report->died;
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

		if (report != NULL &&
		    !(report->refusing && report_has_position(report)) &&
		    !report->building && !report_is_primary(report) &&
		    ((report->running && is_awaited(facts, verdict, report)) ||
			is_owner_needed(database, verdict, report)) &&
		    may_refuse_soon(database, report->node, now))
			return true;
	}
	return false;
}

/*
 * Returns a standby's WAL position for a simulated promotion. A standby that
 * follows closely is assumed to be at the primary's position. Otherwise the
 * small differences between such standbys would change the result all the time.
 *
 * The same applies to a standby that reports more WAL than the primary in the
 * same term. It cannot really be ahead: the primary's last report is just
 * older.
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

/*
 * True if the standby is one of the primary's synchronous standbys in the
 * record. If the primary needs none, this is true for every standby, so that
 * none is ranked lower.
 */
static bool
is_in_rule(const struct database *database, const struct report *report)
{
	const struct rule *rule =
	    record_last_rule(view_last_record(&database->view));
	struct member data = report_data(report);

	return rule != NULL &&
	       (rule->ngroups == 0 || rule_has_data(rule, &data));
}

/*
 * True if this standby lags while another one follows closely. If all lag, the
 * primary is probably lost, and lowered promotion scores would only have to be
 * raised again during the failover.
 */
static bool
is_left_behind(
    const struct peers *peers, const struct report *report, struct moment now)
{
	return !peers_is_near(peers, report, now) &&
	       PEERS_ANY(other, peers, now, peers_is_near(peers, other, now));
}

/*
 * True if the node's server was stopped, or has died as the primary, so that
 * other nodes should be promoted first. The report of another node shows only a
 * death, not a stop.
 */
static bool
holds_back(const struct database *database, const struct report *report)
{
	if (report->node == database->self)
		return database->observer.holds_back &&
		       !database->restart_in_place.is_under_way;
	return report->died && report->reviving == 0 &&
	       report->node == view_last_record(&database->view)->primary.node;
}

static struct candidate
candidate_of(const struct database *database, const struct report *report,
    struct moment now)
{
	const struct peer *peer = peers_get(&database->peers, report->node);
	struct candidate one = reported_candidate(database, report);
	struct location home = primary_location(database);
	unsigned preferences = database_preferences(database, report);

	one.refusing = true;
	if (report_has_position(report))
		one.position = position_of(database, report, now);
	one.replay_ms = peer->replay.delay_ms;
	one.replay_advances = peer->replay.advances;
	one.is_last = promotion_facts_is_last(database, report);
	one.may_acknowledge =
	    !report->cascaded && (preferences & PREFERENCE_NEVER_SYNC) == 0;
	one.needs_build =
	    report->answered && db_detail_needs_build(report->detail);
	one.is_sick = report->sick || report->service.hands_over;
	one.lags = report->db_state == DB_STATE_CATCHUP ||
		   !is_in_rule(database, report) ||
		   is_left_behind(&database->peers, report, now);
	one.holds_back = holds_back(database, report);
	one.distance = report_location_distance(&home, &report->location);
	one.reach = report->reach;
	return one;
}

bool
promotion_facts_is_last(
    const struct database *database, const struct report *report)
{
	return report->survey.delay_ms > 0 || report->survey.is_replay_paused ||
	       port_results_is_worse(&database->peers, report->node,
		   PORT_REPLICATION, keeper_now(database->keeper)) ||
	       report->obstacles.reader[0] != '\0' ||
	       report->trouble.is_spent ||
	       port_results_is_worse(&database->peers, report->node,
		   PORT_CLIENTS, keeper_now(database->keeper)) ||
	       (database_preferences(database, report) &
		   PREFERENCE_PROMOTED_LAST) != 0;
}

/*
 * Within this time after the loss of a primary, Pacemaker has received the
 * standbys' new promotion scores.
 */
#define RECENT_LOSS_MS 10000

void
promotion_facts_simulate(const struct database *database, uint32_t node,
    struct moment now, struct promotion_facts *ret_world)
{
	const struct peers *peers = &database->peers;

	begin_facts(database, node, now, ret_world);
	if (ret_world->record == NULL && view_is_active(&database->view))
		ret_world->record = view_last_record(&database->view);
	if (!lite_is_on(database))
		ret_world->sync_least = database->registration.sync_least;
	ret_world->has_primary = peers_primary(peers, now) != NULL;
	ret_world->is_loss_recent =
	    moment_is_recent(database->had_primary_at, RECENT_LOSS_MS, now);
	PEERS_EACH_REPORTING (report, peers, now) {
		if (!report->has_database || report_is_primary(report) ||
		    (report->node != node && !report_has_position(report)))
			continue;
		ret_world->candidates[ret_world->ncandidates++] =
		    candidate_of(database, report, now);
	}
}

bool
promotion_facts_must_yield(
    const struct database *database, struct moment now, struct why *ret_why)
{
	struct promotion_facts world;

	if (peers_primary(&database->peers, now) != NULL ||
	    database->promotion_run.is_handover)
		return false;
	promotion_facts_simulate(database, database->self, now, &world);
	return decide_takeover_why_yield(
	    &world, peers_names(&database->peers), ret_why);
}
