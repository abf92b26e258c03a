/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/region/region_run.h"

#include <string.h>

#include "keeper/core/promotion/decide_promotion.h"
#include "keeper/core/promotion/promotion_facts.h"
#include "keeper/core/record/record_update.h"
#include "keeper/database.h"
#include "lib/log.h"

/*
 * The leader, the node that streams from the other region, is replaced when it
 * has been down for this long.
 */
#define LEADER_MS 2000
/*
 * While the leader's node still reports its database, the leader is replaced
 * only after this longer time, because a server starts some seconds after its
 * rebuild.
 */
#define STARTING_MS 15000
/*
 * When the other region has not served for this long, this region chooses anew
 * which node streams from there (its leader), so that it is the best node for a
 * takeover.
 */
#define UNSERVED_MS 5000
#define SWITCH_MS   60000
/* A planned switch is given up if it has not finished this long after the
 * primary has stopped. */
#define STOPPED_MS 8000
/* A planned switch waits at most this long for the other region's cascaded
 * standbys to stream directly from the primary. */
#define READY_MS 10000
/* A planned switch is given up if the primary has not removed its score within
 * this time. */
#define WAITING_MS 25000
#define AGAIN_MS   200
#define HURRY_MS   20000
/*
 * The deadline of renew_turn()'s request to move the primary to a later term,
 * and the least time between two such requests.
 */
#define RENEW_MS 30000
/*
 * A planned switch is refused if the other region lags by more than this,
 * because clients would wait until that WAL is sent.
 */
#define SWITCH_LAG_BYTES (INT64_C(64) * 1024 * 1024)

#define SHARED_NAME                                                            \
	"a node has the same application_name as one in the other region: see gaussha check"

static void
record_region(struct database *database, const struct region *region)
{
	static struct record next;

	next = *view_record(&database->view);
	region_follow(&next, region);
	(void)record_update_request(database, DATABASE_PEOPLE, &next);
}

/*
 * Sets is_confirmed if this region is known to have the right to write: it has
 * a primary, the other region confirms it, or this keeper saw the region get
 * that right (its turn begin). A turn that is first seen after the keepers'
 * membership has changed proves nothing, because it may be over.
 */
static void
confirm_lead(struct database *database, const struct record *record,
    const struct region_facts *facts, struct moment now)
{
	struct region_state *state = &database->region;
	bool has_begun =
	    state->view == record->view && facts->own.turn > state->last.turn;
	bool is_confirmed_by_member = PEERS_ANY(report, &database->peers, now,
	    report->node != database->self &&
		(report->region & REPORT_REGION_CONFIRMED) != 0);

	state->is_confirmed = facts->own.stance == REGION_LEADS &&
			      !decide_region_doubts(facts) &&
			      (state->is_confirmed || has_begun ||
				  decide_region_confirms(facts) ||
				  region_state_head(database, now) != NULL ||
				  is_confirmed_by_member);
}

static void
note_change(
    struct database *database, const struct record *record, struct moment now)
{
	struct region_state *state = &database->region;
	struct region own = region_of(record);

	if (region_state_is_on(database) &&
	    (own.stance != state->last.stance || own.turn != state->last.turn))
		log_warning("%s: this region %s%s, in turn %llu",
		    database->name, own.stance == REGION_HELD ? "was " : "",
		    region_stance_text(own.stance),
		    (unsigned long long)own.turn);
	if (own.leader != 0 && own.leader != state->last.leader) {
		log_info("%s: %s is the leader of this region", database->name,
		    peers_name(&database->peers, own.leader));
		state->led_at = now;
	}
	if ((own.stance == REGION_LEADS) !=
	    (state->last.stance == REGION_LEADS))
		memset(&state->lag, 0, sizeof(state->lag));
	/* This region has newly stopped leading or changed its way of
	 * following. Drop any pending request for a promotion, which would now
	 * act as a takeover from the other region. */
	if (own.stance != REGION_LEADS && own.stance != state->last.stance) {
		switchover_drop(database);
		state->leaving_until = MOMENT_UNSET;
	}
	state->last = own;
	state->view = record->view;
}

/*
 * openGauss demands a rebuild of a cascaded standby that has more WAL than its
 * leader. While the other region has no primary, the leader cannot catch up,
 * and that standby may be the only node with the last commits.
 */
