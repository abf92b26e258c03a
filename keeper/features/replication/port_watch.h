/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * port_watch.h - probes the clients' port and the replication port of every
 * other node whose server answers its keeper.
 *
 * A port counts as failed after two failed probes in a row. Long packets are
 * sent only while commits wait, or if the last long packet to that port was
 * lost.
 */
#ifndef KEEPER_FEATURES_REPLICATION_PORT_WATCH_H
#define KEEPER_FEATURES_REPLICATION_PORT_WATCH_H

#include "cpg/partition.h"
#include "keeper/services/group/peers.h"
#include "keeper/services/group/report.h"
#include "lib/loop.h"
#include "lib/moment.h"

struct database;

/*
 * A probe tests one TCP port of another node's server, without blocking.
 *
 * A short probe resets the connection instead of completing the handshake, so
 * the server starts no thread for it. A long probe sends a request that fills a
 * jumbo frame. Neither logs in.
 */

/* Long enough for one retransmitted SYN. */
#define PORT_PROBE_MS 2000
/* Interval for polling a running probe. It must be well below 200 ms, after
 * which the kernel would complete the handshake of a short probe by itself. */
#define PORT_PROBE_POLL_MS 40

struct port_probe {
	bool is_running;
	/*
	 * Valid once the probe has ended. PORT_UNKNOWN: this node could not
	 * probe.
	 */
	enum port_state result;
	int fd;
	bool is_long, has_sent;
	struct moment deadline;
};

/*
 * Starts a probe. "from" and "to" are IP addresses; host names are not
 * resolved.
 */
void port_probe_start(struct port_probe *probe, const char *from,
    const char *to, unsigned port, bool is_long, struct moment now);

/* Continues the probe. Returns true if it has ended. */
bool port_probe_poll(struct port_probe *probe, struct moment now);

void port_probe_cancel(struct port_probe *probe);

struct watched_port {
	uint32_t node; /* 0: not in use */
	struct port_probe probe;
	struct moment due;
	unsigned nfailures; /* number of failed probes in a row */
	enum port_state state;
};

struct port_watch {
	/* In the order of database.peers. */
	struct watched_port ports[PARTITION_NODES_MAX][PORT_KINDS];
	struct loop_timer timer; /* set while a probe runs */
};

void port_watch_tick(struct database *database, struct moment now);
void port_watch_stop(struct database *database);

/* Fills in this node's port for clients, and the results of its probes. */
void port_watch_report(
    const struct database *database, struct service_state *service);

#endif
