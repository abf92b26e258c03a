/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_steps.h"

#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backup/backup_host.h"
#include "backup/backup_storage.h"
#include "backup/probackup.h"
#include "backup/restore/restore_result.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "gauss/sessions/session_internal.h"
#include "lib/background_task.h"
#include "lib/child.h"
#include "lib/process.h"

/* A note has this mark or another character, and then the reason. */
#define DAMAGED  '!'
#define LOGIN_MS 300000
#define SQL_MAX  2048
/* More relations that were not read are only counted. */
#define NAMED_MAX 20
/* relkind of a table and of a materialized view. */
#define TABLE_KINDS "rm"

#define WITH_GLOBAL_INDEX                                                      \
	"(select indrelid from pg_index join pg_class g "                      \
	"on g.oid = indexrelid where g.relkind = 'I')"

/*
 * Selects the next relations after a given OID, and whether CASCADE covers
 * their indexes. CASCADE would read a global index once for each partition, and
 * it omits the index of a TOAST table, so those are listed by themselves. It is
 * used otherwise, because only it reaches the indexes of subpartitions.
 *
 * The tables in the schema cstore are verified with the table that owns them. A
 * recovery empties unlogged and temporary tables, and has loaded MOT's.
 *
 * A scan would wait for the rows of a prepared transaction, and then report
 * damage. So the last column marks the tables that one has locked.
 */
#define RELATIONS                                                               \
	"select c.oid, c.oid::regclass::text, c.relkind, "                      \
	"c.relkind = 'r' and c.oid not in " WITH_GLOBAL_INDEX ", "              \
	"c.oid in (select relation from pg_locks "                              \
	"where pid is null and relation is not null) "                          \
	"from pg_class c join pg_namespace n on n.oid = c.relnamespace "        \
	"where c.oid > %lu::oid and c.relpersistence = 'p' "                    \
	"and n.nspname <> 'cstore' and (c.relkind in ('r', 'm') "               \
	"or c.oid in (select reltoastrelid from pg_class where relkind = 'm') " \
	"or c.oid in (select indexrelid from pg_index "                         \
	"join pg_class t on t.oid = indrelid where t.relkind in ('m', 't') "    \
	"or t.oid in " WITH_GLOBAL_INDEX ")) order by c.oid limit 30000"

/*
 * ANALYZE VERIFY skips a materialized view. currtid2() reads one page of it,
 * which checks the page's checksum.
 */
#define PAGES_OF_VIEW                                                          \
	"select count(currtid2(%lu::oid::regclass::text, "                     \
	"tidin(textout(format('(%%s,1)', page))))) "                           \
	"from generate_series(0, pg_relation_size(%lu::oid::regclass) "        \
	"/ current_setting('block_size')::int8 - 1) page"

struct failure {
	enum read_result result;
	struct why why;
};

struct verification {
	struct instance server;
	struct moment deadline;
	unsigned ndatabases, nunread;
	struct failure first; /* its result is READ_SOUND if there is none */

	/* The database that is being read. */
	const char *database;
	struct session *session;
	unsigned long last_oid;
	/* All readers list the same relations, and each takes the next one. */
	struct {
		_Atomic unsigned long taken_oid;
		_Atomic unsigned ntables;
	} * shared;
	int reply_fd; /* in a child, else 0 */
};

/* Returns true if the verification continues after this failure. */
static bool
note_failure(
    struct verification *state, enum read_result result, const struct why *why)
{
	if (result != READ_REFUSED)
		state->shared->taken_oid = ULONG_MAX;
	/* Damage is kept, because it may have disturbed the other readers. */
	if (state->reply_fd != 0) {
		(void)child_reply(state->reply_fd,
		    &(struct failure){ result, *why }, sizeof(struct failure));
	} else if (result != READ_REFUSED &&
		   state->first.result != READ_DAMAGED) {
		state->first = (struct failure){ result, *why };
	} else if (result == READ_REFUSED && state->nunread++ < NAMED_MAX) {
		output_line_format(stdout, "Not checked: %s", why->text);
	}
	return result == READ_REFUSED;
}

static enum read_result
read_relation(struct verification *state, const char *name, char kind,
    bool cascades, struct why *why)
{
	char sql[SQL_MAX];
	bool ok;

	if (kind == 'm')
		snprintf(sql, sizeof(sql), PAGES_OF_VIEW, state->last_oid,
		    state->last_oid);
	else
		snprintf(sql, sizeof(sql), "analyze verify complete %.900s%s",
		    name, cascades ? " cascade" : "");
	ok = session_execute(state->session, state->deadline, sql, why);
	if (session_damage(state->session)[0] != '\0') {
		why_set(why, "%s", session_damage(state->session));
		return READ_DAMAGED;
	}
	return ok ? READ_SOUND
		  : decide_proof_error(
			session_sqlstate(state->session), why_code(why));
}

