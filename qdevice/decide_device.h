/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_device.h - may the quorum device exit after SIGTERM? Pure.
 *
 * systemd stops the device right after corosync. The other half accepts this
 * node's yield only once it has its new ring. If the device has exited by then,
 * that half gets no vote while this host answers pings, and its primary stops.
 */
#ifndef QDEVICE_DECIDE_DEVICE_H
#define QDEVICE_DECIDE_DEVICE_H

#include "qdevice/facts.h"

/* Time to notice that corosync has ended. */
#define EXIT_NOTICE_MS 500
/* Less than the unit's TimeoutStopSec. */
#define EXIT_LATEST_MS 8000

/* Returns false while another node may still need this node's yield.
 * signalled is the time of the signal. */
bool decide_exit(
    const struct facts *facts, struct moment signalled, struct moment now);

#endif
