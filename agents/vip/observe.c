/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/observe.h"

#include <errno.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

#include "agents/vip/arp_ndisc.h"
#include "agents/vip/facts.h"
#include "agents/vip/netlink.h"
#include "agents/vip/packet.h"
#include "agents/vip/params.h"
#include "lib/nlmsg.h"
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
look_up_links(struct nlmsg_socket *netlink, struct vip_facts *facts)
{
	int family = facts->target.ip.family, result = 0;

	for (unsigned i = 0; i < facts->nholders && result == 0; i++) {
		struct link *link = &facts->holders[i].link;

		result = netlink_link_by_index(netlink, link->index, link);
		restrict_ndisc(link, family);
	}
	for (unsigned i = 0; i < facts->nnetworks && result == 0; i++) {
		struct link *link = &facts->networks[i].link;

		result = netlink_link_by_index(netlink, link->index, link);
		restrict_ndisc(link, family);
	}
	return result;
}

static int
look_up_nic(struct nlmsg_socket *netlink, struct vip_facts *facts)
{
	int result;

	if (facts->target.nic[0] == '\0')
		return 0;
	result = netlink_link_by_name(netlink, facts->target.nic, &facts->nic);
	facts->nic_found = result == 0;
	restrict_ndisc(&facts->nic, facts->target.ip.family);
	return result == -ENODEV ? 0 : result;
}

static int
read_host(struct nlmsg_socket *netlink, struct vip_facts *facts)
{
	struct netlink_visitor visitor = { .address = visit_address,
		.restart = forget_addresses,
		.context = facts };
	int family = facts->target.ip.family;
	int result = netlink_list_addresses(netlink, family, &visitor);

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
		result = netlink_list_routes(netlink, family, &visitor);
	}
	if (result == 0)
		result = look_up_nic(netlink, facts);
	return result == 0 ? look_up_links(netlink, facts) : result;
}

bool
observe_host(const struct target *target, struct moment deadline,
    struct vip_facts *ret_facts, struct why *why)
{
	struct nlmsg_socket netlink;
	struct vip_facts facts;
	int result;

	if (!netlink_open(&netlink, deadline, why))
		return false;
	/* If an interface is removed meanwhile, read everything again. */
	do {
		facts = (struct vip_facts){ .target = *target };
		result = read_host(&netlink, &facts);
	} while (
	    result == -ENODEV && moment_left_ms(deadline, moment_now()) > 0);
	nlmsg_close(&netlink);
	if (result != 0)
		return why_fail(why,
		    "cannot read the addresses of this host: %s",
		    strerror(-result));
	*ret_facts = facts;
	return true;
}

/*
 * The hardware address of the machine that answered a probe for the virtual IP.
 */
struct neighbour_answer {
	unsigned nmac; /* 0: no answer */
	uint8_t mac[MAC_MAX];
};

/*
 * An ARP or neighbour probe for the virtual IP, which can be sent repeatedly.
 */
struct neighbour_question {
	const struct link *link;
	const struct ip *ip;
	struct packet packet;
	uint8_t bytes[NDISC_BYTES_MAX];
	size_t size;
	uint8_t to[MAC_MAX];
	unsigned nto;
};

_Static_assert(ARP_BYTES_MAX <= NDISC_BYTES_MAX, "either kind must fit");

static bool
prepare_probe(struct neighbour_question *question, struct why *why)
{
	const struct link *link = question->link;

	if (!packet_open(&question->packet, link, question->ip->family, why))
		return false;
	if (question->ip->family == AF_INET) {
		question->size =
		    arp_build_probe(link, question->ip, question->bytes);
		memcpy(question->to, link->broadcast, link->nmac);
		question->nto = link->nmac;
		return true;
	}
	question->size =
	    ndisc_build_probe(question->ip, question->bytes, question->to);
	question->nto = NDISC_MAC;
	return packet_join(&question->packet, question->to, why);
}

static bool
is_answer4(const struct neighbour_question *question,
    const struct packet_frame *frame, struct neighbour_answer *answer)
{
	struct arp arp;

	if (!arp_parse(frame->bytes, frame->size, &arp) ||
	    !arp_contests(&arp, question->link, question->ip))
		return false;
	answer->nmac = arp.nmac;
	memcpy(answer->mac, arp.sender_mac, arp.nmac);
	return true;
}

