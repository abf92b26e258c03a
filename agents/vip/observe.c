/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/observe.h"

#include <errno.h>
#include <poll.h>
#include <string.h>

#include "agents/vip/netlink.h"
#include "lib/arp_ndisc.h"
#include "lib/array.h"
#include "lib/file.h"
#include "lib/text.h"

static void
note_holder(struct vip_facts *facts, const struct netlink_address *address)
{
	if (facts->nholders == HOLDERS_MAX)
		/*
		 * Ignore further interfaces that have the address: HOLDERS_MAX
		 * of them are enough to detect that it is misplaced.
		 */
		return;
	facts->holders[facts->nholders++] = (struct holder){
		.link.index = address->index,
		.prefix = address->prefix,
		.tentative = address->tentative,
		.dad_failed = address->dad_failed,
	};
}

/*
 * Counts a secondary address that the kernel would remove together with the
 * virtual IP. The kernel lists the first address of a network before its
 * secondary ones, so the virtual IP is already in holders.
 */
static void
count_follower(struct vip_facts *facts, const struct netlink_address *address)
{
	EACH_OF (holder, facts->holders, facts->nholders)
		if (address->secondary &&
		    holder->link.index == address->index &&
		    holder->prefix == address->prefix)
			holder->nfollowers++;
}

static struct network *
find_network(struct vip_facts *facts, int index, unsigned prefix)
{
	EACH_OF (network, facts->networks, facts->nnetworks)
		if (network->link.index == index && network->prefix == prefix)
			return network;
	return NULL;
}

static void
note_network(
    struct vip_facts *facts, int index, unsigned prefix, uint32_t metric)
{
	if (facts->nnetworks == NETWORKS_MAX ||
	    find_network(facts, index, prefix) != NULL)
		return;
	facts->networks[facts->nnetworks++] = (struct network){
		.link.index = index,
		.prefix = prefix,
		.metric = metric,
	};
}

static int
read_addresses(struct moment deadline, struct vip_facts *facts)
{
	const struct ip *ip = &facts->target.ip;
	SCOPED_ANSWER list =
	    netlink_list(deadline, ip->family, NETLINK_ADDRESSES);
	struct netlink_address address;

	while (nlmsg_next(&list)) {
		if (!netlink_parse_address(list.body, list.size, &address))
			continue;
		if (ip_equal(&address.ip, ip)) {
			note_holder(facts, &address);
		} else if (ip_same_network(
			       &address.network, ip, address.prefix)) {
			note_network(
			    facts, address.index, address.prefix, UINT32_MAX);
			count_follower(facts, &address);
		}
	}
	return list.error;
}

/*
 * Records the routes to networks that contain the virtual IP. A route that the
 * kernel created for an address only provides the metric of a known network. It
 * must not add a network: it may be the virtual IP's own route, and its present
 * location would then always seem correct.
 */
static int
read_routes(struct moment deadline, struct vip_facts *facts)
{
	const struct ip *ip = &facts->target.ip;
	SCOPED_ANSWER list = netlink_list(deadline, ip->family, NETLINK_ROUTES);
	struct netlink_route route;
	struct network *known;

	while (nlmsg_next(&list)) {
		if (!netlink_parse_route(list.body, list.size, &route) ||
		    !route.on_link ||
		    !ip_same_network(&route.network, ip, route.prefix))
			continue;
		known = find_network(facts, route.index, route.prefix);
		if (known != NULL && route.metric < known->metric)
			known->metric = route.metric;
		else if (known == NULL && !route.by_kernel)
			note_network(
			    facts, route.index, route.prefix, route.metric);
	}
	return list.error;
}

/* As netlink_find_link(). arp_ndisc.c needs a hardware address of 6 bytes, so
 * any other interface is excluded from neighbour discovery. */
static int
find_link(
    struct moment deadline, int family, const char *name, struct link *link)
{
	int result = netlink_find_link(deadline, name, link);

	if (family == AF_INET6 && link->nmac != NDISC_MAC)
		link->resolves = false;
	return result;
}

/* Returns -EAGAIN or -ENODEV if a list or an interface has changed meanwhile.
 */
static int
read_host(struct moment deadline, struct vip_facts *facts)
{
	const struct target *target = &facts->target;
	int family = target->ip.family,
	    result = read_addresses(deadline, facts);

	/* With a configured interface and prefix length, no route matters. */
	if (result == 0 && (target->nic[0] == '\0' || target->prefix == 0))
		result = read_routes(deadline, facts);
	if (result == 0 && target->nic[0] != '\0') {
		result = find_link(deadline, family, target->nic, &facts->nic);
		facts->nic_found = result == 0;
		if (result == -ENODEV)
			result = 0;
	}
	for (unsigned i = 0; i < facts->nholders && result == 0; i++)
		result =
		    find_link(deadline, family, NULL, &facts->holders[i].link);
	for (unsigned i = 0; i < facts->nnetworks && result == 0; i++)
		result =
		    find_link(deadline, family, NULL, &facts->networks[i].link);
	return result;
}

