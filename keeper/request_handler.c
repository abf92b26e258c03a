/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/request_handler.h"

#include <stdio.h>
#include <string.h>

#include "gauss/files/primary_settings.h"
#include "keeper/api/registry.h"
#include "keeper/api/request.h"
#include "keeper/daemon.h"
#include "keeper/database.h"
#include "keeper/databases.h"
#include "keeper/lease/address_conflict.h"
#include "keeper/lease/addresses.h"
#include "keeper/lease/fence.h"
#include "keeper/lease/node_lease.h"
#include "keeper/observer.h"
#include "keeper/pacemaker/node_attributes.h"
#include "keeper/promotion/checkpoint_run.h"
#include "keeper/promotion/double_primary.h"
#include "keeper/promotion/drain_run.h"
#include "keeper/promotion/promotion_status.h"
#include "keeper/promotion/switchover.h"
#include "keeper/record/pause.h"
#include "keeper/region/region_run.h"
#include "keeper/region/region_state.h"
#include "keeper/region/region_upstream.h"
#include "keeper/remote_runner.h"
#include "keeper/replication/decide_build.h"
#include "keeper/replication/lite.h"
#include "keeper/replication/own_data.h"
#include "keeper/replication/peer_entries.h"
#include "keeper/replication/settings_exchange.h"
#include "keeper/replication/standby_task.h"
#include "keeper/replication/syncrep.h"
#include "keeper/replication/syncrep_facts.h"
#include "keeper/replication/upstream.h"
#include "keeper/status/status_json.h"
#include "keeper/status/warnings.h"
#include "lib/log.h"
#include "lib/why.h"

#define SHORT_MS 3000

/* Counts the primaries, and finds the one with the highest term. If two have
 * that term, the name stays empty, because it is not known which is the right
 * one. */
static void
find_primaries(const struct database *database, struct moment now,
    struct answer_surroundings *around)
{
	const struct peers *peers = &database->peers;

	PEERS_EACH_REPORTING (report, peers, now) {
		if (!report->running || report->role != ROLE_PRIMARY)
			continue;
		around->nprimaries++;
		if (report->term == around->primary_term) {
			around->primary[0] = '\0';
		} else if (report->term > around->primary_term) {
			around->primary_term = report->term;
			snprintf(around->primary, sizeof(around->primary), "%s",
			    report->name);
		}
	}
}

/*
 * Returns true if this standby's WAL has a term that this cluster never
 * granted. That happens if `gaussha survive` was run on both sides of a broken
 * network, so that each side had a primary, and the nodes were joined again
 * later.
 */
static bool
is_foreign(const struct database *database, const struct report *primary)
{
	const struct record *record = view_record(&database->view);
	const struct observer *observer = &database->observer;
	struct member data;

	if (record == NULL || primary == NULL || !observer_sees(database) ||
	    observer->seen.state.role != ROLE_STANDBY)
		return false;
	data = report_data(primary);
	return record_is_primary(record, &data) &&
	       observer->seen.state.term > record->term &&
	       observer->seen.state.term > primary->term;
}

/* Gathers what an agent learns when it registers the database: facts that it
 * cannot observe on its node. */
static void
fill_surroundings(const struct database *database, struct moment now,
    struct answer_surroundings *ret_around)
{
	const struct report *primary = peers_primary(&database->peers, now);
	struct build_facts build = {
		.record = view_record(&database->view),
		.data = database_data(database),
		.refusal = upstream_verdict(database),
	};

	memset(ret_around, 0, sizeof(*ret_around));
	find_primaries(database, now, ret_around);
	ret_around->death_is_reported =
	    node_attributes_is_death_reported(database, now);
	ret_around->fork_lsn =
	    double_primary_fork(database, database->observer.seen.state.term);
	if (primary != NULL)
		build.source = report_data(primary);
	ret_around->may_build = decide_build(
	    &build, peers_names(&database->peers), &ret_around->build_veto);
	if (ret_around->may_build && primary != NULL &&
	    peer_entries_awaits(database, primary->node, now)) {
		ret_around->may_build = false;
		why_set(&ret_around->build_veto,
		    "it and the primary do not have each other in replconninfo yet");
	}
	ret_around->is_foreign = is_foreign(database, primary);
	own_data_fill_answer(database, now, ret_around);
	region_upstream_fill_answer(database, build.refusal, now, ret_around);
	standby_task_fill_answer(database, ret_around);
}

