/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/arp_ndisc.h"

#include <arpa/inet.h>
#include <linux/if_ether.h>
#include <netinet/icmp6.h>
#include <netinet/ip6.h>
#include <string.h>
#include <sys/socket.h>

#include "lib/ip.h"

enum { OP_REQUEST = 1, OP_REPLY = 2 };

struct head {
	uint16_t hardware, protocol;
	uint8_t nmac, nip;
	uint16_t operation;
};

static uint8_t *
put_bytes(uint8_t *at, const void *bytes, size_t size)
{
	memcpy(at, bytes, size);
	return at + size;
}

size_t
arp_build(const struct link *link, const struct ip *sender,
    const uint8_t *to_mac, const struct ip *target,
    uint8_t bytes[ARP_BYTES_MAX])
{
	static const uint8_t unknown[MAC_MAX];
	struct head head = {
		.hardware = htons((uint16_t)link->hardware),
		.protocol = htons(ETH_P_IP),
		.nmac = (uint8_t)link->nmac,
		.nip = 4,
		.operation = htons(to_mac != NULL ? OP_REPLY : OP_REQUEST),
	};
	uint8_t *at = put_bytes(bytes, &head, sizeof(head));

	at = put_bytes(at, link->mac, link->nmac);
	at = put_bytes(at, sender != NULL ? sender->bytes : unknown, 4);
	at = put_bytes(at, to_mac != NULL ? to_mac : unknown, link->nmac);
	at = put_bytes(at, target->bytes, 4);
	return (size_t)(at - bytes);
}

bool
arp_parse(const uint8_t *bytes, size_t size, struct arp *ret_arp)
{
	struct arp arp = { 0 };
	struct head head;
	const uint8_t *at = bytes + sizeof(head);
	uint16_t operation;

	if (size < sizeof(head))
		return false;
	memcpy(&head, bytes, sizeof(head));
	operation = ntohs(head.operation);
	if (ntohs(head.protocol) != ETH_P_IP || head.nip != 4 ||
	    head.nmac == 0 || head.nmac > MAC_MAX ||
	    (operation != OP_REQUEST && operation != OP_REPLY) ||
	    size < sizeof(head) + 2 * ((size_t)head.nmac + 4))
		return false;
	arp.is_request = operation == OP_REQUEST;
	arp.nmac = head.nmac;
	memcpy(arp.sender_mac, at, head.nmac);
	ip_from_bytes(AF_INET, at + head.nmac, 4, &arp.sender);
	ip_from_bytes(AF_INET, at + head.nmac + 4 + head.nmac, 4, &arp.target);
	*ret_arp = arp;
	return true;
}

#define HOPS 255 /* proves that the packet did not pass a router */

/* Solicitation and advertisement have the same shape. */
struct ndisc_message {
	struct ip6_hdr ip6;
	struct icmp6_hdr icmp6;
	uint8_t target[16];
};

static const uint8_t all_nodes[16] = { 0xff, 0x02, [15] = 0x01 };

/* The checksum over the pseudo header and the message. */
static uint16_t
checksum(const struct ndisc_message *message, const uint8_t *bytes, size_t size)
{
	size_t from = offsetof(struct ndisc_message, ip6.ip6_src);
	uint32_t sum = (uint32_t)(size - sizeof(message->ip6)) + IPPROTO_ICMPV6;

	/* Source and destination are the last 32 bytes of the IPv6 header. */
	sum = ip_checksum_add(sum, bytes + from, size - from);
	return htons(ip_checksum_end(sum));
}

static void
begin_message(struct ndisc_message *message, uint8_t type,
    const struct ip *target, const uint8_t destination[16], size_t size)
{
	memset(message, 0, sizeof(*message));
	message->ip6.ip6_vfc = 6 << 4;
	message->ip6.ip6_plen = htons((uint16_t)(size - sizeof(message->ip6)));
	message->ip6.ip6_nxt = IPPROTO_ICMPV6;
	message->ip6.ip6_hlim = HOPS;
	memcpy(&message->ip6.ip6_dst, destination, 16);
	message->icmp6.icmp6_type = type;
	memcpy(message->target, target->bytes, 16);
}