static bool
may_be_ahead(const struct region_facts *facts, const struct report *report)
{
	return !decide_region_other_serves(facts) &&
	       facts->own.stance != REGION_RETURNS &&
	       report->role == ROLE_CASCADE_STANDBY &&
	       report->detail == DETAIL_WAL_SEGMENT_REMOVED &&
	       !report->building &&
	       !decide_defect_prevents_start(report->defect.kind);
}

/*
 * True if the other region's primary would take this node's acknowledgements
 * for those of its own standby with the same application_name.
 */
static bool
is_namesake(const struct database *database, const struct report *report,
    struct moment now)
{
	const struct region_facts facts = region_state_facts(database, now);

	return decide_region_other_serves(&facts) &&
	       region_notice_names(
		   &database->region.other, report->application_name);
}

static uint32_t
choose_leader(
    const struct database *database, uint32_t leader, struct moment now)
{
	const struct peers *peers = &database->peers;
	const struct region_facts facts = region_state_facts(database, now);
	const struct position offer = { facts.other.offer_term,
		facts.other.offer_lsn };
	struct region_node nodes[PARTITION_NODES_MAX];
	unsigned n = 0;

	PEERS_EACH_REPORTING (report, peers, now) {
		const struct position position = { report->term, report->lsn };

		if (!report->running || !report->answered ||
		    is_namesake(database, report, now) ||
		    (report->cascaded &&
			(report->region & REPORT_REGION_CASCADE) == 0))
			continue;
		nodes[n++] = (struct region_node){ report->node,
			report_must_be_built(report),
			may_be_ahead(&facts, report),
			decide_region_gate(&facts) == REGION_GATE_OFFERED &&
			    decide_region_has(&position, &offer),
			promotion_facts_is_last(database, report) ||
			    decide_defect_harms_clients(report->defect.kind) ||
			    (report->preferences & PREFERENCE_NEVER_PROMOTED) !=
				0,
			position };
	}
	return decide_region_leader(nodes, n, leader);
}

/*
 * Returns true if this region keeps its leader, the node that streams from the
 * other region. While the other region serves, even a leader that is being
 * rebuilt is kept, because this region's other nodes are copied from it.
 */
static bool
leader_stays(const struct database *database, const struct region *own,
    struct moment now)
{
	const struct report *report =
	    peers_find(&database->peers, own->leader, now);
	const struct region_state *state = &database->region;

	if (report == NULL || !report->has_database)
		return own->leader != 0 &&
		       moment_between_ms(state->led_at, now) < LEADER_MS;
	if (moment_between_ms(state->led_at, now) >= STARTING_MS ||
	    is_namesake(database, report, now))
		return false;
	if (moment_between_ms(state->served_at, now) < UNSERVED_MS ||
	    database->switchover.node != 0 || region_state_is_busy(database))
		return true;
	/*
	 * Keep a leader that still streams, because the nodes' WAL positions
	 * can be compared only while they do not change.
	 */
	return !report->building && (report->receiving || !report->answered);
}

static uint32_t
find_leader(
    struct database *database, const struct region *own, struct moment now)
{
	const struct report *report =
	    peers_find(&database->peers, own->leader, now);
	uint32_t next;

	if (report != NULL &&
	    (report->building || (report->running && report->answered)))
		database->region.led_at = now;
	if (leader_stays(database, own, now))
		return own->leader;
	next = choose_leader(database, own->leader, now);
	return next != 0 ? next : own->leader;
}

/*
 * Returns true if all nodes that are online stream, and have WAL of the other
 * region's present term. A node that joins later detects from its older term
 * that it must keep a copy of its data before its rebuild.
 */
static bool
has_returned(const struct database *database, struct moment now)
{
	uint64_t term = database->region.other.position.term;
	unsigned nreporting = 0;

	if (region_state_head(database, now) == NULL || term == 0)
		return false;
	PEERS_EACH_REPORTING (report, &database->peers, now) {
		if (report->has_database && report->term != term)
			return false;
		nreporting += report->has_database;
	}
	return region_state_count_streaming(database, now) >= nreporting &&
	       peers_all_reporting(&database->peers, now);
}

/*
 * Updates in the record whether this region leads or follows, in which turn,
 * and which of its nodes streams from the other region. Every keeper may
 * propose the update; only the first proposal is accepted.
 */
