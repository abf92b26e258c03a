/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/port_watch.h"

#include "keeper/database.h"
#include "keeper/replication/port_results.h"

#define INTERVAL_MS 5000
/* A failed probe is repeated sooner, so many times in a row. */
#define RETRY_MS 500
#define RETRIES  60

static void
reset_port(struct watched_port *port)
{
	port_probe_cancel(&port->probe);
	*port = (struct watched_port){ 0 };
}

static void
apply_result(struct watched_port *port, struct moment now)
{
	port->state = port->probe.result;
	if (!port_results_is_failure(port->state)) {
		port->nfailures = 0;
		return;
	}
	if (port->nfailures == 0)
		port->state = PORT_UNKNOWN;
	if (port->nfailures < RETRIES) {
		port->nfailures++;
		port->due = moment_after(now, RETRY_MS);
	}
}

static void
poll_all(void *context)
{
	struct port_watch *watch = context;
	struct moment now = moment_now();
	bool is_running = false;

	for (unsigned i = 0; i < PARTITION_NODES_MAX; i++)
		for (unsigned kind = 0; kind < PORT_KINDS; kind++) {
			struct watched_port *port = &watch->ports[i][kind];

			if (port->probe.is_running &&
			    port_probe_poll(&port->probe, now))
				apply_result(port, now);
			is_running |= port->probe.is_running;
		}
	if (is_running)
		loop_set(&watch->timer, PORT_PROBE_POLL_MS, poll_all, watch);
}

/* Returns the report of the peer at this index if it is to be probed. */
static const struct report *
find_target(const struct database *database, unsigned i, struct moment now)
{
	const struct peer *peer = &database->peers.peer[i];

	if (i >= database->peers.npeers || peer->node == database->self ||
	    !observer_sees(database) ||
	    peers_presence(peer, now) != PEERS_HEARD ||
	    peer->report.service.client_port == 0 || peer->report.ha_port == 0)
		return NULL;
	return &peer->report;
}

/* Returns true if a probe was started. */
static bool
start_if_due(const struct database *database, const struct report *target,
    enum port_kind kind, bool do_commits_wait, struct watched_port *port,
    struct moment now)
{
	bool is_long =
	    kind == PORT_REPLICATION &&
	    (do_commits_wait || port->probe.result == PORT_LOSES_LONG);
	bool is_first_long = is_long && !port->probe.is_long;

	if (port->probe.is_running ||
	    (moment_left_ms(port->due, now) > 0 && !is_first_long))
		return false;
	port->node = target->node;
	/* All ports are due together, so that the keeper wakes up only once. */
	port->due = moment_after(now, INTERVAL_MS - now.ms % INTERVAL_MS);
	port_probe_start(&port->probe, database->observer.seen.ha_host,
	    target->ha_host,
	    kind == PORT_CLIENTS ? target->service.client_port
				 : target->ha_port,
	    is_long, now);
	if (!port->probe.is_running)
		apply_result(port, now);
	return port->probe.is_running;
}

void
port_watch_review(struct database *database, struct moment now)
{
	const struct report *primary = peers_primary(&database->peers, now);
	bool do_commits_wait =
	    primary != NULL && primary->service.cause != WAIT_NONE;
	struct port_watch *watch = database->port_watch;
	bool has_started = false;

	for (unsigned i = 0; i < PARTITION_NODES_MAX; i++) {
		const struct report *target = find_target(database, i, now);

		for (enum port_kind kind = 0; kind < PORT_KINDS; kind++) {
			struct watched_port *port = &watch->ports[i][kind];

			if (target == NULL || target->node != port->node)
				reset_port(port);
			if (target != NULL)
				has_started |= start_if_due(database, target,
				    kind, do_commits_wait, port, now);
		}
	}
	if (has_started)
		poll_all(watch);
}

void
port_watch_stop(struct database *database)
{
	loop_unset(&database->port_watch->timer);
	for (unsigned i = 0; i < PARTITION_NODES_MAX; i++)
		for (unsigned kind = 0; kind < PORT_KINDS; kind++)
			reset_port(&database->port_watch->ports[i][kind]);
}

void
port_watch_report(
    const struct database *database, struct service_state *service)
{
	const struct peers *peers = &database->peers;

	if (!observer_sees(database))
		return;
	service->client_port = database->observer.worker.instance.port & 0xffff;
	for (unsigned i = 0; i < peers->npeers; i++)
		for (unsigned kind = 0; kind < PORT_KINDS; kind++) {
			const struct watched_port *port =
			    &database->port_watch->ports[i][kind];

			service->ports[kind] |=
			    port_results_bits(peers, port->node, port->state);
		}
}
