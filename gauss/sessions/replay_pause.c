/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/replay_pause.h"

#include "gauss/sessions/session.h"

static bool
take_row(void *context, const char *const columns[])
{
	(void)columns;
	*(bool *)context = true;
	return true;
}

/* The query returns one row or none, because the format of a boolean depends on
 * the database. On a primary the function fails. */
bool
replay_pause_observe(struct session *session, struct moment deadline)
{
	bool is_paused = false;

	return session_ask(session, deadline,
		   "select 1 where pg_is_xlog_replay_paused()", 1, take_row,
		   &is_paused, NULL) &&
	       is_paused;
}

bool
replay_pause_end(struct session *session, struct moment deadline)
{
	return session_tell(
	    session, deadline, "select pg_xlog_replay_resume()", NULL);
}
