/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server.c - an openGauss server: its WAL, its streams and its promotion.
 *  A client commits on every primary at every step, whether or not that
 * has the address.
 */
#include <stdlib.h>
#include <string.h>

#include "lib/text.h"
#include "tests/simulators/keepersim/world.h"

#define RECORD_BYTES 64
#define SILENT_MS    6000 /* wal_receiver_timeout */

static const struct wal_run *
last_run(const struct wal *wal)
{
	return &wal->runs[wal->nruns - 1];
}

bool
server_has(const struct node *node, unsigned run, uint64_t end)
{
	const struct wal *wal = &node->server.wal;

	for (unsigned i = wal->nruns; i-- > 0;)
		if (wal->runs[i].id == run)
			return end <= (i + 1 < wal->nruns
					      ? wal->runs[i + 1].start
					      : wal->end);
	return false;
}

uint64_t
server_replayed(const struct node *node)
{
	return node->server.wal.end - node->server.backlog;
}

/* A standby learns a term from the records that it replays. */
static uint64_t
replayed_term(const struct server *server)
{
	const struct wal_run *run = last_run(&server->wal);

	while (run > server->wal.runs &&
	       run->start >= server->wal.end - server->backlog)
		run--;
	return run->term;
}

void
server_create(struct node *node)
{
	unsigned system = (node->cluster & 1) != 0 ? 1 : 2;

	node->server.wal = (struct wal){ .system = system,
		.nruns = 1,
		.runs = { { .id = system, .term = 1 } },
		.end = 0x1000000 };
	node->server.is_half_built = false;
}

bool
server_is_mute(const struct node *node)
{
	return node->server.mute_until > world.now ||
	       (node->troubles.stall_mutes && troubles_stall(node));
}

bool
server_answers(const struct node *node)
{
	const struct server *server = &node->server;

	return server->pid != 0 && !server->is_damaged &&
	       server->answers_at <= world.now && !server_is_mute(node);
}

bool
server_is_primary(const struct node *node)
{
	return node->server.pid != 0 && node->server.role == ROLE_PRIMARY;
}

/* Parses "ANY 1 (a,b),ANY 1 (c)" without the product's help. */
void
server_set_names(struct node *node, const char *names)
{
	struct server *server = &node->server;

	TEXT_COPY(server->names, names);
	server->stale = 0;
	for (server->ngroups = 0; (names = strstr(names, "ANY ")) != NULL;
	     server->ngroups++) {
		const char *end = strchr(names, ')');

		server->groups[server->ngroups].k =
		    (unsigned)strtoul(names + 4, NULL, 10);
		server->groups[server->ngroups].nodes = 0;
		EACH_NODE (standby) {
			const char *at =
			    strstr(names, standby->application_name);

			if (at != NULL && at < end)
				server->groups[server->ngroups].nodes |=
				    standby->bit;
		}
		names = end;
	}
}

void
server_launch(struct node *node, enum role role)
{
	struct server *server = &node->server;

	world_trace(node, "the server starts as %s", db_role_text(role));
	server_set_names(node, SYNC_SETTINGS_NAMES_CLOSED);
	server->pid = ++world.last_pid;
	server->started_at = world.now;
	if (server->is_damaged)
		server->recovery_ms = server->panic_ms;
	server->listens_at = world.now + server->listen_delay_ms;
	server->answers_at = server->connects_at =
	    server->listens_at + server->recovery_ms + world_between(200, 900);
	server->listen_delay_ms = server->recovery_ms = 0;
	server->has_panicked = false;
	server->role = role;
	server->term = replayed_term(server);
	server->problem = DETAIL_UNKNOWN;
}

void
server_kill(struct node *node)
{
	struct server *server = &node->server;

	if (server->pid == 0)
		return;
	world_trace(node, "the server ends");
	judge_stop(node);
	if (node->channels[FD_POSTMASTER].ready != NULL)
		node_answer(node, FD_POSTMASTER, NULL, 0);
	server->pid = 0;
	server->source = NULL;
	server->promoted_at = server->mute_until = server->stuck_until = 0;
	server->is_frozen = server->is_starved = false;
	server->notice[0] = '\0';
}

static bool
reaches_port(const struct node *standby, const struct node *source)
{
	return node_reaches(standby, source) && !source->closes_port;
}

/* A stream that is open may still bring nothing. */
static bool
gets_wal(const struct node *standby, const struct node *source)
{
	return standby->server.lags_until <= world.now &&
	       !troubles_stall(standby) && !standby->loses_long &&
	       !source->loses_long;
}

static void
receive_wal(struct server *server, const struct wal *from)
{
	if (from->end <= server->wal.end)
		return;
	if (server->slow_until > world.now)
		server->backlog += from->end - server->wal.end;
	if (server->wal.nruns != from->nruns)
		server->wal = *from;
	server->wal.end = from->end;
	server->term = replayed_term(server);
}

void
server_shut_down(struct node *node)
{
	if (server_is_primary(node))
		node->server.wal.end += RECORD_BYTES;
	EACH_NODE (standby)
		if (standby->server.source == node &&
		    standby->server.source_pid == node->server.pid &&
		    reaches_port(standby, node) && gets_wal(standby, node))
			receive_wal(&standby->server, &node->server.wal);
	server_kill(node);
}

/* A primary. */

void
server_promote(struct node *node, uint64_t term)
{
	node->server.next_term = term;
	node->server.promoted_at = world.now + world_between(60, 400);
}

