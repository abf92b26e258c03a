/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * port_watch.h - probes the clients' port and the replication port of every
 * other node whose server answers its keeper.
 *
 * A port has failed after two probes in a row. Long packets are sent only while
 * commits wait, and to a port that has lost them.
 */
#ifndef KEEPER_REPLICATION_PORT_WATCH_H
#define KEEPER_REPLICATION_PORT_WATCH_H

#include "cpg/partition.h"
#include "keeper/replication/port_probe.h"
#include "lib/loop.h"

struct database;

struct watched_port {
	uint32_t node; /* 0: not in use */
	struct port_probe probe;
	struct moment due;
	unsigned nfailures; /* in a row */
	enum port_state state;
};

struct port_watch {
	/* In the order of database.peers. */
	struct watched_port ports[PARTITION_NODES_MAX][PORT_KINDS];
	struct loop_timer timer; /* set while a probe runs */
};

void port_watch_review(struct database *database, struct moment now);
void port_watch_stop(struct database *database);

/* Sets the members about ports. */
void port_watch_report(
    const struct database *database, struct service_state *service);

#endif
