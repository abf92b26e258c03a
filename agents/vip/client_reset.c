/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/client_reset.h"

#include <netinet/in.h>
#include <poll.h>
#include <stdbool.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "agents/vip/background.h"
#include "agents/vip/netlink.h"
#include "agents/vip/observe.h"
#include "lib/arp_ndisc.h"
#include "lib/ip.h"
#include "lib/moment.h"
#include "lib/nlmsg.h"
#include "lib/sock_diag.h"
#include "lib/why.h"

enum { IP4_HEAD = 20, IP6_HEAD = 40, TCP_HEAD = 20 };
enum { FIN = 0x01, SYN = 0x02, RST = 0x04, ACK = 0x10 };

#define HOPS          64
#define DONT_FRAGMENT 0x4000
/*
 * A packet is a fragment if any of these bits is set in its IPv4 fragment
 * field.
 */
#define FRAGMENT 0x3fff

struct segment {
	struct ip from, to;
	const uint8_t *tcp;
	size_t length; /* original length: header and data */
};

static uint32_t
get_be(const uint8_t *at, unsigned size)
{
	uint32_t value = 0;

	for (unsigned i = 0; i < size; i++)
		value = value << 8 | at[i];
	return value;
}

static void
put_be(uint8_t *at, unsigned size, uint32_t value)
{
	for (unsigned i = size; i-- > 0; value >>= 8)
		at[i] = (uint8_t)value;
}

static bool
parse4(const uint8_t *bytes, size_t size, struct segment *segment)
{
	size_t head, whole;

	if (size < IP4_HEAD || bytes[0] >> 4 != 4)
		return false;
	head = (size_t)(bytes[0] & 0x0f) * 4;
	whole = get_be(bytes + 2, 2);
	if (head < IP4_HEAD || head > size || head > whole ||
	    ip_checksum_end(ip_checksum_add(0, bytes, head)) != 0 ||
	    get_be(bytes + 6, 2) & FRAGMENT || bytes[9] != IPPROTO_TCP)
		return false;
	ip_from_bytes(AF_INET, bytes + 12, 4, &segment->from);
	ip_from_bytes(AF_INET, bytes + 16, 4, &segment->to);
	segment->tcp = bytes + head;
	segment->length = whole - head;
	return true;
}

/* Parses an IPv6 packet. Ignores packets with extension headers before TCP,
 * which are not used in practice. */
static bool
parse6(const uint8_t *bytes, size_t size, struct segment *segment)
{
	if (size < IP6_HEAD || bytes[0] >> 4 != 6 || bytes[6] != IPPROTO_TCP)
		return false;
	ip_from_bytes(AF_INET6, bytes + 8, 16, &segment->from);
	ip_from_bytes(AF_INET6, bytes + 24, 16, &segment->to);
	segment->tcp = bytes + IP6_HEAD;
	segment->length = get_be(bytes + 4, 2);
	return true;
}

/* The TCP checksum is not verified. Packets from a virtual machine on the same
 * host do not have it yet, and the data may be truncated. */
static bool
parse_segment(const struct ip *departed, const uint8_t *bytes, size_t size,
    struct segment *segment)
{
	size_t head;

	if (departed->family == AF_INET ? !parse4(bytes, size, segment)
					: !parse6(bytes, size, segment))
		return false;
	if (!ip_equal(&segment->to, departed) ||
	    !ip_is_usable(&segment->from) ||
	    ip_equal(&segment->from, departed) ||
	    bytes + size - segment->tcp < TCP_HEAD)
		return false;
	head = (size_t)(segment->tcp[12] >> 4) * 4;
	return head >= TCP_HEAD && head <= segment->length;
}

/* Length in the sequence space: data, SYN and FIN. */
static uint32_t
sequence_length(const struct segment *segment)
{
	size_t head = (size_t)(segment->tcp[12] >> 4) * 4;
	uint8_t flags = segment->tcp[13];

	return (uint32_t)(segment->length - head) + !!(flags & SYN) +
	       !!(flags & FIN);
}

/*
 * Completes a TCP header that already has its ports, sequence numbers and
 * flags.
 */
static void
finish_tcp(const struct segment *segment, uint8_t *tcp)
{
	size_t nip = ip_size(&segment->to);
	uint32_t sum = IPPROTO_TCP + TCP_HEAD;

	tcp[12] = TCP_HEAD / 4 << 4;
	sum = ip_checksum_add(sum, segment->to.bytes, nip);
	sum = ip_checksum_add(sum, segment->from.bytes, nip);
	put_be(
	    tcp + 16, 2, ip_checksum_end(ip_checksum_add(sum, tcp, TCP_HEAD)));
}

