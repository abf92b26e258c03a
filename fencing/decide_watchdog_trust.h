/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_watchdog_trust.h - does a watchdog device reset the node in time?
 *
 * Some drivers report a timeout that is not the time until the reset, and some
 * devices never reset. The keeper and all commands judge and choose a device
 * here, so that they agree. watchdog_survey.h collects the facts.
 */
#ifndef FENCING_DECIDE_WATCHDOG_TRUST_H
#define FENCING_DECIDE_WATCHDOG_TRUST_H

#include <stdbool.h>

struct why;

/* The default of watchdog_device. It stands for any device of the node, because
 * the kernel gives this name to whichever driver is loaded first. */
#define WATCHDOG_DEFAULT "/dev/watchdog"

#define WATCHDOG_PATH_MAX    128
#define WATCHDOG_DEVICES_MAX 8

/* Identities, as the drivers report them. */
#define WATCHDOG_SOFTDOG "Software Watchdog"
#define WATCHDOG_IPMI    "IPMI"

/* A fact that is not known is "", 0 or false. */
struct watchdog_traits {
	char path[WATCHDOG_PATH_MAX];
	char identity[33];
	bool lacks_magic_close; /* according to the driver's options */
	bool is_alarm_only;     /* according to the driver's options */
	bool is_disarmed;       /* an option of its module prevents the reset */
	bool is_nowayout;       /* it cannot be stopped */
	unsigned least_s;       /* the shortest timeout that it accepts */
	unsigned timeout_s;     /* its timeout, once the keeper has set it */
	char holder[16];        /* another program that has it open */
	bool is_keepers;        /* the keeper has it open */
};

/* The devices for which a value of watchdog_device stands. */
struct watchdog_survey {
	unsigned tolerance_s;           /* set by the caller; 0: none */
	char wanted[WATCHDOG_PATH_MAX]; /* that value */
	bool is_virtual;                /* the node is a virtual machine */
	unsigned n;
	struct watchdog_traits devices[WATCHDOG_DEVICES_MAX];
};

enum watchdog_trust {
	TRUST_GIVEN,
	TRUST_EMULATED, /* Intel's TCO timer in a virtual machine */
	TRUST_ALARM_ONLY,
	TRUST_DISARMED,
	TRUST_STOPS_AT_CLOSE,
	TRUST_HELD, /* by another program */
	TRUST_TOO_QUICK,
	TRUST_TOO_SLOW,
};

/*
 * limit_s is the longest time until the reset that the lease allows. ret_why,
 * unless NULL, gets the objection or "". A device of which nothing is known is
 * trusted; the keeper judges it again when it has opened it.
 */
enum watchdog_trust decide_watchdog_trust(const struct watchdog_traits *device,
    bool is_virtual, unsigned limit_s, struct why *ret_why);

/* Returns the longest time from a feed to the reset with this timeout. */
unsigned decide_watchdog_trust_reset_s(
    const struct watchdog_traits *device, unsigned timeout_s);

/* Returns the timeout to request for a reset within goal_s, or the shortest one
 * if the device is too slow for that. Returns 0 if goal_s is 0. */
unsigned decide_watchdog_trust_timeout_s(
    const struct watchdog_traits *device, unsigned goal_s);

/*
 * Returns the number of trusted devices, and their indices in ret_order, the
 * best first. goal_s is the preferred time until the reset. ret_why gets the
 * objections to all other devices, or says that there is no device.
 */
unsigned decide_watchdog_trust_order(const struct watchdog_survey *survey,
    unsigned goal_s, unsigned limit_s, unsigned ret_order[WATCHDOG_DEVICES_MAX],
    struct why *ret_why);

/* Appends an objection to a list of them. */
void decide_watchdog_trust_append(struct why *list, const char *objection);

#endif
