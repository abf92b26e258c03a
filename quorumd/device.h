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

struct device;
struct why;

/* Called when corosync forms another ring and waits for a vote. */
typedef void device_ring(void *context, struct ring ring,
    const uint32_t *members, unsigned nmembers);

/* Returns true if this process or an earlier one has registered the device. */
bool device_is_registered(uint32_t node);

/* Registers the device. Returns NULL with the reason in why if that fails. */
struct device *device_open(
    device_ring *on_ring, void *context, struct why *why);
void device_close(struct device *device);

/* Unregisters the device, so that corosync does not count it as failed. */
void device_retire(struct device *device);
int device_fd(const struct device *device);

/* Returns false if corosync has ended. */
bool device_dispatch(struct device *device, struct why *why);

/*
 * Checks that corosync responds. Corosync replies to this even while it waits
 * for a vote.
 */
bool device_ping(struct device *device, uint32_t node, struct why *why);

/* Votes for this ring. Also returns true if corosync has already formed another
 * one: on_ring() is called for that next. */
bool device_vote(
    struct device *device, struct ring ring, bool cast, struct why *why);

#endif
