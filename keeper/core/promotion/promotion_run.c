/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/promotion/promotion_run.h"

#include "keeper/core/promotion/decide_promotion.h"
#include "keeper/core/promotion/promotion_facts.h"
#include "keeper/core/promotion/promotion_status.h"
#include "keeper/core/promotion/region_grant.h"
#include "keeper/core/record/record_update.h"
#include "keeper/core/sync/decide_sync_names.h"
#include "keeper/core/sync/first_commit.h"
#include "keeper/core/sync/lite.h"
#include "keeper/core/sync/syncrep.h"
#include "keeper/core/sync/syncrep_facts.h"
#include "keeper/keeper.h"
#include "keeper/services/database/database_report.h"
#include "keeper/services/database/database_send.h"
#include "keeper/services/database/history_entry.h"
#include "keeper/services/database/history_run.h"
#include "lib/log.h"
#include "lib/text.h"
#include "protocol/messages.h"

/* How long a candidate waits for the answers of all members. */
#define ANSWERS_MS   1000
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

static struct message_call
call_of(const struct database *database)
{
	const struct promotion_run *run = &database->promotion_run;

	return (struct message_call){
		.serial = run->serial,
		.view = run->view,
		.term = run->term != 0 ? run->term : run->call_term,
	};
}

/*
 * True if a handover to the other region must still wait, because the last WAL
 * may not have arrived there yet.
 */
static bool
awaits_other_region(const struct database *database,
    const struct promotion_facts *facts, struct moment now)
{
	static struct record unused;

	return database->promotion_run.is_handover &&
	       !region_grant_offer(database, facts, now, &unused);
}

static void
judge_promotion(struct database *database, struct moment now)
{
	static struct promotion_facts facts;
	struct promotion_verdict verdict;
	struct promotion_run *run = &database->promotion_run;

	promotion_facts_gather(database, now, &facts);
	verdict = decide_promotion(&facts);
	decide_promotion_why(
	    &facts, &verdict, peers_names(&database->peers), &run->why);
	if (promotion_facts_may_improve(database, &facts, &verdict, now))
		return;
	if (verdict.veto == PROMOTION_SAFE &&
	    awaits_other_region(database, &facts, now))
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
	struct message_call call;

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
	call = call_of(database);
	if (!DATABASE_SEND(database, PACKET_REFUSE, &call))
		handle_event(database, PROMOTION_CUT, now);
}

static void
request_update(
    struct database *database, const struct record *next, struct moment now)
{
	if (!record_update_request(database, DATABASE_PROMOTION, next))
		promotion_run_on_effect(database, VIEW_UPDATE_REFUSED, now);
}

static void
record_offer(struct database *database, const struct promotion_facts *facts,
    struct moment now)
{
	static struct record next;

	next = *facts->record;
	if (region_grant_offer(database, facts, now, &next))
		request_update(database, &next, now);
	else
		handle_event(database, PROMOTION_REFUSED, now);
}

static void
propose_grant(struct database *database, struct moment now)
{
	static struct promotion_facts facts;
	static struct record next;
	struct promotion_run *run = &database->promotion_run;
	struct rule rule;

	promotion_facts_gather(database, now, &facts);
	if (facts.record != NULL && run->is_handover) {
		record_offer(database, &facts, now);
		return;
	}
	if (facts.record == NULL ||
	    !syncrep_first_rule(database, now, &rule, &run->why)) {
		handle_event(database, PROMOTION_REFUSED, now);
		return;
	}
	next = *facts.record;
	region_grant_begin(database, facts.is_forced,
	    promotion_facts_term(&facts), now, &next);
	if (!record_grant(&next, &rule, promotion_facts_term(&facts))) {
		why_set(&run->why, "the record has no room for a grant");
		handle_event(database, PROMOTION_REFUSED, now);
		return;
	}
	next.spent = lite_is_on(database) &&
		     (next.spent ||
			 lite_spends(database, facts.record, facts.is_wanted));
	run->known_term = next.term;
	why_set(&run->why, "waiting until every member has the grant");
	request_update(database, &next, now);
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
	    promotion_status_is_guarded(database))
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
raise_term(struct database *database, struct moment now)
{
	struct db_worker_request request = { .operation = DB_WORKER_RAISE_TERM,
		.term = database->promotion_run.term };

	if (observer_sees_primary(database))
		(void)observer_ask(database, &request, RAISE_MS, now);
}

static void
send_over(struct database *database)
{
	struct message_call call = call_of(database);

	(void)DATABASE_SEND(database, PACKET_OVER, &call);
}

