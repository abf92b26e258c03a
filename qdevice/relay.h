/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * relay.h - builds an IPv4 packet with a UDP datagram for another node. It is
 * sent to the gateway's hardware address, although the node is in the same
 * network, so that the gateway routes it back into that network. Pure.
 */
#ifndef QDEVICE_RELAY_H
#define QDEVICE_RELAY_H

#include <stddef.h>
#include <stdint.h>

#define RELAY_HEADERS 28

struct relay_path {
	uint8_t from[4], to[4]; /* IPv4, in network order */
	uint16_t port;          /* source and target port */
	uint16_t number;        /* identification in the IP header */
};

/* Returns the size of the packet, or 0 if it does not fit. */
size_t relay_build(const struct relay_path *path, const void *words,
    size_t nwords, uint8_t *ret_bytes, size_t size);

#endif
