/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tcp_probe.h - finds out which ports of the nodes accept connections.
 */
#ifndef CLI_SETUP_TCP_PROBE_H
#define CLI_SETUP_TCP_PROBE_H

#include <stdbool.h>

#include "lib/moment.h"

#define TCP_PROBES_MAX 64

struct tcp_probe {
	const char *address;
	unsigned port;
	bool answers; /* the result: the port accepts connections */
};

/* Connects to all ports at the same time.  With retries, a refused connection
 * is repeated until the deadline, because the program may just be starting. */
void tcp_probe_run(struct tcp_probe probes[], unsigned nprobes, bool retries,
    struct moment deadline);

#endif
