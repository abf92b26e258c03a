/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * notify.h - reports a daemon's state to systemd by the protocol of
 * sd_notify(3), without libsystemd.
 *
 * Without NOTIFY_SOCKET, which systemd sets, all calls do nothing and succeed.
 * No call waits for systemd.
 */
#ifndef LIB_NOTIFY_H
#define LIB_NOTIFY_H

#include <stdbool.h>

#include "lib/moment.h"

/* Reports that the daemon is ready, so that units ordered after it may start.
 * Logs an error if the message cannot be sent. */
void notify_ready(void);

/* Reports that the daemon is shutting down on purpose, and does not hang. */
void notify_stopping(void);

/* Call this before exiting if the daemon cannot start. Waits a second,
 * because the unit restarts a failed daemon immediately, which would be a
 * tight loop. */
void notify_failed(void);

/* Reports that the main loop runs. Call this often; it sends at most one
 * message per second. */
void notify_alive(struct moment now);

/*
 * Extends systemd's watchdog timeout (WatchdogSec), so that systemd does not
 * kill the daemon for a stall of stall_ms. The unit's own value allows for a
 * stall of 2 s. This may be called often.
 */
void notify_tolerate(int64_t stall_ms);

/*
 * Stores a descriptor in systemd for the next process of this daemon, under a
 * name; needs FileDescriptorStoreMax= in the unit. This process keeps its own
 * copy open. Call notify_drop_fd() before closing that copy, because otherwise
 * systemd keeps the file open.
 */
bool notify_store_fd(int fd, const char *name);
void notify_drop_fd(const char *name);

/* Returns a descriptor that the previous process of this daemon has stored, or
 * -1. The caller owns it. */
int notify_stored_fd(const char *name);

#endif
