/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * db_worker.h - the child process through which a keeper talks to one database.
 *
 * Only the child uses SQL, as the owner of the data directory, one request
 * after the other. A server that hangs thus hangs the child and never the
 * keeper. Every request is answered exactly once: by the child, or with
 * DB_WORKER_UNANSWERED if the child died or missed the deadline. In that case
 * the child is killed, and another one is started after a pause that doubles
 * from 0.1 to 5 s. A request whose answer is not DB_WORKER_DONE may have been
 * carried out all the same, even later.
 *
 * For one thread; allocates nothing.
 */
#ifndef KEEPER_SERVICES_SQL_DB_WORKER_H
#define KEEPER_SERVICES_SQL_DB_WORKER_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "gauss/instance.h"
#include "keeper/services/sql/db_worker_request.h"

#define DB_WORKER_PENDING_MAX 8

/* A request that the child has not answered yet. */
struct db_worker_pending {
	uint32_t id; /* 0: slot not in use */
	enum db_worker_operation operation;
	struct moment deadline;
};

/* Allocated by the caller; only db_worker.c uses the fields. */
struct db_worker {
	struct instance instance; /* observer.c updates the port */
	char node[DB_WORKER_NODE_MAX];
	int poll_fd;   /* valid until db_worker_stop() */
	int socket_fd; /* -1: no child */
	struct worker_exec child;
	uint32_t last_id;
	int64_t pause_ms; /* the pause before the next child is started */
	unsigned nlost;   /* consecutive children that gave no answer */
	/* When to check again whether a killed child has exited. */
	struct moment reap;
	struct moment restart; /* when to start the next child */
	bool is_lost; /* the pending requests were sent to a dead child */
	/*
	 * When the child last answered, and thus began to work on the next
	 * request.
	 */
	struct moment turn_at;
	struct db_worker_pending pending[DB_WORKER_PENDING_MAX];
	struct db_worker_answer answer; /* received last */
};

/*
 * Starts the child. `node` is this node's name, by which the child recognizes
 * an incarnation file that was written on this node. Returns false with the
 * reason if the worker cannot be set up. A child that fails to start is no such
 * failure; it is started again later.
 */
bool db_worker_start(struct db_worker *worker, const struct instance *instance,
    const char *node, struct moment now, struct why *why);

/* Kills the child and drops all pending requests. */
void db_worker_stop(struct db_worker *worker);

/*
 * Returns false if the worker was started for another instance or node.
 * Otherwise copies instance->port for later children; the present child finds
 * the port of the running server by itself.
 */
bool db_worker_reuse(struct db_worker *worker, const struct instance *instance,
    const char *node);

/*
 * Returns a descriptor that becomes readable when db_worker_receive() has an
 * answer. It is valid until db_worker_stop(), even if the child is replaced.
 */
int db_worker_fd(const struct db_worker *worker);

/* Sends a copy of the request and returns its id. Returns 0 if it was not sent,
 * because there is no child, too many requests are pending, or the deadline has
 * passed; then there is no answer. */
uint32_t db_worker_send(struct db_worker *worker,
    const struct db_worker_request *request, struct moment now);

/*
 * Returns the next answer, valid until the next call, or NULL. Call it
 * repeatedly until it returns NULL, both when db_worker_fd() is readable and at
 * the time db_worker_due(), because it also enforces deadlines and restarts the
 * child.
 */
const struct db_worker_answer *db_worker_receive(
    struct db_worker *worker, struct moment now);

/* The latest time for the next db_worker_receive(). */
struct moment db_worker_due(const struct db_worker *worker, struct moment now);

/* Returns true while a request for this operation is unanswered. */
bool db_worker_is_busy_with(
    const struct db_worker *worker, enum db_worker_operation operation);

#endif
