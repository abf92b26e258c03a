/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/ether.h"

#include <arpa/inet.h>
#include <errno.h>
#include <ifaddrs.h>
#include <linux/if_ether.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "lib/arp_ndisc.h"
#include "lib/text.h"
#include "lib/why.h"

static const uint8_t everybody[ETHER_MAC] = { 255, 255, 255, 255, 255, 255 };

static const uint8_t *
ipv4_of(const struct sockaddr *address)
{
	if (address == NULL || address->sa_family != AF_INET)
		return NULL;
	return (const uint8_t *)&(
	    (const struct sockaddr_in *)(const void *)address)
	    ->sin_addr;
}

static bool
is_same_net(const uint8_t a[4], const uint8_t b[4], const uint8_t mask[4])
{
	for (unsigned i = 0; i < 4; i++)
		if ((a[i] & mask[i]) != (b[i] & mask[i]))
			return false;
	return true;
}

static bool
has_address(const struct config_node *node, const uint8_t ip[4])
{
	for (unsigned i = 0; i < node->naddresses; i++)
		if (node->addresses[i].family == AF_INET &&
		    memcmp(node->addresses[i].bytes, ip, 4) == 0)
			return true;
	return false;
}

static bool
has_gateway(const uint8_t ip[4], const uint8_t mask[4],
    const struct ip gateways[], unsigned ngateways)
{
	for (unsigned i = 0; i < ngateways; i++)
		if (gateways[i].family == AF_INET &&
		    is_same_net(ip, gateways[i].bytes, mask))
			return true;
	return false;
}

static bool
find_interface(struct ether *ether, const struct config_node *self,
    const struct ip gateways[], unsigned ngateways)
{
	struct ifaddrs *all = NULL;
	bool found = false;

	if (getifaddrs(&all) != 0)
		return false;
	for (struct ifaddrs *one = all; one != NULL && !found;
	     one = one->ifa_next) {
		const uint8_t *ip = ipv4_of(one->ifa_addr);
		const uint8_t *mask = ipv4_of(one->ifa_netmask);

		if (ip == NULL || mask == NULL || !has_address(self, ip) ||
		    !has_gateway(ip, mask, gateways, ngateways))
			continue;
		found = strlen(one->ifa_name) < sizeof(ether->name);
		if (!found)
			continue;
		strcpy(ether->name, one->ifa_name);
		memcpy(ether->own, ip, 4);
		memcpy(ether->mask, mask, 4);
	}
	freeifaddrs(all);
	return found;
}

/* Opens a packet socket that receives ARP on this interface. It can send
 * packets of any protocol. */
static struct link
link_of(const struct ether *ether)
{
	struct link link = { .index = ether->index,
		.hardware = ARPHRD_ETHER,
		.nmac = ETHER_MAC };

	memcpy(link.name, ether->name, sizeof(link.name) - 1);
	memcpy(link.mac, ether->mac, ETHER_MAC);
	return link;
}

/* Opens a packet socket that receives ARP on this interface. It can send
 * packets of any protocol. */
static bool
open_packet_socket(struct ether *ether, struct why *why)
{
	struct ifreq request = { 0 };
	struct packet packet;
	struct link link;

	ether->index = (int)if_nametoindex(ether->name);
	link = link_of(ether);
	if (!packet_open(&packet, &link, AF_INET, why))
		return false;
	TEXT_COPY(request.ifr_name, link.name);
	if (ioctl(packet.fd, SIOCGIFHWADDR, &request) != 0 ||
	    request.ifr_hwaddr.sa_family != ARPHRD_ETHER) {
		packet_close(&packet);
		return why_fail(why, "no packet socket on %s: %s", ether->name,
		    strerror(EPROTONOSUPPORT));
	}
	memcpy(ether->mac, request.ifr_hwaddr.sa_data, ETHER_MAC);
	ether->fd = packet.fd;
	return true;
}

bool
ether_open(struct ether *ether, const struct config_node *self,
    const struct ip gateways[], unsigned ngateways, struct why *why)
{
	*ether = (struct ether){ .fd = -1 };
	if (!find_interface(ether, self, gateways, ngateways))
		return why_fail(why,
		    "no link of corosync is in the (IPv4) network of "
		    "a gateway: nothing can be relayed");
	return open_packet_socket(ether, why);
}

void
ether_close(struct ether *ether)
{
	if (ether->fd >= 0)
		close(ether->fd);
	ether->fd = -1;
}

