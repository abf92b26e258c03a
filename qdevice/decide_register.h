/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_register.h - decides whether the quorum device may be registered with
 * corosync now.
 *
 * Corosync up to at least 3.1.9 aborts on all nodes if a node registers its
 * device while the ring is being formed, because the others receive the message
 * about the device before they know the node (votequorum.c, "sender_node !=
 * NULL"). So a node that has just started waits until it is in one ring with
 * all nodes that it reaches.
 */
#ifndef QDEVICE_DECIDE_REGISTER_H
#define QDEVICE_DECIDE_REGISTER_H

#include <stdbool.h>
#include <stdint.h>

/* A ring of this age is stable: links to running nodes come up within a
 * second. */
#define REGISTER_SETTLED_MS 1500
/* Wait no longer for a node that corosync reaches but that does not join. */
#define REGISTER_WAIT_MS 10000

/* Bit i is the i-th configured node. */
struct register_facts {
	bool is_registered; /* by an earlier process of the quorum device */
	uint32_t linked;    /* nodes that corosync reaches */
	uint32_t members;   /* of corosync's ring */
	int64_t settled_ms; /* since the ring was formed, or first checked */
	int64_t waited_ms;
};

bool decide_register(const struct register_facts *facts);

#endif
