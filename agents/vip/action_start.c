/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/actions.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "agents/vip/address_permit.h"
#include "agents/vip/background.h"
#include "agents/vip/client_reset.h"
#include "agents/vip/decide_address.h"
#include "agents/vip/netlink.h"
#include "agents/vip/observe.h"
#include "fencing/fenced_marker.h"
#include "lib/arp_ndisc.h"
#include "lib/file.h"
#include "lib/log.h"
#include "lib/text.h"

/*
 * Pause between two rounds of ARP or neighbour probes while another machine has
 * the address.
 */
#define AGAIN_MS 200
/* How long the process that refuses late clients (client_reset.h) may take to
 * exit after it was killed. */
#define RESET_END_MS 300
#define LOCK_MS      100
#define SPARE_MS     1000
/* Timeout for listing the neighbours, which normally takes microseconds. */
#define NEIGHBOURS_MS 100

static const struct link *
link_of(const struct vip_facts *facts)
{
	struct address_location location;

	return decide_location(facts, &location, NULL) ? location.link : NULL;
}

/* Returns the latest time at which a round of ARP or neighbour probes may start
 * in order to finish before the deadline. */
static struct moment
last_probe_time(const struct vip_params *params, const struct call *call)
{
	return moment_after(call->deadline,
	    -AGAIN_MS - (int64_t)params->probe_tries * params->probe_wait_ms);
}

/*
 * During a failover, the old holder may still be removing the address. So the
 * network is probed repeatedly while another machine answers. If the address is
 * on a cluster node by mistake, its keeper removes it.
 */
static bool
probe_network(struct vip_facts *facts, const struct vip_params *params,
    const struct call *call, struct why *why)
{
	struct moment end = moment_within(last_probe_time(params, call),
	    (int64_t)params->probe_patience_s * 1000);

	for (;;) {
		if (!observe_conflict(
			facts, link_of(facts), params, call->deadline, why))
			return false;
		if (facts->probe == PROBE_SILENT || moment_has_passed(end))
			return true;
		address_permit_contest(facts->target.text, params->database,
		    call->deadline, facts->prober_node);
		(void)poll(NULL, 0, AGAIN_MS);
	}
}

/*
 * Requests fencing of a cluster node that reports the address but cannot remove
 * it. A machine outside of the cluster is never fenced. Then the network is
 * probed again, because the node may take a moment to go down.
 */
static bool
fence_the_holder(struct vip_facts *facts, const struct vip_params *params,
    const struct call *call, struct why *why)
{
	log_error(
	    "%s is on %s, which should not have it and cannot remove it: requesting fencing of that node",
	    facts->target.text, facts->prober_node);
	if (!pacemaker_fence(facts->prober_node, last_probe_time(params, call),
		&facts->fencing)) {
		why_prefix(&facts->fencing, "its fencing was requested");
		return true;
	}
	why_set(&facts->fencing, "it was fenced for that");
	return probe_network(facts, params, call, why);
}

/* Ends the process that refuses clients of the removed address
 * (client_reset.h), because it would now reset the address's new connections.
 * If that takes too long, it still stops as soon as the address is there. */
static void
end_client_reset(const struct target *target, struct moment deadline)
{
	struct moment until = moment_within(deadline, RESET_END_MS);
	SCOPED_FD lock_fd = background_open_lock(&target->ip);

	(void)background_lock(lock_fd, until);
	if (!background_kill(lock_fd, until))
		log_warning(
		    "This host refused new clients of %s until the address was added",
		    target->text);
}

static int
add_address(
    const struct vip_facts *facts, struct moment deadline, struct why *why)
{
	const struct target *target = &facts->target;
	char label[NIC_NAME_MAX * 2];
	struct address_location location;
	int result;

	(void)decide_location(facts, &location, NULL);
	TEXT_FORMAT(label, "%s:%s", location.link->name, target->iflabel);
	result =
	    netlink_add_address(deadline, location.link->index, &target->ip,
		location.prefix, target->iflabel[0] == '\0' ? NULL : label);
	if (result == 0)
		log_info("%s/%u is on %s now", target->text, location.prefix,
		    location.link->name);
	else
		why_set(why, "%s/%u cannot be put on %s: %s", target->text,
		    location.prefix, location.link->name, strerror(-result));
	return result;
}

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
	char flag[16];

	return file_read(
		   PATH_OF("/proc/sys/net/ipv6/conf/%s/forwarding", link->name),
		   flag, sizeof(flag)) > 0 &&
	       flag[0] != '0';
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

/* Announces the address to each neighbour that this host knows on the
 * interface. */
static void
notify_neighbours(
    struct packet *packet, const struct link *link, const struct ip *ip)
{
	SCOPED_ANSWER list = netlink_list(
	    moment_in(NEIGHBOURS_MS), ip->family, NETLINK_NEIGHBOURS);
	bool forwards = ip->family == AF_INET6 && is_router(link);
	bool has_asked = false;
	uint8_t bytes[NDISC_BYTES_MAX];
	struct netlink_neighbour to;

