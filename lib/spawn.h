/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * spawn.h - the part of run.c that runs in the child, from fork to exec.
 *
 * If the child fails before exec, it writes the reason into a pipe, which a
 * successful exec closes. Only for run.c.
 */
#ifndef LIB_SPAWN_H
#define LIB_SPAWN_H

#include <stdbool.h>
#include <sys/types.h>

struct run;
struct why;

enum spawn_step {
	SPAWN_OUTPUT,
	SPAWN_USER,
	SPAWN_HOME,
	SPAWN_DIRECTORY,
	SPAWN_EXEC,
};

/* The message in the pipe. */
struct spawn_failure {
	enum spawn_step step;
	int error; /* errno */
};

/*
 * In the child: executes the program. Output goes to out_fd, or is discarded if
 * that is -1. death_signal, unless 0, is sent to the program when the parent
 * exits.
 */
void spawn_exec(const struct run *run, int out_fd, int mishap_fd,
    int death_signal, pid_t parent) __attribute__((noreturn));

/* In the child: reports the failure with errno, and exits. */
void spawn_fail(int mishap_fd, enum spawn_step step) __attribute__((noreturn));

/* In the parent: describes a failure that was read from the pipe. */
void spawn_describe_failure(
    const struct run *run, const struct spawn_failure *mishap, struct why *why);

/* Returns true if the program runs as another user than the caller. */
bool spawn_changes_user(const struct run *run);

/* Returns the last component of argv[0]. */
const char *spawn_program(const struct run *run);

#endif
