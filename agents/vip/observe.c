/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/observe.h"

#include <errno.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

#include "agents/vip/facts.h"
#include "agents/vip/netlink.h"
#include "agents/vip/params.h"
#include "lib/arp_ndisc.h"
#include "lib/nlmsg.h"
#include "lib/packet.h"
#include "lib/text.h"
#include "lib/why.h"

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
	for (unsigned i = 0; i < facts->nholders; i++) {
		struct holder *holder = &facts->holders[i];

		if (address->secondary &&
		    holder->link.index == address->index &&
		    holder->prefix == address->prefix)
			holder->nfollowers++;
	}
}

static struct network *
find_network(struct vip_facts *facts, int index, unsigned prefix)
{
	for (unsigned i = 0; i < facts->nnetworks; i++)
		if (facts->networks[i].link.index == index &&
		    facts->networks[i].prefix == prefix)
			return &facts->networks[i];
	return NULL;
}

static void
note_network(struct vip_facts *facts, int index, unsigned prefix,
    uint32_t metric, bool by_address)
{
	if (facts->nnetworks == NETWORKS_MAX ||
	    find_network(facts, index, prefix) != NULL)
		return;
	facts->networks[facts->nnetworks++] = (struct network){
		.link.index = index,
		.prefix = prefix,
		.metric = metric,
		.by_address = by_address,
	};
}

static void
visit_address(const struct netlink_address *address, void *context)
{
	struct vip_facts *facts = context;

	if (ip_equal(&address->ip, &facts->target.ip)) {
		note_holder(facts, address);
		return;
	}
	if (!ip_same_network(
		&address->network, &facts->target.ip, address->prefix))
		return;
	note_network(facts, address->index, address->prefix, UINT32_MAX, true);
	count_follower(facts, address);
}

static void
forget_addresses(void *context)
{
	struct vip_facts *facts = context;

	facts->nholders = facts->nnetworks = 0;
}

/*
 * Records a route to a network that contains the virtual IP. A route that the
 * kernel created for an address only provides the metric of a known network. It
 * must not add a network: it may be the virtual IP's own route, and its present
 * location would then always seem correct.
 */
static void
visit_route(const struct netlink_route *route, void *context)
{
	struct vip_facts *facts = context;
	struct network *known =
	    find_network(facts, route->index, route->prefix);

	if (!route->on_link ||
	    !ip_same_network(&route->network, &facts->target.ip, route->prefix))
		return;
	if (known != NULL && route->metric < known->metric)
		known->metric = route->metric;
	else if (known == NULL && !route->by_kernel)
		note_network(
		    facts, route->index, route->prefix, route->metric, false);
}

static void
forget_routes(void *context)
{
	struct vip_facts *facts = context;
	unsigned n = 0;

	while (n < facts->nnetworks && facts->networks[n].by_address)
		facts->networks[n++].metric = UINT32_MAX;
	facts->nnetworks = n;
}

/* Excludes interfaces from neighbour discovery whose hardware addresses do not
 * have 6 bytes, because arp_ndisc.c does not support them. */
static void
restrict_ndisc(struct link *link, int family)
{
	if (family == AF_INET6 && link->nmac != NDISC_MAC)
		link->resolves = false;
}

/* Returns -ENODEV if an interface was removed meanwhile. */
static int
look_up_links(struct moment deadline, struct vip_facts *facts)
{
	int family = facts->target.ip.family, result = 0;

	for (unsigned i = 0; i < facts->nholders && result == 0; i++) {
		struct link *link = &facts->holders[i].link;

		result = netlink_link_by_index(deadline, link->index, link);
		restrict_ndisc(link, family);
	}
	for (unsigned i = 0; i < facts->nnetworks && result == 0; i++) {
		struct link *link = &facts->networks[i].link;

		result = netlink_link_by_index(deadline, link->index, link);
		restrict_ndisc(link, family);
	}
	return result;
}

static int
look_up_nic(struct moment deadline, struct vip_facts *facts)
{
	int result;

	if (facts->target.nic[0] == '\0')
		return 0;
	result = netlink_link_by_name(deadline, facts->target.nic, &facts->nic);
	facts->nic_found = result == 0;
	restrict_ndisc(&facts->nic, facts->target.ip.family);
	return result == -ENODEV ? 0 : result;
}