	while (nlmsg_next(&list)) {
		if (!netlink_parse_neighbour(list.body, list.size, &to) ||
		    to.index != link->index || to.nmac != link->nmac ||
		    ip_equal(&to.ip, ip))
			continue;
		if (ip->family == AF_INET6) {
			(void)packet_send(packet, to.mac, to.nmac, bytes,
			    ndisc_build_question(link, ip, &to.ip, bytes),
			    NULL);
			(void)packet_send(packet, to.mac, to.nmac, bytes,
			    ndisc_build_answer(
				link, ip, forwards, &to.ip, bytes),
			    NULL);
			continue;
		}
		/*
		 * Broadcast a normal ARP request with the virtual IP as its
		 * sender, from which all neighbours learn the address's
		 * location. One request is enough, whatever its target is.
		 */
		if (!has_asked)
			has_asked = packet_send(packet, link->broadcast,
			    link->nmac, bytes,
			    arp_build(link, ip, NULL, &to.ip, bytes), NULL);
		(void)packet_send(packet, to.mac, to.nmac, bytes,
		    arp_build(link, ip, to.mac, &to.ip, bytes), NULL);
	}
}

static bool
announce_once(const struct link *link, const struct ip *ip, struct why *why)
{
	struct packet packet;
	bool sent;

	if (!packet_open(&packet, link, ip->family, why))
		return false;
	sent = ip->family == AF_INET
		   ? send_arp(&packet, link, ip, why)
		   : send_advertisement(&packet, link, ip, why);
	notify_neighbours(&packet, link, ip);
	file_close(&packet.fd);
	return sent;
}

/* Skips the announcement if another process holds the address's lock: it may be
 * removing the address. */
static void
announce_if_here(const struct link *link, const struct ip *ip)
{
	SCOPED_FD lock = background_open_lock(ip);

	if (background_lock(lock, moment_in(LOCK_MS)) &&
	    observe_is_here(link, ip))
		(void)announce_once(link, ip, NULL);
}

/*
 * Announces the address to the neighbours, by gratuitous ARP or unsolicited
 * neighbour advertisements, and repeats that `times` times, every interval_ms,
 * in a child process. The child ends as soon as the address is removed. Does
 * nothing if the interface has no address resolution.
 *
 * Each known neighbour, for example a gateway, also gets its own packet,
 * because some switches and firewalls drop the broadcast ones.
 */
static bool
announce_address(const struct link *link, const struct ip *ip, unsigned times,
    unsigned interval_ms, struct why *why)
{
	struct moment due = moment_now();
	int side;

	if (link->resolves && !announce_once(link, ip, why))
		return false;
	if (times == 0 || !link->resolves)
		return true;
	/* Limits the life of the child in case it hangs. */
	side = background_start("vip-announce",
	    times * interval_ms / 1000 + SPARE_MS / 1000 + 1, NULL, 0, why);
	if (side != 0)
		return side > 0;
	for (unsigned i = 0; i < times; i++) {
		due = moment_after(due, interval_ms);
		if (!observe_stays_until(link, ip, due))
			break;
		announce_if_here(link, ip);
	}
	_exit(0);
}

/*
 * Announces the address, and then ends its old connections. A failure is not an
 * error of the action: neighbours learn the new location later, and new clients
 * are served.
 */
static void
notify_clients(const struct vip_facts *facts, const struct vip_params *params)
{
	const struct link *link = link_of(facts);
	const struct ip *ip = &facts->target.ip;
	unsigned nrepeats =
	    params->announcements > 0 ? params->announcements - 1 : 0;
	struct why why = { "" };

	if (link == NULL)
		return;
	if (params->announcements > 0 &&
	    !announce_address(
		link, ip, nrepeats, params->announce_interval_ms, &why))
		log_warning("%s is not announced on %s: %s", facts->target.text,
		    link->name, why.text);
	if (params->reset_connections &&
	    !client_reset_former(
		link, ip, nrepeats * params->announce_interval_ms, &why))
		log_warning(
		    "Connections to the former holder of %s may hang: %s",
		    facts->target.text, why.text);
}

static enum ocf_status
acquire_address(const struct vip_facts *facts, const struct vip_params *params,
    const struct call *call, struct why *why)
{
	struct vip_facts after;
	int result;

	end_client_reset(&facts->target, call->deadline);
	result = add_address(facts, call->deadline, why);
	if (result != 0 && result != -EEXIST)
		return OCF_ERR_GENERIC;
	notify_clients(facts, params);
	/* Check that the kernel has the address as configured. */
	return observe_host(&facts->target, call->deadline, &after, why) &&
		       decide_health(&after, why) == OCF_SUCCESS
		   ? OCF_SUCCESS
		   : OCF_ERR_GENERIC;
}

