/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/readers.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/programs/proc_stat.h"
#include "gauss/sessions/drain.h"
#include "gauss/sessions/session_memory.h"

/* clang-format off */
/* pg_stat_activity hides the sessions of a dropped database or user. */
#define CLIENTS DRAIN_CLIENTS_OF("pg_stat_get_activity_with_conninfo(null)")
#define BEGAN_US "(extract(epoch from backend_start) * 1000000)::int8"
#define READER "sessionid, " BEGAN_US ", pg_get_userbyid(usesysid)," \
	" application_name, coalesce(host(client_addr), 'local')"
#define SENDS "sessionid in (select sessionid from pg_thread_wait_status" \
	" where wait_status = 'flush data')"
/* Every transaction holds a lock on its virtual id, even with track_activities
 * off. An idle session of the thread pool may show another one's pid. */
#define SUSPECTS CLIENTS " and (" SENDS " or (state <> 'idle'" \
	" and pid in (select pid from pg_locks)))"
#define HAS_TABLE "pid in (select pid from pg_locks" \
	" where locktype = 'relation' and granted and pid is not null)"
#define HAS_SNAPSHOT "pid in (select pid from pg_get_running_xacts()" \
	" where not xmin = '0')"
/* If any snapshot of a database conflicts, its oldest one does. */
#define FIND(likely) "select " READER " " SUSPECTS \
	" order by (" likely ") desc, coalesce(xact_start, backend_start)"
/* clang-format on */

enum column {
	COLUMN_ID,
	COLUMN_BEGAN,
	COLUMN_USER,
	COLUMN_APPLICATION,
	COLUMN_HOST,
	COLUMNS,
};

struct threads {
	bool conflicts, uses_disk, sleeps, is_held;
};

static bool
take_thread(void *context, const char *const columns[])
{
	struct threads *threads = context;
	struct proc_stat stat;

	if (columns[0] == NULL || columns[1] == NULL)
		return true;
	if (!proc_stat_read(atoi(columns[0]), &stat))
		stat.state = 'S';
	threads->conflicts |= strstr(columns[1], "recovery conflict") != NULL;
	threads->uses_disk |=
	    stat.state == 'D' || strcmp(columns[1], "wait io") == 0;
	threads->sleeps |= stat.state == 'S';
	threads->is_held = columns[2] != NULL;
	return true;
}

/* The queries of this file are rare, so they are not prepared. */
enum replay_activity
readers_observe_replay(struct session *session, struct moment deadline)
{
	struct threads threads = { 0 };

	if (!session_ask_once(session, deadline,
		"select lwtid, wait_status, case when pg_is_xlog_replay_paused()"
		" or current_setting('recovery_min_apply_delay') <> '0'"
		" then 1 end from pg_thread_wait_status"
		" where thread_name in ('Startup', 'PageRedo')"
		" and db_name is null",
		3, take_thread, &threads, NULL))
		return REPLAY_WORKS;
	if (threads.conflicts)
		return REPLAY_CONFLICTS;
	return threads.sleeps && !threads.uses_disk && !threads.is_held
		   ? REPLAY_SLEEPS
		   : REPLAY_WORKS;
}

/* Clients choose these texts, which go to logs and terminals. */
static void
copy_printable(char *to, size_t size, const char *text)
{
	snprintf(to, size, "%s", text == NULL || text[0] == '\0' ? "-" : text);
	for (; *to != '\0'; to++)
		if (*to < ' ' || *to > '~')
			*to = '?';
}

static bool
take_reader(void *context, const char *const columns[])
{
	struct readers *readers = context;
	struct reader *reader;

	if (columns[COLUMN_ID] == NULL || columns[COLUMN_BEGAN] == NULL)
		return true;
	if (++readers->n > READERS_NAMED_MAX)
		return true;
	reader = &readers->named[readers->n - 1];
	reader->id = strtoull(columns[COLUMN_ID], NULL, 10);
	reader->began_us = strtoll(columns[COLUMN_BEGAN], NULL, 10);
	copy_printable(
	    reader->user, sizeof(reader->user), columns[COLUMN_USER]);
	copy_printable(reader->application, sizeof(reader->application),
	    columns[COLUMN_APPLICATION]);
	copy_printable(
	    reader->host, sizeof(reader->host), columns[COLUMN_HOST]);
	return true;
}

/* Only an unfinished scan pins a buffer, and it has both a lock and a
 * snapshot. */
void
readers_find(struct session *session, struct moment deadline,
    enum replay_activity activity, struct readers *ret_found)
{
	memset(ret_found, 0, sizeof(*ret_found));
	(void)session_ask_once(session, deadline,
	    activity == REPLAY_CONFLICTS
		? FIND(HAS_TABLE " or " HAS_SNAPSHOT)
		: FIND("(" HAS_TABLE " and " HAS_SNAPSHOT ") or " SENDS),
	    COLUMNS, take_reader, ret_found, NULL);
}

/* Returns the statement, limited to that reader unless it is NULL. */
static const char *
limited(const char *statement, const struct reader *reader)
{
	static char sql[1536];

	if (reader == NULL)
		return statement;
	snprintf(sql, sizeof(sql),
	    "%s and sessionid = %" PRIu64 " and " BEGAN_US " = %" PRId64,
	    statement, reader->id, reader->began_us);
	return sql;
}

void
readers_end(struct session *session, struct moment deadline,
    const struct reader *reader, struct readers *ended)
{
	(void)session_ask_once(session, deadline,
	    limited("select " READER
		    ", pg_terminate_session(pid, sessionid) " SUSPECTS
		    " and pg_is_in_recovery()",
		reader),
	    COLUMNS + 1, take_reader, ended, NULL);
}

void
readers_disconnect(struct session *session, struct moment deadline,
    const struct reader *reader)
{
	(void)session_tell(session, deadline,
	    limited(
		"select pg_terminate_active_session_socket(pid, sessionid) " CLIENTS
		" and pg_is_in_recovery() and " SENDS,
		reader),
	    NULL);
}
