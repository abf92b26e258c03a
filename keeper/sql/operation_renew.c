/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

#include "gauss/files/incarnation.h"

bool
operation_renew(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	(void)request;
	return incarnation_renew(context->instance, context->node,
	    &answer->incarnation, &answer->why);
}
