/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * session_queries.c - the queries of session.h: for one value, for settings,
 * for the server's state and for its standbys.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/sessions/session.h"
#include "gauss/sessions/session_internal.h"
#include "gauss/sessions/state_query.h"
#include "lib/text.h"
#include "lib/why.h"

/*
 * Returns a free row of the table, or one whose statement was sent only once.
 * Without that reuse, statements that never repeat, such as those with a
 * timestamp, would fill the table.
 */
static struct repeat *
slot_for_new(struct repeats *repeats)
{
	struct repeat *slot = NULL;

	for (size_t i = 0; i < REPEATS_MAX; i++) {
		struct repeat *row = &repeats->rows[i];

		if (row->sql == NULL)
			return row;
		if (!row->is_ready && !row->is_refused)
			slot = row;
	}
	return slot;
}

struct repeat *
session_repeats_find(struct repeats *repeats, const char *sql)
{
	struct repeat *slot;

	/* The server cannot prepare "show". */
	if (strncmp(sql, "select ", 7) != 0)
		return NULL;
	for (size_t i = 0; i < REPEATS_MAX; i++)
		if (repeats->rows[i].sql != NULL &&
		    strcmp(repeats->rows[i].sql, sql) == 0)
			return &repeats->rows[i];
	slot = slot_for_new(repeats);
	if (slot != NULL) {
		free(slot->sql);
		slot->sql = strdup(sql);
	}
	return NULL;
}

void
session_repeats_name(const struct repeats *repeats, const struct repeat *repeat,
    char *ret_name, size_t size)
{
	snprintf(ret_name, size, "gaussha_%d", (int)(repeat - repeats->rows));
}

void
session_repeats_free(struct repeats *repeats)
{
	for (size_t i = 0; i < REPEATS_MAX; i++)
		free(repeats->rows[i].sql);
}

/* SQLSTATE for an unknown prepared statement. */
#define UNKNOWN "26000"

/* Prepares a statement, but not within a transaction, which an error would
 * abort. */
static bool
prepare_statement(struct session *session, struct moment deadline,
    struct repeat *repeat, const char *name)
{
	char *sql;

	if (repeat->is_ready || repeat->is_refused)
		return repeat->is_ready;
	if (!session_is_idle(session) ||
	    asprintf(&sql, "prepare %s as %s", name, repeat->sql) < 0)
		return false;
	repeat->is_ready = session_execute(session, deadline, sql, NULL);
	repeat->is_refused = !repeat->is_ready;
	free(sql);
	return repeat->is_ready;
}

bool
session_ask(struct session *session, struct moment deadline, const char *sql,
    unsigned ncolumns, session_row *row, void *context, struct why *why)
{
	struct repeats *repeats = &session_memory(session)->repeats;
	struct repeat *repeat = session_repeats_find(repeats, sql);
	char name[32], execute[48];

	if (repeat != NULL) {
		session_repeats_name(repeats, repeat, name, sizeof(name));
		snprintf(execute, sizeof(execute), "execute %s", name);
	}
	if (repeat == NULL ||
	    !prepare_statement(session, deadline, repeat, name))
		return session_ask_once(
		    session, deadline, sql, ncolumns, row, context, why);
	if (session_ask_once(
		session, deadline, execute, ncolumns, row, context, why))
		return true;
	if (strcmp(session_sqlstate(session), UNKNOWN) != 0)
		return false;
	repeat->is_ready = false;
	repeat->is_refused = true;
	return session_ask_once(
	    session, deadline, sql, ncolumns, row, context, why);
}

struct query_value {
	char *text;
	size_t size;
};

/* Setting names cannot be quoted in these statements, so check them first. */
bool
session_setting_is_name(const char *name)
{
	return text_has_only(name, TEXT_ALNUM "_.") && strlen(name) < 64;
}

static bool
parse_value_row(void *context, const char *const columns[])
{
	struct query_value *value = context;

	return columns[0] != NULL && text_copy_part(value->text, value->size,
					 columns[0], strlen(columns[0]));
}

bool
session_setting(struct session *session, struct moment deadline,
    const char *name, char *ret_value, size_t size, struct why *why)
{
	struct query_value value = { ret_value, size };
	char sql[128];

	if (!session_setting_is_name(name))
		return why_fail(
		    why, "%.64s is not the name of a setting", name);
	snprintf(sql, sizeof(sql), "show %s", name);
	return session_ask(
	    session, deadline, sql, 1, parse_value_row, &value, why);
}

bool
session_alter_system(struct session *session, struct moment deadline,
    const char *name, const char *value, struct why *why)
{
	/*
	 * The server accepts a value of at most 1024 bytes, and quoting may
	 * double its length.
	 */
	char literal[2100], sql[2200];

	if (!session_setting_is_name(name))
		return why_fail(
		    why, "%.64s is not the name of a setting", name);
	if (!session_quote(session, value, literal, sizeof(literal)))
		return why_fail(
		    why, "%s cannot have the value %.128s", name, value);
	snprintf(sql, sizeof(sql), "alter system set %s = %s", name, literal);
	return session_execute(session, deadline, sql, why);
}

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
 * Returns true if the failed query for the server's state should be retried.
 * openGauss's read_disable_conn_file() fails with SQLSTATE 42804 if
 * replconninfo1 does not begin with localhost and localport, and with 42883 if
 * the function does not exist. The retry then omits that function, so the state
 * of the replay remains unknown. 55000 means that the server's role changed
 * during the statement.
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

struct sender_list {
	struct sender *senders;
	unsigned n;
};

static bool
parse_sender_row(void *context, const char *const columns[])
{
	struct sender_list *list = context;

	if (list->n < SENDERS_MAX &&
	    state_query_read_sender(columns, &list->senders[list->n]))
		list->n++;
	return true;
}

bool
session_senders(struct session *session, struct moment deadline,
    struct sender ret_senders[SENDERS_MAX], unsigned *ret_nsenders,
    struct why *why)
{
	struct sender_list list = { ret_senders, 0 };

	if (!session_ask(session, deadline, state_query_senders_sql(),
		SENDER_QUERY_COLUMNS, parse_sender_row, &list, why))
		return false;
	*ret_nsenders = list.n;
	return true;
}
