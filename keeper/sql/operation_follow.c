/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

#include <poll.h>

#include "gauss/sessions/recovery_end.h"

#define LOOK_MS    20
#define RESERVE_MS 500

/* A standby connects only after it has replayed all WAL that it has. A grant
 * may not have needed its refusal, while the new primary's commits need its
 * stream. */
static void
unblock(struct operation_context *context, struct moment deadline)
{
	struct replay_watch *watch = operation_readers(context);
	struct server_state state;

	while (watch->suspects.n > 0 &&
	       moment_left_ms(deadline, moment_now()) > RESERVE_MS &&
	       session_state(context->session, deadline, &state, NULL) &&
	       !state.receiving) {
		if (replay_watch_review(
			watch, context->session, deadline, &state, true))
			recovery_end_wake(context->session, deadline);
		(void)poll(NULL, 0, LOOK_MS);
	}
}

bool
operation_follow(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	enum session_failure failure;

	context->refused_run = 0;
	if (!operation_connect(
		context, request->deadline, &failure, &answer->why) ||
	    !following_one(context->session, request->deadline, request->host,
		request->port, &answer->why))
		return false;
	if (request->prove)
		unblock(context, request->deadline);
	return true;
}