static int
read_host(struct moment deadline, struct vip_facts *facts)
{
	struct netlink_visitor visitor = { .address = visit_address,
		.restart = forget_addresses,
		.context = facts };
	int family = facts->target.ip.family;
	int result = netlink_list(deadline, family, &visitor);

	if (result != 0)
		return result;
	/*
	 * If the interface and the prefix length are configured, the routes
	 * need not be read.
	 */
	if (facts->target.nic[0] == '\0' || facts->target.prefix == 0) {
		visitor = (struct netlink_visitor){ .route = visit_route,
			.restart = forget_routes,
			.context = facts };
		result = netlink_list(deadline, family, &visitor);
	}
	if (result == 0)
		result = look_up_nic(deadline, facts);
	return result == 0 ? look_up_links(deadline, facts) : result;
}

bool
observe_host(const struct target *target, struct moment deadline,
    struct vip_facts *ret_facts, struct why *why)
{
	struct vip_facts facts;
	int result;

	/* If an interface is removed meanwhile, read everything again. */
	do {
		facts = (struct vip_facts){ .target = *target };
		result = read_host(deadline, &facts);
	} while (
	    result == -ENODEV && moment_left_ms(deadline, moment_now()) > 0);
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
		struct moment until =
		    moment_after(moment_now(), params->probe_wait_ms);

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

struct address_search {
	struct arp_ndisc_claim answer;
	const struct link *asked;
	char *ret_name;
};

/* Copies the interface's name if the answer came from it. */
static void
compare_link(const struct link *link, void *context)
{
	struct address_search *search = context;

	if (link->index != search->asked->index &&
	    link->nmac == search->answer.nmac &&
	    memcmp(link->mac, search->answer.mac, link->nmac) == 0)
		memcpy(search->ret_name, link->name, sizeof(link->name));
}

bool
observe_conflict(struct vip_facts *facts, const struct link *link,
    const struct vip_params *params, struct moment deadline, struct why *why)
{
	struct address_search search = { .asked = link,
		.ret_name = facts->prober_nic };
	struct netlink_visitor visitor = { .link = compare_link,
		.context = &search };
	const struct ip *ip = &facts->target.ip;
	struct packet packet;
	bool asked = packet_open(&packet, link, ip->family, why) &&
		     send_probes(&packet, link, ip, params, deadline,
			 &search.answer, why);

	packet_close(&packet);
	if (!asked)
		return false;
	facts->prober_mac[0] = facts->prober_nic[0] = '\0';
	facts->probe =
	    search.answer.is_contested ? PROBE_ANSWERED : PROBE_SILENT;
	if (facts->probe == PROBE_SILENT)
		return true;
	for (unsigned i = 0; i < search.answer.nmac; i++)
		text_append(facts->prober_mac, sizeof(facts->prober_mac),
		    "%s%02x", i == 0 ? "" : ":", search.answer.mac[i]);
	/* The name only helps the administrator, so errors are ignored. */
	(void)netlink_list(deadline, AF_UNSPEC, &visitor);
	return true;
}

struct address_watch {
	const struct link *link;
	const struct ip *ip;
	bool is_here;
};

static void
watch_address(const struct netlink_address *address, void *context)
{
	struct address_watch *watch = context;

	if (address->index == watch->link->index &&
	    ip_equal(&address->ip, watch->ip))
		watch->is_here = true;
}

bool
observe_is_here(const struct link *link, const struct ip *ip, struct moment end)
{
	struct address_watch watch = { .link = link, .ip = ip };
	struct netlink_visitor visitor = { .address = watch_address,
		.context = &watch };

	return netlink_list(end, ip->family, &visitor) == 0 && watch.is_here;
}

bool
observe_stays_until(
    int events, const struct link *link, const struct ip *ip, struct moment due)
{
	for (;;) {
		struct pollfd pollfd = { .fd = events, .events = POLLIN };
		int64_t left = moment_left_ms(due, moment_now());

		if (left == 0)
			return true;
		if (poll(&pollfd, 1, (int)left) <= 0)
			continue;
		nlmsg_drain(events);
		if (!observe_is_here(link, ip, due))
			return false;
	}
}