static void
build_tcp(const struct segment *segment, uint8_t *tcp)
{
	memset(tcp, 0, TCP_HEAD);
	memcpy(tcp, segment->tcp + 2, 2);
	memcpy(tcp + 2, segment->tcp, 2);
	if (segment->tcp[13] & ACK) {
		memcpy(tcp + 4, segment->tcp + 8, 4);
		tcp[13] = RST;
	} else {
		put_be(tcp + 8, 4,
		    get_be(segment->tcp + 4, 4) + sequence_length(segment));
		tcp[13] = RST | ACK;
	}
	finish_tcp(segment, tcp);
}

static size_t
build_ip(const struct segment *segment, uint8_t *bytes)
{
	if (segment->to.family == AF_INET6) {
		memset(bytes, 0, IP6_HEAD);
		bytes[0] = 6 << 4;
		put_be(bytes + 4, 2, TCP_HEAD);
		bytes[6] = IPPROTO_TCP;
		bytes[7] = HOPS;
		memcpy(bytes + 8, segment->to.bytes, 16);
		memcpy(bytes + 24, segment->from.bytes, 16);
		return IP6_HEAD;
	}
	memset(bytes, 0, IP4_HEAD);
	bytes[0] = 4 << 4 | IP4_HEAD / 4;
	put_be(bytes + 2, 2, IP4_HEAD + TCP_HEAD);
	put_be(bytes + 6, 2, DONT_FRAGMENT);
	bytes[8] = HOPS;
	bytes[9] = IPPROTO_TCP;
	memcpy(bytes + 12, segment->to.bytes, 4);
	memcpy(bytes + 16, segment->from.bytes, 4);
	put_be(bytes + 10, 2,
	    ip_checksum_end(ip_checksum_add(0, bytes, IP4_HEAD)));
	return IP4_HEAD;
}

size_t
client_reset_build(const struct ip *departed, const uint8_t *bytes, size_t size,
    uint8_t ret_bytes[TCP_RESET_BYTES_MAX])
{
	struct segment segment = { 0 };
	size_t head;

	/*
	 * Never answer a reset with a reset, or two hosts would exchange them
	 * without end.
	 */
	if (!parse_segment(departed, bytes, size, &segment) ||
	    segment.tcp[13] & RST)
		return 0;
	head = build_ip(&segment, ret_bytes);
	build_tcp(&segment, ret_bytes + head);
	return head + TCP_HEAD;
}

size_t
client_reset_provoke(const struct tcp_connection *connection,
    enum provocation kind, uint8_t ret_bytes[TCP_RESET_BYTES_MAX])
{
	struct segment segment = { .from = connection->client,
		.to = connection->own };
	size_t head = build_ip(&segment, ret_bytes);
	uint8_t *tcp = ret_bytes + head;

	memset(tcp, 0, TCP_HEAD);
	put_be(tcp, 2, connection->own_port);
	put_be(tcp + 2, 2, connection->client_port);
	tcp[13] = kind == PROVOKE_BY_SYN ? SYN | ACK : FIN | ACK;
	finish_tcp(&segment, tcp);
	return head + TCP_HEAD;
}

/*
 * The socket's send buffer is large, because packets for clients that are off
 * wait 3 s for ARP, and must not fill it meanwhile.
 */
#define NUDGE_BUFFER_BYTES (32 << 20)

/*
 * Converts ip to a socket address. The port stays 0, because raw IPv6 sockets
 * interpret it as the protocol.
 */
static socklen_t
write_address(
    const struct link *link, const struct ip *ip, struct sockaddr_storage *to)
{
	struct sockaddr_in6 six = { .sin6_family = AF_INET6,
		.sin6_scope_id = (uint32_t)link->index };
	struct sockaddr_in four = { .sin_family = AF_INET };

	memset(to, 0, sizeof(*to));
	if (ip->family == AF_INET) {
		memcpy(&four.sin_addr, ip->bytes, 4);
		memcpy(to, &four, sizeof(four));
		return sizeof(four);
	}
	memcpy(&six.sin6_addr, ip->bytes, 16);
	memcpy(to, &six, sizeof(six));
	return sizeof(six);
}

/*
 * The packets include their IP header, so this host can send them even if it
 * does not have the address ip. If it has, bind() selects the routing rules for
 * that source.
 */
