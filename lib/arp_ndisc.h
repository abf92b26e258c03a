/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * arp_ndisc.h - builds and parses the packets of ARP and of IPv6 neighbour
 * discovery. Pure.
 */
#ifndef LIB_ARP_NDISC_H
#define LIB_ARP_NDISC_H

#include "lib/packet.h"
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* IPv4 uses the ARP probe and announcement of RFC 5227. */

#define ARP_BYTES_MAX (8 + 2 * (MAC_MAX + 4))

struct arp {
	bool is_request; /* else it is a reply */
	unsigned nmac;
	uint8_t sender_mac[MAC_MAX];
	struct ip sender, target;
};

/*
 * Builds a reply to the hardware address to_mac, or a request if that is NULL.
 * Receivers that know the sender's address update their caches (RFC 826). A
 * probe has no sender (NULL), so that it changes no cache. In gratuitous ARP
 * the sender is also the target.
 */
size_t arp_build(const struct link *link, const struct ip *sender,
    const uint8_t *to_mac, const struct ip *target,
    uint8_t ret_bytes[ARP_BYTES_MAX]);

/* Returns false unless the packet is a complete IPv4 request or reply. */
bool arp_parse(const uint8_t *bytes, size_t size, struct arp *ret_arp);

/*
 * IPv6 uses the probe of RFC 4862 and the unsolicited advertisement of RFC
 * 4861. These packets include the IPv6 header.
 *
 * The interface must have hardware addresses of six bytes.
 */

#define NDISC_BYTES_MAX 72 /* IPv6 header 40, message 24, one option 8 */
#define NDISC_MAC       6

struct ndisc {
	bool is_solicitation; /* otherwise an advertisement */
	struct ip source, target;
	bool has_mac; /* the message has a hardware address */
	uint8_t mac[NDISC_MAC];
};

/*
 * A solicitation for ip from the unspecified address, as for duplicate address
 * detection. ret_group_mac is its destination, which also receives other
 * machines' probes for ip.
 */
size_t ndisc_build_probe(const struct ip *ip,
    uint8_t ret_bytes[NDISC_BYTES_MAX], uint8_t ret_group_mac[NDISC_MAC]);

/* An unsolicited advertisement for ip to all nodes. */
size_t ndisc_build_announcement(const struct link *link, const struct ip *ip,
    bool is_router, uint8_t ret_bytes[NDISC_BYTES_MAX],
    uint8_t ret_group_mac[NDISC_MAC]);

/*
 * An unsolicited advertisement for ip to a single neighbour with a known
 * hardware address.
 */
size_t ndisc_build_answer(const struct link *link, const struct ip *ip,
    bool is_router, const struct ip *to, uint8_t ret_bytes[NDISC_BYTES_MAX]);

/*
 * A solicitation from ip to a single neighbour. It updates the neighbour's
 * cache (RFC 4861, 7.2.3) even if unsolicited advertisements are dropped.
 */
size_t ndisc_build_question(const struct link *link, const struct ip *ip,
    const struct ip *to, uint8_t ret_bytes[NDISC_BYTES_MAX]);

/*
 * Returns false unless the packet is a complete solicitation or advertisement.
 */
bool ndisc_parse(const uint8_t *bytes, size_t size, struct ndisc *ret_ndisc);

/* What a frame of either family says about an address. */
struct arp_ndisc_claim {
	bool is_used;      /* another machine uses the address */
	bool is_contested; /* it answers for it, or probes for it like us */
	unsigned nmac;
	uint8_t mac[MAC_MAX]; /* of that machine */
};

/* Ignores frames with our own hardware address, which may come back to us. */
struct arp_ndisc_claim arp_ndisc_read_claim(const struct packet_frame *frame,
    const struct link *own, const struct ip *ip);

#endif
