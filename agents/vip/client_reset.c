/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/client_reset.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "agents/vip/background.h"
#include "agents/vip/netlink.h"
#include "agents/vip/observe.h"
#include "lib/arp_ndisc.h"
#include "lib/array.h"
#include "lib/file.h"
#include "lib/sock_diag.h"
#include "protocol/tcp_list.h"

#define HOPS 64

/* tcp has the ports, the sequence numbers and the flags. */
static size_t
build_segment(const struct ip *from, const struct ip *to, struct tcphdr tcp,
    uint8_t *ret_bytes)
{
	const struct ip_packet packet = { *from, *to, IPPROTO_TCP, HOPS,
		.payload = &tcp, .length = sizeof(tcp) };

	tcp.doff = sizeof(tcp) / 4;
	return ip_build_packet(
	    &packet, offsetof(struct tcphdr, check), ret_bytes);
}

/*
 * The TCP checksum is not verified. Packets from a virtual machine on the same
 * host do not have it yet, and the data may be truncated. IPv6 packets with
 * extension headers before TCP are ignored; they are not used in practice.
 */
size_t
client_reset_build(const struct ip *departed, const uint8_t *bytes, size_t size,
    uint8_t ret_bytes[TCP_RESET_BYTES_MAX])
{
	struct tcphdr tcp, reset;
	struct ip_packet packet;
	size_t head;

	if (!ip_parse_packet(bytes, size, &packet) ||
	    packet.protocol != IPPROTO_TCP || packet.nreceived < sizeof(tcp) ||
	    !ip_equal(&packet.to, departed) || !ip_is_usable(&packet.from) ||
	    ip_equal(&packet.from, departed))
		return 0;
	memcpy(&tcp, packet.payload, sizeof(tcp));
	head = (size_t)tcp.doff * 4;
	/* Never answer a reset with a reset, or two hosts would exchange them
	 * without end. */
	if (head < sizeof(tcp) || head > packet.length || tcp.rst)
		return 0;
	reset = (struct tcphdr){ .source = tcp.dest,
		.dest = tcp.source,
		.rst = 1,
		.ack = !tcp.ack };
	if (tcp.ack)
		reset.seq = tcp.ack_seq;
	else /* SYN and FIN count like a byte of data */
		reset.ack_seq =
		    htonl(ntohl(tcp.seq) + (uint32_t)(packet.length - head) +
			  tcp.syn + tcp.fin);
	return build_segment(departed, &packet.from, reset, ret_bytes);
}

size_t
client_reset_provoke(const struct tcp_connection *connection,
    enum provocation kind, uint8_t ret_bytes[TCP_RESET_BYTES_MAX])
{
	const struct tcphdr tcp = { .source = htons(connection->own_port),
		.dest = htons(connection->client_port),
		.ack = 1,
		.syn = kind == PROVOKE_BY_SYN,
		.fin = kind == PROVOKE_BY_FIN };

	return build_segment(
	    &connection->own, &connection->client, tcp, ret_bytes);
}

/*
 * The socket's send buffer is large, because packets for clients that are off
 * wait 3 s for ARP, and must not fill it meanwhile.
 */
#define NUDGE_BUFFER_BYTES (32 << 20)

/*
 * Converts ip to a socket address. The port stays 0, because raw IPv6 sockets
 * interpret it as the protocol. `link` is the interface for link-local
 * addresses.
 */
static socklen_t
write_address(
    const struct link *link, const struct ip *ip, struct sockaddr_storage *to)
{
	socklen_t length = ip_to_socket(ip, 0, to);

	if (ip->family == AF_INET6)
		((struct sockaddr_in6 *)to)->sin6_scope_id =
		    (uint32_t)link->index;
	return length;
}

/*
 * Returns a raw socket for nudge_client(), or -1 with errno. The packets
 * include their IP header, so this host can send them even if it does not have
 * the address ip. If it has, bind() selects the routing rules for that source.
 */
static int
open_nudges(const struct link *link, const struct ip *ip)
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

struct nudges {
	int fd;
	const struct link *link;
	enum provocation kind;
};

/* Sends the client a packet that makes it reply, using this host's routing
 * table. The context is a struct nudges. */
static void
nudge_client(const struct tcp_connection *connection, void *context)
{
	const struct nudges *nudges = context;
	uint8_t bytes[TCP_RESET_BYTES_MAX];
	size_t size = client_reset_provoke(connection, nudges->kind, bytes);
	struct sockaddr_storage to;
	socklen_t nto = write_address(nudges->link, &connection->client, &to);

	(void)sendto(
	    nudges->fd, bytes, size, MSG_DONTWAIT, (struct sockaddr *)&to, nto);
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
	SCOPED_FD fd = open_nudges(link, &reset->ip);

	if (fd >= 0)
		(void)sock_diag_list(&reset->ip, deadline, nudge_client,
		    &(struct nudges){ fd, link, PROVOKE_BY_SYN });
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
	EACH_OF (holder, facts->holders, facts->nholders) {
		struct reset_listener *listener =
		    &reset->listeners[reset->nlisteners];
		const struct link *link = &holder->link;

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
		file_close(&listener->segments.fd);
		all = false;
	}
	return all;
}