/* Returns true if commits have waited for standbys for SHORT_MS. Standbys need
 * a moment to find a new primary. */
static bool
waits_for_long(const struct database *database, struct moment now)
{
	return moment_between_ms(database->syncrep.short_since, now) >=
	       SHORT_MS;
}

/* Returns true if this primary has had no valid grant for SHORT_MS. A primary
 * that ran before GaussHA managed it gets a grant sooner. */
static bool
is_stray(const struct database *database, struct moment now)
{
	struct member data = database_data(database);

	return !record_is_primary(view_last_record(&database->view), &data) &&
	       moment_between_ms(database->syncrep.stray_since, now) >=
		   SHORT_MS;
}

static bool
complain_of_stranger(
    const struct database *database, struct moment now, struct why *ret_why)
{
	const struct peers *peers = &database->peers;

	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct peer *peer = &peers->peer[i];
		const char *address =
		    syncrep_duplicate_address(database, peer->node, now);

		if (address == NULL)
			continue;
		why_set(ret_why,
		    "a server at %s streams as \"%s\", and is not the "
		    "standby of %s that has this name: it is not counted",
		    address[0] == '\0' ? "an unknown address" : address,
		    peer->report.application_name, peer->report.name);
		return true;
	}
	return false;
}

static void
find_complaint(
    const struct database *database, struct moment now, struct why *ret_why)
{
	const struct rule_group *group;
	unsigned streaming;

	if (database->callbacks->watchdog_state(database, ret_why) ==
		WATCHDOG_MISSING &&
	    observer_sees_primary(database)) {
		why_prefix(
		    ret_why, "nothing resets this node if its keeper hangs");
		return;
	}
	why_set(ret_why, "%s", "");
	lite_complaint(database, ret_why);
	if (!database->registration.full || !observer_sees_primary(database))
		return;
	if (is_stray(database, now))
		why_set(ret_why, "it runs as a primary that the keepers did "
				 "not allow, and acknowledges nothing");
	else if (database->out_of_reach_since.ms != 0)
		why_set(ret_why,
		    "it reaches %u of %u gateways, a standby "
		    "reaches more",
		    database->own.reach.nanswering,
		    database->own.reach.ngateways);
	if (ret_why->text[0] != '\0' ||
	    complain_of_stranger(database, now, ret_why) ||
	    !waits_for_long(database, now))
		return;
	group = syncrep_facts_shortage(database, &streaming);
	if (group != NULL)
		why_set(ret_why,
		    "commits wait: %u of %u synchronous standbys must "
		    "acknowledge them, and %u stream",
		    group->k, group->nmembers, streaming);
}

void
request_handler_complaint(
    const struct database *database, struct moment now, struct why *ret_why)
{
	find_complaint(database, now, ret_why);
	if (ret_why->text[0] == '\0')
		warnings_of_disk(database, ret_why);
}

#define DEADLINE_MAX_MS 600000
/* How long a promotion waits until Pacemaker has its new score. Not longer,
 * because the attribute manager may be down. */
#define OUTBID_MS 3000
/* Agents get the state of the server only if it was observed within this time.
 * It is observed twice a second. */
#define FRESH_MS 1000

static void
refuse(struct answer *answer, const char *sentence)
{
	answer->kind = ANSWER_REFUSED;
	why_set(&answer->why, "%s", sentence);
}

/* Returns true if the database is new or has changed. Each monitor registers it
 * again, and that is not logged. */
static bool
is_new_registration(const struct database *database,
    const struct request_registration *registration)
{
	return !database->is_registered ||
	       strcmp(database->registration.datadir, registration->datadir) !=
		   0 ||
	       strcmp(database->registration.gausshome,
		   registration->gausshome) != 0 ||
	       database->registration.port != registration->port ||
	       strcmp(database->registration.node, registration->node) != 0;
}