static bool
visit_relation(void *context, const char *const columns[])
{
	struct verification *state = context;
	unsigned long taken = state->shared->taken_oid;
	enum read_result result;
	char position[192];
	struct why why;

	for (size_t i = 0; i < 5; i++)
		if (columns[i] == NULL)
			return false;
	state->last_oid = strtoul(columns[0], NULL, 10);
	do
		if (taken >= state->last_oid)
			return true;
	while (!atomic_compare_exchange_weak(
	    &state->shared->taken_oid, &taken, state->last_oid));
	snprintf(position, sizeof(position),
	    _("reading table %u, in the database %.64s"),
	    state->shared->ntables + 1, state->database);
	progress_update(position, 0);
	why_set(&why, "a prepared transaction has locked it");
	result = strchr("t1", columns[4][0]) != NULL
		     ? READ_REFUSED
		     : read_relation(state, columns[1], columns[2][0],
			   strchr("t1", columns[3][0]) != NULL, &why);
	if (result == READ_SOUND) {
		state->shared->ntables +=
		    strchr(TABLE_KINDS, columns[2][0]) != NULL;
		return true;
	}
	why_prefix(&why, "%.128s in the database %.64s cannot be read",
	    columns[1], state->database);
	return note_failure(state, result, &why);
}

/*
 * The owner of a database chooses the defaults of its sessions, so all settings
 * that matter are set again. The log gets no statement and no error, because it
 * is parsed, and users choose the names in them. Not every server has the
 * optional settings. A prepared transaction keeps its locks after a recovery.
 */
static struct session *
open_database(const struct instance *server, const char *name, struct why *why)
{
	static const char *const optional[] = { "set session_timeout = 0",
		"set lockwait_timeout = 5000",
		"set dolphin.sql_mode = 'ansi_quotes'" };
	const struct moment deadline = moment_in(LOGIN_MS);
	g_autoptr(BackupSession) session = NULL;

	session_first_login(server, name, deadline);
	session = session_open_database(server, name, deadline, why);
	if (session == NULL ||
	    !session_execute(session, deadline,
		"reset role; set search_path = pg_catalog; "
		"set statement_timeout = 0; set client_min_messages = warning; "
		"set log_min_messages = fatal",
		why))
		return NULL;
	for (size_t i = 0; i < sizeof(optional) / sizeof(optional[0]); i++)
		(void)session_execute(session, deadline, optional[i], NULL);
	return g_steal_pointer(&session);
}

/* The session is NULL if the login has failed. */
static bool
note_database_failure(struct verification *state, const struct session *session,
    const char *name, struct why *why)
{
	const enum read_result result = decide_proof_error(
	    session != NULL ? session_sqlstate(session) : "", why_code(why));

	why_prefix(why, "the database %.64s cannot be read", name);
	return note_failure(state, result, why);
}

static bool
read_relations(struct verification *state, struct why *why)
{
	unsigned long before;
	char sql[SQL_MAX];

	do {
		before = state->last_oid;
		snprintf(sql, sizeof(sql), RELATIONS, before);
		if (state->session == NULL ||
		    !session_ask(state->session, state->deadline, sql, 5,
			visit_relation, state, why))
			return false;
	} while (state->last_oid > before);
	return true;
}

/* If it cannot log in or list the relations, the others take its share. */
static bool
read_in_child(const void *context, int reply_fd)
{
	struct verification state = *(const struct verification *)context;
	const pid_t caller = getppid();
	struct why why;

	state.reply_fd = reply_fd;
	process_reset_signals();
	/* The server dumps threads' stacks when its reserve runs low. */
	session_open_unreserved();
	state.session = open_database(&state.server, state.database, &why);
	process_end_with(caller, SIGKILL);
	(void)read_relations(&state, &why);
	session_close(state.session);
	return true;
}

static bool
visit_database(void *context, const char *const columns[])
{
	struct verification *state = context;
	struct child children[PROBACKUP_THREADS_MAX];
	const unsigned n = probackup_threads() - 1;
	struct failure one;
	struct why why;

	if (columns[0] == NULL)
		return false;
	state->database = columns[0];
	state->shared->taken_oid = state->last_oid = 0;
	state->session = open_database(&state->server, columns[0], &why);
	for (unsigned i = 0; i < n; i++)
		(void)child_start(read_in_child, state, &children[i]);
	if (read_relations(state, &why))
		state->ndatabases++;
	else if (state->first.result == READ_SOUND)
		(void)note_database_failure(
		    state, state->session, columns[0], &why);
	for (struct child *child = children; child < children + n; child++) {
		while (child_receive(child, state->deadline, &one, sizeof(one)))
			(void)note_failure(state, one.result, &one.why);
		why_set(&why, "it was interrupted");
		if (!child_wait(child, state->deadline) ||
		    !child->has_succeeded)
			(void)note_failure(state, READ_DISTURBED, &why);
		child_end(child);
	}
	session_close(state->session);
	return state->first.result == READ_SOUND;
}

