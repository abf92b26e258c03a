/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tcp_sharing.h - keeps the worker running that shares the clients' connections
 * with the other nodes (tcp_worker.h). No decision depends on it.
 */
#ifndef KEEPER_FEATURES_TCP_TCP_SHARING_H
#define KEEPER_FEATURES_TCP_TCP_SHARING_H

#include <stdbool.h>
#include <sys/types.h>

#include "lib/moment.h"
#include "lib/why.h"

struct keeper;

/* The state of tcp_sharing.c. */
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
