/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_watchdog.h - chooses and controls the node's watchdog.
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

/*
 * Time between failed attempts to open the device: while it is needed, and
 * while it is not.
 */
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
	/* Time until the lease ends; 0: it has ended, or there was none. */
	int64_t left_ms;
	int64_t limit_ms; /* the longest timeout that the lease allows */
	bool is_tried;    /* an attempt to open the device was made */
	bool has_failed;  /* the last attempt failed */
	int64_t tried_ms;
	/* The state of the device. */
	bool is_open;       /* open, so it is running */
	int64_t timeout_ms; /* from a feed to the reset */
	/*
	 * The device is unfit whatever the lease: see decide_watchdog_trust().
	 */
	bool is_distrusted;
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

/* Returns true if the watchdog is running with a suitable timeout. */
bool decide_watchdog_is_armed(const struct watchdog_facts *facts);

/*
 * Returns true if a primary or an address may be started: the lease lasts
 * longer than the watchdog's timeout. That matters even before the next feed,
 * because the watchdog is fed without a lease while the node has neither.
 */
bool decide_watchdog_may_serve(const struct watchdog_facts *facts);

/*
 * Returns the limit_ms that applies after the tolerance was lowered. Setting a
 * timeout also feeds the device, so the old timeout stays until the lease is
 * long enough for a feed.
 */
int64_t decide_watchdog_limit_ms(const struct watchdog_facts *facts);

/* Explains the verdict in a sentence. */
void decide_watchdog_why(const struct watchdog_facts *facts,
    enum watchdog_verdict verdict, struct why *ret_why);

/*
 * A device is trusted if it resets the node in time.
 *
 * Some drivers report a timeout that is not the time until the reset, and some
 * devices never reset. The keeper and all commands judge and choose a device
 * here, so that they agree. watchdog_survey.h collects the facts.
 */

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

/* The devices that match a value of the parameter watchdog_device. */
struct watchdog_survey {
	unsigned tolerance_s;           /* set by the caller; 0: none */
	char wanted[WATCHDOG_PATH_MAX]; /* the parameter's value */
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
 * unless NULL, gets the reason or "". A device of which nothing is known is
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
 * reasons against all other devices, or says that there is no device.
 */
unsigned decide_watchdog_trust_order(const struct watchdog_survey *survey,
    unsigned goal_s, unsigned limit_s, unsigned ret_order[WATCHDOG_DEVICES_MAX],
    struct why *ret_why);

/* Appends a reason to a list of them. */
void decide_watchdog_trust_append(struct why *list, const char *reason);

#endif