int
client_reset_open_nudges(const struct link *link, const struct ip *ip)
{
	int fd = socket(ip->family, SOCK_RAW | SOCK_CLOEXEC, IPPROTO_RAW);
	int bytes = NUDGE_BUFFER_BYTES;
	struct sockaddr_storage own;
	socklen_t nown = write_address(link, ip, &own);

	if (fd < 0)
		return -1;
	(void)setsockopt(fd, SOL_SOCKET, SO_SNDBUFFORCE, &bytes, sizeof(bytes));
	(void)bind(fd, (struct sockaddr *)&own, nown);
	return fd;
}

void
client_reset_nudge(int fd, const struct link *link,
    const struct tcp_connection *connection, enum provocation kind)
{
	uint8_t bytes[TCP_RESET_BYTES_MAX];
	size_t size = client_reset_provoke(connection, kind, bytes);
	struct sockaddr_storage to;
	socklen_t nto = write_address(link, &connection->client, &to);

	(void)sendto(
	    fd, bytes, size, MSG_DONTWAIT, (struct sockaddr *)&to, nto);
}

struct nudges {
	int fd;
	const struct link *link;
};

static void
nudge_client(const struct tcp_connection *connection, void *context)
{
	const struct nudges *nudges = context;

	client_reset_nudge(
	    nudges->fd, nudges->link, connection, PROVOKE_BY_SYN);
}

/*
 * Makes clients send a packet if their connections still exist after the
 * address was removed.
 *
 * Some kernels cannot reset connections (RHEL 8.0 to 8.7 and 9.0 to 9.2). A
 * client that waits for an answer would then wait until its keepalive. The
 * packet that it sends is answered with a reset, either by this host or by the
 * next holder.
 */
static void
nudge_clients(const struct client_reset *reset, struct moment deadline)
{
	const struct link *link = &reset->listeners[0].link;
	struct nudges nudges = { client_reset_open_nudges(link, &reset->ip),
		link };

	if (nudges.fd < 0)
		return;
	(void)sock_diag_list(&reset->ip, deadline, nudge_client, &nudges);
	close(nudges.fd);
}

enum {
	LIFETIME_MS = 3000,
	LIFETIME_S = 4, /* SIGALRM ends a child that hangs */
	/*
	 * Time allowed for killing the address's previous background process.
	 */
	REGISTER_MS = 200,
	/*
	 * Time between two packets that make a client reply; clients reply to
	 * such packets within half a second.
	 */
	NUDGE_MS = 700,
};

bool
client_reset_listen(
    struct client_reset *reset, const struct vip_facts *facts, struct why *why)
{
	bool all = true;

	reset->ip = facts->target.ip;
	for (unsigned i = 0; i < facts->nholders; i++) {
		struct reset_listener *listener =
		    &reset->listeners[reset->nlisteners];
		const struct link *link = &facts->holders[i].link;

		/*
		 * Skip an interface without hardware addresses: a reset is sent
		 * to the hardware address that the segment came from.
		 */
		if (!link->resolves)
			continue;
		listener->link = *link;
		if (packet_open_segments(
			&listener->segments, link, &reset->ip, why) &&
		    packet_open(
			&listener->neighbours, link, reset->ip.family, why)) {
			reset->nlisteners++;
			continue;
		}
		packet_close(&listener->segments);
		all = false;
	}
	return all;
}

void
client_reset_close(struct client_reset *reset)
{
	for (unsigned i = 0; i < reset->nlisteners; i++) {
		packet_close(&reset->listeners[i].segments);
		packet_close(&reset->listeners[i].neighbours);
	}
	reset->nlisteners = 0;
}

/* Returns true if it is certain that this host does not have the address. */
static bool
is_away(const struct ip *ip, struct moment end)
{
	struct target target = { .ip = *ip };
	struct vip_facts facts;

	return observe_host(&target, end, &facts, NULL) && facts.nholders == 0;
}

/*
 * Returns true if this host still does not have the address. The kernel reports
 * a new address before it accepts packets for it. So a packet that arrived
 * before this check belongs to no new connection, and may be answered with a
 * reset.
 */
static bool
is_address_still_absent(int events, const struct ip *ip, struct moment end)
{
	struct pollfd pollfd = { .fd = events, .events = POLLIN };

	if (poll(&pollfd, 1, 0) == 0)
		return true;
	nlmsg_drain(events);
	return is_away(ip, end);
}

/*
 * Reads the waiting ARP or neighbour discovery packets. Returns true if one
 * shows that another machine uses the address.
 */