static void
visit_databases(struct verification *state)
{
	struct why why;
	struct session *session =
	    open_database(&state->server, "postgres", &why);
	const bool ok =
	    session != NULL &&
	    session_ask(session, state->deadline,
		"select datname from pg_database where datallowconn order by oid",
		1, visit_database, state, &why);

	if (!ok && state->first.result == READ_SOUND)
		(void)note_database_failure(state, session, "postgres", &why);
	session_close(session);
	if (state->first.result == READ_SOUND && state->shared->ntables == 0) {
		why_set(&why, "the server has refused to read any table");
		(void)note_failure(state, READ_DISTURBED, &why);
	}
}

enum read_result
restore_verify(
    const struct instance *recovered, struct moment deadline, struct why *why)
{
	static struct verification state;

	state = (struct verification){ *recovered, deadline,
		.shared = background_task_share(
		    state.shared, sizeof(*state.shared)) };
	if (state.shared == NULL)
		abort();
	state.shared->ntables = 0;
	if (!instance_follow_server(&state.server)) {
		why_set(
		    why, "the server in %.300s has ended", recovered->datadir);
		return READ_DISTURBED;
	}
	progress_begin_logged("reading all tables and indexes");
	visit_databases(&state);
	progress_end();
	if (state.first.result != READ_SOUND) {
		*why = state.first.why;
		return state.first.result;
	}
	language_print(stdout,
	    "%u tables and their indexes were read, in %u databases.\n",
	    state.shared->ntables, state.ndatabases);
	if (state.nunread > NAMED_MAX)
		language_print(stdout, "%u more were not checked.\n",
		    state.nunread - NAMED_MAX);
	return READ_SOUND;
}

/* The note is written first, so that an interruption cannot skip the check. */
bool
restore_verify_and_note(const struct restore *restore, struct why *why)
{
	const struct instance *recovered = &restore->restored;
	g_autofree char *note =
	    g_strconcat("?", N_("it was interrupted"), NULL);
	enum read_result result;
	struct why reason;
	locale_t paused;

	if (!backup_file_write(recovered, RESTORE_VERIFY_NOTE, note, why))
		return false;
	paused = translate_pause();
	result = restore_verify(recovered, moment_in(BACKUP_LONG_MS), &reason);
	translate_resume(paused);
	if (result == READ_SOUND)
		return backup_file_remove(recovered, RESTORE_VERIFY_NOTE, why);
	g_free(note);
	note = g_strdup_printf(
	    "%c%s", result == READ_DAMAGED ? DAMAGED : '?', reason.text);
	return backup_file_write(recovered, RESTORE_VERIFY_NOTE, note, why);
}

bool
restore_verify_read_note(
    const struct instance *recovered, struct why *ret_reason)
{
	char text[WHY_MAX + 2];
	const bool has_note = owner_file_read(recovered, RESTORE_VERIFY_NOTE,
				  text, sizeof(text)) > 0;

	why_set(ret_reason, "%s", has_note ? text + 1 : "");
	return has_note && text[0] == DAMAGED;
}

void
restore_verify_blame(const struct restore *restore,
    const struct restore_source *source, bool has_failed)
{
	struct backup_proof proof = { .verdict = BACKUP_DISPROVEN,
		.time_s = time(NULL) };
	struct recovery_log log = { 0 };
	struct why why;

	restore_result_read_log(&restore->restored, &log);
	if (has_failed && log.cause == LOG_DAMAGED_PAGE) {
		const locale_t paused = translate_pause();

		why_set(&why,
		    "the recovery has failed, see %.200s/" RESTORE_RESULT_LOG
		    "%s%s",
		    restore->restored.datadir, ": ", log.error);
		translate_resume(paused);
	} else if (!restore_verify_read_note(&restore->restored, &why)) {
		return;
	}
	snprintf(proof.node, sizeof(proof.node), "%.63s", restore->node);
	backup_text_append(proof.failure, why.text);
	if (source->backup.id[0] != '\0' &&
	    source->backup.proof.verdict == BACKUP_UNPROVEN &&
	    backup_owner_is_here(
		&restore->present, source->place.archive, &why))
		(void)backup_proof_write(&restore->present, &source->place,
		    source->backup.id, &proof, &why);
}