static void
update_record(struct database *database, struct moment now)
{
	struct region_facts facts = region_state_facts(database, now);
	struct region next = decide_region_next(&facts);
	uint32_t substitute;

	if (decide_region_other_serves(&facts) || next.stance == REGION_LEADS)
		database->region.served_at = now;
	if (next.stance == REGION_LEADS)
		return;
	next.leader = find_leader(database, &next, now);
	substitute = decide_region_reserve(&database->peers, next.leader, now)
			 .substitute;
	if (substitute != 0 && next.stance != REGION_HELD &&
	    decide_region_other_serves(&facts))
		next.leader = substitute;
	if (next.stance == REGION_RETURNS && has_returned(database, now))
		next.stance = REGION_FOLLOWS;
	if (database->grant == DATABASE_GRANT_NONE &&
	    (next.stance != facts.own.stance || next.turn != facts.own.turn ||
		next.leader != facts.own.leader ||
		next.offer_lsn.bytes != facts.own.offer_lsn.bytes))
		record_region(database, &next);
}

/*
 * If both regions have taken over, moves this region's primary to a later turn,
 * that is, a higher range of terms. The primary needs the keepers' permission
 * for that, as for any new term.
 */
static void
renew_turn(struct database *database, const struct region_facts *facts,
    struct moment now)
{
	struct region_state *state = &database->region;

	if (!decide_region_renews(facts) || !observer_sees_primary(database) ||
	    view_last_record(&database->view)->paused ||
	    moment_is_recent(state->renewed_at, RENEW_MS, now) ||
	    !promotion_run_renew(database,
		"the other region had taken over too, and the primary continues in a later turn",
		RENEW_MS, now))
		return;
	state->renewed_at = now;
}

/*
 * Returns true if all standbys have removed their scores. Otherwise Pacemaker
 * would promote one when the primary removes its own.
 */
static bool
have_standbys_given_way(const struct database *database, struct moment now)
{
	return !PEERS_ANY(report, &database->peers, now,
	    report->has_database && report->node != database->self &&
		(report->region & REPORT_REGION_GIVES_WAY) == 0);
}

/* Returns the first node that could be promoted without a loss, or 0. */
static uint32_t
find_prover(const struct database *database, struct moment now)
{
	static struct promotion_facts world;

	promotion_facts_simulate(database, 0, now, &world);
	for (unsigned i = 0; i < world.ncandidates; i++) {
		world.node = world.candidates[i].data.node;
		if (decide_promotion(&world).veto == PROMOTION_SAFE)
			return world.node;
	}
	return 0;
}

/* Cancels the planned switch on all keepers. Otherwise the other nodes would
 * stay without promotion scores. */
static void
give_up_switch(struct database *database, const char *reason)
{
	struct switchover_message message = { .node = REGION_NODE,
		.for_ms = 0 };

	log_warning("%s: the switch is given up: %s", database->name, reason);
	database->region.leaving_until = MOMENT_UNSET;
	(void)DATABASE_SEND(database, PACKET_SWITCHOVER, &message);
}

static void
advance_switch(
    struct database *database, const struct record *record, struct moment now)
{
	const struct peer *old =
	    peers_get(&database->peers, record->primary.node);
	bool has_stopped = region_state_primary_has_stopped(database, now);
	struct region_facts facts = region_state_facts(database, now);
	struct region_state *state = &database->region;
	int64_t lasted_ms =
	    SWITCH_MS - moment_left_ms(state->leaving_until, now);
	const char *veto = decide_region_switch(&facts);

