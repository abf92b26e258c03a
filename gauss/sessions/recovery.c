/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/recovery.h"

#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "gauss/sessions/replay_readers.h"
#include "gauss/sessions/session.h"
#include "gauss/sessions/session_internal.h"
#include "lib/proc_table.h"
#include "lib/why.h"

struct lsn
recovery_replayed(struct session *session)
{
	return session_memory(session)->replayed;
}

/* The query returns one row or none, because the format of a boolean depends on
 * the database. On a primary the function fails. */
bool
recovery_is_paused(struct session *session, struct moment deadline)
{
	struct session_value row;

	return session_ask_value(session, deadline,
		   "select 1 where pg_is_xlog_replay_paused()", &row, NULL) &&
	       row.text[0] != '\0';
}

bool
recovery_resume(struct session *session, struct moment deadline)
{
	return session_execute(
	    session, deadline, "select pg_xlog_replay_resume()", NULL);
}

/*
 * When a standby's stream has ended, its recovery thread searches the local
 * files for more WAL ten times, with a pause of 0.1 s after each, before it
 * reports that replay is complete. Then it sleeps 50 ms and starts a new
 * walreceiver. disable_conn() takes 3 s if it meets a walreceiver that is
 * starting. Therefore this code never cuts that last sleep short. If it may
 * have noticed the end of replay more than SURE_MS late, it waits PASSES_MS,
 * until the new walreceiver has started.
 */
#define SURE_MS   25
#define PASSES_MS 100

/*
 * Intervals between checks whether replay is complete. QUICK_MS applies after
 * each of the first QUICK_MAX signals that wake the recovery thread. If the
 * thread needs more signals, it is still replaying, and LOOK_MS applies.
 */
#define LOOK_MS   5
#define QUICK_MS  1
#define QUICK_MAX 30

/*
 * While the recovery thread cannot be woken by a signal, it is woken by a
 * reload every SLOW_MS. That interval grows after SLOW_MAX reloads. A reload
 * reaches the thread within RELOAD_MS.
 */
#define SLOW_MS   60
#define SLOW_MAX  6
#define RELOAD_MS 100

struct ending_recovery {
	struct startup_thread thread;
	/*
	 * Identifies the sleep that the recovery thread was in before the
	 * server's state was last queried; see proc_present_sleep().
	 */
	unsigned long sleep;
	/* last time replay was seen incomplete; 0 if never */
	struct moment undone;
	unsigned nsignals, nreloads;
	struct moment reloaded, next_reload;
};

void
recovery_end_wake(struct session *session, struct moment deadline)
{
	/* A reload sends SIGHUP, which wakes the recovery. */
	(void)session_execute(
	    session, deadline, "select pg_reload_conf()", NULL);
}

/*
 * Wakes the standby's recovery thread, after a query has found the replay
 * incomplete. Returns the time until the next check.
 *
 * The thread's final sleep, after which it starts a new walreceiver, must not
 * be cut short. So only a sleep that has lasted throughout that query is ended:
 * the final one begins after replay is complete.
 */
static int
wake(struct ending_recovery *end, struct session *session,
    struct moment deadline, bool receives)
{
	struct moment now = moment_now();

	if (receives || end->thread.id == 0) {
		if (moment_left_ms(end->next_reload, now) > 0)
			return LOOK_MS;
		recovery_end_wake(session, deadline);
		end->reloaded = now;
		end->nreloads++;
		end->next_reload = moment_after(
		    now, (int64_t)SLOW_MS *
			     (end->nreloads < SLOW_MAX ? 1 : end->nreloads));
		return LOOK_MS;
	}
	/*
	 * Send no signal soon after a reload: the reload could then arrive
	 * during the thread's final sleep, and end it.
	 */
	if (moment_is_recent(end->reloaded, RELOAD_MS, now) ||
	    !startup_thread_end_sleep(end->thread, end->sleep))
		return LOOK_MS;
	end->undone = now;
	return ++end->nsignals <= QUICK_MAX ? QUICK_MS : LOOK_MS;
}

