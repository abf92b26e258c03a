/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * follow_task.h - requests the restart or rebuild of a standby, and prints its
 * progress.
 */
#ifndef CLI_ADMIN_FOLLOW_TASK_H
#define CLI_ADMIN_FOLLOW_TASK_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/cluster/keeper_status.h"
#include "protocol/request.h"

/*
 * A task is the restart or rebuild of a standby. The command follows it in the
 * keeper's status, and prints each step once.
 */

#define TASK_PROGRESS_NAME_MAX 64

enum task_step {
	TASK_ASKED, /* the standby still runs as before */
	TASK_BEGUN, /* the standby has stopped, or is being rebuilt */
	TASK_BACK,  /* the standby streams again after the task */
	TASK_DONE,  /* as many standbys are synchronous as before */
};

struct task_progress {
	enum task_step step;
	bool is_rebuild;
	char node[TASK_PROGRESS_NAME_MAX];
	int64_t began_us;      /* start time of the previous server */
	char data[24];         /* id of the standby's data before the task */
	unsigned nsynchronous; /* synchronous standbys before the task */
	int percent;           /* progress of a rebuild, as last printed */
	int64_t errors_before; /* rebuild_errors before the request */
	char error[320];       /* the rebuild's error, as last printed */
};

/*
 * Returns the initial progress. Call it before sending the request, so that
 * later changes of the status can be detected.
 */
struct task_progress task_progress_begin(
    const struct status_database *database, const char *node, bool is_rebuild);

/* Returns true and sets *ret_why if there is progress to print. */
bool task_progress_update(struct task_progress *progress,
    const struct status_database *database, struct why *ret_why);

/*
 * Waits until the task is done. database: "" for the only one. source: the node
 * that a rebuild copies from, "" for the primary.  Returns false and sets *why
 * if the task is refused or times out.
 */
bool follow_task(const char *database, const char *node, enum request_task task,
    const char *source, unsigned timeout_s, struct why *why);

/*
 * Like follow_task(), but for a restart or rebuild that has already been
 * requested. "name" is that of the database.
 */
bool follow_task_progress(struct task_progress *progress, const char *name,
    unsigned timeout_s, struct why *why);

#endif
