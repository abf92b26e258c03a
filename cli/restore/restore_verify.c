/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/restore_verify.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/restore/restore_result.h"
#include "cli/terminal/progress.h"
#include "gauss/instance.h"
#include "gauss/sessions/session.h"
#include "lib/phrase.h"
#include "lib/why.h"

#define LOGIN_MS 300000
/* For one table, which may have terabytes. */
#define TABLE_MS (INT64_C(48) * 3600 * 1000)
#define SQL_MAX  1024
/* The SQLSTATE for a materialized view that was never filled. */
#define NOT_POPULATED "55000"
/* relkind of a table, a materialized view and a foreign table. */
#define TABLE_KINDS "rmf"

/*
 * Selects the next 1000 relations after a given OID. The tables in the schema
 * cstore, like TOAST tables and indexes, are verified with the table that owns
 * them. Unlogged and temporary tables are skipped, because a recovery empties
 * them. Of the foreign tables only those of MOT have their rows in the backup.
 */
#define RELATIONS                                                                       \
	"select c.oid, c.oid::regclass::text, c.relkind from pg_class c "               \
	"join pg_namespace n on n.oid = c.relnamespace "                                \
	"where c.oid > %lu::oid and c.relpersistence = 'p' and n.nspname <> 'cstore' "  \
	"and (c.relkind in ('r', 'm') or c.oid in (select indexrelid from pg_index "    \
	"join pg_class v on v.oid = indrelid where v.relkind = 'm') "                   \
	"or c.oid in (select ftrelid from pg_foreign_table "                            \
	"join pg_foreign_server s on s.oid = ftserver "                                 \
	"join pg_foreign_data_wrapper w on w.oid = srvfdw where fdwname = 'mot_fdw')) " \
	"order by c.oid limit 1000"

struct verification {
	struct instance server;
	struct verify_counts *counts;
	struct recovery_log log;
	struct why failure; /* "" until a failure occurs */

	/* The database that is being read. */
	const char *database;
	struct session *session;
	unsigned long last_oid;
};

static struct moment
table_deadline(void)
{
	return moment_after(moment_now(), TABLE_MS);
}

static bool
run_on(struct verification *state, const char *before, const char *name,
    const char *after)
{
	char sql[SQL_MAX];

	snprintf(sql, sizeof(sql), "%s %.900s%s", before, name, after);
	return session_execute(
	    state->session, table_deadline(), sql, &state->failure);
}

/*
 * Reads one relation. count(*) checks each row's transaction status. ANALYZE
 * VERIFY checks each page, but reports damage only as a warning, so the
 * server's log is read too.
 */
static bool
read_relation(struct verification *state, const char *name, char kind)
{
	if (strchr(TABLE_KINDS, kind) != NULL &&
	    !run_on(state, "select count(*) from", name, "") &&
	    (kind != 'm' ||
		strcmp(session_sqlstate(state->session), NOT_POPULATED) != 0))
		return false;
	if (kind != 'm' && kind != 'f' &&
	    !run_on(state, "analyze verify fast", name,
		kind == 'r' ? " cascade" : ""))
		return false;
	restore_result_follow_log(&state->server, &state->log);
	why_set(&state->failure, "%s", state->log.damage);
	return state->log.damage[0] == '\0';
}

static bool
visit_relation(void *context, const char *const columns[])
{
	struct verification *state = context;
	char position[192];

	if (columns[0] == NULL || columns[1] == NULL || columns[2] == NULL)
		return false;
	state->last_oid = strtoul(columns[0], NULL, 10);
	state->counts->ntables += strchr(TABLE_KINDS, columns[2][0]) != NULL;
	phrase_set(position, sizeof(position),
	    "reading table %u, in the database %.64s", state->counts->ntables,
	    state->database);
	progress_update(position, 0);
	if (read_relation(state, columns[1], columns[2][0]))
		return true;
	why_prefix(&state->failure,
	    "%.128s in the database %.64s cannot be read", columns[1],
	    state->database);
	return false;
}

static struct session *
open_database(const struct instance *server, const char *name, struct why *why)
{
	static const char *const settings[] = { "set statement_timeout = 0",
		"set enable_seqscan = on", "set enable_indexonlyscan = off",
		"set log_min_messages = warning" };
	const struct moment deadline = moment_after(moment_now(), LOGIN_MS);
	struct session *session;

	session_first_login(server, name, deadline);
	session = session_open_database(server, name, deadline, why);
	for (size_t i = 0;
	     session != NULL && i < sizeof(settings) / sizeof(settings[0]); i++)
		if (!session_execute(session, deadline, settings[i], why)) {
			session_close(session);
			return NULL;
		}
	return session;
}

static bool
visit_database(void *context, const char *const columns[])
{
	struct verification *state = context;
	unsigned long before;
	char sql[SQL_MAX];
	struct why why;
	bool ok = false;

	if (columns[0] == NULL)
		return false;
	state->counts->ndatabases++;
	state->database = columns[0];
	state->last_oid = 0;
	state->session = open_database(&state->server, columns[0], &why);
	do {
		before = state->last_oid;
		snprintf(sql, sizeof(sql), RELATIONS, before);
		ok = state->session != NULL &&
		     session_ask(state->session, table_deadline(), sql, 3,
			 visit_relation, state, &why);
	} while (ok && state->last_oid > before);
	session_close(state->session);
	if (!ok && state->failure.text[0] == '\0')
		why_set(&state->failure,
		    "the database %.64s cannot be read: %.400s", columns[0],
		    why.text);
	return ok;
}

bool
restore_verify(const struct instance *recovered,
    struct verify_counts *ret_counts, struct why *why)
{
	static struct verification state;
	struct session *session;
	bool ok;

	state =
	    (struct verification){ .server = *recovered, .counts = ret_counts };
	*ret_counts = (struct verify_counts){ 0 };
	if (!instance_follow_server(&state.server))
		return why_fail(
		    why, "the server in %.300s has ended", recovered->datadir);
	progress_begin_logged("reading all tables and indexes");
	session = open_database(&state.server, "postgres", why);
	ok =
	    session != NULL &&
	    session_ask(session, table_deadline(),
		"select datname from pg_database where datallowconn order by oid",
		1, visit_database, &state, why);
	session_close(session);
	progress_end();
	if (state.failure.text[0] != '\0')
		why_set(why, "%s", state.failure.text);
	return ok;
}
