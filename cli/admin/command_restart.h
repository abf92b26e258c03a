/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_restart.h - gaussha restart, which is also a step of other commands.
 */
#ifndef CLI_ADMIN_COMMAND_RESTART_H
#define CLI_ADMIN_COMMAND_RESTART_H

#include <stdbool.h>

#include "cli/keeper_status.h"

struct arguments;
struct why;

/*
 * The instances restart in an order that does not interrupt the service: first
 * standbys that commits do not wait for, then the synchronous ones, and last
 * the primary, by a switchover.
 */

#define RESTART_PLAN_MAX 16

struct restart_plan {
	unsigned nstandbys;
	/* names, pointing into the status */
	const char *standbys[RESTART_PLAN_MAX];
	const char *primary; /* "" if it is not restarted */
};

/* only: the node to restart, or "" for all.  Returns false and sets *why if the
 * restart would interrupt the service, or leave a standby stopped. */
bool restart_plan_make(const struct status_database *database, const char *only,
    struct restart_plan *ret_plan, struct why *why);

/* Writes "n3 and n2 will be restarted, one by one, then n1, by a switchover".
 */
void restart_plan_describe(
    const struct restart_plan *plan, struct why *ret_why);

/* Returns true and sets *ret_why if a restart or switchover may be in progress,
 * such as that of an interrupted command. */
bool restart_plan_must_wait(
    const struct status_database *database, struct why *ret_why);

/* Prints its progress, but leaves a failure to the caller.  The history names
 * the command as the cause of the switchover; own_data.c must know that
 * it loses no commit. */
bool command_restart_run(
    const struct arguments *arguments, const char *command, struct why *why);

#endif
