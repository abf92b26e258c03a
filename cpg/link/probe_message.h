/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * probe_message.h - the format of the packets that test a path's MTU
 * (path_mtu.h). A probe is a header with an HMAC, padded to the size that is
 * tested. Its echo is only a header. They share the port and the key of
 * link_message.h. Pure.
 */
#ifndef LINK_PROBE_MESSAGE_H
#define LINK_PROBE_MESSAGE_H

#include "lib/sha256.h"

#define PROBE_MESSAGE_BYTES (28 + SHA256_BYTES) /* without padding */

/* Sizes are those of IP packets, like an MTU. */
struct probe_message {
	bool is_echo;
	uint32_t sender; /* node id */
	/* The receiver's life (hearing.h), so that a packet that was recorded
	 * in an earlier one has no effect. */
	uint64_t life;
	unsigned link;  /* index of the two nodes' addresses */
	uint32_t round; /* an echo repeats the probe's round and size */
	unsigned size;
	unsigned mtu;     /* the sender's MTU for this path; 0: unknown */
	unsigned longest; /* the longest probe that it has received there */
};

/* Returns false if a value does not fit, or if OpenSSL fails. */
bool probe_message_put(const struct probe_message *message,
    const uint8_t key[SHA256_BYTES], uint8_t ret_bytes[PROBE_MESSAGE_BYTES]);

/* Returns false unless the bytes begin with a header with a valid HMAC. */
bool probe_message_get(const void *bytes, size_t nbytes,
    const uint8_t key[SHA256_BYTES], struct probe_message *ret_message);

#endif
