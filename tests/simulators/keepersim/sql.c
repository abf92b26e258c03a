/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sql.c - how a keeper sees its server: the operations of its database workers
 * (keeper/services/sql/db_worker_request.h), the server's process, and probes
 * of ports.
 */
#include <inttypes.h>
#include <string.h>

#include "lib/text.h"
#include "tests/simulators/keepersim/world.h"

#define CLIENT_PORT 5432
#define NOTICE_MS   3000

void
sql_read_state(const struct node *node, struct server_state *ret_state)
{
	const struct server *server = &node->server;
	bool is_well = server->role == ROLE_PRIMARY || server->source != NULL;

	*ret_state = (struct server_state){ .role = server->role,
		.db_state = is_well ? DB_STATE_NORMAL : DB_STATE_NEED_REPAIR,
		.detail = is_well ? DETAIL_NORMAL : DETAIL_DISCONNECTED,
		.term = server->term,
		.lsn = { is_well || server->received_at > server->started_at
			     ? server->wal.end
			     : server_replayed(node) },
		.receiving = server->source != NULL,
		.replayed_all = server->backlog == 0 };
	if (server->problem != DETAIL_UNKNOWN)
		ret_state->detail = server->problem;
	if (server->promoted_at != 0)
		ret_state->db_state = DB_STATE_PROMOTING;
	if (server->source != NULL)
		TEXT_COPY(ret_state->upstream, server->source->host);
}

enum session_failure
sql_failure(const struct node *node)
{
	if (node->server.listens_at > world.now)
		return SESSION_REFUSED;
	return node->server.answers_at > world.now ? SESSION_STARTING
						   : SESSION_NO_ANSWER;
}

static void
read_senders(const struct node *node, struct db_worker_observation *seen)
{
	const struct server *server = &node->server;

	EACH_NODE (standby) {
		struct sender *sender = &seen->senders[seen->nsenders];
		bool is_named = false;

		if (standby->server.source != node ||
		    standby->server.source_pid != server->pid)
			continue;
		for (unsigned i = 0; i < server->ngroups; i++)
			is_named |= (server->groups[i].nodes & ~server->stale &
					standby->bit) != 0;
		strcpy(sender->name, standby->application_name);
		strcpy(sender->address, standby->host);
		strcpy(sender->state, "Streaming");
		strcpy(sender->sync_state, is_named ? "Quorum" : "Async");
		sender->sent.bytes = sender->flushed.bytes =
		    sender->replayed.bytes = standby->server.confirmed;
		if (server_replayed(standby) < sender->flushed.bytes)
			sender->replayed.bytes = server_replayed(standby);
		seen->nsenders++;
	}
}

static void
observe(const struct node *node, struct db_worker_observation *seen)
{
	const struct server *server = &node->server;

	seen->incarnation = server->incarnation;
	seen->failure = sql_failure(node);
	if (!server_answers(node))
		return;
	seen->run = server->pid;
	sql_read_state(node, &seen->state);
	strcpy(seen->sync_settings.names, server->names);
	strcpy(seen->ha_host, node->host);
	seen->ha_port = CLIENT_PORT + 1;
	if (server->role == ROLE_PRIMARY) {
		read_senders(node, seen);
		return;
	}
	seen->following = server->following;
	seen->is_refusing = server->following == FOLLOWING_NOBODY &&
			    server->refused_pid == server->pid;
}

static struct lsn
insert_position(const struct node *node)
{
	const struct server *server = &node->server;
	bool is_due = server->stuck_until > world.now || troubles_stall(node);

	return (struct lsn){ server->wal.end + (is_due ? 1000 : 0) };
}

static void
make_survey(const struct node *node, struct survey *survey)
{
	survey->is_made = true;
	survey->fingerprint.free_mb = 100000;
	TEXT_COPY(survey->own_host, node->host);
	EACH_NODE (other)
		if (other != node && (world.config.has_regions ||
					 (node->cluster & other->bit) != 0))
			TEXT_APPEND(survey->peers, "%s ", other->host);
}

