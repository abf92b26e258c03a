/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * device.h - registers this node's quorum device with corosync's votequorum
 * service, and votes.
 *
 * Every call may block while corosync does not answer, so a process of its own
 * makes them (device_worker.h). That process must not end during the
 * registration: corosync 3.1 replies when its ring has formed, and crashes if
 * the client is gone by then.
 */
#ifndef QUORUMD_DEVICE_H
#define QUORUMD_DEVICE_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/ring.h"

#define DEVICE_NAME "gaussha-gateway"

struct why;

/* Called when corosync forms another ring and waits for a vote. */
typedef void device_ring(
    struct ring ring, const uint32_t *members, unsigned nmembers);

/* Returns true if this process or an earlier one has registered the device. */
bool device_is_registered(uint32_t node);

/* Registers the device, of which a process has only one. Returns a descriptor
 * for device_dispatch(), or -1 with the reason in why. */
int device_open(device_ring *on_ring, struct why *why);
void device_close(void);

/* Unregisters the device, so that corosync does not count it as failed. */
void device_retire(void);

/* Returns false if corosync has ended. */
bool device_dispatch(struct why *why);

/*
 * Checks that corosync responds. Corosync replies to this even while it waits
 * for a vote.
 */
bool device_ping(uint32_t node, struct why *why);

/* Votes for this ring. Also returns true if corosync has already formed another
 * one: on_ring() is called for that next. */
bool device_vote(struct ring ring, bool cast, struct why *why);

#endif
