/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * shutdown.h - finds the moment to begin a server's shutdown, and detects that
 * the server has nothing left to write or to send.
 *
 * openGauss's process exits up to a second later than that, because its
 * heartbeat thread checks for a shutdown only once a second, and because much
 * memory must be released.
 */
#ifndef GAUSS_PROGRAMS_SHUTDOWN_H
#define GAUSS_PROGRAMS_SHUTDOWN_H

#include <stdbool.h>
#include <sys/types.h>

#include "lib/moment.h"

struct instance;

/*
 * Waits until a fast shutdown would not stall. Returns false at the deadline.
 *
 * Every 3 s a primary's thread txnsnapcapturer has the postmaster start a
 * worker for each database in turn. During such a round it ignores a shutdown,
 * but the postmaster starts no more workers. The thread then waits 30 s for the
 * next one, and the shutdown checkpoint waits for the thread.
 */
bool shutdown_await_moment(pid_t postmaster, struct moment deadline);

/* Returns true if the thread neither writes data nor sends any to a standby. */
bool shutdown_may_lose(const char *thread);

/*
 * Returns true if only such threads are left and pg_control has the state "shut
 * down". The server may then be killed; the next start is as after a fast
 * shutdown. Always false for a server that consists of several processes.
 */
bool shutdown_is_saved(
    const struct instance *instance, pid_t postmaster, struct moment deadline);

/*
 * Returns true if the server has shut down and only its process remains, which
 * may need many seconds to release its memory. It neither writes nor
 * acknowledges anything after this: pg_control has the state "shut down", which
 * only the next start changes.
 */
bool shutdown_is_over(
    const struct instance *instance, pid_t postmaster, struct moment deadline);

#endif
