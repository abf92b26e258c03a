/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * packet.h - sends and receives packets on one interface: ARP, neighbour
 * discovery or TCP. No other file uses packet sockets.
 */
#ifndef VIP_PACKET_H
#define VIP_PACKET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "agents/vip/facts.h"
#include "lib/moment.h"

struct why;

struct packet {
	int fd;    /* -1: not open */
	int index; /* of the interface */
	uint16_t protocol;
};

/* A received frame, from its network header on. */
struct packet_frame {
	size_t size;
	unsigned nmac;
	uint8_t from[MAC_MAX];
	uint8_t bytes[256]; /* longer frames are truncated */
};

/*
 * Opens a packet socket that receives ARP for AF_INET, or neighbour discovery
 * for AF_INET6.
 */
bool packet_open(struct packet *packet, const struct link *link, int family,
    struct why *why);

/*
 * Opens a packet socket that receives the TCP segments for ip that are sent to
 * the interface's hardware address, even if this host does not have ip.
 */
bool packet_open_segments(struct packet *packet, const struct link *link,
    const struct ip *ip, struct why *why);
void packet_close(struct packet *packet);

/* Makes the socket also receive packets for this multicast address. */
bool packet_join(
    struct packet *packet, const uint8_t *group_mac, struct why *why);

bool packet_send(struct packet *packet, const uint8_t *to, unsigned nto,
    const uint8_t *bytes, size_t size, struct why *why);

/* Returns the next frame from another host, or false if none arrives until
 * `until`. */
bool packet_receive(
    struct packet *packet, struct moment until, struct packet_frame *ret_frame);

#endif
