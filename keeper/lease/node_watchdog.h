/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * node_watchdog.h - controls this node's watchdog device.
 *
 * A node uses one device for its databases with lease=watchdog: the one that
 * they name, or by default the best one that decide_watchdog.h accepts.
 * It is armed before a promotion, fed according to decide_watchdog.h, and
 * stopped when no database needs it. It survives a restart of the keeper:
 * systemd keeps the file descriptor for the next process. Without systemd, that
 * process opens the device again.
 */
#ifndef KEEPER_LEASE_NODE_WATCHDOG_H
#define KEEPER_LEASE_NODE_WATCHDOG_H

#include "keeper/report.h"
#include "lib/moment.h"

struct database;
struct lease;
struct why;

/* Takes over the device that the previous keeper had armed. Its path is stored
 * in directory. */
void node_watchdog_init(
    const char *directory, const struct lease *lease, struct moment now);

/* The keeper exits. Stops the device unless a database still needs it. */
void node_watchdog_done(struct moment now);

/* Must be called at each lease request and after each change. */
void node_watchdog_tick(struct moment now);

/* Time until the last feed if the lease is not renewed. 0: it has passed, or
 * feeding does not depend on the lease. */
int64_t node_watchdog_last_feed_ms(struct moment now);

/* True if the watchdog allows a request for promotion. Arms it if necessary.
 * Otherwise ret_why has the reason. */
bool node_watchdog_make_ready(
    const struct database *database, struct why *ret_why);

/* True if a primary or an address may be started. */
bool node_watchdog_may_serve(struct moment now);

/*
 * True if the watchdog is running and a guarded server may still become
 * harmful, for example while it starts, which can take minutes. The node must
 * keep its lease meanwhile, or the watchdog would reset it.
 */
bool node_watchdog_needs_lease(void);

/* The watchdog's state for this database. ret_why has a known problem or "". */
enum watchdog_state node_watchdog_state(
    const struct database *database, struct why *ret_why);

#endif