bool
ether_has(const struct ether *ether, const struct ip *address)
{
	return ether->fd >= 0 && address->family == AF_INET &&
	       is_same_net(address->bytes, ether->own, ether->mask);
}

void
ether_ask(struct ether *ether, const struct ip *whom)
{
	struct packet packet = { ether->fd, ether->index, ETH_P_ARP };
	struct link link = link_of(ether);
	uint8_t bytes[ARP_BYTES_MAX];
	struct ip own;

	if (ether_has(ether, whom) &&
	    ip_from_bytes(AF_INET, ether->own, 4, &own))
		(void)packet_send(&packet, everybody, ETHER_MAC, bytes,
		    arp_build(&link, &own, NULL, whom, bytes), NULL);
}

enum packet_origin
ether_receive(
    struct ether *ether, struct ip *ret_from, uint8_t ret_mac[ETHER_MAC])
{
	struct packet packet = { ether->fd, ether->index, ETH_P_ARP };
	struct packet_frame frame;
	struct arp arp;

	if (!packet_receive(&packet, moment_now(), &frame))
		return PACKET_NONE;
	if (!arp_parse(frame.bytes, frame.size, &arp) ||
	    arp.nmac != ETHER_MAC ||
	    memcmp(arp.sender_mac, ether->mac, ETHER_MAC) == 0)
		return PACKET_FOREIGN;
	*ret_from = arp.sender;
	memcpy(ret_mac, arp.sender_mac, ETHER_MAC);
	return PACKET_OURS;
}

void
ether_send(struct ether *ether, const uint8_t mac[ETHER_MAC],
    const void *packet, size_t npacket)
{
	struct packet sender = { ether->fd, ether->index, ETH_P_IP };

	if (ether->fd >= 0)
		(void)packet_send(
		    &sender, mac, ETHER_MAC, packet, npacket, NULL);
}

bool
ether_is_own(const struct ip *address)
{
	struct ifaddrs *all = NULL;
	bool found = false;

	if (getifaddrs(&all) != 0)
		return false;
	for (struct ifaddrs *one = all; one != NULL && !found;
	     one = one->ifa_next) {
		const struct sockaddr *at = one->ifa_addr;

		if (at == NULL || at->sa_family != address->family)
			continue;
		if (at->sa_family == AF_INET)
			found = memcmp(ipv4_of(at), address->bytes, 4) == 0;
		else if (at->sa_family == AF_INET6)
			found =
			    memcmp(
				&((const struct sockaddr_in6 *)(const void *)at)
				     ->sin6_addr,
				address->bytes, 16) == 0;
	}
	freeifaddrs(all);
	return found;
}

#define IP_HEADER  20
#define UDP_HEADER 8
#define TTL        8 /* enough for one router, with a reserve */
#define UDP        17

static void
put_uint16(uint8_t *at, size_t value)
{
	at[0] = (uint8_t)(value >> 8);
	at[1] = (uint8_t)value;
}

size_t
ether_build_relayed(const struct relay_path *path, const void *payload,
    size_t npayload, uint8_t *ret_bytes, size_t size)
{
	uint8_t *ip = ret_bytes, *udp = ret_bytes + IP_HEADER;
	size_t n = RELAY_HEADERS + npayload;
	uint16_t checksum;

	if (n > size || n > UINT16_MAX)
		return 0;
	memset(ret_bytes, 0, RELAY_HEADERS);
	ip[0] = 0x45;
	put_uint16(ip + 2, n);
	put_uint16(ip + 4, path->number);
	ip[8] = TTL;
	ip[9] = UDP;
	memcpy(ip + 12, path->from, 4);
	memcpy(ip + 16, path->to, 4);
	put_uint16(ip + 10, ip_checksum_end(ip_checksum_add(0, ip, IP_HEADER)));
	put_uint16(udp, path->port);
	put_uint16(udp + 2, path->port);
	put_uint16(udp + 4, UDP_HEADER + npayload);
	memcpy(udp + UDP_HEADER, payload, npayload);
	/* The UDP checksum also covers the protocol, the length, and the
	 * addresses, which end the IP header. */
	checksum = ip_checksum_end(
	    ip_checksum_add((uint32_t)(UDP + n - IP_HEADER), ip + 12, n - 12));
	put_uint16(udp + 6, checksum == 0 ? 0xffff : checksum);
	return n;
}