/*
 * Copies the message to the start of bytes, with its checksum. size is the
 * whole packet's length, including any option that the caller has already put
 * into bytes.
 */
static void
finish_message(struct ndisc_message *message, uint8_t *bytes, size_t size)
{
	memcpy(bytes, message, sizeof(*message));
	message->icmp6.icmp6_cksum = checksum(message, bytes, size);
	memcpy(bytes, message, sizeof(*message));
}

static void
group_mac(const uint8_t group[16], uint8_t ret_mac[NDISC_MAC])
{
	ret_mac[0] = ret_mac[1] = 0x33;
	memcpy(ret_mac + 2, group + 12, 4);
}

size_t
ndisc_build_probe(const struct ip *ip, uint8_t ret_bytes[NDISC_BYTES_MAX],
    uint8_t ret_group_mac[NDISC_MAC])
{
	/* The solicited-node multicast address. */
	uint8_t group[16] = { 0xff, 0x02, [11] = 0x01, 0xff };
	struct ndisc_message message;

	memcpy(group + 13, ip->bytes + 13, 3);
	begin_message(
	    &message, ND_NEIGHBOR_SOLICIT, ip, group, sizeof(message));
	finish_message(&message, ret_bytes, sizeof(message));
	group_mac(group, ret_group_mac);
	return sizeof(message);
}

/* Completes a message from ip, with the hardware address as an option. */
static size_t
finish_with_mac(struct ndisc_message *message, uint8_t option_type,
    const struct link *link, const struct ip *ip, uint8_t *bytes)
{
	uint8_t option[8] = { option_type, 1 };

	memcpy(option + 2, link->mac, NDISC_MAC);
	memcpy(&message->ip6.ip6_src, ip->bytes, 16);
	memcpy(bytes + sizeof(*message), option, sizeof(option));
	finish_message(message, bytes, NDISC_BYTES_MAX);
	return NDISC_BYTES_MAX;
}

static size_t
advertise(const struct link *link, const struct ip *ip, bool is_router,
    const uint8_t to[16], uint8_t *bytes)
{
	struct ndisc_message message;

	begin_message(&message, ND_NEIGHBOR_ADVERT, ip, to, NDISC_BYTES_MAX);
	message.icmp6.icmp6_dataun.icmp6_un_data32[0] =
	    ND_NA_FLAG_OVERRIDE | (is_router ? ND_NA_FLAG_ROUTER : 0);
	return finish_with_mac(
	    &message, ND_OPT_TARGET_LINKADDR, link, ip, bytes);
}

size_t
ndisc_build_announcement(const struct link *link, const struct ip *ip,
    bool is_router, uint8_t ret_bytes[NDISC_BYTES_MAX],
    uint8_t ret_group_mac[NDISC_MAC])
{
	group_mac(all_nodes, ret_group_mac);
	return advertise(link, ip, is_router, all_nodes, ret_bytes);
}

size_t
ndisc_build_answer(const struct link *link, const struct ip *ip, bool is_router,
    const struct ip *to, uint8_t ret_bytes[NDISC_BYTES_MAX])
{
	return advertise(link, ip, is_router, to->bytes, ret_bytes);
}

size_t
ndisc_build_question(const struct link *link, const struct ip *ip,
    const struct ip *to, uint8_t ret_bytes[NDISC_BYTES_MAX])
{
	struct ndisc_message message;

	begin_message(
	    &message, ND_NEIGHBOR_SOLICIT, to, to->bytes, NDISC_BYTES_MAX);
	return finish_with_mac(
	    &message, ND_OPT_SOURCE_LINKADDR, link, ip, ret_bytes);
}