static void
choose_source(
    struct server *server, enum following following, struct node *followed)
{
	server->following = following;
	server->followed = followed;
	server->refused_pid = following == FOLLOWING_NOBODY ? server->pid : 0;
	if (following != FOLLOWING_ANYBODY && server->source != followed)
		server->source = NULL;
}

static bool
set_names(struct node *node, const struct db_worker_request *request,
    struct db_worker_answer *answer)
{
	world_trace(node, "synchronous_standby_names = '%s'", request->names);
	server_set_names(node, request->names);
	if (!server_is_primary(node) ||
	    !(request->prove || request->from_nothing))
		return true;
	answer->mark.bytes = ++node->server.wal.end;
	answer->since = world.now;
	answer->probe_waited = request->from_nothing;
	return true;
}

static bool
post_notice(struct node *node, const struct node *host, const char *text,
    struct db_worker_answer *answer)
{
	struct server *server = &node->server;

	if (!node_reaches(node, host) || !server_answers(host))
		return false;
	snprintf(server->notice, sizeof(server->notice), "%.511s", text);
	server->posted_at = world.now;
	server->posted_on = host->server.pid;
	/* A guest's reader is the host's own keeper. */
	EACH_IN (reader, host == node ? ~node->bit : host->bit)
		if (reader->server.question != 0 &&
		    reader->server.asked_on == host->server.pid &&
		    world.now - reader->server.asked_at < NOTICE_MS)
			TEXT_APPEND(answer->notice, "%" PRIu64 " ",
			    reader->server.question);
	return true;
}

static bool
has_posted(const struct node *poster, const struct node *host)
{
	const struct server *server = &poster->server;

	return server_answers(host) && server->notice[0] != '\0' &&
	       server->posted_on == host->server.pid &&
	       world.now - server->posted_at < NOTICE_MS;
}

static bool
read_notice(struct node *node, const struct node *other,
    struct db_worker_answer *answer)
{
	/* A guest reads and posts in one session. */
	if (node->server.posted_on != node->server.pid)
		node->server.notice[0] = '\0';
	if (!node_reaches(node, other) || !has_posted(other, other))
		return false;
	strcpy(answer->notice, other->server.notice);
	sql_read_state(other, &answer->seen.state);
	return true;
}

static bool
read_notice_of_guest(const struct node *node, struct db_worker_answer *answer)
{
	const struct server *last = NULL;

	EACH_IN (guest, ~node->bit)
		if (has_posted(guest, node) &&
		    (last == NULL || guest->server.posted_at > last->posted_at))
			last = &guest->server;
	if (last != NULL)
		strcpy(answer->notice, last->notice);
	return last != NULL;
}

/* Returns the node on whose server the request is carried out. */
static const struct node *
find_host(const struct node *node, const struct db_worker_request *request)
{
	bool is_remote = request->host[0] != '\0' &&
			 (request->operation == DB_WORKER_REGION_READ ||
			     request->operation == DB_WORKER_REGION_POST);

	return is_remote ? node_named(request->host) : node;
}

/* Operations that need a session on the node's server. */
static bool
operate_on_server(struct node *node, const struct db_worker_request *request,
    struct db_worker_answer *answer)
{
	struct server *server = &node->server;
	bool is_standby = server->role != ROLE_PRIMARY;

	if (request->operation == DB_WORKER_REFUSE && is_standby) {
		choose_source(server,
		    server->backlog > 0 ? FOLLOWING_ONE : FOLLOWING_NOBODY,
		    NULL);
		if (server->backlog > 0)
			return false;
		observe(node, &answer->seen);
	} else if (request->operation == DB_WORKER_FOLLOW && is_standby) {
		choose_source(server, FOLLOWING_ONE, node_named(request->host));
	} else if (request->operation == DB_WORKER_RELEASE && is_standby) {
		choose_source(server, FOLLOWING_ANYBODY, NULL);
	} else if (request->operation == DB_WORKER_NAME) {
		return set_names(node, request, answer);
	} else if (request->operation == DB_WORKER_RAISE_TERM && !is_standby) {
		server_promote(node, request->term);
	} else if (request->operation == DB_WORKER_MARK) {
		if (is_standby)
			return false;
		answer->mark.bytes = ++server->wal.end;
	} else if (request->operation == DB_WORKER_LIFT_CASCADE && is_standby) {
		server->role = ROLE_STANDBY;
	} else {
		return request->operation > DB_WORKER_RAISE_TERM;
	}
	return true;
}

