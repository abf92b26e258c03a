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
#ifndef KEEPER_CORE_LEASE_NODE_WATCHDOG_H
#define KEEPER_CORE_LEASE_NODE_WATCHDOG_H

#include "fencing/watchdog.h"
#include "keeper/services/group/report.h"
#include "lib/moment.h"
#include "lib/why.h"

struct database;
struct keeper;
struct why;

/* The state of node_watchdog.c. */
struct node_watchdog {
	struct watchdog device;
	bool is_virtual; /* the node is a virtual machine */
	struct moment started;
	bool is_inherited; /* the previous keeper had armed it */
	/* The device is running but closed. The keeper tries to open it again
	 * until reopened_until. */
	bool is_to_reopen;
	struct moment reopened_until;
	struct moment tried_at, fed_at;
	bool is_tried, has_failed;
	char tried[WATCHDOG_PATH_MAX]; /* watchdog_device at that time */
	struct why failure;            /* why the last attempt failed */
	enum watchdog_verdict verdict;
};

/* Takes over the device that the previous keeper had armed. Its path is stored
 * in a file. */
void node_watchdog_init(struct keeper *keeper, struct moment now);

/* The keeper exits. Stops the device unless a database still needs it. */
void node_watchdog_done(struct keeper *keeper, struct moment now);

/* Must be called at each lease request and after each change. */
void node_watchdog_tick(struct keeper *keeper, struct moment now);

/* Time until the last feed if the lease is not renewed. 0: it has passed, or
 * feeding does not depend on the lease. */
int64_t node_watchdog_last_feed_ms(struct keeper *keeper, struct moment now);

/* True if the watchdog allows a request for promotion. Arms it if necessary.
 * Otherwise ret_why has the reason. */
bool node_watchdog_make_ready(
    const struct database *database, struct why *ret_why);

/* True if a primary or an address may be started. */
bool node_watchdog_may_serve(struct keeper *keeper, struct moment now);

/*
 * True if the watchdog is running and a guarded server may still become
 * harmful, for example while it starts, which can take minutes. The node must
 * keep its lease meanwhile, or the watchdog would reset it.
 */
bool node_watchdog_needs_lease(const struct keeper *keeper);

/* The watchdog's state for this database. ret_why has a known problem or "". */
enum watchdog_state node_watchdog_state(
    const struct database *database, struct why *ret_why);

#endif