static void
register_database(struct database *database, const struct request *request,
    struct answer *answer, struct moment now)
{
	bool is_same = !is_new_registration(database, &request->registration);
	bool is_elsewhere = strcmp(database->registration.metadatabase,
				request->registration.metadatabase) != 0;
	bool is_guarded_anew = strcmp(database->registration.watchdog,
				   request->registration.watchdog) != 0;
	bool is_opened_anew =
	    database->registration.local_access !=
		request->registration.local_access ||
	    strcmp(database->registration.regions,
		request->registration.regions) != 0 ||
	    strcmp(database->registration.replication_access,
		request->registration.replication_access) != 0;
	struct why why = { "" };

	if (!is_same)
		log_info("%s: an agent has registered the database in %s",
		    database->name, request->registration.datadir);
	if (!database->is_registered) {
		node_attributes_begin(database);
		syncrep_begin(database, now);
	}
	start_retry_on_registration(database, request, now);
	database->registration = request->registration;
	database->is_registered = true;
	database->ordered_at = (struct moment){ 0 };
	database->attended_at = now;
	own_defect_read(database, now);
	agent_reload_on_registration(
	    &database->agent_reload, request->is_reload, now);
	if (request->monitor_s > 0)
		monitor_watch_on_monitor(database, request->monitor_s, now);
	else
		probe_record_on_action(database, now);
	if (!is_same || request->flag || is_elsewhere || is_guarded_anew ||
	    is_opened_anew)
		registry_save(database->name, &database->registration);
	/* Read the data directory only after a start or a change, because its
	 * disk may hang. */
	if ((!is_same || request->flag || !database->observer.has_worker) &&
	    !observer_start(database, &request->registration, now, &why))
		refuse(answer, why.text);
	else
		request_handler_complaint(database, now, &answer->why);
	/* Publish a loss before the agent stops the server for its rebuild. */
	database->own_data.held = (enum content)(request->action & UINT8_MAX);
	database->own_data.ran_alone |=
	    (request->action & CONTENT_RAN_ALONE) != 0;
	own_data_tick(database, now);
	fill_surroundings(database, now, &answer->around);
	if (request->flag)
		node_attributes_renew(database);
	database_report(database, now);
}

static void
ask_for_grant(struct database *database, const struct request *request,
    struct answer *answer, struct moment now)
{
	uint32_t deadline_ms = request->deadline_ms < DEADLINE_MAX_MS
				   ? request->deadline_ms
				   : DEADLINE_MAX_MS;

	if (!database->is_registered) {
		refuse(answer, "the database is not registered");
		return;
	}
	promotion_run_ask(database,
	    request->cause[0] == '\0' ? "Pacemaker promotes it"
				      : request->cause,
	    deadline_ms, now);
	promotion_status(database, answer);
}

/* Reports a promotion as finished only when Pacemaker has the primary's new
 * score. Otherwise Pacemaker could prefer a standby and demote the primary. */
static void
reply_with_promotion(
    struct database *database, struct answer *answer, struct moment now)
{
	const struct promotion_run *run = &database->promotion_run;

	promotion_run_tick(database, now);
	promotion_status(database, answer);
	if (answer->kind == ANSWER_WAITING &&
	    promotion_run_gives_way(database, now, &answer->why))
		answer->kind = ANSWER_REFUSED;
	if (answer->kind != ANSWER_WRITABLE ||
	    !node_attributes_is_outbid(database) ||
	    moment_between_ms(run->writable_at, now) >= OUTBID_MS)
		return;
	answer->kind = ANSWER_WAITING;
	why_set(&answer->why, "Pacemaker does not know yet that it is better "
			      "than the standbys");
}

static void
switch_over(struct database *database, const struct request *request,
    struct answer *answer, struct moment now)
{
	struct why why = { "" };

	if (region_state_is_on(database) && !region_state_leads(database)) {
		refuse(answer,
		    "this region does not lead: see gaussha region --help");
		return;
	}
	if (!switchover_request(database, request, now, &why))
		answer->kind = ANSWER_REFUSED;
	answer->why = why;
}

