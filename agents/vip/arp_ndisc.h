/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * arp_ndisc.h - builds and parses the packets of ARP and of IPv6 neighbour
 * discovery. Pure.
 */
#ifndef AGENTS_VIP_ARP_NDISC_H
#define AGENTS_VIP_ARP_NDISC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "agents/vip/facts.h"

/* IPv4 uses the ARP probe and announcement of RFC 5227. */

#define ARP_BYTES_MAX (8 + 2 * (MAC_MAX + 4))

struct arp {
	bool is_request; /* else it is a reply */
	unsigned nmac;
	uint8_t sender_mac[MAC_MAX];
	struct ip sender, target;
};

/* An ARP probe for ip. Its sender address is empty, so that it changes no ARP
 * cache. */
size_t arp_build_probe(const struct link *link, const struct ip *ip,
    uint8_t ret_bytes[ARP_BYTES_MAX]);

/* A gratuitous ARP packet for ip, as a request or as a reply. Both are needed,
 * because some switches and firewalls ignore one kind. */
size_t arp_build_announcement(const struct link *link, const struct ip *ip,
    bool as_reply, uint8_t ret_bytes[ARP_BYTES_MAX]);

/*
 * ARP packets for a single neighbour: an unsolicited reply, and a normal
 * request. They pass even through networks that drop gratuitous ARP. Receivers
 * that know ip update their caches (RFC 826).
 */
size_t arp_build_answer(const struct link *link, const struct ip *ip,
    const uint8_t *to_mac, const struct ip *to,
    uint8_t ret_bytes[ARP_BYTES_MAX]);
size_t arp_build_question(const struct link *link, const struct ip *ip,
    const struct ip *wanted, uint8_t ret_bytes[ARP_BYTES_MAX]);

/* Returns false unless the packet is a complete IPv4 request or reply. */
bool arp_parse(const uint8_t *bytes, size_t size, struct arp *ret_arp);

/*
 * True if another machine uses ip or probes for it at the same time. Packets
 * with our own hardware address are ignored, because they may come back to us.
 */
bool arp_contests(
    const struct arp *arp, const struct link *own, const struct ip *ip);

/* True if another machine uses ip. A probe does not count. */
bool arp_claims(
    const struct arp *arp, const struct link *own, const struct ip *ip);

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

/* True if another machine uses ip or probes for it at the same time. from is
 * the source hardware address of the frame. */
bool ndisc_contests(const struct ndisc *ndisc, const struct link *own,
    const uint8_t from[NDISC_MAC], const struct ip *ip);

/* True if another machine uses ip. A probe does not count. */
bool ndisc_claims(const struct ndisc *ndisc, const struct link *own,
    const uint8_t from[NDISC_MAC], const struct ip *ip);

#endif
