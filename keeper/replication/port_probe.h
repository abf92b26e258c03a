/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * port_probe.h - tests one TCP port of another node's server, without blocking.
 *
 * A short probe resets the connection instead of completing the handshake, so
 * the server starts no thread for it. A long probe sends a request that fills a
 * jumbo frame. Neither logs in.
 */
#ifndef KEEPER_REPLICATION_PORT_PROBE_H
#define KEEPER_REPLICATION_PORT_PROBE_H

#include "keeper/service_state.h"
#include "lib/moment.h"

/* Long enough for one retransmitted SYN. */
#define PORT_PROBE_MS 2000
/* The kernel completes the handshake after 200 ms: poll more often. */
#define PORT_PROBE_POLL_MS 40

struct port_probe {
	bool is_running;
	/* When it has ended. PORT_UNKNOWN: this node could not probe. */
	enum port_state result;
	int fd;
	bool is_long, has_sent;
	struct moment deadline;
};

/* from and to are IP addresses; host names are not resolved. */
void port_probe_start(struct port_probe *probe, const char *from,
    const char *to, unsigned port, bool is_long, struct moment now);

/* Continues the probe. Returns true if it has ended. */
bool port_probe_poll(struct port_probe *probe, struct moment now);

void port_probe_cancel(struct port_probe *probe);

#endif
