/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "gauss/sessions/session.h"
#include "gauss/sessions/session_internal.h"
#include "gauss/sessions/state_query.h"
#include "lib/why.h"

#define TRIES 3

struct state_row {
	struct server_state *state;
	struct session_memory *memory;
	bool is_there;
};

static bool
parse_state_row(void *context, const char *const columns[])
{
	struct state_row *row = context;

	state_query_read(columns, row->state);
	row->memory->replayed = state_query_replayed(columns);
	row->is_there = true;
	return true;
}

/*
 * Returns true if the query should be retried. read_disable_conn_file() fails
 * with 42804 if replconninfo1 does not begin with localhost and localport, and
 * with 42883 if it does not exist: retry without it, so that the state of the
 * replay remains unknown. 55000 means that the role changed during the
 * statement.
 */
static bool
may_ask_again(struct session *session)
{
	const char *code = session_sqlstate(session);
	struct session_memory *memory = session_memory(session);

	if (strcmp(code, "55000") == 0)
		return true;
	if (memory->no_redo ||
	    (strcmp(code, "42804") != 0 && strcmp(code, "42883") != 0))
		return false;
	memory->no_redo = true;
	return true;
}

bool
session_state(struct session *session, struct moment deadline,
    struct server_state *ret_state, struct why *why)
{
	struct state_row row = { .state = ret_state,
		.memory = session_memory(session) };

	for (int tries = 0; tries < TRIES; tries++) {
		const char *sql =
		    state_query_sql(!session_memory(session)->no_redo);

		if (session_ask(session, deadline, sql, STATE_QUERY_COLUMNS,
			parse_state_row, &row, why)) {
			if (!row.is_there)
				why_set(
				    why, "the database does not tell its role");
			return row.is_there;
		}
		if (!may_ask_again(session))
			break;
	}
	return false;
}
