/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * peer_socket.h - the UDP sockets for messages between the nodes: one for each
 * of this node's addresses that corosync uses, so that other networks cannot
 * reach them.
 */
#ifndef LINKS_PEER_SOCKET_H
#define LINKS_PEER_SOCKET_H

#include <stdbool.h>
#include <stddef.h>

#include "links/config.h"

struct why;

/*
 * At most this many packets are read from a socket before the main loop
 * continues, so that a flood of packets does not delay the timers.
 */

#define PACKETS_AT_ONCE 64

/* The result of reading one packet. */
enum packet_origin {
	PACKET_NONE,    /* the socket is empty */
	PACKET_FOREIGN, /* not for this program: skip it */
	PACKET_OURS,
};

/* Must be zeroed before the first use. */
struct peer_socket {
	uint16_t port;
	unsigned n;
	struct {
		int fd; /* -1: the address cannot be used */
		int family;
		/*
		 * One socket for each of the node's addresses, in their order.
		 */
	} links[CONFIG_ADDRESSES_MAX];
};

/* Returns false with the reason in why if no address can be used. */
bool peer_socket_open(struct peer_socket *peer_socket,
    const struct config_node *self, uint16_t port, struct why *why);
void peer_socket_close(struct peer_socket *peer_socket);

/* Sends from the address of this link, or from another one of the same family.
 * Does not block; a packet that cannot be sent is lost. */
void peer_socket_send(const struct peer_socket *peer_socket, unsigned link,
    const struct ip *to, const void *bytes, size_t nbytes);

/*
 * Returns the kernel's MTU for a packet to this address: that of the interface
 * or the route, or a smaller one that a router has reported. 0: there is no
 * route.
 */
unsigned peer_socket_mtu(
    const struct peer_socket *peer_socket, unsigned link, const struct ip *to);

/* Reads one packet. The caller must still authenticate its sender. */
enum packet_origin peer_socket_receive(
    int fd, void *bytes, size_t size, size_t *ret_n, struct ip *ret_from);

#endif
