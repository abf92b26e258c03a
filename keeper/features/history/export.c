/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/history/export.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "gauss/sessions/session.h"
#include "keeper/features/history/export_request.h"
#include "lib/moment.h"
#include "lib/why.h"

/*
 * Each event is written as a row of the metadatabase, with SQL that PostgreSQL
 * and openGauss both accept. doc/metadatabase.md describes the tables.
 */

#define SQL_MAX 4096
/* Room for the longest text if quoting doubles each byte. */
#define LITERAL_MAX 320
#define WHEN_MAX    40

/* SQLSTATE for the slower one of two nodes that insert the same row. */
#define UNIQUE_VIOLATION "23505"

static bool
ignore_row(void *context, const char *const columns[])
{
	(void)context;
	(void)columns;
	return true;
}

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
	return session_ask(session, deadline,
	    "SELECT (SELECT count(*) FROM gaussha_history WHERE term < 0) + "
	    "(SELECT count(*) FROM gaussha_fencings WHERE node = '')",
	    1, ignore_row, NULL, why);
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

static bool
quote_cluster(struct session *session, const struct export_request *request,
    char ret_literal[LITERAL_MAX])
{
	return quote(session,
	    request->cluster[0] == '\0' ? "-" : request->cluster, ret_literal);
}

struct literals {
	char cluster[LITERAL_MAX], database[LITERAL_MAX], node[LITERAL_MAX];
	char from[LITERAL_MAX], to[LITERAL_MAX], cause[LITERAL_MAX];
	char when[WHEN_MAX];
};

static bool
make_literals(struct session *session, const struct export_request *request,
    const struct export_promotion *entry, struct literals *of)
{
	return quote_cluster(session, request, of->cluster) &&
	       quote(session, request->database, of->database) &&
	       quote(session, request->node, of->node) &&
	       quote(session, entry->from, of->from) &&
	       quote(session, entry->to, of->to) &&
	       quote(session, entry->cause, of->cause) &&
	       print_when(entry->when_s, of->when);
}

/* Prints a statement that inserts the row unless it exists. Uses neither ON
 * CONFLICT nor ON DUPLICATE KEY, because each of the two databases supports
 * only one of them. */
static bool
print_insert(const struct literals *of, const struct export_promotion *entry,
    char ret_sql[SQL_MAX])
{
	char lsn[LSN_TEXT_MAX];
	int n = snprintf(ret_sql, SQL_MAX,
	    "INSERT INTO gaussha_history (cluster, resource_name, term, ended, "
	    "old_primary, new_primary, lsn, duration_ms, cause, told_by) "
	    "SELECT CAST(%s AS varchar), CAST(%s AS varchar), "
	    "CAST(%" PRIu64 " AS bigint), CAST('%s' AS timestamptz), "
	    "CAST(%s AS varchar), CAST(%s AS varchar), "
	    "CAST('%s' AS varchar), CAST(%u AS integer), "
	    "CAST(%s AS varchar), CAST(%s AS varchar) "
	    "WHERE NOT EXISTS (SELECT 1 FROM gaussha_history "
	    "WHERE cluster = %s AND resource_name = %s "
	    "AND term = %" PRIu64 " AND ended = CAST('%s' AS timestamptz))",
	    of->cluster, of->database, entry->term, of->when, of->from, of->to,
	    lsn_text(entry->lsn, lsn), entry->duration_ms, of->cause, of->node,
	    of->cluster, of->database, entry->term, of->when);

	return n > 0 && n < SQL_MAX;
}

/* Runs the statement. Also succeeds if another node has inserted the row. */
static bool
insert_row(struct session *session, const char *sql, struct moment deadline,
    struct why *why)
{
	return session_execute(session, deadline, sql, why) ||
	       strcmp(session_sqlstate(session), UNIQUE_VIOLATION) == 0;
}

/* Inserts the row unless another node has: term and time identify an event, and
 * are the same on every node. */
static bool
insert_promotion(struct session *session, const struct export_request *request,
    const struct export_promotion *entry, struct moment deadline,
    struct why *why)
{
	static struct literals literals;
	static char sql[SQL_MAX];

	if (!make_literals(session, request, entry, &literals) ||
	    !print_insert(&literals, entry, sql))
		return why_fail(why,
		    "the event of term %" PRIu64 " makes no row", entry->term);
	return insert_row(session, sql, deadline, why);
}

struct fencing_literals {
	char cluster[LITERAL_MAX], target[LITERAL_MAX], by[LITERAL_MAX];
	char device[LITERAL_MAX], proof[LITERAL_MAX], node[LITERAL_MAX];
	char when[WHEN_MAX];
};

static bool
make_fencing_literals(struct session *session,
    const struct export_request *request, const struct fencing *entry,
    struct fencing_literals *of)
{
	return quote_cluster(session, request, of->cluster) &&
	       quote(session, entry->target, of->target) &&
	       quote(session, entry->by, of->by) &&
	       quote(session, entry->device, of->device) &&
	       quote(session, entry->proof, of->proof) &&
	       quote(session, request->node, of->node) &&
	       print_when(entry->when_s, of->when);
}

static bool
print_fencing_insert(const struct fencing_literals *of, char ret_sql[SQL_MAX])
{
	int n = snprintf(ret_sql, SQL_MAX,
	    "INSERT INTO gaussha_fencings (cluster, proven, node, fenced_by, "
	    "device, proof, told_by) "
	    "SELECT CAST(%s AS varchar), CAST('%s' AS timestamptz), "
	    "CAST(%s AS varchar), CAST(%s AS varchar), CAST(%s AS varchar), "
	    "CAST(%s AS varchar), CAST(%s AS varchar) "
	    "WHERE NOT EXISTS (SELECT 1 FROM gaussha_fencings "
	    "WHERE cluster = %s AND proven = CAST('%s' AS timestamptz) "
	    "AND node = %s AND fenced_by = %s)",
	    of->cluster, of->when, of->target, of->by, of->device, of->proof,
	    of->node, of->cluster, of->when, of->target, of->by);

	return n > 0 && n < SQL_MAX;
}

/* As insert_promotion(), for a fencing, which belongs to a node and not to a
 * database. */
static bool
insert_fencing(struct session *session, const struct export_request *request,
    const struct fencing *entry, struct moment deadline, struct why *why)
{
	static struct fencing_literals literals;
	static char sql[SQL_MAX];

	if (!make_fencing_literals(session, request, entry, &literals) ||
	    !print_fencing_insert(&literals, sql))
		return why_fail(
		    why, "the fencing of %.63s makes no row", entry->target);
	return insert_row(session, sql, deadline, why);
}

static bool
write_events(struct session *session, const struct export_request *request,
    struct moment deadline,
    bool (*send_answer)(const struct export_request_answer *answer),
    struct why *why)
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

bool
export_make(const struct export_request *request,
    bool (*send_answer)(const struct export_request_answer *answer),
    struct why *why)
{
	struct moment deadline = moment_after(moment_now(), EXPORT_REQUEST_MS);
	struct session *session =
	    session_open_conninfo(request->conninfo, deadline, why);
	bool ok = session != NULL &&
		  write_events(session, request, deadline, send_answer, why);

	session_close(session);
	return ok;
}