	state->hurry_until = moment_after(now, HURRY_MS);
	state->has_given_way |=
	    veto == NULL && (state->other.is_ready || lasted_ms > READY_MS) &&
	    have_standbys_given_way(database, now);
	if (!moment_is_set(state->stopped_at) &&
	    (has_stopped || !facts.has_primary))
		state->stopped_at = now;
	/*
	 * Give up if the primary's keeper is gone: that primary may still
	 * acknowledge commits until a failover has fenced it.
	 */
	if (old == NULL || !old->is_member) {
		give_up_switch(database, "the primary's keeper is gone");
	} else if (moment_is_set(state->stopped_at)
		       ? moment_between_ms(state->stopped_at, now) >= STOPPED_MS
		       : facts.has_primary && !facts.is_reporting) {
		give_up_switch(database,
		    "the other region does not answer, or lacks commits");
	} else if (!moment_is_set(state->stopped_at) &&
		   lasted_ms >= WAITING_MS &&
		   (old->report.region & REPORT_REGION_GIVES_WAY) == 0) {
		give_up_switch(database,
		    veto != NULL ? veto : "the primary does not give way");
	} else if (has_stopped && !facts.has_primary &&
		   moment_between_ms(state->tried_at, now) >= AGAIN_MS &&
		   find_prover(database, now) == database->self) {
		state->tried_at = now;
		promotion_run_hand_over(
		    database, moment_after(state->stopped_at, STOPPED_MS), now);
	}
}

static void
end_fast_polling(struct database *database, const struct region_facts *facts,
    struct moment now)
{
	struct region_state *state = &database->region;
	bool other_serves = facts->other.stance == REGION_LEADS &&
			    facts->has_head && !state->other.is_leaving;

	if (moment_left_ms(state->hurry_until, now) == 0 ||
	    (!region_state_is_leaving(database, now) &&
		(facts->has_primary || other_serves)))
		state->hurry_until = MOMENT_UNSET;
}

static void
measure_lag(struct database *database, struct moment now)
{
	const struct report *head = region_state_head(database, now);
	struct position position;

	if (head == NULL)
		return;
	position = (struct position){ head->term, head->lsn };
	if (region_state_leads(database))
		region_lag_on_primary(&database->region.lag, &position,
		    peers_get(&database->peers, head->node)->received_at);
	else if (region_state_own(database).stance == REGION_FOLLOWS)
		region_lag_on_leader(&database->region.lag, &position);
}

void
region_run_tick(struct database *database, struct moment now)
{
	const struct record *record = view_record(&database->view);
	struct region_facts facts = region_state_facts(database, now);
	struct region_state *state = &database->region;

	if (!moment_is_recent(state->active_at, REGION_AWAY_MS, now)) {
		state->is_confirmed = facts.is_since_return = false;
		state->back_at = state->primary_at = now;
	}
	if (facts.has_primary || facts.own.turn != state->last.turn) {
		state->primary_at = now;
		facts.is_stalled = false;
	}
	if (decide_region_offered_turn(&facts) != 0)
		state->offered_turn = decide_region_offered_turn(&facts);
	state->is_taking_over = facts.own.stance != REGION_LEADS &&
				database->switchover.node != 0 &&
				database->switchover.is_forced;
	end_fast_polling(database, &facts, now);
	if (record == NULL)
		return;
	if (PEERS_ANY(report, &database->peers, now, report->running)) {
		state->active_at = now;
		confirm_lead(database, record, &facts, now);
	}
	note_change(database, record, now);
	if (!region_state_is_on(database) || !database->is_registered)
		return;
	measure_lag(database, now);
	if (region_state_is_leaving(database, now))
		advance_switch(database, record, now);
	if (view_record(&database->view) != NULL)
		update_record(database, now);
	renew_turn(database, &facts, now);
}

void
region_run_on_switch(
    struct database *database, int64_t for_ms, struct moment now)
{
	struct region_state *state = &database->region;

	if (for_ms == 0 && region_state_is_leaving(database, now)) {
		log_info("%s: another keeper has given up the switch",
		    database->name);
		state->leaving_until = MOMENT_UNSET;
	}
	if (for_ms == 0 || region_state_is_leaving(database, now))
		return;
	state->leaving_until = moment_after(now, for_ms);
	state->stopped_at = MOMENT_UNSET;
	state->has_given_way = false;
	log_info("%s: the other region was asked for as the one that leads",
	    database->name);
}

bool
region_run_bars(const struct database *database, struct moment now)
{
	const struct promotion_run *run = &database->promotion_run;

	if (run->is_handover && run->step != PROMOTION_IDLE)
		return true;
	if (!region_state_leads(database))
		return database->observer.was_primary;
	return region_state_is_leaving(database, now) &&
	       database->grant == DATABASE_GRANT_NONE &&
	       (!database->observer.was_primary ||
		   database->region.has_given_way);
}

/* The administrator's commands. */

