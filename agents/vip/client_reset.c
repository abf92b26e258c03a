/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/client_reset.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "agents/vip/address_lock.h"
#include "agents/vip/address_process.h"
#include "agents/vip/arp.h"
#include "agents/vip/child.h"
#include "agents/vip/ndisc.h"
#include "agents/vip/netlink.h"
#include "agents/vip/nlmsg.h"
#include "agents/vip/nudge.h"
#include "agents/vip/observe.h"
#include "agents/vip/tcp_reset.h"
#include "lib/moment.h"
#include "lib/why.h"

enum {
	LIFE_MS = 3000,
	LIFE_S = 4,     /* in case it hangs */
	STAND_MS = 200, /* time to kill the previous process */
	NUDGE_MS = 700, /* clients reply within half a second */
};

_Static_assert(
    1 + 2 * HOLDERS_MAX <= CHILD_KEEP_MAX, "the child's descriptors");

static bool
open_ear(struct ear *ear, const struct link *link, const struct ip *ip,
    struct why *why)
{
	ear->link = *link;
	if (!packet_open_segments(&ear->segments, link, ip, why))
		return false;
	if (packet_open(&ear->neighbours, link, ip->family, why))
		return true;
	packet_close(&ear->segments);
	return false;
}

bool
client_reset_listen(
    struct client_reset *reset, const struct facts *facts, struct why *why)
{
	bool all = true;

	reset->ip = facts->target.ip;
	for (unsigned i = 0; i < facts->nholders; i++) {
		const struct link *link = &facts->holders[i].link;

		/*
		 * Without hardware addresses, resets cannot be sent this way.
		 */
		if (!link->resolves)
			continue;
		if (open_ear(&reset->ears[reset->nears], link, &reset->ip, why))
			reset->nears++;
		else
			all = false;
	}
	return all;
}

void
client_reset_close(struct client_reset *reset)
{
	for (unsigned i = 0; i < reset->nears; i++) {
		packet_close(&reset->ears[i].segments);
		packet_close(&reset->ears[i].neighbours);
	}
	reset->nears = 0;
}

/* Returns true if it is certain that this host does not have the address. */
static bool
is_away(const struct ip *ip, struct moment end)
{
	struct target target = { .ip = *ip };
	struct facts facts;

	return observe_host(&target, end, &facts, NULL) && facts.nholders == 0;
}

/*
 * Returns true if this host still does not have the address. The kernel reports
 * a new address before it accepts packets for it, so the kernel has not
 * accepted any packet that arrived before this check.
 */
static bool
is_address_still_absent(
    struct nlmsg_socket *events, const struct ip *ip, struct moment end)
{
	struct pollfd pollfd = { .fd = events->fd, .events = POLLIN };

	if (poll(&pollfd, 1, 0) == 0)
		return true;
	nlmsg_drain(events);
	return is_away(ip, end);
}

static bool
is_claim(const struct ear *ear, const struct packet_frame *frame,
    const struct ip *ip)
{
	struct ndisc ndisc;
	struct arp arp;

	if (ip->family == AF_INET)
		return arp_parse(frame->bytes, frame->size, &arp) &&
		       arp_claims(&arp, &ear->link, ip);
	return frame->nmac == NDISC_MAC &&
	       ndisc_parse(frame->bytes, frame->size, &ndisc) &&
	       ndisc_claims(&ndisc, &ear->link, frame->from, ip);
}

/* Returns true if another machine uses the address. */
static bool
receive_claim(struct ear *ear, const struct ip *ip)
{
	struct packet_frame frame;

	while (packet_hear(&ear->neighbours, moment_now(), &frame))
		if (is_claim(ear, &frame, ip))
			return true;
	return false;
}

/* Answers one segment. Returns false when the process must stop. */
static bool
answer(struct ear *ear, struct nlmsg_socket *events, const struct ip *ip,
    struct moment end)
{
	uint8_t bytes[TCP_RESET_BYTES_MAX];
	struct packet_frame frame;
	size_t size;