void
client_reset_close(struct client_reset *reset)
{
	EACH_OF (listener, reset->listeners, reset->nlisteners) {
		file_close(&listener->segments.fd);
		file_close(&listener->neighbours.fd);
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
	EACH_OF (listener, reset->listeners, reset->nlisteners) {
		fds[nfds++] =
		    (struct pollfd){ listener->segments.fd, POLLIN, 0 };
		fds[nfds++] =
		    (struct pollfd){ listener->neighbours.fd, POLLIN, 0 };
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
	EACH_OF (listener, reset->listeners, reset->nlisteners)
		if (receive_claim(listener, ip) ||
		    !answer_segment(listener, events, ip, end))
			return false;
	return true;
}

/* Refuses clients until another host has the address, or for LIFETIME_MS.
 * Repeatedly makes clients with existing connections send a packet,
 * because packets may be lost. */
static void
refuse_clients(struct client_reset *reset, int lock_fd)
{
	struct moment next = moment_now(),
		      end = moment_after(next, LIFETIME_MS);
	SCOPED_FD events = -1;

	if (!background_register(lock_fd, moment_after(next, REGISTER_MS)) ||
	    (events = netlink_open_events()) < 0 || !is_away(&reset->ip, end))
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
	EACH_OF (listener, own.listeners, own.nlisteners) {
		keep[nkeep++] = &listener->segments.fd;
		keep[nkeep++] = &listener->neighbours.fd;
	}
	side = background_start("vip-farewell", LIFETIME_S, keep, nkeep, why);
	if (side != 0)
		return side > 0;
	refuse_clients(&own, lock_fd);
	_exit(0);
}

/* The connections to a former holder. */

/*
 * The time between the first two rounds of packets that prompt old clients;
 * Linux replies to an unexpected SYN at most every 500 ms. Each later round
 * begins at twice the time of the one before.
 */
#define SECOND_ROUND_MS 600
/*
 * The packets that make old clients reply are repeated for at least this long.
 */
#define LAST_ROUND_MS (4 * SECOND_ROUND_MS)
#define SPARE_MS      5000

struct old_connections {
	struct tcp_list list;
	/* The client has connected to this host from the same port. */
	bool is_renewed[TCP_LIST_MAX];
};

static void
mark_renewed(const struct tcp_connection *connection, void *context)
{
	struct old_connections *old = context;
	int i = tcp_list_find(&old->list, connection);

	if (i >= 0)
		old->is_renewed[i] = true;
}

/*
 * Provokes a packet from each old connection. Skips clients that have
 * reconnected from the same port: TCP would ignore the packet, but a firewall
 * on the way might not.
 */
static void
nudge_all(struct old_connections *old, struct nudges nudges, struct moment end)
{
	struct tcp_connection connection;

	(void)sock_diag_list(&old->list.address, end, mark_renewed, old);
	for (unsigned i = 0; i < old->list.n; i++) {
		tcp_list_at(&old->list, i, &connection);
		if (!old->is_renewed[i])
			nudge_client(&connection, &nudges);
	}
}

static void
run_rounds(
    int fd, const struct link *link, const struct ip *ip, unsigned last_ms)
{
	static struct old_connections old;
	struct moment begun = moment_now();
	struct moment end = moment_after(begun, last_ms + SPARE_MS);

	tcp_list_load(ip, &old.list);
	for (unsigned ms = 0; ms <= last_ms && old.list.n > 0;
	     ms = ms == 0 ? SECOND_ROUND_MS : 2 * ms) {
		if (!observe_stays_until(link, ip, moment_after(begun, ms)))
			return;
		nudge_all(
		    &old, (struct nudges){ fd, link, PROVOKE_BY_SYN }, end);
		nudge_all(
		    &old, (struct nudges){ fd, link, PROVOKE_BY_FIN }, end);
	}
}

bool
client_reset_former(const struct link *link, const struct ip *ip,
    unsigned announce_ms, struct why *why)
{
	unsigned last_ms = LAST_ROUND_MS;
	SCOPED_FD fd = -1;
	int side;

	if (!tcp_list_is_saved(ip))
		return true;
	fd = open_nudges(link, ip);
	if (fd < 0)
		return why_fail(why, "no raw socket: %s", strerror(errno));
	while (last_ms <= announce_ms)
		last_ms *= 2;
	side = background_start("vip-reset", (last_ms + SPARE_MS) / 1000,
	    (int *const[]){ &fd }, 1, why);
	if (side == 0) {
		run_rounds(fd, link, ip, last_ms);
		_exit(0);
	}
	return side > 0;
}
