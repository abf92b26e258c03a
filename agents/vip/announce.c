/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/announce.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#include "agents/vip/background.h"
#include "agents/vip/netlink.h"
#include "agents/vip/observe.h"
#include "lib/arp_ndisc.h"
#include "lib/moment.h"
#include "lib/packet.h"

#define LOCK_MS  100
#define SPARE_MS 1000
/* Timeout for listing the neighbours, which normally takes microseconds. */
#define NEIGHBOURS_MS 100

/*
 * Sends gratuitous ARP as a request and as a reply, because some switches and
 * firewalls ignore one kind. Linux recognizes a gratuitous reply only if it is
 * addressed to the sender itself.
 */
static bool
send_arp(struct packet *packet, const struct link *link, const struct ip *ip,
    struct why *why)
{
	uint8_t bytes[ARP_BYTES_MAX];

	return packet_send(packet, link->broadcast, link->nmac, bytes,
		   arp_build(link, ip, NULL, ip, bytes), why) &&
	       packet_send(packet, link->broadcast, link->nmac, bytes,
		   arp_build(link, ip, link->mac, ip, bytes), why);
}

/* Returns true if this host forwards IPv6 packets. If such a host does not set
 * the router flag, its neighbours remove it from their routers. */
static bool
is_router(const struct link *link)
{
	char path[64], flag = '0';
	int fd;

	snprintf(path, sizeof(path), "/proc/sys/net/ipv6/conf/%s/forwarding",
	    link->name);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return false;
	if (read(fd, &flag, 1) != 1)
		flag = '0';
	close(fd);
	return flag != '0';
}

/*
 * Sends the advertisement to the broadcast address and to that of the all-nodes
 * group. Hosts do not report membership in this group (RFC 3810), so a switch
 * with MLD snooping may drop packets to its multicast address. Packets to the
 * broadcast address are forwarded wherever IPv4 works, and hosts accept both.
 */
static bool
send_advertisement(struct packet *packet, const struct link *link,
    const struct ip *ip, struct why *why)
{
	uint8_t bytes[NDISC_BYTES_MAX], to[NDISC_MAC];
	size_t size =
	    ndisc_build_announcement(link, ip, is_router(link), bytes, to);

	(void)packet_send(
	    packet, link->broadcast, link->nmac, bytes, size, NULL);
	return packet_send(packet, to, NDISC_MAC, bytes, size, why);
}

/* Data for announcing the address to each neighbour that this host knows on the
 * interface. */
struct round {
	struct packet *packet;
	const struct link *link;
	const struct ip *ip;
	bool is_router, has_asked;
};

/*
 * Broadcasts a normal ARP request with the virtual IP as its sender, from which
 * all neighbours learn the address's location. One request per announcement is
 * enough, whatever its target is.
 */
static void
ask_once(struct round *round, const struct ip *wanted)
{
	uint8_t bytes[ARP_BYTES_MAX];
	size_t size = arp_build(round->link, round->ip, NULL, wanted, bytes);

	if (!round->has_asked)
		round->has_asked =
		    packet_send(round->packet, round->link->broadcast,
			round->link->nmac, bytes, size, NULL);
}

static void
notify_neighbour(const struct netlink_neighbour *neighbour, void *context)
{
	struct round *round = context;
	uint8_t bytes[NDISC_BYTES_MAX];
	size_t size;

	if (neighbour->index != round->link->index ||
	    neighbour->nmac != round->link->nmac ||
	    ip_equal(&neighbour->ip, round->ip))
		return;
	if (round->ip->family == AF_INET) {
		ask_once(round, &neighbour->ip);
		size = arp_build(round->link, round->ip, neighbour->mac,
		    &neighbour->ip, bytes);
	} else {
		size = ndisc_build_question(
		    round->link, round->ip, &neighbour->ip, bytes);
		(void)packet_send(round->packet, neighbour->mac,
		    neighbour->nmac, bytes, size, NULL);
		size = ndisc_build_answer(round->link, round->ip,
		    round->is_router, &neighbour->ip, bytes);
	}
	(void)packet_send(
	    round->packet, neighbour->mac, neighbour->nmac, bytes, size, NULL);
}

static void
notify_neighbours(
    struct packet *packet, const struct link *link, const struct ip *ip)
{
	struct round round = { .packet = packet,
		.link = link,
		.ip = ip,
		.is_router = ip->family == AF_INET6 && is_router(link) };
	struct netlink_visitor visitor = { .neighbour = notify_neighbour,
		.context = &round };

	(void)netlink_list(
	    moment_after(moment_now(), NEIGHBOURS_MS), ip->family, &visitor);
}

bool
announce_once(const struct link *link, const struct ip *ip, struct why *why)
{
	struct packet packet;
	bool sent;

	if (!link->resolves)
		return true;
	if (!packet_open(&packet, link, ip->family, why))
		return false;
	sent = ip->family == AF_INET
		   ? send_arp(&packet, link, ip, why)
		   : send_advertisement(&packet, link, ip, why);
	notify_neighbours(&packet, link, ip);
	packet_close(&packet);
	return sent;
}

/* Announces the address if it is still on this host. Returns false if it was
 * removed. */
static bool
announce_if_here(
    const struct link *link, const struct ip *ip, struct moment end)
{
	struct moment until = moment_within(end, LOCK_MS);
	int fd;
	enum address_lock lock = background_lock_address(ip, until, &fd);
	bool here = observe_is_here(link, ip, end);

	/*
	 * Skip the announcement if another process holds the address's lock: it
	 * may be removing the address.
	 */
	if (here && lock != ADDRESS_LOCK_BUSY)
		(void)announce_once(link, ip, NULL);
	background_unlock_address(fd);
	return here;
}

static void
repeat_announcements(const struct link *link, const struct ip *ip,
    unsigned times, unsigned interval_ms)
{
	struct moment due = moment_now();
	struct moment end =
	    moment_after(due, (int64_t)times * interval_ms + SPARE_MS);
	int events = netlink_open_events();

	if (events < 0)
		return;
	for (unsigned i = 0; i < times; i++) {
		due = moment_after(due, interval_ms);
		if (!observe_stays_until(events, link, ip, due) ||
		    !announce_if_here(link, ip, end))
			break;
	}
	close(events);
}

bool
announce_repeatedly(const struct link *link, const struct ip *ip,
    unsigned times, unsigned interval_ms, struct why *why)
{
	int side;

	if (times == 0 || !link->resolves)
		return true;
	/* Limits the life of the child in case it hangs. */
	side = background_start("vip-announce",
	    times * interval_ms / 1000 + SPARE_MS / 1000 + 1, NULL, 0, why);
	if (side != 0)
		return side > 0;
	repeat_announcements(link, ip, times, interval_ms);
	_exit(0);
}
