/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * named_process.h - finds a running program by its name.
 */
#ifndef GAUSS_PROGRAMS_NAMED_PROCESS_H
#define GAUSS_PROGRAMS_NAMED_PROCESS_H

#include <stdbool.h>
#include <sys/types.h>

/*
 * Returns the pid of a process with this command name, or 0. Any local user can
 * run a process of that name, so it must belong to root, or to this user unless
 * it is NULL. Only the first 15 characters are compared, because the kernel
 * stores no more. *ret_started_s, unless NULL, is the time from boot to its
 * start.
 */
pid_t named_process_daemon(
    const char *command, const char *user, double *ret_started_s);

bool named_process_runs(const char *command, const char *user);

#endif
