/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

/*
 * Reads the settings before it repairs them, because the keeper's observation
 * may be half a second old.
 */
bool
operation_repair(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct moment deadline = request->deadline;
	enum session_failure failure;
	struct sync_settings settings;

	return operation_connect(context, deadline, &failure, &answer->why) &&
	       sync_settings_observe(context->instance, context->session,
		   deadline, &settings, &answer->why) &&
	       sync_settings_close(context->instance, context->session,
		   deadline, settings.gaps, &answer->why);
}
