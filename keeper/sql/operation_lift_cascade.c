/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

#include "gauss/programs/failover.h"

/* Reads the role first, because the request would promote any other standby. */
bool
operation_lift_cascade(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	enum session_failure failure;
	struct server_state state;

	if (!operation_connect(
		context, request->deadline, &failure, &answer->why) ||
	    !operation_state(context, request->deadline, &state, &answer->why))
		return false;
	if (state.role != ROLE_CASCADE_STANDBY ||
	    failover_lift_cascade(context->instance))
		return true;
	why_set(
	    &answer->why, "cannot make the cascade standby an ordinary one");
	return false;
}
