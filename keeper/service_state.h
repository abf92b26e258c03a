/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * service_state.h - the part of a report that says what clients get: whether
 * commits wait, and which ports of the other nodes accept connections.
 */
#ifndef KEEPER_SERVICE_STATE_H
#define KEEPER_SERVICE_STATE_H

#include <stdbool.h>
#include <stdint.h>

/* Why a primary's commits wait. A later release may send higher values. */
enum wait_cause {
	WAIT_NONE,
	WAIT_NOT_ALLOWED, /* the keeper has closed synchronous_standby_names */
	WAIT_TOO_FEW,     /* too few synchronous standbys stream */
	WAIT_FLUSH,       /* enough stream, but they do not confirm the WAL */
	WAIT_REPLAY,      /* synchronous_commit=remote_apply */
};

enum port_kind { PORT_CLIENTS, PORT_REPLICATION, PORT_KINDS };

enum port_state {
	PORT_UNKNOWN,
	PORT_OPEN,
	PORT_CLOSED,
	PORT_LOSES_LONG, /* it accepts connections, but long packets are lost */
};

struct service_state {
	unsigned client_port; /* 0: the server does not answer */
	/* This node's probes of the other nodes: port_results.h. */
	uint32_t ports[PORT_KINDS];
	unsigned cause; /* enum wait_cause */
	uint32_t waited_s;
	unsigned nneeded, nstreaming; /* standbys, for WAIT_TOO_FEW */
	/* It gives up the primary role, or has done so and has not streamed
	 * since: decide_handover.h. */
	bool hands_over;
};

#endif
