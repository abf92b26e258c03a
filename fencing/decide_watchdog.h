/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_watchdog.h - controls the node's watchdog.
 *
 * If a node's keeper hangs, the watchdog resets the node before its lease ends.
 * So a primary or address that needs the lease is gone by then, and the other
 * nodes' wait is long enough. If a node has neither, its watchdog is fed or
 * stopped, so that a node is not reset for nothing.
 */
#ifndef FENCING_DECIDE_WATCHDOG_H
#define FENCING_DECIDE_WATCHDOG_H

#include <stdbool.h>
#include <stdint.h>

struct why;

/* Time between attempts after a failure, if the device is needed and if it is
 * not. */
#define WATCHDOG_AGAIN_MS 1000
#define WATCHDOG_IDLE_MS  10000

struct watchdog_facts {
	const char *path; /* of the device */
	/* A database has lease=watchdog, and promotions are not paused. */
	bool is_wanted;
	/* One of these databases is a primary or is being promoted. */
	bool is_needed;
	/* It was observed that no guarded database can acknowledge commits and
	 * that no client address is on the node. */
	bool is_harmless;
	/* Until the lease ends; 0: it has, or there was none. */
	int64_t left_ms;
	int64_t limit_ms; /* the longest timeout that the lease allows */
	bool is_tried;    /* an attempt to open it was made */
	bool has_failed;  /* the last attempt failed */
	int64_t tried_ms;
	/* The state of the device. */
	bool is_open;        /* open, so it is running */
	int64_t timeout_ms;  /* from a feed to the reset */
	bool is_distrusted;  /* with any lease: decide_watchdog_trust.h */
	bool is_unstoppable; /* it could not be stopped */
};

enum watchdog_verdict {
	WATCHDOG_REST, /* not open and not needed */
	WATCHDOG_ARM,  /* open it, and set its timeout */
	WATCHDOG_FEED,
	WATCHDOG_STARVE, /* stop feeding, because the lease ends too soon */
	WATCHDOG_STOP,
};

enum watchdog_verdict decide_watchdog(const struct watchdog_facts *facts);

/* True if it is running with a suitable timeout. */
bool decide_watchdog_is_armed(const struct watchdog_facts *facts);

/*
 * True if a primary or an address may be started: the lease lasts longer than
 * the watchdog's timeout. This also covers a feed from a moment ago, when the
 * node had neither.
 */
bool decide_watchdog_may_serve(const struct watchdog_facts *facts);

/* Returns the limit_ms that applies after the tolerance was lowered. Setting a
 * timeout feeds the device, so the old one stays until the lease allows that.
 */
int64_t decide_watchdog_limit_ms(const struct watchdog_facts *facts);

/* Explains the verdict in a sentence. */
void decide_watchdog_why(const struct watchdog_facts *facts,
    enum watchdog_verdict verdict, struct why *ret_why);

#endif