static bool
is_answer6(const struct neighbour_question *question,
    const struct packet_frame *frame, struct neighbour_answer *answer)
{
	struct ndisc ndisc;

	if (frame->nmac != NDISC_MAC ||
	    !ndisc_parse(frame->bytes, frame->size, &ndisc) ||
	    !ndisc_contests(&ndisc, question->link, frame->from, question->ip))
		return false;
	answer->nmac = NDISC_MAC;
	memcpy(answer->mac, ndisc.has_mac ? ndisc.mac : frame->from, NDISC_MAC);
	return true;
}

/* Waits until a machine answers the probe, at most until the time `until`. */
static void
listen_for_answer(struct neighbour_question *question, struct moment until,
    struct neighbour_answer *answer)
{
	struct packet_frame frame;

	while (packet_receive(&question->packet, until, &frame))
		if (question->ip->family == AF_INET
			? is_answer4(question, &frame, answer)
			: is_answer6(question, &frame, answer))
			return;
}

/* Sends the probes one after the other until a machine answers. Returns false
 * if a probe cannot be sent, or if no time is left to wait for its answer. */
static bool
send_probes(struct neighbour_question *question,
    const struct vip_params *params, struct moment deadline,
    struct neighbour_answer *answer, struct why *why)
{
	for (unsigned i = 0; i < params->probe_tries && answer->nmac == 0;
	     i++) {
		struct moment until =
		    moment_after(moment_now(), params->probe_wait_ms);

		if (moment_between_ms(until, deadline) < 0)
			return why_fail(why,
			    "no time left to check whether another machine has the address");
		if (!packet_send(&question->packet, question->to, question->nto,
			question->bytes, question->size, why))
			return false;
		listen_for_answer(question, until, answer);
	}
	return true;
}

struct address_search {
	const struct neighbour_answer *answer;
	const struct link *asked;
	char *ret_name;
};

static void
compare_link(const struct link *link, void *context)
{
	struct address_search *search = context;

	if (link->index != search->asked->index &&
	    link->nmac == search->answer->nmac &&
	    memcmp(link->mac, search->answer->mac, link->nmac) == 0)
		memcpy(search->ret_name, link->name, sizeof(link->name));
}

/* Checks whether the answer came from another interface of this host, and
 * copies its name. The name only helps the administrator, so errors are
 * ignored. */
static void
find_own_nic(struct vip_facts *facts, const struct link *asked,
    const struct neighbour_answer *answer, struct moment deadline)
{
	struct address_search search = { answer, asked, facts->prober_nic };
	struct netlink_visitor visitor = { .link = compare_link,
		.context = &search };
	struct nlmsg_socket netlink;

	if (!netlink_open(&netlink, deadline, NULL))
		return;
	(void)netlink_list_links(&netlink, &visitor);
	nlmsg_close(&netlink);
}

static void
write_mac(const struct neighbour_answer *answer, char *text, size_t size)
{
	text[0] = '\0';
	for (unsigned i = 0; i < answer->nmac; i++)
		text_append(
		    text, size, "%s%02x", i == 0 ? "" : ":", answer->mac[i]);
}

bool
observe_conflict(struct vip_facts *facts, const struct link *link,
    const struct vip_params *params, struct moment deadline, struct why *why)
{
	struct neighbour_question question = { .link = link,
		.ip = &facts->target.ip };
	struct neighbour_answer answer = { 0 };
	bool asked = prepare_probe(&question, why) &&
		     send_probes(&question, params, deadline, &answer, why);

	packet_close(&question.packet);
	if (!asked)
		return false;
	facts->prober_mac[0] = facts->prober_nic[0] = '\0';
	facts->probe = answer.nmac == 0 ? PROBE_SILENT : PROBE_ANSWERED;
	if (facts->probe == PROBE_SILENT)
		return true;
	write_mac(&answer, facts->prober_mac, sizeof(facts->prober_mac));
	find_own_nic(facts, link, &answer, deadline);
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
	struct nlmsg_socket netlink;

	if (!netlink_open(&netlink, end, NULL))
		return false;
	if (netlink_list_addresses(&netlink, ip->family, &visitor) != 0)
		watch.is_here = false;
	nlmsg_close(&netlink);
	return watch.is_here;
}

bool
observe_stays_until(struct nlmsg_socket *events, const struct link *link,
    const struct ip *ip, struct moment due)
{
	for (;;) {
		struct pollfd pollfd = { .fd = events->fd, .events = POLLIN };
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
