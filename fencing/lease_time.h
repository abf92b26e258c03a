/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lease_time.h - how long does a node's lease last after its last renewal?
 *
 * These are the times of a cluster without a tolerance: see tolerance.h.
 */
#ifndef FENCING_LEASE_TIME_H
#define FENCING_LEASE_TIME_H

#include <stdint.h>

/* Databases are killed this long before the lease ends, and other nodes wait
 * this long after its end. */
#define LEASE_TIME_MARGIN_MS 1000

/* With a shorter timeout, the watchdog could reset a busy host between two
 * feeds. */
#define LEASE_TIME_WATCHDOG_LEAST_S 2

/*
 * T_lease: the time that corosync needs to detect a lost node and to form a new
 * ring (token + 2 * consensus), plus the time that it waits for the quorum
 * device, plus 1 s. If it were shorter, the loss of a standby could end the
 * lease of a healthy primary. All times are in ms; sync_timeout is 0 without a
 * device.
 */
int64_t lease_time_ms(
    uint32_t token, uint32_t consensus, uint32_t sync_timeout);

/*
 * Returns T_wait: how long a node must wait after acknowledging a lease
 * request, until that lease has certainly expired.
 */
int64_t lease_time_wait_ms(int64_t lease_ms);

/*
 * Returns the longest suitable watchdog timeout in seconds. The watchdog is fed
 * only if it would reset the node before the lease ends, and the timeout leaves
 * room for acknowledgements of lease requests that are up to 1 s late. 0: the
 * lease is too short for a watchdog.
 */
unsigned lease_time_watchdog_s(int64_t lease_ms);

/*
 * Returns the watchdog timeout to set, at most lease_time_watchdog_s(). The
 * survivor of a pair gets the quorum device's vote only if its new ring forms
 * within one lease after the other keeper fell silent. So the watchdog must
 * reset that keeper's node early enough to leave corosync the time token +
 * consensus to detect the loss.
 */
unsigned lease_time_reset_s(
    uint32_t token, uint32_t consensus, uint32_t sync_timeout);

#endif
