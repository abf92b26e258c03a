/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/sessions/session.h"
#include "gauss/sessions/session_internal.h"

/* SQLSTATE for an unknown prepared statement. */
#define UNKNOWN "26000"

/* Prepares a statement, but not within a transaction, which an error would
 * abort. */
static bool
prepare_statement(struct session *session, struct moment deadline,
    struct repeat *repeat, const char *name)
{
	size_t size = strlen(repeat->sql) + 64;
	char *sql;

	if (repeat->is_ready || repeat->is_refused)
		return repeat->is_ready;
	if (!session_is_idle(session) || (sql = malloc(size)) == NULL)
		return false;
	snprintf(sql, size, "prepare %s as %s", name, repeat->sql);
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
	struct repeat *repeat = repeats_find(repeats, sql);
	char name[32], execute[48];

	if (repeat != NULL) {
		repeats_name(repeats, repeat, name, sizeof(name));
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
