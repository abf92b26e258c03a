/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * session_queries.c - the queries of session.h: those that are repeated, and
 * those for a setting.
 */
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/sessions/session.h"
#include "gauss/sessions/session_internal.h"
#include "lib/array.h"
#include "lib/file.h"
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

	EACH_OF (row, repeats->rows, REPEATS_MAX) {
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
	if (!text_starts(sql, "select "))
		return NULL;
	EACH_OF (row, repeats->rows, REPEATS_MAX)
		if (row->sql != NULL && strcmp(row->sql, sql) == 0)
			return row;
	slot = slot_for_new(repeats);
	if (slot != NULL) {
		free(slot->sql);
		slot->sql = strdup(sql);
	}
	return NULL;
}

void
session_repeats_free(struct repeats *repeats)
{
	EACH_OF (row, repeats->rows, REPEATS_MAX)
		free(row->sql);
}

/* SQLSTATE for an unknown prepared statement. */
#define UNKNOWN "26000"

/* Prepares a statement, but not within a transaction, which an error would
 * abort. */
static bool
prepare_statement(struct session *session, struct moment deadline,
    struct repeat *repeat, int number)
{
	char *sql;

	if (repeat->is_ready || repeat->is_refused)
		return repeat->is_ready;
	if (!session_is_idle(session) ||
	    asprintf(&sql, "prepare gaussha_%d as %s", number, repeat->sql) < 0)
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
	const int number = repeat == NULL ? -1 : (int)(repeat - repeats->rows);

	if (repeat != NULL &&
	    prepare_statement(session, deadline, repeat, number)) {
		if (session_ask_once(session, deadline,
			PATH_OF("execute gaussha_%d", number), ncolumns, row,
			context, why))
			return true;
		if (strcmp(session_sqlstate(session), UNKNOWN) != 0)
			return false;
		repeat->is_ready = false;
		repeat->is_refused = true;
	}
	return session_ask_once(
	    session, deadline, sql, ncolumns, row, context, why);
}

struct query_value {
	char *text;
	size_t size;
};

static bool
parse_value_row(void *context, const char *const columns[])
{
	struct query_value *value = context;

	return columns[0] != NULL && text_copy_part(value->text, value->size,
					 columns[0], strlen(columns[0]));
}

/* Setting names cannot be quoted in these statements, so check them first. */
static bool
check_name(const char *name, struct why *why)
{
	return (text_has_only(name, TEXT_ALNUM "_.") && strlen(name) < 64) ||
	       why_fail(why, "%.64s is not the name of a setting", name);
}

bool
session_setting(struct session *session, struct moment deadline,
    const char *name, char *ret_value, size_t size, struct why *why)
{
	struct query_value value = { ret_value, size };

	return check_name(name, why) &&
	       session_ask(session, deadline, PATH_OF("show %s", name), 1,
		   parse_value_row, &value, why);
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

	if (!check_name(name, why))
		return false;
	if (!session_quote(session, value, literal, sizeof(literal)))
		return why_fail(
		    why, "%s cannot have the value %.128s", name, value);
	snprintf(sql, sizeof(sql), "alter system set %s = %s", name, literal);
	return session_execute(session, deadline, sql, why);
}
