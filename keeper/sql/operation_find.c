/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

#include "gauss/instance.h"
#include "gauss/programs/gs_ctl.h"
#include "gauss/programs/process.h"
#include "gauss/programs/shutdown.h"

bool
operation_find(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	const struct instance *instance = context->instance;
	pid_t watched = (pid_t)request->since;
	enum build_progress progress;

	if (process_find(instance, &answer->pid) != PROCESS_RUNNING)
		answer->pid = watched != 0 &&
				      process_is_of(instance, watched) &&
				      !shutdown_is_over(
					  instance, watched, request->deadline)
				  ? watched
				  : 0;
	progress = gs_ctl_build_progress(instance, &answer->percent);
	answer->is_building =
	    progress == BUILD_RUNNING || instance_is_half_built(instance);
	if (progress != BUILD_RUNNING)
		answer->percent = -1;
	return true;
}
