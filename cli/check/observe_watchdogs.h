/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * observe_watchdogs.h - examines this server's watchdogs and their modules. No
 * device is opened, and no module is loaded.
 */
#ifndef CLI_CHECK_OBSERVE_WATCHDOGS_H
#define CLI_CHECK_OBSERVE_WATCHDOGS_H

#include "cli/check/check_watchdog.h"

/* For a server that is being set up. The limits are those of a cluster that
 * gaussha create makes, unless only the existing cluster's allow a device. */
void observe_watchdogs_of_host(struct host_watchdog *ret_host);

/* The same, with the verdict. Returns true if lease=watchdog will work here. */
bool observe_watchdogs_suffice(struct host_watchdog_verdict *ret_verdict);

/* Sets the limits that the devices must meet with this tolerance. */
void observe_watchdogs_assume(struct host_watchdog *host, unsigned tolerance_s);

#endif
