/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * process_watch.h - waits for and signals a process by a descriptor, so that a
 * later process with the same pid is not mistaken for it.
 */
#ifndef LIB_PROCESS_WATCH_H
#define LIB_PROCESS_WATCH_H

#include <stdbool.h>
#include <sys/types.h>

/*
 * Returns a descriptor that becomes readable when the process exits; the caller
 * closes it. Returns -1 and sets errno on failure, ESRCH if there is no such
 * process. Before Linux 5.3 the descriptor is that of a helper process that
 * reports the exit 10 ms late.
 */
int process_watch(pid_t pid);

/* As process_watch(), but fails before Linux 5.3 instead of starting a helper.
 */
int process_open_pidfd(pid_t pid);

/* Sends a signal to the process that fd watches. Open fd first, then check that
 * the process is the right one. If fd is -1, only the pid is used. */
bool process_signal(int fd, pid_t pid, int number);

#endif
