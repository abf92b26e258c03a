/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * follow_task.h - requests the restart or rebuild of a standby, and prints its
 * progress.
 */
#ifndef CLI_ADMIN_FOLLOW_TASK_H
#define CLI_ADMIN_FOLLOW_TASK_H

#include <stdbool.h>

#include "cli/admin/task_progress.h"
#include "keeper/api/request_kind.h"

struct why;

/*
 * Waits until the task is done. database: "" for the only one. source: the node
 * that a rebuild copies from, "" for the primary.  Returns false and sets *why
 * if the task is refused or times out.
 */
bool follow_task(const char *database, const char *node, enum request_task task,
    const char *source, unsigned timeout_s, struct why *why);

/* Prints the progress of a task that was requested by other means. */
bool follow_task_progress(struct task_progress *progress, const char *database,
    unsigned timeout_s, struct why *why);

#endif
