/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/promotion/promotion_run.h"

#include <string.h>
#include <sys/param.h>

#include "keeper/core/promotion/decide_promotion.h"
#include "keeper/core/promotion/promotion_facts.h"
#include "keeper/core/promotion/promotion_status.h"
#include "keeper/core/record/record_update.h"
#include "keeper/core/sync/decide_sync_names.h"
#include "keeper/core/sync/lite.h"
#include "keeper/core/sync/syncrep_facts.h"
#include "keeper/keeper.h"
#include "keeper/services/database/database_report.h"
#include "lib/log.h"
#include "lib/text.h"
#include "protocol/messages.h"

#define RAISE_MS     5000
#define INCUMBENT_MS 30000

static void handle_event(
    struct database *database, enum promotion_event event, struct moment now);

/*
 * Notes that the record's last grant can no longer make this server primary: no
 * promotion is running, and no trigger file is left.
 */
static void
forget_grant(struct database *database)
{
	uint64_t term = view_last_record(&database->view)->term;

	if (database->promotion_run.known_term < term)
		database->promotion_run.known_term = term;
}

/* Sends PACKET_REFUSE or PACKET_OVER for the present attempt. */
static bool
send_call(struct database *database, enum packet_id id)
{
	const struct promotion_run *run = &database->promotion_run;
	struct message_call call = {
		.serial = run->serial,
		.view = run->view,
		.term = run->term != 0 ? run->term : run->call_term,
	};

	return DATABASE_SEND(database, id, &call);
}

/*
 * If this region must begin a new turn (record/region.h) for the grant, records
 * that turn in `next`, the changed copy of the record.
 */
static void
region_grant_begin(const struct database *database, bool is_forced,
    uint64_t term_seen, struct moment now, struct record *next)
{
	struct region_facts region = region_state_facts(database, now);
	struct member heir = database_data(database);
	uint64_t turn = region.other.turn;

	if (decide_region_renews(&region))
		region_lead(
		    next, decide_region_forced_turn(&region, term_seen), &heir);
	if (region.own.stance == REGION_LEADS)
		return;
	/*
	 * If the resource parameter "regions" was removed, the cluster keeps
	 * its turn, the number that orders the regions' periods with the
	 * primary. So it does not displace the other cluster if the two are
	 * paired again.
	 */
	if (!region_state_is_on(database))
		turn = region.own.turn;
	else if (is_forced)
		turn = decide_region_forced_turn(&region, term_seen);
	region_lead(next, turn, &heir);
}

/*
 * Changes `next`, a copy of the record, so that it offers the next turn to the
 * other region, at the end of this node's WAL. Returns false if no offer is
 * allowed yet, for example because that region lacks some of this WAL.
 */
static bool
region_grant_offer(const struct database *database,
    const struct promotion_facts *facts, struct moment now, struct record *next)
{
	struct region_facts region = region_state_facts(database, now);
	struct region offer = { REGION_LEADS };

	for (unsigned i = 0; i < facts->ncandidates; i++)
		if (facts->candidates[i].data.node == database->self &&
		    !facts->candidates[i].is_primary)
			offer = decide_region_offer(
			    &region, &facts->candidates[i].position);
	if (offer.stance == REGION_LEADS ||
	    !region_state_primary_has_stopped(database, now))
		return false;
	offer.leader = database->self;
	region_follow(next, &offer);
	return true;
}

