/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

bool
operation_release(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	enum session_failure failure;

	context->refused_run = 0;
	return operation_connect(
		   context, request->deadline, &failure, &answer->why) &&
	       following_anybody(
		   context->session, request->deadline, &answer->why);
}
