/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/following.h"

#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "gauss/sessions/recovery.h"
#include "gauss/sessions/session.h"
#include "lib/why.h"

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
#define STREAMS_MS 250
#define WAKE_MS    100
#define LOOK_MS    10

/* Waits until the server has replayed all WAL that it received, then prohibits
 * its connection. Retries if the server refuses. */
static bool
prohibit(struct session *session, struct moment deadline, struct moment ended,
    struct recovery_wake *wake, struct recovery_pause *pause, struct why *why)
{
	while (recovery_end_await(session, deadline, ended, wake, pause, why)) {
		wake->sent = (struct moment){ 0 };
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
following_refuse_all(struct session *session, struct moment deadline,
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
		(void)poll(NULL, 0, LOOK_MS);
		if (!session_state(session, deadline, &state, NULL))
			return;
		now = moment_now();
	}
}

bool
following_one(struct session *session, struct moment deadline, const char *host,
    unsigned port, struct why *why)
{
	if (!specify(session, deadline, host, port, why))
		return false;
	await_stream(session, deadline);
	return true;
}

bool
following_anybody(
    struct session *session, struct moment deadline, struct why *why)
{
	return session_execute(session, deadline,
	    "select disable_conn('polling_connection', '', 0)", why);
}

enum following
following_parse(const char *mode)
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
	*(enum following *)context = following_parse(columns[0]);
	return true;
}

bool
following_observe(struct session *session, struct moment deadline,
    enum following *ret_following, struct why *why)
{
	return session_ask(session, deadline,
	    "select disconn_mode from read_disable_conn_file()", 1,
	    parse_mode_row, ret_following, why);
}