static void
judge_promotion(struct database *database, struct moment now)
{
	static struct promotion_facts facts;
	static struct record unused;
	struct promotion_verdict verdict;
	struct promotion_run *run = &database->promotion_run;

	promotion_facts_gather(database, now, &facts);
	verdict = decide_promotion(&facts);
	decide_promotion_why(
	    &facts, &verdict, peers_names(&database->peers), &run->why);
	if (promotion_facts_may_improve(database, &facts, &verdict, now)) {
		run->nseen_wanted = 0;
		return;
	}
	if (!promotion_facts_are_fresh(database))
		return;
	/* A handover waits until the last WAL has reached the other region. */
	if (verdict.veto == PROMOTION_SAFE && run->is_handover &&
	    !region_grant_offer(database, &facts, now, &unused))
		return;
	/*
	 * Pacemaker may have chosen this node by a promotion score that was
	 * withdrawn since, in favour of a standby with later WAL.
	 */
	if (verdict.veto == PROMOTION_SAFE &&
	    promotion_facts_must_yield(database, now, &run->why))
		verdict.veto = PROMOTION_IS_BEHIND;
	log_info("%s: %s", database->name, run->why.text);
	/*
	 * Determine the cause again: an administrator may have forced the
	 * promotion after the agent's request.
	 */
	if (facts.is_forced)
		promotion_cause_find(database, "", now, run->cause);
	run->is_forced |= facts.is_forced;
	run->was_primary =
	    verdict.veto == PROMOTION_SAFE &&
	    decide_promotion_candidate(&facts, database->self)->is_primary;
	promotion_cause_detail(database, &verdict, now, &run->details);
	handle_event(database,
	    verdict.veto == PROMOTION_SAFE ? PROMOTION_MAY : PROMOTION_VETOED,
	    now);
}

static void
request_refusals(struct database *database, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;
	const struct record *record = view_record(&database->view);

	run->serial++;
	run->number = 0;
	run->nseen_wanted = 0;
	run->view = record->view;
	run->call_term = record->term;
	run->term = 0;
	run->entered_s = 0;
	run->called_at = now;
	run->refused_at = MOMENT_UNSET;
	run->is_given_up = false;
	run->is_writable = false;
	TEXT_COPY(run->from,
	    record->primary.node == 0
		? ""
		: peers_name(&database->peers, record->primary.node));
	why_set(
	    &run->why, "waiting until all databases refuse the old primary");
	if (!send_call(database, PACKET_REFUSE))
		handle_event(database, PROMOTION_CUT, now);
}

/* Adds this node's grant to `next`, a copy of the record, if that is possible.
 */
static bool
add_grant(struct database *database, const struct promotion_facts *facts,
    struct moment now, struct record *next)
{
	struct promotion_run *run = &database->promotion_run;
	uint32_t former = facts->record->primary.node;
	uint64_t term_seen = 0;
	struct rule rule;

	for (unsigned i = 0; i < facts->ncandidates; i++)
		term_seen = MAX(term_seen, facts->candidates[i].position.term);
	if (!syncrep_first_rule(database, now, &rule, &run->why))
		return false;
	region_grant_begin(database, facts->is_forced, term_seen, now, next);
	if (!record_grant(next, &rule, term_seen))
		return why_fail(
		    &run->why, "the record has no room for a grant");
	/* In lite mode, a failover uses up the one that is automatic. */
	next->spent = lite_is_on(database) &&
		      (next->spent || (!facts->is_wanted && former != 0 &&
					  former != database->self));
	run->known_term = next->term;
	why_set(&run->why, "waiting until every member has the grant");
	return true;
}

static void
propose_grant(struct database *database, struct moment now)
{
	static struct promotion_facts facts;
	static struct record next;
	bool is_made = false;

	promotion_facts_gather(database, now, &facts);
	if (facts.record != NULL) {
		next = *facts.record;
		is_made = database->promotion_run.is_handover
			      ? region_grant_offer(database, &facts, now, &next)
			      : add_grant(database, &facts, now, &next);
	}
	if (!is_made)
		handle_event(database, PROMOTION_REFUSED, now);
	else if (!record_update_request(database, DATABASE_PROMOTION, &next))
		promotion_run_on_effect(database, VIEW_UPDATE_REFUSED, now);
}

/*
 * If this promotion may lose commits, enters it in the history before the
 * server is promoted. WAL of the new term wins every later comparison, so the
 * commits can be lost even if the promotion never finishes. Without the entry,
 * the nodes that have those commits would be rebuilt without keeping a copy of
 * their data.
 */
static void
enter_possible_loss(struct database *database, struct moment now)
{
	struct promotion_entry entry;

	history_entry_make(database, now, &entry);
	if (!history_may_have_lost(&entry))
		return;
	database->promotion_run.entered_s = entry.when_s;
	(void)DATABASE_SEND(database, PACKET_PROMOTION, &entry);
	history_run_add(database, &entry, now);
}