static void
reply_about_region(struct database *database, const struct request *request,
    struct answer *answer, struct moment now)
{
	if (request->action == REQUEST_REGION_ROLE) {
		fill_surroundings(database, now, &answer->around);
		region_upstream_source(database, now, &answer->why);
	} else if (!region_run_request(database, request, now, &answer->why)) {
		answer->kind = ANSWER_REFUSED;
	}
}

/* Starts or ends an administrator's pause of promotions. It is complete when
 * every member has stored the update; the client reads that from the status. */
static void
set_pause(struct database *database, bool paused, struct answer *answer)
{
	static struct record next;
	const struct record *record = view_record(&database->view);

	if (record == NULL) {
		refuse(answer, view_why_no_record(&database->view));
		return;
	}
	next = *record;
	pause_order(&next, PAUSE_BY_PERSON, paused);
	if (record_equal(&next, record))
		return;
	database_request(database, DATABASE_PEOPLE, &next);
}

/* Returns the name of a node where an agent still manages the database, or
 * NULL. */
static const char *
find_managing_node(const struct database *database, struct moment now)
{
	const struct peers *peers = &database->peers;

	PEERS_EACH_REPORTING (report, peers, now)
		if (report->has_database)
			return peers_name(peers, report->node);
	return NULL;
}

/*
 * Resets the record except for the terms. The next promotion then counts as the
 * first one: it needs all databases, and selects the one with the latest WAL.
 */
static void
release_database(
    struct database *database, struct answer *answer, struct moment now)
{
	static struct record next;
	const struct record *record = view_record(&database->view);
	const char *node = find_managing_node(database, now);

	if (node != NULL) {
		answer->kind = ANSWER_REFUSED;
		why_set(&answer->why, "%s still keeps it", node);
		return;
	}
	if (record == NULL) {
		refuse(answer, view_why_no_record(&database->view));
		return;
	}
	next = *record;
	/* Without its rule, a region that follows would lead. */
	if (region_state_leads(database)) {
		next.primary = (struct member){ 0 };
		next.nrules = 0;
		memset(next.rules, 0, sizeof(next.rules));
	}
	next.paused = false;
	next.marks = 0;
	next.spent = false;
	database_request(database, DATABASE_PEOPLE, &next);
}

static void
stand_down(struct database *database, bool is_cancelled, struct moment now)
{
	if (is_cancelled)
		observer_stay(database);
	else
		observer_stand_down(database, now);
	database_manager_publish(database, now);
}

static void
reply_about(struct database *database, const struct request *request,
    struct answer *answer, struct moment now)
{
	switch ((enum request_kind)request->kind) {
	case REQUEST_REGISTER:
		register_database(database, request, answer, now);
		break;
	case REQUEST_UNREGISTER:
		databases_unregister(database, &request->registration, now);
		break;
	case REQUEST_RELOAD:
		agent_reload_on_registration(
		    &database->agent_reload, true, now);
		database_report(database, now);
		break;
	case REQUEST_GRANT_ASK:
		ask_for_grant(database, request, answer, now);
		break;
	case REQUEST_GRANT_STATE:
		reply_with_promotion(database, answer, now);
		break;
	case REQUEST_GRANT_OVER:
		promotion_run_give_up(database, now);
		break;
	case REQUEST_PAUSE:
		set_pause(database, request->flag, answer);
		break;
	case REQUEST_STAND_DOWN:
		stand_down(database, request->flag, now);
		break;
	case REQUEST_SWITCHOVER:
	case REQUEST_FORCE:
		switch_over(database, request, answer, now);
		break;
	case REQUEST_REARM:
		if (!lite_rearm(database, now, &answer->why))
			answer->kind = ANSWER_REFUSED;
		break;
	case REQUEST_RELEASE:
		release_database(database, answer, now);
		break;
	case REQUEST_TASK:
		if (!standby_task_request(database, request, now, &answer->why))
			answer->kind = ANSWER_REFUSED;
		break;
	case REQUEST_NEW_PEER:
		if (!peer_readdress_request(database, request, &answer->why))
			answer->kind = ANSWER_REFUSED;
		break;
	case REQUEST_TASK_CLAIM:
		standby_task_claim(database, &answer->why);
		break;
	case REQUEST_DRAIN:
		drain_run_request(database, request, now);
		break;
	case REQUEST_REGION:
		reply_about_region(database, request, answer, now);
		break;
	case REQUEST_PARTS:
	case REQUEST_REMOTE:
	case REQUEST_SERVER:
	case REQUEST_SETTINGS:
	case REQUEST_CLOSE:
	case REQUEST_CHECKPOINT:
	case REQUEST_STATUS:
	case REQUEST_HISTORY:
	case REQUEST_VOTE_STATUS:
	case REQUEST_OFF:
	case REQUEST_FENCE:
	case REQUEST_FENCE_LIST:
	case REQUEST_FENCE_GATE:
	case REQUEST_ADDRESS_ACQUIRE:
	case REQUEST_ADDRESS_LEFT:
	case REQUEST_ADDRESS_CONFLICT:
		refuse(answer, "this is answered for all databases");
		break;
	}
}

