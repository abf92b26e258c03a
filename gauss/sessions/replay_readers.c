/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/replay_readers.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/sessions/drain.h"
#include "gauss/sessions/session.h"
#include "gauss/sessions/session_internal.h"
#include "lib/proc_table.h"
#include "lib/why.h"

/* clang-format off */
/*
 * Uses a function, because the view pg_stat_activity hides the sessions of a
 * dropped database or user.
 */
#define CLIENTS DRAIN_CLIENTS_OF("pg_stat_get_activity_with_conninfo(null)")
#define BEGAN_US "(extract(epoch from backend_start) * 1000000)::int8"
#define READER "sessionid, " BEGAN_US ", pg_get_userbyid(usesysid)," \
	" application_name, coalesce(host(client_addr), 'local')"
#define SENDS "sessionid in (select sessionid from pg_thread_wait_status" \
	" where wait_status = 'flush data')"
#define SENDERS CLIENTS " and pg_is_in_recovery() and " SENDS
/*
 * Selects the clients that are blocked in sending or have an open transaction.
 * A transaction is found by the lock on its virtual id, which exists even with
 * track_activities off. Idle sessions are excluded, because in the thread pool
 * they may show another session's pid.
 */
#define SUSPECTS CLIENTS " and (" SENDS " or (state <> 'idle'" \
	" and pid in (select pid from pg_locks)))"
#define HAS_TABLE "pid in (select pid from pg_locks" \
	" where locktype = 'relation' and granted and pid is not null)"
#define HAS_SNAPSHOT "pid in (select pid from pg_get_running_xacts()" \
	" where not xmin = '0')"
/* Sorts likely blockers first, then by age: if any snapshot of a database
 * conflicts with replay, its oldest one does. */
#define FIND(likely) "select " READER " " SUSPECTS \
	" order by (" likely ") desc, coalesce(xact_start, backend_start)"
/* clang-format on */

enum reader_column {
	COLUMN_ID,
	COLUMN_BEGAN,
	COLUMN_USER,
	COLUMN_APPLICATION,
	COLUMN_HOST,
	COLUMNS,
};

struct threads {
	unsigned n;
	bool conflicts, uses_disk, sleeps, is_held;
};

static bool
parse_thread_row(void *context, const char *const columns[])
{
	struct threads *threads = context;
	struct proc_stat stat;

	if (columns[0] == NULL || columns[1] == NULL)
		return true;
	if (!proc_stat_read(atoi(columns[0]), &stat))
		stat.state = 'S';
	threads->n++;
	threads->conflicts |= strstr(columns[1], "recovery conflict") != NULL;
	threads->uses_disk |=
	    stat.state == 'D' || strcmp(columns[1], "wait io") == 0;
	threads->sleeps |= stat.state == 'S';
	threads->is_held = columns[2] != NULL;
	return true;
}

/*
 * Queries what the standby's replay threads are doing. Like all queries of this
 * file, this one is too rare to be worth preparing.
 */
static enum replay_activity
readers_observe_replay(struct session *session, struct moment deadline)
{
	struct threads threads = { 0 };

	if (!session_ask_once(session, deadline,
		"select lwtid, wait_status, case when pg_is_xlog_replay_paused()"
		" or current_setting('recovery_min_apply_delay') <> '0'"
		" then 1 end from pg_thread_wait_status"
		" where thread_name in ('Startup', 'PageRedo')"
		" and db_name is null",
		3, parse_thread_row, &threads, NULL))
		return REPLAY_WORKS;
	if (threads.conflicts)
		return REPLAY_CONFLICTS;
	if (!threads.sleeps || threads.uses_disk || threads.is_held)
		return REPLAY_WORKS;
	return threads.n > 1 ? REPLAY_MAY_SLEEP : REPLAY_SLEEPS;
}

/*
 * Copies a text and replaces unprintable bytes, because a client has chosen it,
 * and it goes to logs and terminals.
 */
static void
copy_printable(char *to, size_t size, const char *text)
{
	snprintf(to, size, "%.*s", (int)size - 1,
	    text == NULL || text[0] == '\0' ? "-" : text);
	for (; *to != '\0'; to++)
		if (*to < ' ' || *to > '~')
			*to = '?';
}

static bool
parse_reader_row(void *context, const char *const columns[])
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

/*
 * Lists the clients that are in a transaction or do not read their result, the
 * most likely blocker first. The list is empty if the query fails. If replay
 * may be waiting for a buffer pin, clients with both a table lock and a
 * snapshot come first, because only an unfinished scan pins a buffer.
 */
static void
readers_find(struct session *session, struct moment deadline,
    enum replay_activity activity, struct readers *ret_found)
{
	memset(ret_found, 0, sizeof(*ret_found));
	(void)session_ask_once(session, deadline,
	    activity == REPLAY_CONFLICTS
		? FIND(HAS_TABLE " or " HAS_SNAPSHOT)
		: FIND("(" HAS_TABLE " and " HAS_SNAPSHOT ") or " SENDS),
	    COLUMNS, parse_reader_row, ret_found, NULL);
}