/* If the end of replay was noticed late, a new walreceiver may be about to
 * start: wait until it has. */
static void
let_receiver_begin(const struct ending_recovery *end)
{
	if (moment_is_set(end->undone) &&
	    moment_between_ms(end->undone, moment_now()) > SURE_MS)
		(void)poll(NULL, 0, PASSES_MS);
}

/* Resumes paused replay if the caller allows it. Returns true if replay is
 * still paused. */
static bool
end_pause(struct session *session, struct moment deadline,
    struct recovery_pause *pause)
{
	if (!recovery_is_paused(session, deadline))
		return false;
	if (!pause->may_end || !recovery_resume(session, deadline))
		return true;
	pause->has_ended = true;
	return false;
}

#define PROHIBIT "select disable_conn('prohibit_connection', '', 0)"
/* Without extreme RTO, replay is usually complete within this time. */
#define EXTREME_MS 100

/*
 * With extreme RTO, a standby that has lost its stream reconnects forever, and
 * never reports that replay is complete. It begins to finish its replay only
 * after it has rejected a "prohibit_connection", so that error is expected.
 */
static void
end_extreme_replay(struct session *session, struct moment deadline)
{
	(void)session_execute(session, deadline,
	    PROHIBIT " where current_setting('recovery_parse_workers') <> '1'",
	    NULL);
}

/*
 * Wakes the recovery thread repeatedly until the server reports that replay is
 * complete. As far as can be known, this function returns at a moment when no
 * new walreceiver is starting. If the server cannot report the end of replay,
 * the function returns after each wake-up, and the caller must retry.
 */
static bool
recovery_end_await(struct session *session, struct moment deadline,
    struct startup_thread thread, struct recovery_pause *pause, struct why *why)
{
	const struct moment extreme = moment_in(EXTREME_MS);
	bool is_pause_known = false, is_paused = false, is_end_asked = false;
	struct ending_recovery end = {
		.thread = thread,
		.next_reload = moment_in(thread.id == 0 ? 0 : SLOW_MS),
	};

	while (moment_until_ms(deadline) > LOOK_MS) {
		struct moment begun = moment_now();
		struct server_state state;

		end.sleep = proc_present_sleep(thread.id);
		if (!session_state(session, deadline, &state, why)) {
			if (is_paused)
				why_prefix(why, "its replay is paused");
			return false;
		}
		if (pause->readers != NULL &&
		    replay_watch_tick(pause->readers, session, deadline, &state,
			pause->may_end))
			recovery_end_wake(session, deadline);
		if (session_memory(session)->no_redo) {
			recovery_end_wake(session, deadline);
			(void)poll(NULL, 0, SLOW_MS);
			return true;
		}
		if (!state.receiving && state.replayed_all) {
			let_receiver_begin(&end);
			return true;
		}
		if (!state.replayed_all && !is_pause_known) {
			is_paused = end_pause(session, deadline, pause);
			is_pause_known = true;
		}
		if (!state.receiving && !is_end_asked &&
		    moment_left_ms(extreme, begun) == 0) {
			end_extreme_replay(session, deadline);
			is_end_asked = true;
		}
		end.undone = begun;
		(void)poll(
		    NULL, 0, wake(&end, session, deadline, state.receiving));
	}
	return why_fail(why,
	    "the database has not replayed all of its log yet%s",
	    is_paused ? ": its replay is paused" : "");
}

/* A local address on which no server listens. */
#define NOWHERE      "127.0.0.9"
#define NOWHERE_PORT 1

/* Interval between attempts of disable_conn('prohibit_connection'). */
#define AGAIN_MS 20

