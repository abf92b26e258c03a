/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

#include "gauss/sessions/slots.h"

bool
operation_drop_slot(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	enum session_failure failure;

	return operation_connect(
		   context, request->deadline, &failure, &answer->why) &&
	       slots_drop_unused(context->session, request->names,
		   request->deadline, &answer->why);
}