static void
end_promotion(struct node *node)
{
	struct server *server = &node->server;
	struct wal *wal = &server->wal;
	bool was_primary = server->role == ROLE_PRIMARY;

	if (wal->nruns == sizeof(wal->runs) / sizeof(wal->runs[0]))
		abort();
	world_trace(node, "the server is the primary of term %llu",
	    (unsigned long long)server->next_term);
	server->promoted_at = 0;
	server->source = NULL;
	server->problem = DETAIL_UNKNOWN;
	server->role = ROLE_PRIMARY;
	server->term = server->next_term;
	judge_promotion(node);
	troubles_on_promotion(node);
	wal->runs[wal->nruns++] =
	    (struct wal_run){ ++world.last_run, server->term, wal->end };
	wal->end += RECORD_BYTES;
	/* The commits of a running primary keep waiting in its new term. */
	if (!was_primary)
		server->acknowledged = wal->end;
}

/* Returns the highest position that k of these standbys have confirmed. */
static uint64_t
confirmed_by(const struct node *primary, unsigned k, unsigned nodes)
{
	uint64_t best = 0;

	EACH_IN (one, nodes) {
		uint64_t end = one->server.confirmed;
		unsigned n = 0;

		EACH_IN (other, nodes)
			n += other->server.source == primary &&
			     other->server.source_pid == primary->server.pid &&
			     other->server.confirmed >= end;
		if (n >= k && end > best)
			best = end;
	}
	return best;
}

static void
step_primary(struct node *node)
{
	struct server *server = &node->server;
	bool writes = !server->is_idle && server->stuck_until <= world.now;
	uint64_t end = server->wal.end += writes ? RECORD_BYTES : 0;

	for (unsigned i = 0; i < server->ngroups; i++) {
		uint64_t confirmed = confirmed_by(node, server->groups[i].k,
		    server->groups[i].nodes & ~server->stale);

		end = confirmed < end ? confirmed : end;
	}
	if (end <= server->acknowledged)
		return;
	server->acknowledged = end;
	judge_commit(node, end);
}

/* A standby. */

bool
server_are_peers(const struct node *one, const struct node *other)
{
	return (corosync_lists(one, other) && corosync_lists(other, one)) ||
	       world.knows_regions;
}

static bool
may_serve(const struct node *source, const struct node *standby)
{
	const struct server *server = &standby->server;

	return source != standby && source->server.pid != 0 &&
	       source->server.answers_at <= world.now &&
	       source->server.role == (server->role == ROLE_STANDBY
					      ? ROLE_PRIMARY
					      : ROLE_STANDBY) &&
	       server_are_peers(source, standby);
}

static void
try_source(struct node *node, struct node *source)
{
	struct server *server = &node->server;
	const struct wal *wal = &server->wal;

	/* A server that demands a rebuild tries no source until its restart. */
	if (server->problem != DETAIL_UNKNOWN || !may_serve(source, node) ||
	    !reaches_port(node, source) ||
	    (server->following == FOLLOWING_ONE && server->followed != source))
		return;
	if (source->server.wal.system != wal->system) {
		server->problem = DETAIL_SYSTEM_ID_NOT_MATCHED;
	} else if (source->server.term < server->term) {
		return;
	} else if (!server_has(source, last_run(wal)->id, wal->end)) {
		server->problem = DETAIL_WAL_SEGMENT_REMOVED;
	} else {
		world_trace(node, "the server streams from %s", source->name);
		server->source = source;
		server->source_pid = source->server.pid;
		server->received_at = world.now;
		server->confirmed = wal->end;
	}
}

static void
seek_source(struct node *node)
{
	struct server *server = &node->server;
	unsigned first = (unsigned)world_between(0, world.nservers);

	server->connects_at = world.now + world_between(40, 300);
	for (unsigned i = 0; i < world.nservers && server->source == NULL; i++)
		try_source(node, &world.nodes[(first + i) % world.nservers]);
}

/* A stream ends at once only if the network carries its end. */
static void
step_stream(struct node *node)
{
	struct server *server = &node->server;
	const struct node *source = server->source;

	if (!reaches_port(node, source)) {
		if (world.now - server->received_at >= SILENT_MS)
			server->source = NULL;
		return;
	}
	server->received_at = world.now;
	if (source->server.pid != server->source_pid ||
	    !may_serve(source, node)) {
		server->source = NULL;
		return;
	}
	server->confirmed = server->wal.end;
	if (gets_wal(node, source) && !world_one_in(4))
		receive_wal(server, &source->server.wal);
}

static void
step_replay(struct server *server)
{
	if (server->slow_until > world.now &&
	    server->backlog > server->replay_step)
		server->backlog -= server->replay_step;
	else
		server->backlog = 0;
	server->term = replayed_term(server);
}

void
server_erase(struct node *node)
{
	struct server *server = &node->server;

	server->is_half_built = true;
	server->is_damaged = server->has_panicked = false;
	server->data_id++;
	server->wal.nruns = 0;
	server->backlog = 0;
	server->incarnation = 0;
	server->following = FOLLOWING_ANYBODY;
}

void
server_step(struct node *node)
{
	struct server *server = &node->server;

	if (server->pid != 0 && server->is_damaged &&
	    server->answers_at <= world.now + STEP_MS) {
		server->has_panicked = true;
		server_kill(node);
	}
	if (server->pid == 0 || server->is_frozen || troubles_stall(node))
		return;
	if (server->backlog > 0)
		step_replay(server);
	if (server->promoted_at != 0 && server->promoted_at <= world.now &&
	    server->backlog == 0)
		end_promotion(node);
	if (server->role == ROLE_PRIMARY)
		step_primary(node);
	else if (server->source != NULL)
		step_stream(node);
	else if (server->following != FOLLOWING_NOBODY &&
		 server->connects_at <= world.now && server->backlog == 0)
		seek_source(node);
}