/*
 * A standby's recovery thread sleeps 50 ms between attempts to connect to a
 * primary, or 1 s in openGauss Lite. A signal ends that sleep, but is lost
 * during an attempt. So it is repeated until the stream is up, for at most
 * STREAMS_MS. While no walreceiver runs, a reload is also sent every WAKE_MS,
 * because with recovery_parse_workers another thread makes the attempts.
 */
#define STREAMS_MS     250
#define WAKE_MS        100
#define FOLLOW_POLL_MS 10

static bool
specify(struct session *session, struct moment deadline, const char *host,
    unsigned port, struct why *why)
{
	char literal[160], sql[256];

	if (!session_quote(session, host, literal, sizeof(literal)))
		return why_fail(why, "%.64s is no address to follow", host);
	snprintf(sql, sizeof(sql),
	    "select disable_conn('specify_connection', %s, %u)", literal, port);
	return session_execute(session, deadline, sql, why);
}

/*
 * First makes the standby connect to an address without a server, even if it
 * has no stream. Otherwise a stream that comes up while the server handles
 * "prohibit_connection" could still acknowledge commits. Only the success of
 * "prohibit_connection" proves that there is no stream, not that of
 * "specify_connection".
 */
bool
recovery_refuse_all(struct session *session, struct moment deadline,
    struct startup_thread thread, struct recovery_pause *pause, struct why *why)
{
	if (!specify(session, deadline, NOWHERE, NOWHERE_PORT, why))
		return false;
	/* The server refuses until it has replayed all WAL that it received. */
	while (recovery_end_await(session, deadline, thread, pause, why)) {
		if (session_execute(session, deadline, PROHIBIT, why))
			return true;
		if (session_is_broken(session))
			return false;
		(void)poll(NULL, 0, AGAIN_MS);
	}
	return false;
}

static void
await_stream(struct session *session, struct moment deadline,
    struct startup_thread thread)
{
	struct moment now = moment_now();
	struct moment wake = moment_after(now, thread.id == 0 ? 0 : WAKE_MS);
	struct moment until = moment_within(deadline, STREAMS_MS);
	struct server_state state = { 0 };

	while (!state.receiving && moment_left_ms(until, now) > 0) {
		startup_thread_wake(thread);
		if (moment_left_ms(wake, now) == 0) {
			if (!startup_thread_has_receiver(thread))
				recovery_end_wake(session, deadline);
			wake = moment_after(now, WAKE_MS);
		}
		(void)poll(NULL, 0, FOLLOW_POLL_MS);
		if (!session_state(session, deadline, &state, NULL))
			return;
		now = moment_now();
	}
}

bool
recovery_follow_one(struct session *session, struct moment deadline,
    struct startup_thread thread, const char *host, unsigned port,
    struct why *why)
{
	if (!specify(session, deadline, host, port, why))
		return false;
	await_stream(session, deadline, thread);
	return true;
}

bool
recovery_follow_any(
    struct session *session, struct moment deadline, struct why *why)
{
	return session_execute(session, deadline,
	    "select disable_conn('polling_connection', '', 0)", why);
}

enum following
recovery_parse_following(const char *mode)
{
	static const char *const modes[] = {
		[FOLLOWING_ANYBODY] = "polling_connection",
		[FOLLOWING_ONE] = "specify_connection",
		[FOLLOWING_NOBODY] = "prohibit_connection",
	};

	for (unsigned i = FOLLOWING_ANYBODY; i <= FOLLOWING_NOBODY; i++)
		if (mode != NULL && strcmp(mode, modes[i]) == 0)
			return i;
	return FOLLOWING_UNKNOWN;
}

bool
recovery_observe_following(struct session *session, struct moment deadline,
    enum following *ret_following, struct why *why)
{
	struct session_value mode;

	if (!session_ask_value(session, deadline,
		"select disconn_mode from read_disable_conn_file()", &mode,
		why))
		return false;
	*ret_following = recovery_parse_following(mode.text);
	return true;
}