static bool
receive_claim(struct reset_listener *listener, const struct ip *ip)
{
	struct packet_frame frame;

	while (packet_receive(&listener->neighbours, moment_now(), &frame))
		if (arp_ndisc_read_claim(&frame, &listener->link, ip).is_used)
			return true;
	return false;
}

/*
 * Answers one TCP segment with a reset. Returns false when this background
 * process must stop.
 */
static bool
answer_segment(struct reset_listener *listener, int events, const struct ip *ip,
    struct moment end)
{
	uint8_t bytes[TCP_RESET_BYTES_MAX];
	struct packet_frame frame;
	size_t size;

	if (!packet_receive(&listener->segments, moment_now(), &frame))
		return true;
	size = client_reset_build(ip, frame.bytes, frame.size, bytes);
	if (size == 0 || frame.nmac != listener->link.nmac)
		return true;
	if (!is_address_still_absent(events, ip, end))
		return false;
	/*
	 * Send the reset to the hardware address that the segment came from,
	 * either the client's or a router's.
	 */
	(void)packet_send(
	    &listener->segments, frame.from, frame.nmac, bytes, size, NULL);
	return true;
}

/* Waits for any event. Returns false on timeout. */
static bool
wait_for_event(struct client_reset *reset, int events, struct moment until)
{
	struct pollfd fds[1 + 2 * HOLDERS_MAX];
	nfds_t nfds = 0;
	int64_t left = moment_left_ms(until, moment_now());

	fds[nfds++] = (struct pollfd){ .fd = events, .events = POLLIN };
	for (unsigned i = 0; i < reset->nlisteners; i++) {
		struct reset_listener *listener = &reset->listeners[i];

		fds[nfds++] = (struct pollfd){ .fd = listener->segments.fd,
			.events = POLLIN };
		fds[nfds++] = (struct pollfd){ .fd = listener->neighbours.fd,
			.events = POLLIN };
	}
	return left > 0 && poll(fds, nfds, (int)left) > 0;
}

/*
 * Handles the packets that have arrived on each interface. Returns false if
 * this or another host has the address again, so that the process must stop.
 */
static bool
answer_all(struct client_reset *reset, int events, struct moment end)
{
	const struct ip *ip = &reset->ip;

	if (!is_address_still_absent(events, ip, end))
		return false;
	for (unsigned i = 0; i < reset->nlisteners; i++)
		if (receive_claim(&reset->listeners[i], ip) ||
		    !answer_segment(&reset->listeners[i], events, ip, end))
			return false;
	return true;
}

/* Refuses clients until another host has the address, or until `end`.
 * Repeatedly makes clients with existing connections send a packet,
 * because packets may be lost. */
static void
refuse_clients(struct client_reset *reset, int events, struct moment end)
{
	struct moment next = moment_now();

	if (!is_away(&reset->ip, end))
		return;
	while (moment_left_ms(end, moment_now()) > 0) {
		if (moment_left_ms(next, moment_now()) == 0) {
			nudge_clients(reset, end);
			next = moment_after(moment_now(), NUDGE_MS);
		}
		if (wait_for_event(reset, events, moment_earlier(next, end)) &&
		    !answer_all(reset, events, end))
			return;
	}
}

static void
run_child(struct client_reset *reset, int lock_fd)
{
	struct moment now = moment_now(), end = moment_after(now, LIFETIME_MS);
	int events;

	if (!background_register(lock_fd, moment_after(now, REGISTER_MS)) ||
	    (events = netlink_open_events()) < 0)
		return;
	refuse_clients(reset, events, end);
	close(events);
}

bool
client_reset_begin(
    const struct client_reset *reset, int lock_fd, struct why *why)
{
	struct client_reset own = *reset;
	int *keep[1 + 2 * HOLDERS_MAX] = { &lock_fd };
	unsigned nkeep = 1;
	int side;

	if (lock_fd < 0)
		return why_fail(
		    why, "without a lock file, a later start could not end it");
	for (unsigned i = 0; i < own.nlisteners; i++) {
		keep[nkeep++] = &own.listeners[i].segments.fd;
		keep[nkeep++] = &own.listeners[i].neighbours.fd;
	}
	side = background_start("vip-farewell", LIFETIME_S, keep, nkeep, why);
	if (side != 0)
		return side > 0;
	run_child(&own, lock_fd);
	_exit(0);
}

bool
client_reset_end(const struct ip *ip, struct moment until)
{
	int lock_fd;
	bool ended = background_lock_address(ip, until, &lock_fd) ==
			 ADDRESS_LOCK_IMPOSSIBLE ||
		     background_kill(lock_fd, until);

	background_unlock_address(lock_fd);
	return ended;
}
