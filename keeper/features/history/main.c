/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gausshad-export - writes the history that it receives from the keeper
 * (keeper/features/history/export_request.h) to the metadatabase, and ends. Not
 * for use by hand. */
#include <errno.h>
#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "gauss/programs/owner_process.h"
#include "gauss/sessions/session.h"
#include "keeper/features/history/export_request.h"
#include "keeper/services/sql/worker_exec.h"
#include "lib/array.h"
#include "lib/moment.h"
#include "lib/text.h"
#include "lib/why.h"
#include "lib/worker.h"

/*
 * Each event is written as a row of the metadatabase, with SQL that PostgreSQL
 * and openGauss both accept. doc/monitoring/README.md describes the tables.
 */

#define SQL_MAX 4096
/* Room for the longest text if quoting doubles each byte. */
#define LITERAL_MAX 320
#define WHEN_MAX    40

/* SQLSTATE for the slower one of two nodes that insert the same row. */
#define UNIQUE_VIOLATION "23505"

struct column {
	const char *name, *type, *value;
	bool is_key; /* it is one of the columns that identify the row */
};

static bool
read_flag(void *context, const char *const columns[])
{
	*(bool *)context = columns[0] == NULL || columns[0][0] != 'f';
	return true;
}

/* A statement runs the functions in a table's indexes and triggers with the
 * session's rights, and the password lies on every node of every cluster. */
static bool
check_user(struct session *session, struct moment deadline, struct why *why)
{
	bool is_superuser = true;

	return session_ask(session, deadline,
		   "SELECT rolsuper FROM pg_catalog.pg_roles "
		   "WHERE rolname = current_user",
		   1, read_flag, &is_superuser, why) &&
	       (!is_superuser ||
		   why_fail(
		       why, "the user is a superuser: name an ordinary one"));
}

/* Checks that the tables exist and can be read. */
static bool
check_tables(struct session *session, struct moment deadline, struct why *why)
{
	return session_execute(session, deadline,
	    "SELECT (SELECT count(*) FROM gaussha_history WHERE term < 0) + "
	    "(SELECT count(*) FROM gaussha_fencings WHERE node = '')",
	    why);
}

/* Quotes the text as an SQL literal. Writes NULL for an empty text, because
 * openGauss stores '' as NULL. */
static bool
quote(struct session *session, const char *text, char ret_literal[LITERAL_MAX])
{
	if (text[0] != '\0')
		return session_quote(session, text, ret_literal, LITERAL_MAX);
	strcpy(ret_literal, "NULL");
	return true;
}

/* Prints UTC, independent of the session's time zone. */
static bool
print_when(int64_t when_s, char ret_text[WHEN_MAX])
{
	time_t when = (time_t)when_s;
	struct tm utc;

	return gmtime_r(&when, &utc) != NULL &&
	       strftime(ret_text, WHEN_MAX, "%Y-%m-%d %H:%M:%S+00", &utc) > 0;
}

/* Prints a statement that inserts the row unless it exists. Uses neither ON
 * CONFLICT nor ON DUPLICATE KEY, because each of the two databases supports
 * only one of them. The list of columns ends with an empty one. */
static bool
print_insert(struct session *session, const char *table,
    const struct column *columns, char ret_sql[SQL_MAX])
{
	char names[SQL_MAX] = "", values[SQL_MAX] = "", keys[SQL_MAX] = "";
	char literal[LITERAL_MAX];

	for (const struct column *column = columns; column->name != NULL;
	     column++) {
		const char *comma = column == columns ? "" : ", ";

		if (!quote(session, column->value, literal))
			return false;
		TEXT_APPEND(names, "%s%s", comma, column->name);
		TEXT_APPEND(
		    values, "%sCAST(%s AS %s)", comma, literal, column->type);
		if (column->is_key)
			TEXT_APPEND(keys, "%s%s = CAST(%s AS %s)",
			    keys[0] == '\0' ? "" : " AND ", column->name,
			    literal, column->type);
	}
	ret_sql[0] = '\0';
	return text_append(ret_sql, SQL_MAX,
	    "INSERT INTO %s (%s) SELECT %s WHERE NOT EXISTS (SELECT 1 FROM %s WHERE %s)",
	    table, names, values, table, keys);
}

/* Runs the statement. Also succeeds if another node has inserted the row. */
static bool
insert_row(struct session *session, const char *sql, struct moment deadline,
    struct why *why)
{
	return session_execute(session, deadline, sql, why) ||
	       strcmp(session_sqlstate(session), UNIQUE_VIOLATION) == 0;
}

/* Term and time identify an event, and are the same on every node. */
static bool
insert_promotion(struct session *session, const struct export_request *request,
    const struct export_promotion *entry, struct moment deadline,
    struct why *why)
{
	char sql[SQL_MAX], when[WHEN_MAX], lsn[LSN_TEXT_MAX], term[24],
	    duration[16];
	const struct column columns[] = {
		{ "cluster", "varchar", request->cluster, true },
		{ "resource_name", "varchar", request->database, true },
		{ "term", "bigint", term, true },
		{ "ended", "timestamptz", when, true },
		{ "old_primary", "varchar", entry->from, false },
		{ "new_primary", "varchar", entry->to, false },
		{ "lsn", "varchar", lsn_text(entry->lsn, lsn), false },
		{ "duration_ms", "integer", duration, false },
		{ "cause", "varchar", entry->cause, false },
		{ "told_by", "varchar", request->node, false },
		{ 0 },
	};