/*
 * True if the watchdog is ready for a promotion, or if the server is already
 * primary. Otherwise sets database->promotion_run.why to the reason.
 */
static bool
is_guarded(struct database *database)
{
	struct why why;

	if (observer_sees_primary(database) ||
	    node_watchdog_make_ready(database, &why))
		return true;
	database->promotion_run.why = why;
	return false;
}

/*
 * Waits for the lease and the watchdog. The lease was requested together with
 * the grant, so it is usually held by now.
 */
static void
pursue_leasing(struct database *database, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;

	if (run->entered_s != 0 && !history_run_is_stored(database)) {
		why_set(&run->why, "waiting until the history is on the disk");
		return;
	}
	if (!syncrep_may_take_term(database, run->term)) {
		why_set(&run->why,
		    "waiting until synchronous_standby_names matches no standby");
		return;
	}
	why_set(
	    &run->why, "waiting until a majority has echoed this node's lease");
	if (node_lease_is_held(database->keeper, now) &&
	    node_watchdog_may_serve(database->keeper, now) &&
	    is_guarded(database))
		handle_event(database, PROMOTION_LEASED, now);
}

static void
acquire_lease(struct database *database, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;

	run->term = view_last_record(&database->view)->term;
	run->lsn = database->observer.seen.state.lsn;
	/*
	 * A standby has no waiting commits, and the first grant has no earlier
	 * one to compete with.
	 */
	if (!run->was_primary || run->from[0] == '\0')
		syncrep_waive_term_barrier(database, run->term);
	enter_possible_loss(database, now);
	pursue_leasing(database, now);
}

static void
apply_effect(struct database *database, const struct promotion_row *row,
    struct moment now)
{
	struct promotion_run *run = &database->promotion_run;
	struct db_worker_request request = { .operation = DB_WORKER_RAISE_TERM,
		.term = run->term };
	bool is_in_place;

	switch (row->effect) {
	case PROMOTION_NOTHING:
		(void)send_call(database, PACKET_OVER);
		break;
	case PROMOTION_REFUSE:
		request_refusals(database, now);
		break;
	case PROMOTION_RECORD:
		propose_grant(database, now);
		break;
	case PROMOTION_LEASE:
		acquire_lease(database, now);
		break;
	case PROMOTION_PROMOTE:
		if (observer_sees_primary(database))
			(void)observer_ask(database, &request, RAISE_MS, now);
		break;
	case PROMOTION_VERIFY:
		break;
	case PROMOTION_HAND_ON:
		/*
		 * After a restart in place, clients wait until a standby has
		 * all WAL. A forced promotion does not count as such a restart,
		 * because restored data has no standby until a rebuild has
		 * ended, which may take longer than Pacemaker waits for a
		 * promotion.
		 */
		is_in_place =
		    strcmp(run->from, database->registration.node) == 0 &&
		    !switchover_forces_us(database, now);
		if (is_in_place)
			why_set(&run->why,
			    "it was restarted on its node: clients wait until enough standbys have all of its log");
		syncrep_on_primary(database, is_in_place, now);
		break;
	case PROMOTION_WITHDRAW:
		why_set(&run->why, "%s", row->why);
		break;
	}
}

static void
handle_event(
    struct database *database, enum promotion_event event, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;
	const struct promotion_row *row = promotion_find(run->step, event);

	if (row == NULL)
		return;
	log_info("%s: promotion: %s, so from %s to %s: %s", database->name,
	    promotion_event_text(event), promotion_step_text(row->from),
	    promotion_step_text(row->to),
	    event == PROMOTION_REFUSED ? run->why.text : row->why);
	run->step = row->to;
	if (run->step > PROMOTION_REFUSING)
		database->grant = DATABASE_GRANT_HELD;
	else
		database->grant = run->step == PROMOTION_IDLE
				      ? DATABASE_GRANT_NONE
				      : DATABASE_GRANT_ASKED;
	/*
	 * After a veto or a rejected update, keep run->why: it is more precise
	 * than the table's text.
	 */
	if (row->to == PROMOTION_IDLE && event != PROMOTION_VETOED &&
	    event != PROMOTION_REFUSED)
		why_set(&run->why, "%s", row->why);
	if (event == PROMOTION_VETOED || event == PROMOTION_REFUSED)
		run->refused_at = now;
	apply_effect(database, row, now);
	database_report(database, now);
}

