/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_watchdog.h - facts and rules about the watchdog: does this server have
 * one for the keeper, at this boot and at the next one?  Observing opens no
 * device and loads no module.
 *
 * The keeper's unit loads softdog whenever it starts. So a server has a
 * watchdog after a boot if modprobe can load that module.
 */
#ifndef CLI_CHECK_CHECK_WATCHDOG_H
#define CLI_CHECK_CHECK_WATCHDOG_H

#include <stdbool.h>

#include "fencing/decide_watchdog.h"
#include "lib/why.h"

struct check_facts;
struct findings;

/* The name under which modules-load.d loads a blacklisted softdog. */
#define HOST_WATCHDOG_ALIAS "gaussha-softdog"

struct host_watchdog {
	struct watchdog_survey survey; /* all devices */
	unsigned goal_s, limit_s;      /* see decide_watchdog_trust_order() */
	bool knows_modules;            /* the following members are valid */
	bool can_load;       /* modprobe finds softdog, and loads it */
	bool loads_disarmed; /* with soft_noboot or the like */
	bool is_blacklisted; /* modules-load.d would skip it */
	bool lists_softdog;  /* modules-load.d loads it at boot */
	bool lists_ipmi;     /* modules-load.d loads ipmi_watchdog */
};

enum host_watchdog_kind {
	HOST_WATCHDOG_NONE,
	HOST_WATCHDOG_TO_LOAD, /* none, until softdog is loaded */
	HOST_WATCHDOG_SOFTDOG,
	HOST_WATCHDOG_HARDWARE,
};

struct host_watchdog_verdict {
	enum host_watchdog_kind kind;
	struct watchdog_traits
	    device;            /* the keeper's choice, if there is one */
	struct why rejections; /* why the other devices are unfit */
	struct why after_boot; /* why there will be none after a boot, or "" */
	const char *remedy;    /* provides softdog, now and after a boot */
};

void decide_host_watchdog(const struct host_watchdog *host,
    struct host_watchdog_verdict *ret_verdict);

/* The watchdog of a database resource. */
struct check_watchdog {
	struct watchdog_survey
	    named; /* if watchdog_device is not the default */
	/* Why the local keeper rejects the device, or "". */
	struct why rejection;
};

/* Observes the watchdogs of a server that is being set up.  They are judged by
 * the timeouts of a cluster that gaussha create makes.  If no device meets
 * those, the existing cluster's timeouts are used. */
void watchdog_observe_host(struct host_watchdog *ret_host);

/* Calls watchdog_observe_host() and decide_host_watchdog().  Returns true if
 * lease=watchdog will work here. */
bool watchdog_is_available(struct host_watchdog_verdict *ret_verdict);

/* Sets the limits that the devices must meet with this tolerance. */
void watchdog_assume_tolerance(
    struct host_watchdog *host, unsigned tolerance_s);

/* Fills in the watchdogs of all databases. */
void check_observe_watchdogs(struct check_facts *facts);

void decide_check_watchdog(const struct check_facts *facts, unsigned which,
    int64_t lease_ms, struct findings *findings);

/* Checks the watchdog of a server that has no database resource. */
void decide_check_watchdog_of_host(const struct host_watchdog *host,
    const char *subject, struct findings *findings);

#endif