static void
request_surveys(const char *name, struct moment now)
{
	struct database *database;

	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		if (name[0] == '\0' || strcmp(name, database->name) == 0)
			observer_request_surveys(database, now);
}

/* Handles requests for the status and the history. An empty name selects all
 * databases. */
static void
reply_with_text(const struct request *request, struct answer *answer,
    char text[ANSWER_TEXT_MAX], struct moment now)
{
	if (request->database[0] != '\0' &&
	    databases_find(request->database) == NULL)
		refuse(answer, "the keeper knows no database of this name");
	else if (request->kind == REQUEST_STATUS && request->flag)
		request_surveys(request->database, now);
	else if (request->kind == REQUEST_STATUS)
		answer->ntext = (uint32_t)status_json_print(
		    request->database, now, text, ANSWER_TEXT_MAX);
	else
		answer->ntext = (uint32_t)status_json_print_history(
		    request->database, text, ANSWER_TEXT_MAX);
}

static void
reply_with_server(const struct request *request, struct answer *answer,
    char text[ANSWER_TEXT_MAX], struct moment now)
{
	const struct database *database = databases_find(request->database);
	const struct observer *observer;
	struct seen_server seen;

	if (database == NULL || !observer_sees(database) ||
	    moment_between_ms(database->observer.observed_at, now) > FRESH_MS) {
		refuse(answer, "the keeper has not seen it just now");
		return;
	}
	observer = &database->observer;
	memset(&seen, 0, sizeof(seen));
	seen.pid = observer->pid;
	seen.state = observer->seen.state;
	memcpy(text, &seen, sizeof(seen));
	answer->ntext = sizeof(seen);
}

static void
reply_with_settings(const struct request *request, struct answer *answer,
    char text[ANSWER_TEXT_MAX], struct moment now)
{
	struct database *database = databases_find(request->database);
	const struct primary_settings *settings;

	if (database == NULL) {
		refuse(answer, "no other keeper knows this database");
		return;
	}
	settings = settings_exchange_ask(database, request->action, now);
	if (settings == NULL) {
		answer->kind = ANSWER_WAITING;
		return;
	}
	memcpy(text, settings, sizeof(*settings));
	/* The agent of release 0.5.0 expects no space for a piece. */
	answer->ntext = settings->piece.kind == PIECE_NONE
			    ? offsetof(struct primary_settings, piece)
			    : sizeof(*settings);
}