	snprintf(term, sizeof(term), "%" PRIu64, entry->term);
	snprintf(duration, sizeof(duration), "%u", entry->duration_ms);
	if (!print_when(entry->when_s, when) ||
	    !print_insert(session, "gaussha_history", columns, sql))
		return why_fail(why,
		    "the event of term %" PRIu64 " makes no row", entry->term);
	return insert_row(session, sql, deadline, why);
}

/* A fencing belongs to a node, and not to a database. */
static bool
insert_fencing(struct session *session, const struct export_request *request,
    const struct fencing *entry, struct moment deadline, struct why *why)
{
	char sql[SQL_MAX], when[WHEN_MAX];
	const struct column columns[] = {
		{ "cluster", "varchar", request->cluster, true },
		{ "proven", "timestamptz", when, true },
		{ "node", "varchar", entry->target, true },
		{ "fenced_by", "varchar", entry->by, true },
		{ "device", "varchar", entry->device, false },
		{ "proof", "varchar", entry->proof, false },
		{ "told_by", "varchar", request->node, false },
		{ 0 },
	};

	if (!print_when(entry->when_s, when) ||
	    !print_insert(session, "gaussha_fencings", columns, sql))
		return why_fail(
		    why, "the fencing of %.63s makes no row", entry->target);
	return insert_row(session, sql, deadline, why);
}

static bool
send_answer(const struct export_request_answer *answer)
{
	return send(WORKER_EXEC_FD, answer, sizeof(*answer), MSG_NOSIGNAL) ==
	       (ssize_t)sizeof(*answer);
}

/* Writes all events, and answers for each. Returns false at the first failure;
 * another process retries the rest. */
static bool
write_events(struct session *session, const struct export_request *request,
    struct moment deadline, struct why *why)
{
	if (!check_user(session, deadline, why) ||
	    !check_tables(session, deadline, why))
		return false;
	for (unsigned i = 0; i < request->n && i < HISTORY_MAX; i++) {
		const struct export_promotion *entry = &request->entries[i];
		struct export_request_answer answer = {
			.kind = EXPORT_REQUEST_WRITTEN,
			.term = entry->term,
			.when_s = entry->when_s,
		};

		if (!insert_promotion(session, request, entry, deadline, why))
			return false;
		if (!send_answer(&answer))
			return why_fail(why, "the keeper has gone");
	}
	for (unsigned i = 0; i < request->fencings.n && i < FENCINGS_MAX; i++)
		if (!insert_fencing(session, request,
			&request->fencings.entries[i], deadline, why))
			return false;
	return true;
}

/* Terminates all strings in the request. */
static void
end_texts(struct export_request *request)
{
	UNTRUSTED_END_TEXT(request->conninfo);
	UNTRUSTED_END_TEXT(request->cluster);
	UNTRUSTED_END_TEXT(request->database);
	UNTRUSTED_END_TEXT(request->node);
	EACH_OF (entry, request->entries, HISTORY_MAX) {
		UNTRUSTED_END_TEXT(entry->from);
		UNTRUSTED_END_TEXT(entry->to);
		UNTRUSTED_END_TEXT(entry->cause);
	}
	EACH_OF (entry, request->fencings.entries, FENCINGS_MAX) {
		UNTRUSTED_END_TEXT(entry->target);
		UNTRUSTED_END_TEXT(entry->by);
		UNTRUSTED_END_TEXT(entry->device);
		UNTRUSTED_END_TEXT(entry->proof);
	}
}

static void
run_export(struct export_request *request)
{
	struct export_request_answer answer = { .kind = EXPORT_REQUEST_DONE };
	struct moment deadline = moment_after(moment_now(), EXPORT_REQUEST_MS);
	struct session *session =
	    session_open_conninfo(request->conninfo, deadline, &answer.why);

	if (session == NULL ||
	    !write_events(session, request, deadline, &answer.why))
		answer.kind = EXPORT_REQUEST_FAILED;
	session_close(session);
	(void)send_answer(&answer);
}

int
main(int argc, char **argv)
{
	static struct export_request request;
	static struct instance instance;

	(void)argv;
	(void)prctl(PR_SET_NAME, "gausshad-export");
	if (argc != 1 || TEMP_FAILURE_RETRY(recv(WORKER_EXEC_FD, &request,
			     sizeof(request), 0)) != (ssize_t)sizeof(request)) {
		fprintf(stderr, "gausshad-export: gausshad starts this\n");
		return EXIT_FAILURE;
	}
	end_texts(&request);
	if (request.cluster[0] == '\0')
		strcpy(request.cluster, "-"); /* a key must not be NULL */
	memcpy(&instance, &request.instance, sizeof(request.instance));
	owner_setuid_begin(&instance, WORKER_EXEC_FD, request.parent);
	run_export(&request);
	return EXIT_SUCCESS;
}
