/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * worker_exec.h - starts a child that runs another program, so that the
 * libraries it needs are not loaded into the keeper and cannot crash it.
 */
#ifndef KEEPER_SERVICES_SQL_WORKER_EXEC_H
#define KEEPER_SERVICES_SQL_WORKER_EXEC_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "gauss/instance.h"

/* The child's end of the socket; higher descriptors are closed. */
#define WORKER_EXEC_FD 3

/*
 * The part of struct instance that a worker gets. During an upgrade a
 * keeper may start the worker program of another GaussHA version, so the
 * messages to a worker keep their layout and only grow at their end.
 */
struct worker_exec_instance {
	unsigned char bytes[offsetof(struct instance, environment)];
};

struct worker_exec {
	pid_t pid;   /* 0: none */
	pid_t dying; /* killed, but not reaped yet; 0: none */
};

/* Starts a child that calls become(), as in worker_fork(), and sends it the
 * first message. Returns the keeper's end of the socket, or -1. */
int worker_exec_start(struct worker_exec *worker, void (*become)(int socket_fd),
    const void *first, size_t nfirst);

/* Kills the child without waiting for its end, because a process that hangs in
 * the kernel survives SIGKILL. */
void worker_exec_kill(struct worker_exec *worker);

/* Returns true if the killed child is gone. Does not block. */
bool worker_exec_is_reaped(struct worker_exec *worker);

/*
 * Runs the program in the child, with a fixed environment, because a connection
 * string must not depend on the keeper's. program is an absolute path.
 */
void worker_exec_become(const char *program, int socket_fd)
    __attribute__((noreturn));

#endif