	if (!packet_hear(&ear->segments, moment_now(), &frame))
		return true;
	size = tcp_reset_build(ip, frame.bytes, frame.size, bytes);
	if (size == 0 || frame.nmac != ear->link.nmac)
		return true;
	if (!is_address_still_absent(events, ip, end))
		return false;
	/* Sends it to the hardware address that the segment came from, either
	 * the client or a router. */
	(void)packet_send(
	    &ear->segments, frame.from, frame.nmac, bytes, size, NULL);
	return true;
}

/* Waits for any event. Returns false on timeout. */
static bool
wait_for_event(struct client_reset *reset, struct nlmsg_socket *events,
    struct moment until)
{
	struct pollfd fds[1 + 2 * HOLDERS_MAX];
	nfds_t nfds = 0;
	int64_t left = moment_left_ms(until, moment_now());

	fds[nfds++] = (struct pollfd){ .fd = events->fd, .events = POLLIN };
	for (unsigned i = 0; i < reset->nears; i++) {
		struct ear *ear = &reset->ears[i];

		fds[nfds++] =
		    (struct pollfd){ .fd = ear->segments.fd, .events = POLLIN };
		fds[nfds++] = (struct pollfd){ .fd = ear->neighbours.fd,
			.events = POLLIN };
	}
	return left > 0 && poll(fds, nfds, (int)left) > 0;
}

/* Returns false when the process must stop. */
static bool
answer_all(
    struct client_reset *reset, struct nlmsg_socket *events, struct moment end)
{
	const struct ip *ip = &reset->ip;

	if (!is_address_still_absent(events, ip, end))
		return false;
	for (unsigned i = 0; i < reset->nears; i++)
		if (receive_claim(&reset->ears[i], ip) ||
		    !answer(&reset->ears[i], events, ip, end))
			return false;
	return true;
}

/* Refuses clients until another host has the address, or until `end`.
 * Repeatedly makes clients with existing connections send a packet (nudge.h),
 * because packets may be lost. */
static void
serve(
    struct client_reset *reset, struct nlmsg_socket *events, struct moment end)
{
	struct moment next = moment_now();

	if (!is_away(&reset->ip, end))
		return;
	while (moment_left_ms(end, moment_now()) > 0) {
		if (moment_left_ms(next, moment_now()) == 0) {
			nudge_clients(&reset->ip, end);
			next = moment_after(moment_now(), NUDGE_MS);
		}
		if (wait_for_event(reset, events, moment_earlier(next, end)) &&
		    !answer_all(reset, events, end))
			return;
	}
}

static void
run_child(struct client_reset *reset, int turn_fd)
{
	struct moment now = moment_now(), end = moment_after(now, LIFE_MS);
	struct nlmsg_socket events;

	if (!address_process_stand(turn_fd, moment_after(now, STAND_MS)) ||
	    !netlink_open_events(&events, end, NULL))
		return;
	serve(reset, &events, end);
	nlmsg_close(&events);
}

bool
client_reset_begin(
    const struct client_reset *reset, int turn_fd, struct why *why)
{
	struct client_reset own = *reset;
	int *keep[CHILD_KEEP_MAX] = { &turn_fd };
	unsigned nkeep = 1;
	pid_t pid;

	if (turn_fd < 0) {
		why_set(
		    why, "without a lock file, a later start could not end it");
		return false;
	}
	for (unsigned i = 0; i < own.nears; i++) {
		keep[nkeep++] = &own.ears[i].segments.fd;
		keep[nkeep++] = &own.ears[i].neighbours.fd;
	}
	pid = child_start("vip-farewell", LIFE_S, keep, nkeep, why);
	if (pid != 0)
		return pid > 0;
	run_child(&own, turn_fd);
	_exit(0);
}

bool
client_reset_end(const struct ip *ip, struct moment until)
{
	int turn_fd;
	bool ended = address_lock_begin(ip, until, &turn_fd) ==
			 ADDRESS_LOCK_IMPOSSIBLE ||
		     address_process_relieve(turn_fd, until);

	address_lock_end(turn_fd);
	return ended;
}
