/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * shutdown.h - detects that a server that is shutting down has nothing left to
 * write or to send.
 *
 * openGauss's process exits up to a second later than that, because its
 * heartbeat thread checks for a shutdown only once a second, and because much
 * memory must be released.
 */
#ifndef GAUSS_PROGRAMS_SHUTDOWN_H
#define GAUSS_PROGRAMS_SHUTDOWN_H

#include <stdbool.h>
#include <sys/types.h>

#include "ocf/moment.h"

struct instance;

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
