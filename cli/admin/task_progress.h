/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * task_progress.h - tracks the restart or rebuild of a standby in the keeper's
 * status, and describes each step once.  Pure.
 */
#ifndef CLI_ADMIN_TASK_PROGRESS_H
#define CLI_ADMIN_TASK_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/json_read.h"

struct why;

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
	char data[24];         /* identity of the previous data */
	unsigned nsynchronous; /* number of standbys before the task */
	int percent;           /* progress of a rebuild, as last printed */
};

/* Saves the state before the request is sent. */
struct task_progress task_progress_begin(
    const struct json_value *database, const char *node, bool is_rebuild);

/* Returns true and sets *ret_why if there is progress to print. */
bool task_progress_look(struct task_progress *progress,
    const struct json_value *database, struct why *ret_why);

/* Describes what the present step waits for. */
void task_progress_awaited(
    const struct task_progress *progress, struct why *ret_why);

#endif
