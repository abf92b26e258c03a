/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/recovery.h"

#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "gauss/sessions/replay_readers.h"
#include "gauss/sessions/session.h"
#include "gauss/sessions/session_internal.h"
#include "lib/why.h"

static bool
parse_pause_row(void *context, const char *const columns[])
{
	(void)columns;
	*(bool *)context = true;
	return true;
}

/* The query returns one row or none, because the format of a boolean depends on
 * the database. On a primary the function fails. */
bool
recovery_is_paused(struct session *session, struct moment deadline)
{
	bool is_paused = false;

	return session_ask(session, deadline,
		   "select 1 where pg_is_xlog_replay_paused()", 1,
		   parse_pause_row, &is_paused, NULL) &&
	       is_paused;
}

/* Resumes replay. The server continues within a second, or at the next wake-up
 * (recovery_end_wake()). */
static bool
replay_pause_end(struct session *session, struct moment deadline)
{
	return session_execute(
	    session, deadline, "select pg_xlog_replay_resume()", NULL);
}

/*
 * When its stream has ended, recovery searches its local files for more WAL
 * this many times, with a pause after each, before it reports that replay is
 * complete. A wake-up ends one pause.
 */
#define LOOKS    10
#define PAUSE_MS 100
/* Number of pauses assumed to be over if the end of the stream is unknown: one
 * wake-up too many would make recovery start a new walreceiver at once. */
#define PASSED 3

/*
 * After the last pause, recovery sleeps 50 ms and starts a new walreceiver.
 * Prohibiting a walreceiver that is starting takes 3 s. Therefore never send
 * more quick wake-ups than there are pauses; and if the end of replay is
 * noticed more than SURE_MS late, wait for PASSES_MS until the new walreceiver
 * has started.
 */
#define SURE_MS   25
#define PASSES_MS 100

/* LOOK_MS: interval between checks. LAST_MS: pause after the last quick
 *     wake-up. SLOW_MS: interval between slow wake-ups. */
#define LOOK_MS 5
#define LAST_MS 150
#define SLOW_MS 60
/* After so many slow wake-ups the interval grows: recovery is probably
 * replaying. */
#define SLOW_MAX 6

/*
 * The server handles one reload at a time and drops requests that arrive
 * meanwhile. So send the next wake-up only after this session has seen the
 * previous reload, or after this time, when it counts as lost.
 */
#define LOST_MS 100

struct end {
	/* end of the stream, as given by the caller or as observed */
	struct moment ended;
	/* last time replay was seen incomplete; 0 if never */
	struct moment undone;
	bool is_over;    /* the stream has ended */
	unsigned nquick; /* quick wake-ups left to send */
	unsigned nslow;  /* slow wake-ups sent */
	struct moment next;
	struct recovery_wake last; /* the last quick wake-up */
};

void
recovery_end_wake(struct session *session, struct moment deadline)
{
	struct why why;

	/* A reload sends SIGHUP, which wakes the recovery. */
	(void)session_execute(
	    session, deadline, "select pg_reload_conf()", &why);
}

/* Returns how many pauses recovery has left. Counts the present one too,
 * because a wake-up ends that as well. */
static unsigned
pauses_left(struct moment ended, struct moment now)
{
	int64_t passed = !moment_is_set(ended)
			     ? PASSED
			     : moment_between_ms(ended, now) / PAUSE_MS + 1;

	return passed < LOOKS ? (unsigned)(LOOKS - passed) : 0;
}

static int64_t
next_in_ms(struct end *end)
{
	if (end->nquick > 0)
		return --end->nquick > 0 ? 0 : LAST_MS;
	return ++end->nslow < SLOW_MAX ? SLOW_MS : SLOW_MS * end->nslow;
}

static bool
parse_time_row(void *context, const char *const columns[])
{
	struct recovery_wake *wake = context;

	snprintf(wake->loaded, sizeof(wake->loaded), "%.60s",
	    columns[0] == NULL ? "" : columns[0]);
	return true;
}

static bool
read_time(
    struct recovery_wake *wake, struct session *session, struct moment deadline)
{
	struct why why;

	return session_ask(session, deadline, "select pg_conf_load_time()", 1,
	    parse_time_row, wake, &why);
}

void
recovery_end_begin_wake(
    struct session *session, struct moment deadline, struct recovery_wake *wake)
{
	*wake = (struct recovery_wake){ .sent = { 0 } };
	if (read_time(wake, session, deadline))
		wake->sent = moment_now();
}

static bool
has_reloaded(
    struct recovery_wake *wake, struct session *session, struct moment deadline)
{
	char before[sizeof(wake->loaded)];

	memcpy(before, wake->loaded, sizeof(before));
	return read_time(wake, session, deadline) &&
	       strcmp(wake->loaded, before) != 0;
}

