/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/dispatch/request_handler.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "gauss/settings/primary_settings.h"
#include "keeper/core/promotion/promotion_status.h"
#include "keeper/core/record/databases_view.h"
#include "keeper/core/record/pause.h"
#include "keeper/core/record/record_update.h"
#include "keeper/core/sync/first_commit.h"
#include "keeper/core/sync/lite.h"
#include "keeper/dispatch/all_databases.h"
#include "keeper/dispatch/connection_events.h"
#include "keeper/dispatch/database_events.h"
#include "keeper/dispatch/observer_events.h"
#include "keeper/dispatch/registration.h"
#include "keeper/features/region/region_rebuild.h"
#include "keeper/features/region/region_run.h"
#include "keeper/features/status/status_json.h"
#include "keeper/keeper.h"
#include "keeper/services/database/database_report.h"
#include "lib/log.h"
#include "lib/why.h"
#include "protocol/requests.h"

#define DEADLINE_MAX_MS 600000
/* The longest time for which a finished promotion is reported as still waiting,
 * while the primary's new score has not reached Pacemaker. It is limited
 * because Pacemaker's attribute manager may be down. */
#define OUTBID_MS 3000
/* Agents get the state of the server only if it was observed within this time.
 * It is observed twice a second. */
#define FRESH_MS 1000

/* A request that is being handled. Its answer begins as ANSWER_DONE. */
struct exchange {
	struct keeper *keeper;
	struct database *database; /* NULL if the request's scope is OF_NODE */
	const struct request *request;
	struct answer *answer;
	char *text; /* of ANSWER_TEXT_MAX bytes */
	struct moment now;
};

static void
refuse(struct answer *answer, const char *sentence)
{
	answer->kind = ANSWER_REFUSED;
	why_set(&answer->why, "%s", sentence);
}

static void
refuse_unless(const struct exchange *exchange, bool is_done)
{
	if (!is_done)
		exchange->answer->kind = ANSWER_REFUSED;
}

static void
reply_with(const struct exchange *exchange, const void *value, size_t size)
{
	memcpy(exchange->text, value, size);
	exchange->answer->ntext = (uint32_t)size;
}

/* Requests about one database. */

static void
ask_for_grant(const struct exchange *exchange)
{
	const char *cause = exchange->request->grant.cause;

	if (!exchange->database->is_registered) {
		refuse(exchange->answer, "the database is not registered");
		return;
	}
	promotion_run_ask(exchange->database,
	    cause[0] == '\0' ? "Pacemaker promotes it" : cause,
	    MIN(exchange->request->grant.deadline_ms, DEADLINE_MAX_MS),
	    exchange->now);
	promotion_status(exchange->database, exchange->answer);
}

/* Reports a promotion as finished only when Pacemaker has the primary's new
 * score. Otherwise Pacemaker could prefer a standby and demote the primary. */
