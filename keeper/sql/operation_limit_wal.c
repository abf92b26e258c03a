/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

#include <inttypes.h>
#include <stdio.h>

bool
operation_limit_wal(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	enum session_failure failure;
	char limit[32];

	snprintf(limit, sizeof(limit), "%" PRIu64 "kB", request->limit_kb);
	return operation_connect(
		   context, request->deadline, &failure, &answer->why) &&
	       session_alter_system(context->session, request->deadline,
		   "max_size_for_xlog_prune", limit, &answer->why);
}
