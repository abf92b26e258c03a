/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tcp_worker.h - runs gausshad-tcp, the worker that lists the connections to
 * this node's virtual IPs, and stores the lists of all nodes (tcp_list.h). No
 * decision depends on it.
 *
 * These workers have their own process group in Corosync, so no list passes
 * through a keeper's event loop or queue.
 */
#ifndef KEEPER_FEATURES_TCP_TCP_WORKER_H
#define KEEPER_FEATURES_TCP_TCP_WORKER_H

#include <stdbool.h>
#include <sys/types.h>

#include "lib/moment.h"
#include "lib/why.h"

struct keeper;

/* The state of tcp_worker.c. */
struct tcp_sharing {
	bool is_running;
	int fd;
	pid_t pid;
	struct moment alive_at; /* the worker's start or last message */
	struct why warning;     /* for the status; "": none */
};

void tcp_sharing_tick(struct keeper *keeper, struct moment now);
void tcp_sharing_stop(struct keeper *keeper);

#endif