static void
start_replication(struct database *database, struct moment now)
{
	struct promotion_run *run = &database->promotion_run;
	bool is_in_place = promotion_cause_is_restart(database, run->from, now);

	if (is_in_place)
		why_set(&run->why,
		    "it was restarted on its node: clients wait until enough standbys have all of its log");
	syncrep_on_primary(database, is_in_place, now);
}

static void
apply_effect(struct database *database, const struct promotion_row *row,
    struct moment now)
{
	switch (row->effect) {
	case PROMOTION_NOTHING:
		send_over(database);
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
		raise_term(database, now);
		break;
	case PROMOTION_VERIFY:
		break;
	case PROMOTION_HAND_ON:
		start_replication(database, now);
		break;
	case PROMOTION_WITHDRAW:
		why_set(&database->promotion_run.why, "%s", row->why);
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
	database->grant = promotion_status_grant(run->step);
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

	switch (effect) {
	case VIEW_ENDS:
	case VIEW_UPDATE_UNKNOWN:
		handle_event(database, PROMOTION_CUT, now);
		break;
	case VIEW_UPDATE_DONE:
		handle_event(database,
		    run->is_handover ? PROMOTION_OFFERED : PROMOTION_RECORDED,
		    now);
		break;
	case VIEW_UPDATE_REFUSED:
		why_set(
		    &run->why, "the record has changed since it was judged");
		handle_event(database, PROMOTION_REFUSED, now);
		break;
	case VIEW_BEGINS:
	case VIEW_CHANGED:
		promotion_run_tick(database, now);
		break;
	case VIEW_WRITE:
	case VIEW_SEND:
	case VIEW_LEAVE:
		break;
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
	if (!promotion_status_is_guarded(database))
		return;
	run->is_asked = false;
	handle_event(database, PROMOTION_ASKED, now);
}

static void
pursue_refusing(struct database *database, struct moment now)
{
	const struct promotion_run *run = &database->promotion_run;

	/*
	 * Wait until Corosync has delivered our request, and until a pending
	 * update of the record is complete; otherwise decide_promotion() would
	 * needlessly veto.
	 */
	if (run->number == 0 || (view_is_active(&database->view) &&
				    view_record(&database->view) == NULL))
		return;
	if ((promotion_facts_all_answered(database, now) ||
		promotion_facts_are_enough(database, now) ||
		moment_between_ms(run->called_at, now) >= ANSWERS_MS) &&
	    promotion_facts_are_fresh(database))
		judge_promotion(database, now);
}

static void
pursue_promoting(struct database *database, struct moment now)
{
	if (observer_sees_primary(database) &&
	    database->observer.seen.state.term == database->promotion_run.term)
		handle_event(database, PROMOTION_IS_PRIMARY, now);
}

static void
pursue_verifying(struct database *database, struct moment now)
{
	/* A single failed query proves nothing, so wait for the next one. */
	if (!observer_sees_primary(database))
		return;
	switch (syncrep_facts_verdict(database)) {
	case SYNC_NAMES_STAY:
		break;
	case SYNC_NAMES_CLOSED:
		handle_event(database, PROMOTION_OUTDATED, now);
		break;
	case SYNC_NAMES_RULE:
		handle_event(database, PROMOTION_NEWEST, now);
		break;
	}
}

/*
 * Ends the withdrawal once the grant can no longer make the server primary: the
 * server is down, or it is a standby and the agent has stopped promoting it.
 */
static void
pursue_withdrawing(struct database *database, struct moment now)
{
	bool is_harmless = database->observer.pid == 0 ||
			   (database->promotion_run.is_given_up &&
			       observer_sees_standby(database));

	if (!is_harmless)
		return;
	handle_event(database, PROMOTION_WITHDRAWN, now);
	start_promotion(database, now);
}

static void
pursue_step(struct database *database, struct moment now)
{
	switch (database->promotion_run.step) {
	case PROMOTION_IDLE:
		start_promotion(database, now);
		if (first_commit_needs_repair(database, now) &&
		    syncrep_rests_on_primary(database))
			first_commit_on_writable(database, now);
		break;
	case PROMOTION_REFUSING:
		pursue_refusing(database, now);
		break;
	case PROMOTION_RECORDING:
		break;
	case PROMOTION_LEASING:
		pursue_leasing(database, now);
		break;
	case PROMOTION_PROMOTING:
		pursue_promoting(database, now);
		break;
	case PROMOTION_VERIFYING:
		pursue_verifying(database, now);
		break;
	case PROMOTION_WITHDRAWING:
		pursue_withdrawing(database, now);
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
