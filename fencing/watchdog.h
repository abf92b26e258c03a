/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * watchdog.h - the kernel's watchdog device, which resets the node unless it is
 * fed.
 *
 * Opening the device starts it. Closing it does not stop it, not even when the
 * program crashes. decide_watchdog.h decides when to use it. No other file
 * includes linux/watchdog.h.
 */
#ifndef FENCING_WATCHDOG_H
#define FENCING_WATCHDOG_H

#include <stdbool.h>

#include "fencing/decide_watchdog.h"

struct why;

struct watchdog {
	int fd; /* -1: not open */
	/*
	 * The properties from watchdog_survey(), corrected by what the open
	 * device reports.
	 */
	struct watchdog_traits traits;
	unsigned set_s; /* the timeout that was requested from the device */
	bool is_unstoppable; /* an attempt to stop it failed */
};

/* Sets the traits that follow from a driver's option flags (WDIOF_*). */
void watchdog_parse_options(unsigned options, struct watchdog_traits *traits);

/*
 * Opens the device, which starts it, without changing its timeout. Returns
 * false with the reason if the device does not exist, is in use, or is not a
 * watchdog.
 */
bool watchdog_open(struct watchdog *watchdog,
    const struct watchdog_traits *surveyed, struct why *why);

/* Takes over a device that a previous process has opened, with its file
 * descriptor. */
bool watchdog_adopt(struct watchdog *watchdog, int fd,
    const struct watchdog_traits *surveyed, struct why *why);

/*
 * Sets the timeout. The device may refuse or round the value; traits.timeout_s
 * has the result. 0 keeps the present timeout.
 */
void watchdog_set(struct watchdog *watchdog, unsigned timeout_s);

bool watchdog_feed(struct watchdog *watchdog, struct why *why);

/*
 * Stops and closes the device. If that fails, returns false and sets
 * is_unstoppable; the device keeps running.
 */
bool watchdog_stop(struct watchdog *watchdog, struct why *why);

/* Closes the device without stopping it. */
void watchdog_leave(struct watchdog *watchdog);

#endif
