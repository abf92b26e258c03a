/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_sbd.h - is SBD's watchdog timeout long enough for a quorum device?  A
 * node has no quorum while corosync waits for the device, and SBD must not
 * reset the node during that time.  Pure.
 */
#ifndef CLI_CHECK_DECIDE_SBD_H
#define CLI_CHECK_DECIDE_SBD_H

#include <stdbool.h>

struct why;

/* watchdog_s: 0 if SBD does not run.  Returns false and sets *why if the
 * timeout is too short. */
bool decide_sbd_allows(
    unsigned watchdog_s, long sync_timeout_ms, struct why *why);

#endif
