/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * session_memory.h - what a session remembers about its server, and the
 * functions that session_ask() is built on.
 */
#ifndef GAUSS_SESSIONS_SESSION_MEMORY_H
#define GAUSS_SESSIONS_SESSION_MEMORY_H

#include <stdbool.h>

#include "gauss/sessions/repeats.h"
#include "gauss/sessions/session.h"

struct session_memory {
	struct repeats repeats;
	bool no_redo; /* the server cannot report whether replay is complete */
	struct lsn replayed; /* at the last session_state() */
};

struct session_memory *session_memory(struct session *session);

/* Returns true if the session is not in a transaction. */
bool session_is_idle(const struct session *session);

/* Works as session_ask(), but never uses a prepared statement. */
bool session_ask_once(struct session *session, struct moment deadline,
    const char *sql, unsigned ncolumns, session_row *row, void *context,
    struct why *why);

#endif
