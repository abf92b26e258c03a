/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * readers.h - the queries that find and end the sessions for which a standby's
 * replay may be waiting.
 *
 * openGauss shows that replay waits for a transaction, but not for which one,
 * and does not show a wait for a buffer pin at all.
 */
#ifndef GAUSS_SESSIONS_READERS_H
#define GAUSS_SESSIONS_READERS_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

#define READERS_NAMED_MAX 4

struct session;

/* The texts are printable ASCII, and may be truncated. */
struct reader {
	uint64_t id;      /* sessionid in pg_stat_activity */
	int64_t began_us; /* backend_start, because ids are reused at once */
	char user[32], application[32], host[48];
};

struct readers {
	uint32_t n; /* may exceed READERS_NAMED_MAX */
	struct reader named[READERS_NAMED_MAX];
};

/* What the threads that replay WAL are doing. */
enum replay_activity {
	REPLAY_WORKS,     /* also if it is paused or delayed, or unknown */
	REPLAY_SLEEPS,    /* it waits for WAL, a buffer pin or a connection */
	REPLAY_CONFLICTS, /* it waits for a transaction */
};

enum replay_activity readers_observe_replay(
    struct session *session, struct moment deadline);

/* Lists the clients that are in a transaction or do not read their result, the
 * most likely blocker first. The list is empty if the query fails. */
void readers_find(struct session *session, struct moment deadline,
    enum replay_activity activity, struct readers *ret_found);

/* Ends one of these clients, or all if reader is NULL, and adds them to
 * *ended. */
void readers_end(struct session *session, struct moment deadline,
    const struct reader *reader, struct readers *ended);

/* Closes the connection if the session is blocked in send(), where openGauss
 * ignores a termination. NULL means all such sessions. */
void readers_disconnect(struct session *session, struct moment deadline,
    const struct reader *reader);

#endif