/*
 * Returns the SQL statement with a condition appended that selects only the
 * session of `reader`. If `reader` is NULL, the statement is unchanged.
 */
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

/*
 * Terminates the session of `reader`, or of all clients that may block replay
 * if it is NULL. Adds the terminated sessions to *ended.
 */
static void
readers_end(struct session *session, struct moment deadline,
    const struct reader *reader, struct readers *ended)
{
	(void)session_ask_once(session, deadline,
	    limited("select " READER
		    ", pg_terminate_session(pid, sessionid) " SUSPECTS
		    " and pg_is_in_recovery()",
		reader),
	    COLUMNS + 1, parse_reader_row, ended, NULL);
}

static bool
parse_unread_row(void *context, const char *const columns[])
{
	struct unread_clients *unread = context;
	struct unread_client *client;

	if (unread->n == UNREAD_CLIENTS_MAX || columns[1] == NULL)
		return true;
	client = &unread->clients[unread->n++];
	snprintf(client->host, sizeof(client->host), "%s",
	    columns[0] != NULL ? columns[0] : "");
	client->port = (uint16_t)atoi(columns[1]);
	return true;
}

/*
 * Closes the reader's connection if its session is blocked in send(), where
 * openGauss ignores a request to terminate. A NULL reader means all such
 * sessions. If the server cannot close them, their clients are listed in
 * *unread.
 */
static void
readers_disconnect(struct session *session, struct moment deadline,
    const struct reader *reader, struct unread_clients *unread)
{
	struct why why;

	if (unread->n > 0 ||
	    session_execute(session, deadline,
		limited(
		    "select pg_terminate_active_session_socket(pid, sessionid) " SENDERS,
		    reader),
		&why))
		return;
	copy_printable(unread->error, sizeof(unread->error), why.text);
	(void)session_ask_once(session, deadline,
	    limited("select host(client_addr), client_port " SENDERS, reader),
	    2, parse_unread_row, unread, NULL);
}

/*
 * Replay may stand still this long before the server is queried for the cause.
 * Before a promotion, replay normally completes sooner, so the query does not
 * delay the promotion.
 */
#define GRACE_MS 1000
/*
 * Intervals between queries about a stalled replay: normally, while a promotion
 * waits, and after a reader was terminated.
 */
#define LOOK_MS        1000
#define LOOK_NEEDED_MS 200
#define LOOK_ENDING_MS 30
/*
 * How long replay may sleep before it counts as blocked. SLEEP_MS applies if
 * complete WAL records are waiting. SLEEP_UNSURE_MS applies if replay may
 * simply have reached the end of the WAL; it is longer than an attempt to
 * connect to a dead primary.
 */
#define SLEEP_MS        1000
#define SLEEP_UNSURE_MS 4000
/*
 * With parallel redo, replay counts as blocked only after it has not advanced
 * for this long, because a single WAL record may take that long.
 */
#define SLEEP_PARALLEL_MS 15000
/*
 * How long to wait for a terminated reader to exit, and then for replay to
 * notice that it is gone.
 */
#define EXIT_MS   2000
#define NOTICE_MS 400
/*
 * After a terminated client session has exited, replay is checked at least this
 * many times before the next session is terminated. Waiting for NOTICE_MS is
 * not enough: replay sleeps for up to a second unless a check wakes it, and a
 * busy or reconnecting caller may make no check in that time.
 */
#define NOTICE_LOOKS 4
/* This many readers are terminated one at a time, then all the rest at once. */
#define SINGLE_ROUNDS 4
/*
 * If no promotion has waited for replay for this long, the next one that waits
 * counts as a new promotion.
 */
#define FORGET_MS 5000

static void
note_need(struct replay_stall *stall, struct moment now)
{
	if (!moment_is_set(stall->needed_at) ||
	    moment_between_ms(stall->needed_at, now) > FORGET_MS) {
		stall->needed_since = now;
		stall->nrounds = 0;
	}
	stall->needed_at = now;
}

static void
note_positions(struct replay_stall *stall, const struct server_state *state,
    struct lsn replayed, struct moment now)
{
	if (state->receiving && lsn_cmp(state->lsn, stall->received) != 0) {
		stall->complete = lsn_cmp(state->lsn, stall->received) > 0
				      ? stall->received
				      : (struct lsn){ 0 };
		stall->received = state->lsn;
	}
	if (state->replayed_all)
		stall->since = MOMENT_UNSET;
	else if (!moment_is_set(stall->since) ||
		 lsn_cmp(replayed, stall->replayed) != 0)
		stall->since = stall->quiet_since = now;
	if (state->receiving != stall->receives)
		stall->quiet_since = now;
	stall->receives = state->receiving;
	stall->replayed = replayed;
}

