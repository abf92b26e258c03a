/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * state_query.h - the query for a server's state, and the parser for its
 * result. Pure; session_state.c runs the query.
 */
#ifndef GAUSS_SESSIONS_STATE_QUERY_H
#define GAUSS_SESSIONS_STATE_QUERY_H

#include <stdbool.h>

#include "gauss/lsn.h"

#define STATE_QUERY_COLUMNS 10

struct server_state;

/*
 * with_redo: include the state of the replay from read_disable_conn_file(),
 * which fails unless the server's replconninfo1 begins with localhost and
 * localport. Without it, replayed_all is false if no stream is up.
 */
const char *state_query_sql(bool with_redo);

/* Parses the only row of the result; null columns are NULL. */
void state_query_read(const char *const columns[STATE_QUERY_COLUMNS],
    struct server_state *ret_state);

/* Returns the position of replay in that row. */
struct lsn state_query_replayed(const char *const columns[STATE_QUERY_COLUMNS]);

#endif
