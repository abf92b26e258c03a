/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_restart.h - gaussha restart, which is also a step of other commands.
 *
 * The instances restart in an order that does not interrupt the service: first
 * standbys that commits do not wait for, then the synchronous ones, and last
 * the primary, by a switchover.
 */
#ifndef CLI_ADMIN_COMMAND_RESTART_H
#define CLI_ADMIN_COMMAND_RESTART_H

#include <stdbool.h>

#include "cli/admin/follow_task.h"
#include "cli/cluster/selection.h"
#include "cli/driver.h"

#define RESTART_PLAN_MAX 16

struct restart_server {
	char node[TASK_PROGRESS_NAME_MAX];
	int64_t began_us;
};

/* The servers to restart, in this order.  A server is identified by its node
 * and its start time. */
struct restart_plan {
	unsigned n;
	struct restart_server servers[RESTART_PLAN_MAX];
	bool ends_with_primary;
};

struct restart {
	const struct arguments *arguments;
	const char *command; /* its name, for the history */
	bool takes_all;      /* also nodes that need no restart */

	struct selection selection;
	/* The plan of earlier, interrupted commands.  Without it, a restart
	 * that no changed setting requires could not be recognised as done. */
	struct restart_plan earlier;

	struct restart_plan plan; /* empty until it has been printed */
};

enum restart_action { RESTART_STANDBY = 1, RESTART_PRIMARY };

/* The command's state is a struct restart.  A step's target is an index into
 * the plan. */
extern const struct driver_command restart_driver;

/* Returns false and sets *why if the restart would interrupt the service, or
 * leave a standby stopped.  The plan is empty if no node needs a restart. */
bool restart_plan_make(const struct restart *restart,
    struct restart_plan *ret_plan, struct why *why);

/* Writes "n3 and n2 will be restarted, one by one, then n1, by a switchover".
 */
void restart_plan_describe(
    const struct restart_plan *plan, struct why *ret_why);

/* Returns the plan to store for a repeated command, which reads it into
 * restart->earlier: the present plan plus the other servers of earlier ones. */
struct restart_plan restart_plan_note(const struct restart *restart);

/* Returns true and sets *ret_why if a restart or switchover may be in progress,
 * such as that of an interrupted command. */
bool restart_plan_must_wait(
    const struct status_database *database, struct why *ret_why);

/* Restarts the node of --node, or all, whether they need it or not.  Prints its
 * progress, but leaves a failure to the caller.  The history names the command
 * as the cause of the switchover; own_data.c must know that it loses no commit.
 */
bool command_restart_run(
    const struct arguments *arguments, const char *command, struct why *why);

#endif