bool
decide_stall_note(struct replay_stall *stall, const struct server_state *state,
    struct lsn replayed, bool is_needed, struct moment now)
{
	int64_t grace = GRACE_MS, interval = LOOK_MS;

	note_positions(stall, state, replayed, now);
	if (is_needed) {
		note_need(stall, now);
		interval = LOOK_NEEDED_MS;
		if (stall->nrounds > 0)
			grace = interval = LOOK_ENDING_MS;
	}
	return moment_is_due(stall->since, grace, now) &&
	       moment_between_ms(stall->looked_at, now) >= interval;
}

bool
decide_stall_is_blocked(struct replay_stall *stall,
    enum replay_activity activity, bool is_needed, struct moment now)
{
	int64_t quiet_ms = moment_between_ms(stall->quiet_since, now);

	stall->looked_at = now;
	if (activity == REPLAY_WORKS || activity == REPLAY_CONFLICTS) {
		stall->quiet_since = now;
		return activity == REPLAY_CONFLICTS;
	}
	if (activity == REPLAY_MAY_SLEEP &&
	    !moment_is_due(stall->since, SLEEP_PARALLEL_MS, now))
		return false;
	if (lsn_cmp(stall->replayed, stall->complete) < 0 &&
	    !(is_needed && stall->receives))
		return quiet_ms >= SLEEP_MS;
	if (quiet_ms < SLEEP_UNSURE_MS)
		return false;
	if (is_needed)
		return moment_between_ms(stall->needed_since, now) >=
		       SLEEP_UNSURE_MS;
	return stall->receives;
}

static bool
has_reader(const struct readers *readers, const struct reader *reader)
{
	for (unsigned i = 0; i < readers->n && i < READERS_NAMED_MAX; i++)
		if (readers->named[i].id == reader->id &&
		    readers->named[i].began_us == reader->began_us)
			return true;
	return false;
}

enum stall_remedy
decide_stall_remedy(struct replay_stall *stall, const struct readers *suspects,
    struct moment now)
{
	if (stall->nrounds > 0 && !moment_is_set(stall->left_at)) {
		if (has_reader(suspects, &stall->victim) &&
		    moment_between_ms(stall->ended_at, now) < EXIT_MS)
			return STALL_DISCONNECT;
		stall->left_at = now;
		stall->nlooks = 0;
	}
	stall->nlooks++;
	if (suspects->n == 0 ||
	    (stall->nrounds > 0 &&
		(stall->nlooks <= NOTICE_LOOKS ||
		    moment_between_ms(stall->left_at, now) < NOTICE_MS)))
		return STALL_WAIT;
	/*
	 * Replay does not queue for a lock. If readers overlap or reconnect,
	 * replay gets the lock only at a moment without any reader, so finally
	 * all are terminated at once.
	 */
	if (++stall->nrounds > SINGLE_ROUNDS)
		return STALL_END_ALL;
	stall->victim = suspects->named[0];
	stall->ended_at = now;
	stall->left_at = MOMENT_UNSET;
	return STALL_END_VICTIM;
}

/* The least time that must be left for the queries, because a query that misses
 * the deadline breaks the session. */
#define QUERIES_MS 150

static void
remedy(struct replay_watch *watch, struct session *session,
    struct moment deadline, struct moment now)
{
	const struct reader *victim = &watch->stall.victim;

	switch (decide_stall_remedy(&watch->stall, &watch->suspects, now)) {
	case STALL_WAIT:
		break;
	case STALL_DISCONNECT:
		readers_disconnect(session, deadline, victim, &watch->unread);
		break;
	case STALL_END_VICTIM:
		readers_end(session, deadline, victim, &watch->ended);
		break;
	case STALL_END_ALL:
		readers_end(session, deadline, NULL, &watch->ended);
		readers_disconnect(session, deadline, NULL, &watch->unread);
		break;
	}
}

bool
replay_watch_tick(struct replay_watch *watch, struct session *session,
    struct moment deadline, const struct server_state *state, bool is_needed)
{
	struct replay_stall *stall = &watch->stall;
	struct moment now = moment_now(), since = stall->since;
	bool is_due = decide_stall_note(
	    stall, state, session_memory(session)->replayed, is_needed, now);
	enum replay_activity activity;

	if (stall->since.ms != since.ms)
		watch->suspects.n = 0;
	if (!is_due || moment_left_ms(deadline, now) < QUERIES_MS)
		return false;
	activity = readers_observe_replay(session, deadline);
	if (!decide_stall_is_blocked(stall, activity, is_needed, now)) {
		if (activity == REPLAY_WORKS)
			watch->suspects.n = 0;
		return false;
	}
	readers_find(session, deadline, activity, &watch->suspects);
	if (!is_needed)
		return false;
	remedy(watch, session, deadline, now);
	return activity == REPLAY_CONFLICTS;
}