/* Reads the hardware address from the options. Returns false if they are
 * invalid. */
static bool
parse_options(const uint8_t *at, size_t left, struct ndisc *ndisc)
{
	uint8_t wanted = ndisc->is_solicitation ? ND_OPT_SOURCE_LINKADDR
						: ND_OPT_TARGET_LINKADDR;

	while (left >= 2) {
		size_t size = (size_t)at[1] * 8;

		if (size == 0 || size > left)
			return false;
		if (at[0] == wanted) {
			memcpy(ndisc->mac, at + 2, NDISC_MAC);
			ndisc->has_mac = true;
		}
		at += size;
		left -= size;
	}
	return left == 0;
}

bool
ndisc_parse(const uint8_t *bytes, size_t size, struct ndisc *ret_ndisc)
{
	struct ndisc ndisc = { 0 };
	struct ndisc_message message;
	size_t stated_size;

	if (size < sizeof(message))
		return false;
	memcpy(&message, bytes, sizeof(message));
	stated_size = sizeof(message.ip6) + ntohs(message.ip6.ip6_plen);
	if (message.ip6.ip6_vfc >> 4 != 6 || stated_size < sizeof(message) ||
	    stated_size > size || message.ip6.ip6_nxt != IPPROTO_ICMPV6 ||
	    message.ip6.ip6_hlim != HOPS || message.icmp6.icmp6_code != 0)
		return false;
	if (message.icmp6.icmp6_type != ND_NEIGHBOR_SOLICIT &&
	    message.icmp6.icmp6_type != ND_NEIGHBOR_ADVERT)
		return false;
	ndisc.is_solicitation = message.icmp6.icmp6_type == ND_NEIGHBOR_SOLICIT;
	ip_from_bytes(AF_INET6, &message.ip6.ip6_src, 16, &ndisc.source);
	ip_from_bytes(AF_INET6, message.target, 16, &ndisc.target);
	if (!parse_options(
		bytes + sizeof(message), stated_size - sizeof(message), &ndisc))
		return false;
	*ret_ndisc = ndisc;
	return true;
}

struct arp_ndisc_claim
arp_ndisc_read_claim(const struct packet_frame *frame, const struct link *own,
    const struct ip *ip)
{
	const struct ip unspecified = { .family = ip->family };
	struct arp_ndisc_claim claim = { 0 };
	struct ndisc ndisc;
	struct arp arp;

	if (ip->family == AF_INET) {
		if (!arp_parse(frame->bytes, frame->size, &arp) ||
		    (arp.nmac == own->nmac &&
			memcmp(arp.sender_mac, own->mac, own->nmac) == 0))
			return claim;
		claim.is_used = ip_equal(&arp.sender, ip);
		claim.is_contested =
		    claim.is_used ||
		    (arp.is_request && ip_equal(&arp.sender, &unspecified) &&
			ip_equal(&arp.target, ip));
		claim.nmac = arp.nmac;
		memcpy(claim.mac, arp.sender_mac, arp.nmac);
		return claim;
	}
	if (frame->nmac != NDISC_MAC ||
	    memcmp(frame->from, own->mac, NDISC_MAC) == 0 ||
	    !ndisc_parse(frame->bytes, frame->size, &ndisc))
		return claim;
	claim.is_used = ip_equal(&ndisc.source, ip) ||
			(!ndisc.is_solicitation && ip_equal(&ndisc.target, ip));
	/*
	 * A solicitation with a source address is not a conflict: its sender
	 * only looks for the machine that has ip.
	 */
	claim.is_contested =
	    ip_equal(&ndisc.target, ip) &&
	    (!ndisc.is_solicitation || ip_equal(&ndisc.source, &unspecified));
	claim.nmac = NDISC_MAC;
	memcpy(claim.mac, ndisc.has_mac ? ndisc.mac : frame->from, NDISC_MAC);
	return claim;
}