void
promotion_run_ask(struct database *database, const char *cause,
    int64_t deadline_ms, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;

	/*
	 * An agent that requests a new promotion has stopped working on the
	 * previous one.
	 */
	if (run->step == PROMOTION_WITHDRAWING)
		run->is_given_up = true;
	run->deadline = moment_after(now, deadline_ms);
	if (run->step != PROMOTION_IDLE && run->step != PROMOTION_WITHDRAWING)
		return;
	promotion_cause_find(database, cause, now, run->cause);
	run->is_forced = switchover_forces_us(database, now);
	run->is_writable = run->is_handover = false;
	run->asked_at = now;
	run->lost_at = promotion_cause_since(database, now);
	if (run->step == PROMOTION_IDLE &&
	    syncrep_facts_verdict(database) == SYNC_NAMES_RULE) {
		run->term = view_last_record(&database->view)->term;
		why_set(&run->why,
		    "already the recorded primary; checking synchronous_standby_names");
		syncrep_tick(database, now);
		return;
	}
	run->is_asked = true;
	promotion_run_tick(database, now);
}

bool
promotion_run_renew(struct database *database, const char *cause,
    int64_t deadline_ms, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;

	if (run->step != PROMOTION_IDLE || run->is_asked ||
	    database->observer.is_standing_down ||
	    syncrep_facts_verdict(database) != SYNC_NAMES_RULE)
		return false;
	promotion_run_ask(database, cause, deadline_ms, now);
	run->is_asked = true;
	promotion_run_tick(database, now);
	return true;
}

void
promotion_run_hand_over(
    struct database *database, struct moment deadline, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;

	if (run->step != PROMOTION_IDLE || run->is_asked ||
	    view_record(&database->view) == NULL ||
	    !observer_sees_standby(database))
		return;
	run->is_handover = true;
	run->deadline = deadline;
	handle_event(database, PROMOTION_ASKED, now);
}

void
promotion_run_give_up(struct database *database, struct moment now)
{
	forget_grant(database);
	database->promotion_run.is_given_up = true;
	database->promotion_run.is_asked = false;
	handle_event(database, PROMOTION_STOPPED, now);
	promotion_run_tick(database, now);
}

/*
 * If two nodes request their promotion at the same time, the one whose request
 * Corosync delivers first continues. A node that already has a grant gives it
 * up for a later candidate, because that candidate's grant will have a higher
 * term.
 */
void
promotion_run_on_call(struct database *database, uint32_t candidate,
    const struct message_call *call, uint32_t number, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;

	if (candidate == database->self) {
		if (call->serial == run->serial)
			run->number = number;
	} else if (run->step == PROMOTION_REFUSING && run->number == 0) {
		why_set(&run->why, "%s requested its promotion first",
		    peers_name(&database->peers, candidate));
		handle_event(database, PROMOTION_STOPPED, now);
	} else if (run->step > PROMOTION_RECORDING) {
		handle_event(database, PROMOTION_STOPPED, now);
	}
	promotion_run_tick(database, now);
}

/*
 * Another node got a grant but did not become primary. The record now names
 * that node, with a higher term, so the standbys keep refusing the primary that
 * still runs here. Request a new grant for this primary.
 */
void
promotion_run_on_over(struct database *database, uint32_t candidate,
    const struct message_call *call, struct moment now)
{
	const struct record *record = view_record(&database->view);

	if (record == NULL || candidate == database->self ||
	    record->primary.node != candidate || record->term != call->term ||
	    !observer_sees_primary(database))
		return;
	promotion_run_ask(database,
	    "another node's promotion failed, and the primary continues",
	    INCUMBENT_MS, now);
}