bool
observe_host(const struct target *target, struct moment deadline,
    struct vip_facts *ret_facts, struct why *why)
{
	struct vip_facts facts;
	int result;

	do {
		facts = (struct vip_facts){ .target = *target };
		result = read_host(deadline, &facts);
	} while ((result == -ENODEV || result == -EAGAIN) &&
		 !moment_has_passed(deadline));
	if (result != 0)
		return why_fail(why,
		    "cannot read the addresses of this host: %s",
		    strerror(-result));
	*ret_facts = facts;
	return true;
}

/* Sends the probes one after the other until a machine answers. Returns false
 * if a probe cannot be sent, or if no time is left to wait for its answer. */
static bool
send_probes(struct packet *packet, const struct link *link, const struct ip *ip,
    const struct vip_params *params, struct moment deadline,
    struct arp_ndisc_claim *answer, struct why *why)
{
	uint8_t bytes[NDISC_BYTES_MAX], to[MAC_MAX];
	struct packet_frame frame;
	size_t size;

	_Static_assert(
	    ARP_BYTES_MAX <= NDISC_BYTES_MAX, "either kind must fit");
	memcpy(to, link->broadcast, sizeof(to));
	size = ip->family == AF_INET ? arp_build(link, NULL, NULL, ip, bytes)
				     : ndisc_build_probe(ip, bytes, to);
	if (ip->family == AF_INET6 && !packet_join(packet, to, why))
		return false;
	for (unsigned i = 0; i < params->probe_tries && !answer->is_contested;
	     i++) {
		struct moment until = moment_in(params->probe_wait_ms);

		if (moment_between_ms(until, deadline) < 0)
			return why_fail(why,
			    "no time left to check whether another machine has the address");
		if (!packet_send(packet, to, link->nmac, bytes, size, why))
			return false;
		while (!answer->is_contested &&
		       packet_receive(packet, until, &frame))
			*answer = arp_ndisc_read_claim(&frame, link, ip);
	}
	return true;
}

/* Finds another interface of this host from which the answer came. The name
 * only helps the administrator, so errors are ignored. */
static void
find_own_answerer(struct vip_facts *facts, const struct link *asked,
    const struct arp_ndisc_claim *answer, struct moment deadline)
{
	SCOPED_ANSWER list = netlink_list(deadline, AF_UNSPEC, NETLINK_LINKS);
	struct link link;

	while (nlmsg_next(&list))
		if (netlink_parse_link(list.body, list.size, &link) &&
		    link.index != asked->index && link.nmac == answer->nmac &&
		    memcmp(link.mac, answer->mac, link.nmac) == 0)
			TEXT_COPY(facts->prober_nic, link.name);
}

bool
observe_conflict(struct vip_facts *facts, const struct link *link,
    const struct vip_params *params, struct moment deadline, struct why *why)
{
	struct arp_ndisc_claim answer = { 0 };
	const struct ip *ip = &facts->target.ip;
	struct packet packet;
	bool asked =
	    packet_open(&packet, link, ip->family, why) &&
	    send_probes(&packet, link, ip, params, deadline, &answer, why);

	file_close(&packet.fd);
	if (!asked)
		return false;
	facts->prober_mac[0] = facts->prober_nic[0] = '\0';
	facts->probe = answer.is_contested ? PROBE_ANSWERED : PROBE_SILENT;
	if (facts->probe == PROBE_SILENT)
		return true;
	for (unsigned i = 0; i < answer.nmac; i++)
		text_append(facts->prober_mac, sizeof(facts->prober_mac),
		    "%s%02x", i == 0 ? "" : ":", answer.mac[i]);
	find_own_answerer(facts, link, &answer, deadline);
	return true;
}

#define LIST_MS    1000
#define LIST_TRIES 5

bool
observe_is_here(const struct link *link, const struct ip *ip)
{
	struct moment deadline = moment_in(LIST_MS);
	struct netlink_address address;
	int error = -EAGAIN;

	for (int i = 0; i < LIST_TRIES && error == -EAGAIN; i++) {
		SCOPED_ANSWER list =
		    netlink_list(deadline, ip->family, NETLINK_ADDRESSES);

		while (nlmsg_next(&list))
			if (netlink_parse_address(
				list.body, list.size, &address) &&
			    address.index == link->index &&
			    ip_equal(&address.ip, ip))
				return true;
		error = list.error;
	}
	return false;
}

bool
observe_stays_until(
    const struct link *link, const struct ip *ip, struct moment due)
{
	SCOPED_FD events = netlink_open_events();

	while (events >= 0 && observe_is_here(link, ip)) {
		int64_t left = moment_until_ms(due);

		if (left == 0)
			return true;
		(void)poll(&(struct pollfd){ events, POLLIN, 0 }, 1, (int)left);
		nlmsg_drain(events);
	}
	return false;
}
