/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence_code.h - encodes the messages about fencings.
 */
#ifndef KEEPER_LEASE_FENCE_CODE_H
#define KEEPER_LEASE_FENCE_CODE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "fencing/decide_fence.h"

struct wire_packet;

/* What a fenced node does after it has stopped everything. */
enum fence_action {
	FENCE_REBOOT,
	FENCE_OFF,
	FENCE_ISOLATE, /* stay on */
};

struct fence_message {
	bool is_order;            /* false: the reply of the fenced node */
	uint32_t target;          /* only in an order */
	bool is_insistent;        /* fence the node even if it is healthy */
	enum fence_action action; /* only in an order */
	enum fence_word word;
};

/* The next packet kind after those of lease_code.h. */
#define FENCE_CODE_KIND 35

size_t fence_code_put(
    unsigned char *buf, size_t size, const struct fence_message *message);

/* Returns false if the packet is of another kind or invalid. */
bool fence_code_get(
    const struct wire_packet *packet, struct fence_message *ret_message);

#endif