void
promotion_run_on_effect(
    struct database *database, enum view_effect effect, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;

	if (effect == VIEW_ENDS || effect == VIEW_UPDATE_UNKNOWN) {
		handle_event(database, PROMOTION_CUT, now);
	} else if (effect == VIEW_UPDATE_DONE) {
		handle_event(database,
		    run->is_handover ? PROMOTION_OFFERED : PROMOTION_RECORDED,
		    now);
	} else if (effect == VIEW_UPDATE_REFUSED) {
		why_set(
		    &run->why, "the record has changed since it was judged");
		handle_event(database, PROMOTION_REFUSED, now);
	} else {
		promotion_run_tick(database, now);
	}
}

void
promotion_run_on_monitor(struct database *database)
{
	if (observer_sees_standby(database) &&
	    database->observer.seen.state.db_state != DB_STATE_PROMOTING)
		forget_grant(database);
}

void
promotion_run_on_down(struct database *database, struct moment now)
{
	forget_grant(database);
	database->promotion_run.is_writable = false;
	if (database->promotion_run.step != PROMOTION_REFUSING)
		handle_event(database, PROMOTION_STOPPED, now);
	promotion_run_tick(database, now);
}

static void
start_promotion(struct database *database, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;

	if (!run->is_asked)
		return;
	if (moment_left_ms(run->deadline, now) == 0) {
		run->is_asked = false;
		run->serial++;
		return;
	}
	if (view_record(&database->view) == NULL) {
		why_set(&run->why, "%s", view_why_no_record(&database->view));
		return;
	}
	/*
	 * The agent has found the server, but the keeper needs its own answer
	 * from it.
	 */
	if (!observer_sees(database)) {
		why_set(&run->why, "the keeper does not see its database yet");
		return;
	}
	if (!is_guarded(database))
		return;
	run->is_asked = false;
	handle_event(database, PROMOTION_ASKED, now);
}

static void
pursue_step(struct database *database, struct moment now)
{
	const struct promotion_run *run = &database->promotion_run;
	enum sync_names_verdict names;

	switch (run->step) {
	case PROMOTION_IDLE:
		start_promotion(database, now);
		if (first_commit_needs_repair(database, now) &&
		    syncrep_rests_on_primary(database))
			first_commit_on_writable(database, now);
		break;
	case PROMOTION_REFUSING:
		/*
		 * Wait until Corosync has delivered our request, and until a
		 * pending update of the record is complete; otherwise
		 * decide_promotion() would needlessly veto.
		 */
		if (run->number != 0 &&
		    (!view_is_active(&database->view) ||
			view_record(&database->view) != NULL) &&
		    promotion_facts_are_ready(database, now))
			judge_promotion(database, now);
		break;
	case PROMOTION_RECORDING:
		break;
	case PROMOTION_LEASING:
		pursue_leasing(database, now);
		break;
	case PROMOTION_PROMOTING:
		if (observer_sees_primary(database) &&
		    database->observer.seen.state.term == run->term)
			handle_event(database, PROMOTION_IS_PRIMARY, now);
		break;
	case PROMOTION_VERIFYING:
		names = syncrep_facts_verdict(database);
		/* A single failed query proves nothing, so wait for the next.
		 */
		if (observer_sees_primary(database) && names != SYNC_NAMES_STAY)
			handle_event(database,
			    names == SYNC_NAMES_RULE ? PROMOTION_NEWEST
						     : PROMOTION_OUTDATED,
			    now);
		break;
	case PROMOTION_WITHDRAWING:
		/* The grant is void once the server is down, or is a standby
		 * that the agent has stopped promoting. */
		if (database->observer.pid == 0 ||
		    (run->is_given_up && observer_sees_standby(database))) {
			handle_event(database, PROMOTION_WITHDRAWN, now);
			start_promotion(database, now);
		}
		break;
	}
}

void
promotion_run_tick(struct database *database, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;

	/*
	 * No server runs, so no earlier grant can take effect: the agent
	 * removes trigger files such as "failover" before it starts a server.
	 */
	if (database->observer.is_found && database->observer.pid == 0)
		forget_grant(database);
	if (run->step != PROMOTION_IDLE && run->step != PROMOTION_WITHDRAWING &&
	    moment_left_ms(run->deadline, now) == 0)
		handle_event(database, PROMOTION_STOPPED, now);
	pursue_step(database, now);
}