static const char *
common_veto(const struct database *database, struct moment now)
{
	const struct peers *peers = &database->peers;

	if (!region_state_is_on(database))
		return "the resource has no parameter regions";
	if (view_record(&database->view) == NULL)
		return view_why_no_record(&database->view);
	if (view_record(&database->view)->paused)
		return "promotions are paused";
	if (database->region.side < 0)
		return "this node does not know its region: see gaussha status";
	PEERS_EACH_REPORTING (report, peers, now)
		if (report->has_database && report->region == 0)
			return "a node does not have the parameter regions yet";
	return NULL;
}

static const char *
begin_switch(struct database *database, struct moment now)
{
	struct switchover_message message = { .node = REGION_NODE,
		.for_ms = SWITCH_MS };
	struct region_facts facts = region_state_facts(database, now);
	const char *veto = decide_region_switch(&facts);

	if (veto != NULL)
		return veto;
	/* During a switch, all nodes of the other region stream from here. */
	if (region_state_namesake(database, now) != NULL)
		return SHARED_NAME;
	if (database->switchover.node != 0)
		return "a switchover is under way";
	if (region_lag_bytes(&database->region.lag) > SWITCH_LAG_BYTES)
		return "the other region is too far behind";
	return DATABASE_SEND(database, PACKET_SWITCHOVER, &message)
		   ? NULL
		   : "cannot notify the other keepers: corosync is not running";
}

static const char *
begin_following(struct database *database, bool only_asks, struct moment now)
{
	struct region_facts facts = region_state_facts(database, now);
	struct region next = { .stance = REGION_RETURNS,
		.turn = facts.other.turn,
		.leader = facts.own.leader };
	const char *veto = decide_region_follow(&facts);

	if (facts.own.stance != REGION_RETURNS &&
	    !decide_region_trust_follows(database, now) &&
	    (veto == NULL ||
		database->region.trust.key.state != REGION_KEY_GOOD))
		return "the notices between the regions are not signed: give every node of both the same " REGION_KEY_FILE
		       ", see gaussha check";
	if (veto != NULL)
		return veto;
	if (region_state_namesake(database, now) != NULL)
		return SHARED_NAME;
	if (!only_asks && facts.own.stance != REGION_RETURNS)
		record_region(database, &next);
	return NULL;
}

/*
 * Handles gaussha region takeover. If this region already has the right to
 * write, it only moves to a higher range of terms (a new turn); the usual
 * promotion then chooses the node.
 */
static bool
take_over(struct database *database, const struct request *request,
    struct moment now, struct why *why)
{
	const struct report *leader = region_state_head(database, now);
	struct region_facts facts = region_state_facts(database, now);
	const char *veto = decide_region_takeover(&facts);
	struct request forced = { .kind = REQUEST_FORCE,
		.switchover.cause = request->region.cause };
	static struct record next;

	if (veto == NULL && facts.own.stance != REGION_LEADS &&
	    (leader == NULL || leader->role != ROLE_STANDBY ||
		report_must_be_built(leader)))
		veto =
		    "this region has no leader that runs as a standby with usable data";
	why_set(why, "%s", veto == NULL ? "" : veto);
	if (veto != NULL || request->region.only_asks)
		return veto == NULL;
	if (facts.own.stance == REGION_LEADS) {
		next = *view_record(&database->view);
		region_lead(&next, decide_region_forced_turn(&facts, 0), NULL);
		(void)record_update_request(database, DATABASE_PEOPLE, &next);
		return true;
	}
	forced.switchover.node = leader->name;
	return switchover_request(database, &forced, now, why) == ANSWER_DONE;
}

bool
region_run_request(struct database *database, const struct request *request,
    struct moment now, struct why *why)
{
	const char *veto = common_veto(database, now);

	if (veto != NULL)
		return why_fail(why, "%s", veto);
	if (request->region.action == REQUEST_REGION_TAKEOVER)
		return take_over(database, request, now, why);
	if (request->region.action == REQUEST_REGION_SWITCH)
		veto = begin_switch(database, now);
	else if (request->region.action == REQUEST_REGION_FOLLOW)
		veto =
		    begin_following(database, request->region.only_asks, now);
	else
		veto = "the keeper does not know this request";
	why_set(why, "%s", veto == NULL ? "" : veto);
	return veto == NULL;
}