static void
wake(struct end *end, struct session *session, struct moment deadline,
    bool receives)
{
	struct moment now = moment_now();

	if (receives) {
		end->ended = now;
	} else if (!end->is_over) {
		end->is_over = true;
		end->nquick = pauses_left(end->ended, now);
		end->next = now;
		if (!moment_is_set(end->last.sent))
			(void)read_time(&end->last, session, deadline);
	}
	if (moment_left_ms(end->next, now) > 0 ||
	    (moment_is_set(end->last.sent) &&
		!has_reloaded(&end->last, session, deadline) &&
		moment_between_ms(end->last.sent, now) < LOST_MS))
		return;
	recovery_end_wake(session, deadline);
	end->last.sent = end->nquick > 0 ? now : MOMENT_UNSET;
	end->next = moment_after(now, next_in_ms(end));
}

/* If the end of replay was noticed late, a new walreceiver may be about to
 * start: wait until it has. */
static void
let_receiver_begin(const struct end *end)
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
	if (!pause->may_end || !replay_pause_end(session, deadline))
		return true;
	pause->has_ended = true;
	return false;
}

bool
recovery_end_await(struct session *session, struct moment deadline,
    struct moment ended, const struct recovery_wake *first,
    struct recovery_pause *pause, struct why *why)
{
	bool is_pause_known = false, is_paused = false;
	struct end end = {
		.ended = ended,
		.last = *first,
		.next = moment_after(moment_now(), SLOW_MS),
	};

	while (moment_left_ms(deadline, moment_now()) > LOOK_MS) {
		struct moment begun = moment_now();
		struct server_state state;

		if (!session_state(session, deadline, &state, why))
			return false;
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
		end.undone = begun;
		wake(&end, session, deadline, state.receiving);
		(void)poll(NULL, 0, LOOK_MS);
	}
	return why_fail(why,
	    "the database has not replayed all of its log yet%s",
	    is_paused ? ": its replay is paused" : "");
}

/* A local address on which no server listens. */
#define NOWHERE      "127.0.0.9"
#define NOWHERE_PORT 1

/* Interval between attempts to prohibit the connection. */
#define AGAIN_MS 20

/*
 * A standby's recovery sleeps 50 ms between attempts to connect, or 1 s in a
 * lite build. A wake-up ends the sleep, but is lost while an attempt is
 * running, so it is repeated until the stream is up, for at most STREAMS_MS.
 */
#define STREAMS_MS     250
#define WAKE_MS        100
#define FOLLOW_POLL_MS 10

/* Waits until the server has replayed all WAL that it received, then prohibits
 * its connection. Retries if the server refuses. */
static bool
prohibit(struct session *session, struct moment deadline, struct moment ended,
    struct recovery_wake *wake, struct recovery_pause *pause, struct why *why)
{
	while (recovery_end_await(session, deadline, ended, wake, pause, why)) {
		wake->sent = MOMENT_UNSET;
		if (session_execute(session, deadline,
			"select disable_conn('prohibit_connection', '', 0)",
			why))
			return true;
		if (session_is_broken(session))
			return false;
		(void)poll(NULL, 0, AGAIN_MS);
	}
	return false;
}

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
 *
 * An idle standby is not woken: it would start a new walreceiver, and
 * prohibiting a walreceiver that is starting takes 3 s.
 */
bool
recovery_refuse_all(struct session *session, struct moment deadline,
    struct moment ended, struct recovery_pause *pause, struct why *why)
{
	struct recovery_wake wake = { .sent = { 0 } };
	struct server_state state;
	bool is_idle;

	if (!session_state(session, deadline, &state, why))
		return false;
	is_idle = !state.receiving && state.replayed_all;
	if (!is_idle)
		recovery_end_begin_wake(session, deadline, &wake);
	if (!specify(session, deadline, NOWHERE, NOWHERE_PORT, why))
		return false;
	if (!is_idle)
		recovery_end_wake(session, deadline);
	return prohibit(session, deadline, ended, &wake, pause, why);
}

static void
await_stream(struct session *session, struct moment deadline)
{
	struct moment now = moment_now(), wake = now;
	struct moment until =
	    moment_earlier(deadline, moment_after(now, STREAMS_MS));
	struct server_state state = { 0 };

	while (!state.receiving && moment_left_ms(until, now) > 0) {
		if (moment_left_ms(wake, now) == 0) {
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
    const char *host, unsigned port, struct why *why)
{
	if (!specify(session, deadline, host, port, why))
		return false;
	await_stream(session, deadline);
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
	static const struct {
		const char *mode;
		enum following following;
	} modes[] = {
		{ "polling_connection", FOLLOWING_ANYBODY },
		{ "specify_connection", FOLLOWING_ONE },
		{ "prohibit_connection", FOLLOWING_NOBODY },
	};

	for (size_t i = 0; i < sizeof(modes) / sizeof(modes[0]); i++)
		if (mode != NULL && strcmp(mode, modes[i].mode) == 0)
			return modes[i].following;
	return FOLLOWING_UNKNOWN;
}

static bool
parse_mode_row(void *context, const char *const columns[])
{
	*(enum following *)context = recovery_parse_following(columns[0]);
	return true;
}

bool
recovery_observe_following(struct session *session, struct moment deadline,
    enum following *ret_following, struct why *why)
{
	return session_ask(session, deadline,
	    "select disconn_mode from read_disable_conn_file()", 1,
	    parse_mode_row, ret_following, why);
}
