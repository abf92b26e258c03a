/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_watchdog.h - chooses and controls the node's watchdog.
 *
 * If a node's keeper hangs, the watchdog resets the node before its lease ends.
 * So the node's primary and client addresses are gone when the other nodes stop
 * waiting for the lease. If a node has no primary and no address, its watchdog
 * is fed or stopped, so that a node is not reset for nothing.
 */
#ifndef FENCING_DECIDE_WATCHDOG_H
#define FENCING_DECIDE_WATCHDOG_H

#include <stdbool.h>
#include <stdint.h>

struct why;

/*
 * Time between failed attempts to open the watchdog device: WATCHDOG_AGAIN_MS
 * while a primary needs the device, otherwise WATCHDOG_IDLE_MS.
 */
#define WATCHDOG_AGAIN_MS 1000
#define WATCHDOG_IDLE_MS  10000

struct watchdog_facts {
	const char *path; /* of the device */
	/* A database has lease=watchdog, and promotions are not paused. */
	bool is_wanted;
	/* A database with lease=watchdog is a primary or is being promoted. */
	bool is_needed;
	/*
	 * The keeper has observed that no database with lease=watchdog can
	 * acknowledge commits, and that no client address is on the node.
	 */
	bool is_harmless;
	/* Time until the lease ends; 0: it has ended, or there was none. */
	int64_t left_ms;
	int64_t limit_ms; /* the longest timeout that the lease allows */
	/* The keeper has tried to open the device. */
	bool is_tried;
	bool has_failed; /* the last attempt failed */
	int64_t tried_ms;
	/* The state of the device. */
	bool is_open; /* open, so it is running */
	/* Time from a feed of the device until it resets the node. */
	int64_t timeout_ms;
	/*
	 * The device would not reset the node reliably, however long the lease
	 * is (decide_watchdog_trust()).
	 */
	bool is_distrusted;
	/* An attempt to stop the device has failed. */
	bool is_unstoppable;
};

enum watchdog_verdict {
	WATCHDOG_REST, /* not open and not needed */
	WATCHDOG_ARM,  /* open the device, and set its timeout */
	WATCHDOG_FEED,
	WATCHDOG_STARVE, /* stop feeding, because the lease ends too soon */
	WATCHDOG_STOP,
};

enum watchdog_verdict decide_watchdog(const struct watchdog_facts *facts);

/* Returns true if the watchdog is running with a suitable timeout. */
bool decide_watchdog_is_armed(const struct watchdog_facts *facts);

/*
 * Returns true if a primary or an address may be started on this node. If a
 * watchdog is wanted, it must be running, and the lease must last longer than
 * its timeout. The last feed does not prove that, because a node without a
 * primary or an address feeds its watchdog even without a lease.
 */
bool decide_watchdog_may_serve(const struct watchdog_facts *facts);

/*
 * Returns the longest watchdog timeout that is acceptable now, normally
 * facts->limit_ms. After the cluster's stall tolerance (tolerance.h) was
 * lowered, the device's old timeout stays acceptable until the lease is long
 * enough for a feed, because setting a timeout also feeds the device.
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

/*
 * The default of the parameter watchdog_device. This value selects any watchdog
 * of the node, because the kernel gives the path to whichever driver is loaded
 * first.
 */
#define WATCHDOG_DEFAULT "/dev/watchdog"

#define WATCHDOG_PATH_MAX    128
#define WATCHDOG_DEVICES_MAX 8

/* The identity strings that the softdog and IPMI drivers report. */
#define WATCHDOG_SOFTDOG "Software Watchdog"
#define WATCHDOG_IPMI    "IPMI"

/* The properties of a watchdog device. An unknown one is "", 0 or false. */
struct watchdog_traits {
	char path[WATCHDOG_PATH_MAX];
	char identity[33];
	/* The driver does not report WDIOF_MAGICCLOSE. */
	bool lacks_magic_close;
	/* The driver reports WDIOF_ALARMONLY. */
	bool is_alarm_only;
	/* An option of the driver's kernel module prevents the reset. */
	bool is_disarmed;
	bool is_nowayout;   /* it cannot be stopped */
	unsigned least_s;   /* the shortest timeout that it accepts */
	unsigned timeout_s; /* its timeout, once the keeper has set it */
	char holder[16];    /* another program that has it open */
	bool is_keepers;    /* the keeper has it open */
};

/*
 * The watchdog devices that match a value of the parameter "watchdog_device".
 */
struct watchdog_survey {
	/*
	 * For how many seconds a node may stall without a reset (tolerance.h);
	 * 0: no tolerance is configured. The caller fills it in.
	 */
	unsigned tolerance_s;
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
	TRUST_HELD, /* another program has the device open */
	TRUST_TOO_QUICK,
	TRUST_TOO_SLOW,
};

/*
 * Decides whether the device will reset the node in time. limit_s is the
 * longest time until the reset that the lease allows. ret_why, unless NULL,
 * gets the reason against the device, or "". A device of which nothing is known
 * is trusted; the keeper judges it again after opening it.
 */
enum watchdog_trust decide_watchdog_trust(const struct watchdog_traits *device,
    bool is_virtual, unsigned limit_s, struct why *ret_why);

/* Returns the longest time from a feed to the reset with this timeout. */
unsigned decide_watchdog_trust_reset_s(
    const struct watchdog_traits *device, unsigned timeout_s);

/*
 * Returns the timeout to set so that the device resets the node within goal_s,
 * or the device's shortest timeout if it is too slow for that. Returns 0 if
 * goal_s is 0.
 */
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

/* Appends a reason to the text in list, separated by a semicolon. */
void decide_watchdog_trust_append(struct why *list, const char *reason);

#endif