static bool
operate(struct node *node, const struct db_worker_request *request,
    struct db_worker_answer *answer)
{
	const struct node *host = find_host(node, request);
	struct server *server = &node->server;

	if (request->operation == DB_WORKER_FIND) {
		answer->pid = server->pid;
		answer->is_building = server->is_half_built || copy_runs(node);
		answer->percent =
		    copy_runs(node)
			? (int)(100 * node->copy.kb / node->copy.total_kb)
			: -1;
	} else if (request->operation == DB_WORKER_OBSERVE) {
		observe(node, &answer->seen);
		if (request->survey && answer->seen.run != 0)
			make_survey(node, &answer->survey);
		if (answer->seen.run != 0)
			troubles_observe_logins(node, request, answer);
		if (answer->seen.run != 0 && server_is_primary(node))
			answer->inserted = insert_position(node);
	} else if (request->operation == DB_WORKER_RENEW) {
		answer->incarnation = server->incarnation =
		    (uint64_t)world_between(1, INT32_MAX);
	} else if (request->operation == DB_WORKER_REGION_ADMIT) {
		strcpy(answer->seen.ha_host, node->host);
		answer->seen.ha_port = CLIENT_PORT + 1;
		answer->is_unattached = !node->has_other_region;
		node->has_other_region |=
		    request->adds_nodes && !request->withholds;
	} else if (request->operation == DB_WORKER_REGION_POST) {
		return post_notice(node, host, request->names, answer);
	} else if (request->operation == DB_WORKER_REGION_READ) {
		if (node_reaches(node, host) && server_answers(host)) {
			server->question = request->question;
			server->asked_on = host->server.pid;
			server->asked_at = world.now;
		}
		return host == node ? read_notice_of_guest(node, answer)
				    : read_notice(node, host, answer);
	} else {
		return server_answers(node) &&
		       operate_on_server(node, request, answer);
	}
	return true;
}

void
sql_work(
    struct node *node, enum port port, const struct db_worker_request *request)
{
	static struct db_worker_answer answer;

	memset(&answer, 0, sizeof(answer));
	answer.id = request->id;
	answer.operation = request->operation;
	if (!server_is_primary(node) && request->operation != DB_WORKER_NAME)
		answer.replayed.bytes = server_replayed(node);
	if (!operate(node, request, &answer)) {
		answer.outcome = DB_WORKER_FAILED;
		why_set(&answer.why,
		    "the server has not carried out the operation %d",
		    (int)request->operation);
	}
	node_answer(node, port, &answer, sizeof(answer));
}

/* The keeper's side of its workers. */

static int64_t
duration_ms(const struct db_worker_request *request, struct moment now)
{
	const struct server *server = &here->server;
	const struct node *host = find_host(here, request);
	bool hangs = host != here ? !node_reaches(here, host)
				  : request->operation != DB_WORKER_FIND &&
					server_is_mute(here);

	if (hangs)
		return moment_left_ms(request->deadline, now);
	if (request->operation == DB_WORKER_FIND &&
	    here->finds_server_at > world.now)
		return here->finds_server_at - world.now;
	if (request->operation == DB_WORKER_REFUSE)
		return server->backlog > 0
			   ? moment_left_ms(request->deadline, now)
			   : world_between(20, 400) + here->slow_refusal_ms;
	if (request->operation == DB_WORKER_NAME)
		return world_between(20, 60) + (request->prove ? 100 : 0) +
		       (request->from_nothing ? 500 : 0);
	return world_between(1, 4);
}

