/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/await_drained.h"

#include <poll.h>
#include <stddef.h>

#include "agents/opengauss/decide_end.h"
#include "gauss/sessions/drain.h"
#include "gauss/sessions/session.h"

/* After this time the server is shut down instead, which takes little more than
 * twice as long. */
#define TRY_MS  250
#define LOOK_MS 3
/*
 * How long the server's state is valid after it was read. In this time no
 * client can log in and commit without waiting for a standby. All other commits
 * are safe whenever the server is killed.
 */
#define FRESH_MS 10

static enum end
look(struct session *session, struct moment until)
{
	struct drain drain;
	enum end end;

	if (!drain_look(session, until, &drain, NULL))
		return END_SHUT_DOWN;
	end = decide_end(&drain);
	if (end == END_KILL &&
	    moment_between_ms(drain.seen, moment_now()) > FRESH_MS)
		return END_LATER;
	return end;
}

static bool
drain(struct session *session, struct moment until)
{
	while (moment_left_ms(until, moment_now()) > 0) {
		enum end end = look(session, until);

		if (end == END_KILL || end == END_SHUT_DOWN)
			return end == END_KILL;
		if (end == END_CLIENTS_FIRST &&
		    !drain_end_clients(session, until, NULL))
			return false;
		(void)poll(NULL, 0, LOOK_MS);
	}
	return false;
}

bool
await_drained(const struct instance *instance, struct moment deadline)
{
	struct moment until =
	    moment_earlier(deadline, moment_after(moment_now(), TRY_MS));
	enum session_failure failure;
	struct session *session = session_open(instance, until, &failure, NULL);
	bool is_drained = session != NULL && drain(session, until);

	session_close(session);
	return is_drained;
}
