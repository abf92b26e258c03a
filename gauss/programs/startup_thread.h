/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * startup_thread.h - wakes the thread that runs a standby's recovery, because
 * its sleeps prolong a failover.
 *
 * openGauss's threads notify each other by SIGUSR2, whose handler reads the
 * thread's queue of requests. Without a request, the signal only ends a sleep.
 * A reload has that effect too, but it arrives at an unknown time, and makes
 * every thread of the server parse the settings.
 */
#ifndef GAUSS_PROGRAMS_STARTUP_THREAD_H
#define GAUSS_PROGRAMS_STARTUP_THREAD_H

#include <stdbool.h>
#include <sys/types.h>

struct instance;

struct startup_thread {
	pid_t server;
	/*
	 * The thread's id, or 0 if there is no such thread; the functions below
	 * then do nothing.
	 */
	pid_t id;
};

struct startup_thread startup_thread_find(const struct instance *instance);

/*
 * Wakes the thread if it is still in the same sleep for which
 * proc_present_sleep() returned `sleep`. Returns false if that sleep is over.
 */
bool startup_thread_end_sleep(
    struct startup_thread thread, unsigned long sleep);

/* Wakes the thread if it sleeps. */
void startup_thread_wake(struct startup_thread thread);

/* Returns true if the server has a walreceiver, which may still be
 * connecting. */
bool startup_thread_has_receiver(struct startup_thread thread);

#endif