/* Returns true if no other node can have the address, so that this one may take
 * it. Must be called again after each wait, because an earlier permission may
 * have expired. */
static bool
may_have(const struct target *target, const struct vip_params *params,
    const struct call *call, bool *ret_is_vacated, struct why *why)
{
	return !fenced_marker_forbids(why) &&
	       address_permit_acquire(target->text, params->database,
		   call->deadline, ret_is_vacated, why);
}

/*
 * Adds the address first and probes the network afterwards, because clients are
 * waiting. This is for an address that the previous holder certainly no longer
 * has. Returns false if the caller must probe first.
 */
static bool
acquire_before_probe(const struct target *target,
    const struct vip_params *params, const struct call *call)
{
	struct address_location location;
	struct vip_facts facts;
	struct why why;

	if (!observe_host(target, call->deadline, &facts, &why) ||
	    decide_acquire(&facts, NULL) != ACQUIRE_NOW ||
	    acquire_address(&facts, params, call, &why) != OCF_SUCCESS)
		return false;
	if (params->probe_tries == 0 ||
	    !observe_conflict(
		&facts, link_of(&facts), params, call->deadline, &why) ||
	    facts.probe != PROBE_ANSWERED)
		return true;
	log_warning("%s is given back: %s answers for it as well", target->text,
	    facts.prober_mac);
	if (decide_location(&facts, &location, NULL))
		(void)netlink_delete_address(call->deadline,
		    location.link->index, &target->ip, location.prefix);
	return false;
}

static enum ocf_status
start_address(
    const struct vip_params *params, const struct call *call, struct why *why)
{
	enum acquire_verdict verdict;
	struct target target;
	struct vip_facts facts;
	bool is_vacated;

	if (!params_parse_target(params, &target, why))
		return OCF_ERR_ARGS;
	if (geteuid() != 0) {
		why_set(
		    why, "only root can put %s on an interface", target.text);
		return OCF_ERR_PERM;
	}
	if (!may_have(&target, params, call, &is_vacated, why))
		return OCF_ERR_GENERIC;
	if (is_vacated && acquire_before_probe(&target, params, call))
		return OCF_SUCCESS;
	if (!observe_host(&target, call->deadline, &facts, why))
		return OCF_ERR_GENERIC;
	facts.wants_probe = params->probe_tries > 0;
	if (decide_acquire(&facts, NULL) == ACQUIRE_PROBE_FIRST) {
		if (!probe_network(&facts, params, call, why) ||
		    !may_have(&target, params, call, &is_vacated, why))
			return OCF_ERR_GENERIC;
		if (facts.probe == PROBE_ANSWERED &&
		    facts.prober_node[0] != '\0' &&
		    (!fence_the_holder(&facts, params, call, why) ||
			!may_have(&target, params, call, &is_vacated, why)))
			return OCF_ERR_GENERIC;
	}
	verdict = decide_acquire(&facts, why);
	if (verdict == ACQUIRE_ALREADY_HELD)
		notify_clients(&facts, params);
	if (verdict != ACQUIRE_NOW)
		return decide_acquire_status(verdict);
	return acquire_address(&facts, params, call, why);
}

#define PACEMAKER_MS 3000

/* If the other nodes' state is unknown, assumes that one of them can have the
 * address. */
static bool
may_be_elsewhere(
    const char *mark, const char *self, int64_t now_s, struct moment deadline)
{
	static struct node_attribute marks[NODES_MAX];
	static struct nodes members;
	unsigned nmarks = 0;

	return !pacemaker_members(&members, deadline, NULL) ||
	       !pacemaker_get_everywhere(mark, marks, &nmarks, deadline) ||
	       decide_elsewhere(&members, self, marks, nmarks, now_s);
}

/* Returns status, or OCF_ERR_CONFIGURED if no other node can have the address,
 * so that Pacemaker does not move the primary. */
static enum ocf_status
elsewhere_status(
    enum ocf_status status, const struct call *call, struct why *why)
{
	struct moment deadline = moment_within(call->deadline, PACEMAKER_MS);
	char mark[ATTRIBUTE_MAX], value[24], self[NODE_NAME_MAX];
	struct attribute failed = { mark, value };
	int64_t now_s = time(NULL);

	if (status == OCF_SUCCESS || !pacemaker_is_there(deadline) ||
	    !pacemaker_node_name(self, deadline, NULL))
		return status;
	pacemaker_failed_attribute(call->instance, mark);
	TEXT_FORMAT(value, "%" PRId64, now_s);
	if (!pacemaker_set_attributes(&failed, 1, deadline, NULL) ||
	    may_be_elsewhere(mark, self, now_s, deadline))
		return status;
	why_set(why,
	    "%s; no other node could have the address either: the primary stays here",
	    why->text);
	return OCF_ERR_CONFIGURED;
}

enum ocf_status
action_start(const void *params, const struct call *call, struct why *why)
{
	return elsewhere_status(start_address(params, call, why), call, why);
}