bool
sim_db_worker_start(struct db_worker *worker, const struct instance *instance,
    const char *node, struct moment now UNUSED, struct why *why UNUSED)
{
	memset(worker, 0, sizeof(*worker));
	worker->instance = *instance;
	TEXT_COPY(worker->node, node);
	worker->poll_fd = worker->socket_fd =
	    worker == &here->keeper.databases.all[0].observer.worker
		? FD_SQL
		: FD_REGION_SQL;
	return true;
}

void
sim_db_worker_stop(struct db_worker *worker)
{
	node_close(here, (enum port)worker->poll_fd);
	memset(worker->pending, 0, sizeof(worker->pending));
	if (worker->poll_fd == FD_SQL)
		here->server.refused_pid = 0;
	else
		here->server.notice[0] = '\0';
}

static struct db_worker_pending *
find_pending(struct db_worker *worker, uint32_t id)
{
	for (int i = 0; i < DB_WORKER_PENDING_MAX; i++)
		if (worker->pending[i].id == id)
			return &worker->pending[i];
	return NULL;
}

uint32_t
sim_db_worker_send(struct db_worker *worker,
    const struct db_worker_request *request, struct moment now)
{
	struct db_worker_pending *slot = find_pending(worker, 0);
	struct db_worker_request copy = *request;

	if (slot == NULL)
		return 0;
	node_effect();
	copy.id = ++worker->last_id;
	*slot = (struct db_worker_pending){ copy.id, copy.operation,
		copy.deadline };
	node_order(here, (enum port)worker->poll_fd, duration_ms(request, now),
	    &copy, sizeof(copy));
	return copy.id;
}

const struct db_worker_answer *
sim_db_worker_receive(struct db_worker *worker, struct moment now)
{
	if (node_receive((enum port)worker->poll_fd, &worker->answer,
		sizeof(worker->answer)) != WORKER_MESSAGE)
		return NULL;
	find_pending(worker, worker->answer.id)->id = 0;
	worker->turn_at = now;
	return &worker->answer;
}

/* The server's directory and process. */

enum ocf_status
sim_host_open_instance(struct instance_opening *opening UNUSED,
    const struct request_registration *registration UNUSED, uid_t uid UNUSED,
    struct instance *ret_instance, struct why *ret_problem)
{
	memset(ret_instance, 0, sizeof(*ret_instance));
	ret_instance->port = CLIENT_PORT;
	TEXT_COPY(ret_instance->application_name, here->application_name);
	ret_problem->text[0] = '\0';
	return OCF_SUCCESS;
}

bool
sim_host_may_open_again(struct instance_opening *opening UNUSED)
{
	return false;
}

int
sim_process_watch(pid_t pid)
{
	if (pid == here->resource.attrd_pid)
		return FD_ATTRD;
	if (pid == CONTROLLER_PID)
		return FD_CONTROLD;
	return pid == here->server.pid ? FD_POSTMASTER : -1;
}

bool
sim_process_is_of(const struct instance *instance UNUSED, pid_t pid)
{
	return pid == here->server.pid;
}

bool
sim_process_signal(int fd UNUSED, pid_t pid, int number UNUSED)
{
	node_effect();
	if (pid == here->server.pid)
		server_kill(here);
	return true;
}

bool
sim_proc_stat_read(pid_t pid, struct proc_stat *ret_stat)
{
	ret_stat->began =
	    moment_after(sim_moment_now(), here->server.started_at - world.now);
	return pid == here->server.pid;
}

void
sim_port_probe_start(struct port_probe *probe, const char *from UNUSED,
    const char *to, unsigned port, bool is_long, struct moment now UNUSED)
{
	const struct node *other = node_named(to);

	*probe = (struct port_probe){ .result = PORT_OPEN };
	if (!node_reaches(here, other) || other->server.pid == 0 ||
	    ((other->closes_port || here->fails_probes) && port != CLIENT_PORT))
		probe->result = PORT_CLOSED;
	else if (is_long && (here->loses_long || other->loses_long))
		probe->result = PORT_LOSES_LONG;
}

bool
sim_port_probe_poll(struct port_probe *probe UNUSED, struct moment now UNUSED)
{
	return true;
}

void
sim_port_probe_cancel(struct port_probe *probe UNUSED)
{
}