static void
close_ports(
    const struct request *request, struct answer *answer, struct moment now)
{
	struct database *database = databases_add(request->database, now);
	struct close_order order = { .access = LOCAL_ACCESS_OWNER,
		.port = request->registration.port };
	unsigned nnodes = 0;

	snprintf(order.owner, sizeof(order.owner), "%.*s",
	    (int)sizeof(order.owner) - 1, request->owner);
	if (database == NULL || !database_send_order(database, &order)) {
		refuse(
		    answer, "the keeper cannot send the rules of local_access");
		return;
	}
	answer->kind = ANSWER_WAITING;
	why_set(&answer->why,
	    "not all nodes have set the rules of local_access: start gausshad on each");
	for (unsigned i = 0; i < database->peers.npeers; i++) {
		const struct peer *peer = &database->peers.peer[i];

		if (close_order_is_met(peer, order.access))
			nnodes++;
		else if (peer->report.access.trouble[0] != '\0')
			why_set(&answer->why,
			    "%s cannot set the rules of local_access, which need nftables: %s",
			    peers_name(&database->peers, peer->node),
			    peer->report.access.trouble);
	}
	/* Until the order has arrived, rules may be those for another port. */
	if (nnodes >= request->registration.ndatabases &&
	    database->order.port == order.port)
		answer->kind = ANSWER_DONE;
}

static void
begin_checkpoints(const char *name, struct answer *answer, struct moment now)
{
	struct database *database;

	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		if ((name[0] == '\0' || strcmp(database->name, name) == 0) &&
		    checkpoint_run_is_under_way(database, now))
			answer->kind = ANSWER_WAITING;
}

/* Handles requests about nodes, which belong to no database. */
static bool
reply_about_nodes(const struct request *request, struct answer *answer,
    char text[ANSWER_TEXT_MAX], struct moment now)
{
	switch (request->kind) {
	case REQUEST_ADDRESS_ACQUIRE:
		fence_ask_address(request, now, answer);
		return true;
	case REQUEST_ADDRESS_LEFT:
		addresses_leave(request->address);
		node_lease_tick(now);
		return true;
	case REQUEST_OFF:
		daemon_confirm_off(request, answer);
		return true;
	case REQUEST_ADDRESS_CONFLICT:
		address_conflict_ask(request, now, answer);
		return true;
	case REQUEST_CLOSE:
		close_ports(request, answer, now);
		return true;
	case REQUEST_CHECKPOINT:
		begin_checkpoints(request->database, answer, now);
		return true;
	case REQUEST_PARTS:
		remote_part_request(request, answer);
		return true;
	case REQUEST_REMOTE:
		remote_runner_request(request, answer, text);
		return true;
	case REQUEST_FENCE_LIST:
		answer->ntext = (uint32_t)fence_list(text, ANSWER_TEXT_MAX);
		return true;
	case REQUEST_FENCE:
	case REQUEST_FENCE_GATE:
		fence_ask(request, now, answer);
		return true;
	default:
		return false;
	}
}

void
request_handler_to(const struct request *request, struct answer *ret_answer,
    char text[ANSWER_TEXT_MAX])
{
	struct moment now = moment_now();
	struct database *database;

	ret_answer->kind = ANSWER_DONE;
	if (request->kind == REQUEST_STATUS ||
	    request->kind == REQUEST_HISTORY) {
		reply_with_text(request, ret_answer, text, now);
		return;
	}
	if (request->kind == REQUEST_SERVER) {
		reply_with_server(request, ret_answer, text, now);
		return;
	}
	if (request->kind == REQUEST_SETTINGS) {
		reply_with_settings(request, ret_answer, text, now);
		return;
	}
	if (request->kind == REQUEST_VOTE_STATUS) {
		daemon_on_vote(request, &ret_answer->qdevice);
		return;
	}
	if (reply_about_nodes(request, ret_answer, text, now))
		return;
	if (request->kind < REQUEST_REGISTER ||
	    (request->kind > REQUEST_NEW_PEER &&
		request->kind != REQUEST_DRAIN &&
		request->kind != REQUEST_REGION)) {
		refuse(ret_answer, "the keeper does not know this request");
		return;
	}
	database = request->kind == REQUEST_REGISTER
		       ? databases_add(request->database, now)
		       : databases_find(request->database);
	if (database == NULL) {
		refuse(ret_answer, "the keeper knows no such database");
		return;
	}
	databases_unregister_if_revoked(database, now);
	reply_about(database, request, ret_answer, now);
}
