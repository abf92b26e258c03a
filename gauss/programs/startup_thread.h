/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * startup_thread.h - ends the sleeps of the thread that runs a standby's
 * recovery, because clients wait for them in a failover.
 *
 * openGauss's threads notify each other by SIGUSR2, whose handler reads the
 * thread's queue of requests. Without a request, the signal only ends a sleep.
 * A reload has that effect, too, but it arrives at an unknown time, and every
 * thread of the server parses the settings for it.
 */
#ifndef GAUSS_PROGRAMS_STARTUP_THREAD_H
#define GAUSS_PROGRAMS_STARTUP_THREAD_H

#include <stdbool.h>
#include <sys/types.h>

struct instance;

struct startup_thread {
	pid_t server;
	pid_t id; /* 0: there is none, and the functions below do nothing */
};

struct startup_thread startup_thread_find(const struct instance *instance);

/* Ends the sleep that has this number of proc_present_sleep(). Returns false if
 * the thread is no longer in that sleep. */
bool startup_thread_end_sleep(
    struct startup_thread thread, unsigned long sleep);

/* Ends any sleep. */
void startup_thread_wake(struct startup_thread thread);

/* Returns true if it has started a walreceiver, which may still be connecting.
 */
bool startup_thread_has_receiver(struct startup_thread thread);

#endif
