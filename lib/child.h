/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * child.h - calls a function in a child process, with a deadline. Use it for a
 * call that may hang on a dead disk, or that gives up root's rights for good.
 *
 * The child has a copy of the caller's memory, descriptors and signal settings.
 * Its standard input and output are /dev/null, because the reader of the
 * caller's output would wait for a child that hangs.
 */
#ifndef LIB_CHILD_H
#define LIB_CHILD_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "lib/moment.h"

struct child {
	pid_t pid; /* -1: not started, or reaped */
	int fd;    /* reads the child's replies; -1: closed */
	/* The child was reaped, and its function had returned true. */
	bool has_succeeded;
};

/* The function that runs in the child. The child exits when it returns. */
typedef bool child_function(const void *context, int reply_fd);

/* In the child: sends a reply. Returns false if the caller has given up. */
bool child_reply(int reply_fd, const void *reply, size_t size);

/*
 * Calls function(context) in a child, receives one reply, and ends the child.
 * Returns false and zeroes the reply if it is not complete at the deadline.
 */
bool child_call(child_function *function, const void *context,
    struct moment deadline, void *ret_reply, size_t size);

/*
 * The functions below are the steps of child_call(), for a caller that works
 * while the child runs, or expects no reply or several. All accept a child that
 * could not be started.
 */

/*
 * Forks a child that runs `function`. Returns false and sets errno on failure.
 * Each child needs a child_end() or a child_abandon().
 */
bool child_start(
    child_function *function, const void *context, struct child *ret_child);

/*
 * Reads one reply from the child. Returns false if the child exits or the
 * deadline passes before the reply is complete. A reply that has already
 * arrived is read even after the deadline.
 */
bool child_receive(const struct child *child, struct moment deadline,
    void *ret_reply, size_t size);

/* Discards replies until the child exits, and reaps it. Returns false if it
 * still runs at the deadline. */
bool child_wait(struct child *child, struct moment deadline);

/* Kills and reaps the child. A child that is blocked on a dead disk does not
 * die; it is abandoned after CHILD_KILL_MS. */
#define CHILD_KILL_MS 300
void child_end(struct child *child);

/* Lets the child run on. init reaps it after the caller's exit. */
void child_abandon(struct child *child);

/*
 * Starts a process that may outlive the caller, and that init reaps. Returns 0
 * in that process, 1 in the caller, and -1 with errno on failure.
 *
 * The process has its own session, the working directory "/", and all signals
 * blocked. It keeps only the descriptors in keep[], which receives their new
 * numbers. ps shows name, of at most 15 characters; NULL keeps the caller's.
 */
int child_detach(const char *name, int *const keep[], unsigned nkeep);

#endif
