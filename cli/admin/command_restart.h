/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_restart.h - gaussha restart, as a step of another command.
 */
#ifndef CLI_ADMIN_COMMAND_RESTART_H
#define CLI_ADMIN_COMMAND_RESTART_H

#include <stdbool.h>

struct arguments;
struct why;

/* Prints its progress, but leaves a failure to the caller.  The history names
 * the command as the cause of the switchover; decide_content.c must know that
 * it loses no commit. */
bool command_restart_run(
    const struct arguments *arguments, const char *command, struct why *why);

#endif