static void
reply_with_promotion(const struct exchange *exchange)
{
	struct database *database = exchange->database;
	struct answer *answer = exchange->answer;
	struct moment now = exchange->now;
	const struct promotion_run *run = &database->promotion_run;

	promotion_run_tick(database, now);
	promotion_status(database, answer);
	if (answer->kind == ANSWER_WAITING &&
	    first_commit_gives_way(database, now, &answer->why))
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
switch_over(const struct exchange *exchange)
{
	struct database *database = exchange->database;
	struct answer *answer = exchange->answer;

	if (region_state_is_on(database) && !region_state_leads(database))
		refuse(answer,
		    "this region does not lead: see gaussha region --help");
	else
		answer->kind = switchover_request(
		    database, exchange->request, exchange->now, &answer->why);
}

static void
try_switchover(const struct exchange *exchange)
{
	switchover_request_try(exchange->database, exchange->request,
	    exchange->now, exchange->answer);
}

static void
reply_about_region(const struct exchange *exchange)
{
	struct database *database = exchange->database;
	const struct request *request = exchange->request;
	struct answer *answer = exchange->answer;
	struct moment now = exchange->now;

	if (request->region.action == REQUEST_REGION_ROLE) {
		registration_surroundings(database, now, &answer->around);
		region_rebuild_source(database, now, &answer->why);
	} else if (!region_run_request(database, request, now, &answer->why)) {
		answer->kind = ANSWER_REFUSED;
	}
}

/* Starts or ends an administrator's pause of promotions. It is complete when
 * every member has stored the update; the client reads that from the status. */
static void
set_pause(const struct exchange *exchange)
{
	struct database *database = exchange->database;
	struct answer *answer = exchange->answer;
	static struct record next;
	const struct record *record = view_record(&database->view);

	if (record == NULL) {
		refuse(answer, view_why_no_record(&database->view));
		return;
	}
	next = *record;
	pause_order(&next, PAUSE_BY_PERSON, exchange->request->is_paused);
	if (record_equal(&next, record))
		return;
	(void)record_update_request(database, DATABASE_PEOPLE, &next);
}

/*
 * Resets the record except for the terms. The next promotion then counts as the
 * first one: it needs the databases of all nodes, and selects the one with the
 * latest WAL.
 */
static void
release_database(const struct exchange *exchange)
{
	struct database *database = exchange->database;
	struct answer *answer = exchange->answer;
	static struct record next;
	const struct record *record = view_record(&database->view);

	PEERS_EACH_REPORTING (report, &database->peers, exchange->now)
		if (report->has_database) {
			answer->kind = ANSWER_REFUSED;
			why_set(&answer->why, "%s still keeps it",
			    peers_name(&database->peers, report->node));
			return;
		}
	if (record == NULL) {
		refuse(answer, view_why_no_record(&database->view));
		return;
	}
	next = *record;
	/*
	 * Clear the recorded primary and the rules of synchronous standbys only
	 * if this region is the one that may have the primary. In the other
	 * region, a special rule in the record marks the region as following,
	 * and without that rule it would promote a node too.
	 */
	if (region_state_leads(database)) {
		next.primary = (struct member){ 0 };
		next.nrules = 0;
		memset(next.rules, 0, sizeof(next.rules));
	}
	next.paused = false;
	next.marks = 0;
	next.spent = false;
	(void)record_update_request(database, DATABASE_PEOPLE, &next);
}

static void
stand_down(const struct exchange *exchange)
{
	if (exchange->request->stays)
		observer_stay(exchange->database);
	else
		observer_stand_down(exchange->database, exchange->now);
	database_events_publish(exchange->database, exchange->now);
}

static void
register_database(const struct exchange *exchange)
{
	registration_accept(exchange->database, exchange->request,
	    exchange->answer, exchange->now);
}

static void
unregister_database(const struct exchange *exchange)
{
	databases_unregister(
	    exchange->database, exchange->request->registration, exchange->now);
}

static void
ignore(const struct exchange *exchange)
{
	(void)exchange;
}

static void
give_up_grant(const struct exchange *exchange)
{
	promotion_run_give_up(exchange->database, exchange->now);
}

static void
rearm(const struct exchange *exchange)
{
	refuse_unless(exchange, lite_rearm(exchange->database, exchange->now,
				    &exchange->answer->why));
}

static void
order_task(const struct exchange *exchange)
{
	refuse_unless(exchange,
	    standby_task_request(exchange->database, exchange->request,
		exchange->now, &exchange->answer->why));
}

static void
claim_task(const struct exchange *exchange)
{
	standby_task_claim(exchange->database, &exchange->answer->why);
}

static void
reply_with_source(const struct exchange *exchange)
{
	struct answer *answer = exchange->answer;
	struct copy_source source;

	answer->kind = file_watch_describe_source(exchange->database,
	    exchange->request->wants_last_source, exchange->now, &source);
	if (answer->kind == ANSWER_DONE)
		reply_with(exchange, &source, sizeof(source));
}

static void
note_rebuild_error(const struct exchange *exchange)
{
	standby_task_note_error(
	    exchange->database, exchange->request, exchange->now);
}

static void
note_rebuild_check(const struct exchange *exchange)
{
	standby_task_note_check(exchange->database, exchange->now);
}

static void
reply_about_failover(const struct exchange *exchange)
{
	if (!start_retry_delays_failover(exchange->database, exchange->now))
		refuse(exchange->answer, "no failover waits");
}

static void
readdress_peer(const struct exchange *exchange)
{
	refuse_unless(exchange, peer_readdress_request(exchange->database,
				    exchange->request, &exchange->answer->why));
}

static void
drain(const struct exchange *exchange)
{
	drain_run_request(exchange->database, exchange->request, exchange->now);
}

/* Requests about the nodes, or about any number of databases. */

static void
reply_with_server(const struct exchange *exchange)
{
	const struct database *database =
	    databases_find(exchange->keeper, exchange->request->database);
	struct seen_server seen;

	if (database == NULL || !observer_sees(database) ||
	    moment_between_ms(database->observer.observed_at, exchange->now) >
		FRESH_MS) {
		refuse(exchange->answer, "the keeper has not seen it just now");
	} else if (stop_watch_doubts_logins(database)) {
		refuse(exchange->answer, "a new session gets no reply");
	} else {
		memset(&seen, 0, sizeof(seen));
		seen.pid = database->observer.pid;
		seen.state = database->observer.seen.state;
		reply_with(exchange, &seen, sizeof(seen));
	}
}

static void
reply_with_settings(const struct exchange *exchange)
{
	const struct request *request = exchange->request;
	struct database *database =
	    databases_find(exchange->keeper, request->database);
	const struct primary_settings *settings;

	if (database == NULL) {
		refuse(exchange->answer, "no other keeper knows this database");
		return;
	}
	settings = settings_exchange_ask(
	    database, request->settings_offset, exchange->now);
	if (settings == NULL)
		exchange->answer->kind = ANSWER_WAITING;
	else
		reply_with(exchange, settings, sizeof(*settings));
}

static void
close_ports(const struct exchange *exchange)
{
	const struct request *request = exchange->request;
	struct answer *answer = exchange->answer;
	struct database *database =
	    databases_add(exchange->keeper, request->database, exchange->now);
	struct close_order order = { .access = LOCAL_ACCESS_OWNER,
		.port = request->close.port };
	unsigned nnodes = 0;

	snprintf(order.owner, sizeof(order.owner), "%.*s",
	    (int)sizeof(order.owner) - 1, request->close.owner);
	if (database == NULL ||
	    !DATABASE_SEND(database, PACKET_CLOSE, &order)) {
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
		else if (peer->report.access.problem[0] != '\0')
			why_set(&answer->why,
			    "%s cannot set the rules of local_access, which need nftables: %s",
			    peers_name(&database->peers, peer->node),
			    peer->report.access.problem);
	}
	/*
	 * Also wait until Corosync has delivered this close_order back to this
	 * keeper. Before that, the nodes' reports may describe packet filter
	 * rules for another port.
	 */
	if (nnodes >= request->close.nnodes &&
	    database->order.port == order.port)
		answer->kind = ANSWER_DONE;
}

/* An empty name selects all databases. */
static bool
selects(const struct exchange *exchange, const struct database *database)
{
	const char *name = exchange->request->database;

	return name[0] == '\0' || strcmp(name, database->name) == 0;
}

static void
begin_checkpoints(const struct exchange *exchange)
{
	DATABASES_EACH (database, exchange->keeper)
		if (selects(exchange, database) &&
		    drain_run_is_checkpointing(database, exchange->now))
			exchange->answer->kind = ANSWER_WAITING;
}

/* Returns true if the request names a known database, or has an empty name,
 * which selects all. Otherwise refuses the request. */
static bool
names_known_databases(const struct exchange *exchange)
{
	const char *name = exchange->request->database;

	if (name[0] == '\0' || databases_find(exchange->keeper, name) != NULL)
		return true;
	refuse(exchange->answer, "the keeper knows no database of this name");
	return false;
}

static void
reply_with_status(const struct exchange *exchange)
{
	if (!names_known_databases(exchange))
		return;
	if (!exchange->request->only_surveys)
		exchange->answer->ntext = (uint32_t)status_json_print(
		    exchange->keeper, exchange->request->database,
		    exchange->now, exchange->text, ANSWER_TEXT_MAX);
	DATABASES_EACH (database, exchange->keeper)
		if (exchange->request->only_surveys &&
		    selects(exchange, database)) {
			observer_request_surveys(database, exchange->now);
			observer_tick(database, exchange->now);
		}
}

static void
reply_with_history(const struct exchange *exchange)
{
	if (names_known_databases(exchange))
		exchange->answer->ntext = (uint32_t)status_json_print_history(
		    exchange->keeper, exchange->request->database,
		    exchange->text, ANSWER_TEXT_MAX);
}

/* Stores the quorum device's vote, and replies with the state of this node. */
static void
exchange_vote(const struct exchange *exchange)
{
	struct keeper *keeper = exchange->keeper;
	const struct request *request = exchange->request;
	struct qdevice *status = &exchange->answer->qdevice;
	struct qdevice_state *device = &keeper->qdevice_state;
	struct moment now = exchange->now;
	const struct snapshot_cib *cib = snapshot_known_cib(keeper);
	struct partition_group half = { .nnodes = 1,
		.nodes = { connection_nodeid(keeper) } };
	struct view_summary view;

	if (qdevice_state_on_vote(device, &request->vote.vote, now))
		connection_update_verdict(keeper);
	node_lease_on_evidence(keeper, &request->vote.evidence, now);
	qdevice_state_on_lease(device, node_lease_lease(keeper));
	qdevice_state_note_foreign(device, request->vote.foreign_host, now);
	databases_view(keeper, &view);
	qdevice_state_fill_status(
	    device, connection_nodeid(keeper), &view, now, status);
	fencing_history_mark_fenced(keeper, status);
	qdevice_state_apply_limits(device, node_lease_lease(keeper),
	    &request->vote.evidence, now, status);
	/* In a pair, this node's half is known before Corosync has noticed the
	 * loss of the other node. */
	if (status->nmembers > 2)
		half = keeper->databases.group;
	status->is_entitled = databases_entitle(keeper, &half);
	status->has_switch = cib != NULL && cib->has_switch;
	qdevice_state_add_confirmed(device, status);
	identity_fill_status(keeper, status);
}

/* An administrator confirms that a missing node is off, or asks if that can be.
 */
static void
confirm_off(const struct exchange *exchange)
{
	struct keeper *keeper = exchange->keeper;
	const struct request *request = exchange->request;

	if (!qdevice_state_confirm_off(request,
		connection_node_of(keeper, request->off.node),
		&keeper->qdevice_state, exchange->now, exchange->answer))
		return;
	log_warning("an administrator says that %s is off, and was off before "
		    "it could go on alone (%s)",
	    request->off.node, request->off.cause);
	fencing_history_add(keeper, request->off.node,
	    connection_name_of(keeper, connection_nodeid(keeper)),
	    "administrator", request->off.cause);
}

static void
fence_node(const struct exchange *exchange)
{
	fence_ask(exchange->keeper, exchange->request, exchange->now,
	    exchange->answer);
}

static void
list_nodes(const struct exchange *exchange)
{
	exchange->answer->ntext = (uint32_t)fence_list(
	    exchange->keeper, exchange->text, ANSWER_TEXT_MAX);
}

static void
acquire_address(const struct exchange *exchange)
{
	fence_ask_address(exchange->keeper, exchange->request, exchange->now,
	    exchange->answer);
}

static void
leave_address(const struct exchange *exchange)
{
	addresses_leave(exchange->keeper, exchange->request->address.ip);
	node_lease_tick(exchange->keeper, exchange->now);
}

static void
contest_address(const struct exchange *exchange)
{
	address_conflict_ask(exchange->keeper, exchange->request, exchange->now,
	    exchange->answer);
}

static void
collect_parts(const struct exchange *exchange)
{
	remote_part_request(
	    exchange->keeper, exchange->request, exchange->answer);
}

static void
run_remotely(const struct exchange *exchange)
{
	remote_runner_request(exchange->keeper, exchange->request,
	    exchange->answer, exchange->text);
}

enum scope {
	OF_NODE,        /* the handler gets no database */
	OF_DATABASE,    /* a database that the keeper knows */
	OF_NEW_DATABASE /* the database is added if necessary */
};

static const struct request_handler {
	void (*handle)(const struct exchange *exchange);
	enum scope scope;
} handlers[] = {
	[REQUEST_REGISTER] = { register_database, OF_NEW_DATABASE },
	[REQUEST_STAND_DOWN] = { stand_down, OF_DATABASE },
	[REQUEST_UNREGISTER] = { unregister_database, OF_DATABASE },
	[REQUEST_RELOAD] = { ignore, OF_DATABASE },
	[REQUEST_GRANT_ASK] = { ask_for_grant, OF_DATABASE },
	[REQUEST_GRANT_STATE] = { reply_with_promotion, OF_DATABASE },
	[REQUEST_GRANT_OVER] = { give_up_grant, OF_DATABASE },
	[REQUEST_PAUSE] = { set_pause, OF_DATABASE },
	[REQUEST_SWITCHOVER] = { switch_over, OF_DATABASE },
	[REQUEST_SWITCHOVER_TRIAL] = { try_switchover, OF_DATABASE },
	[REQUEST_FORCE] = { switch_over, OF_DATABASE },
	[REQUEST_REARM] = { rearm, OF_DATABASE },
	[REQUEST_STATUS] = { reply_with_status, OF_NODE },
	[REQUEST_HISTORY] = { reply_with_history, OF_NODE },
	[REQUEST_VOTE_STATUS] = { exchange_vote, OF_NODE },
	[REQUEST_OFF] = { confirm_off, OF_NODE },
	[REQUEST_FENCE] = { fence_node, OF_NODE },
	[REQUEST_FENCE_LIST] = { list_nodes, OF_NODE },
	[REQUEST_FENCE_GATE] = { fence_node, OF_NODE },
	[REQUEST_ADDRESS_ACQUIRE] = { acquire_address, OF_NODE },
	[REQUEST_ADDRESS_LEFT] = { leave_address, OF_NODE },
	[REQUEST_ADDRESS_CONFLICT] = { contest_address, OF_NODE },
	[REQUEST_RELEASE] = { release_database, OF_DATABASE },
	[REQUEST_TASK] = { order_task, OF_DATABASE },
	[REQUEST_TASK_CLAIM] = { claim_task, OF_DATABASE },
	[REQUEST_SOURCE] = { reply_with_source, OF_DATABASE },
	[REQUEST_REBUILD_ERROR] = { note_rebuild_error, OF_DATABASE },
	[REQUEST_REBUILD_CHECKED] = { note_rebuild_check, OF_DATABASE },
	[REQUEST_NEW_PEER] = { readdress_peer, OF_DATABASE },
	[REQUEST_SERVER] = { reply_with_server, OF_NODE },
	[REQUEST_CHECKPOINT] = { begin_checkpoints, OF_NODE },
	[REQUEST_SETTINGS] = { reply_with_settings, OF_NODE },
	[REQUEST_CLOSE] = { close_ports, OF_NODE },
	[REQUEST_DRAIN] = { drain, OF_DATABASE },
	[REQUEST_PARTS] = { collect_parts, OF_NODE },
	[REQUEST_REGION] = { reply_about_region, OF_DATABASE },
	[REQUEST_REMOTE] = { run_remotely, OF_NODE },
	[REQUEST_FAILOVER_WAITS] = { reply_about_failover, OF_DATABASE },
};

static void
handle_request(struct exchange *exchange, const struct request_handler *handler)
{
	const char *name = exchange->request->database;

	if (handler->scope == OF_NEW_DATABASE)
		exchange->database =
		    databases_add(exchange->keeper, name, exchange->now);
	if (handler->scope == OF_DATABASE)
		exchange->database = databases_find(exchange->keeper, name);
	if (exchange->database != NULL)
		databases_unregister_if_revoked(
		    exchange->database, exchange->now);
	if (exchange->database != NULL || handler->scope == OF_NODE)
		handler->handle(exchange);
	else
		refuse(exchange->answer, "the keeper knows no such database");
}

void
request_handler_answer(struct keeper *keeper, uid_t uid,
    const struct request *request, struct answer *ret_answer,
    char text[ANSWER_TEXT_MAX])
{
	const struct request_description *description =
	    request_describe(request->kind);
	struct exchange exchange = { .keeper = keeper,
		.request = request,
		.answer = ret_answer,
		.text = text,
		.now = keeper_now(keeper) };

	ret_answer->kind = ANSWER_DONE;
	if (uid != 0 && (description == NULL ||
			    description->permission == REQUEST_ROOT_ONLY))
		refuse(ret_answer, "only root may ask that");
	else if (description == NULL)
		refuse(ret_answer, "the keeper does not know this request");
	else
		handle_request(&exchange, &handlers[request->kind]);
}
