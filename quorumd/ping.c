/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/ping.h"

#include <errno.h>
#include <linux/icmp.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <unistd.h>

#include "lib/why.h"

/* ICMP and ICMPv6 have the same layout. */
struct ping_message {
	uint8_t type, code;
	uint16_t checksum, id, number;
	uint64_t mark;
};

static bool
filter_replies(int fd, int family)
{
	struct icmp_filter filter = { ~(UINT32_C(1) << ICMP_ECHOREPLY) };
	struct icmp6_filter filter6;

	if (family == AF_INET)
		return setsockopt(fd, SOL_RAW, ICMP_FILTER, &filter,
			   sizeof(filter)) == 0;
	ICMP6_FILTER_SETBLOCKALL(&filter6);
	ICMP6_FILTER_SETPASS(ICMP6_ECHO_REPLY, &filter6);
	return setsockopt(fd, IPPROTO_ICMPV6, ICMP6_FILTER, &filter6,
		   sizeof(filter6)) == 0;
}

static int
open_family(int family, const char *interface)
{
	int fd = socket(family, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK,
	    family == AF_INET ? IPPROTO_ICMP : IPPROTO_ICMPV6);

	if (fd < 0)
		return -1;
	if (filter_replies(fd, family) &&
	    (interface[0] == '\0' ||
		setsockopt(fd, SOL_SOCKET, SO_BINDTODEVICE, interface,
		    (socklen_t)strlen(interface)) == 0))
		return fd;
	close(fd);
	return -1;
}

bool
ping_open(struct echo *echo, const char *interface, struct why *why)
{
	*echo = (struct echo){ .fd4 = -1, .fd6 = -1 };
	if (getrandom(&echo->mark, sizeof(echo->mark), 0) !=
		(ssize_t)sizeof(echo->mark) ||
	    getrandom(&echo->id, sizeof(echo->id), 0) !=
		(ssize_t)sizeof(echo->id))
		return why_fail(why, "no random numbers: %s", strerror(errno));
	echo->fd4 = open_family(AF_INET, interface);
	echo->fd6 = open_family(AF_INET6, interface);
	if (echo->fd4 >= 0 || echo->fd6 >= 0)
		return true;
	return why_fail(why, "nothing can be pinged%s%s: %s",
	    interface[0] != '\0' ? " by " : "", interface, strerror(errno));
}

void
ping_close(struct echo *echo)
{
	if (echo->fd4 >= 0)
		close(echo->fd4);
	if (echo->fd6 >= 0)
		close(echo->fd6);
	echo->fd4 = echo->fd6 = -1;
}

void
ping_send(struct echo *echo, const struct ip *to, uint16_t number)
{
	int fd = to->family == AF_INET ? echo->fd4 : echo->fd6;
	struct sockaddr_storage target;
	socklen_t length = link_address_to(to, 0, &target);
	struct ping_message packet;

	memset(&packet, 0, sizeof(packet));
	packet.type = to->family == AF_INET ? ICMP_ECHO : ICMP6_ECHO_REQUEST;
	packet.id = htons(echo->id);
	packet.number = htons(number);
	packet.mark = echo->mark;
	/* The kernel computes the checksum of ICMPv6. */
	if (to->family == AF_INET)
		packet.checksum = htons(ip_checksum_end(ip_checksum_add(
		    0, (const uint8_t *)&packet, sizeof(packet))));
	if (fd >= 0)
		(void)sendto(fd, &packet, sizeof(packet),
		    MSG_DONTWAIT | MSG_NOSIGNAL, (struct sockaddr *)&target,
		    length);
}

/* Returns the length of the IP header before the message. Only raw IPv4 sockets
 * return that header. */
static size_t
skip_header(int family, const uint8_t *bytes)
{
	return family == AF_INET ? (size_t)(bytes[0] & 15) * 4 : 0;
}

static bool
is_ours(const struct echo *echo, int family, const struct ping_message *packet)
{
	uint8_t reply = family == AF_INET ? ICMP_ECHOREPLY : ICMP6_ECHO_REPLY;

	return packet->type == reply && packet->id == htons(echo->id) &&
	       packet->mark == echo->mark;
}

enum packet_origin
ping_receive(
    struct echo *echo, int fd, struct ip *ret_from, uint16_t *ret_number)
{
	struct sockaddr_storage from = { 0 };
	socklen_t length = sizeof(from);
	uint8_t bytes[256];
	struct ping_message reply;
	size_t skipped;
	ssize_t n = recvfrom(fd, bytes, sizeof(bytes), MSG_DONTWAIT,
	    (struct sockaddr *)&from, &length);

	if (n < 0)
		return PACKET_NONE;
	skipped = n > 0 ? skip_header(from.ss_family, bytes) : 0;
	if ((size_t)n < skipped + sizeof(reply))
		return PACKET_FOREIGN;
	memcpy(&reply, bytes + skipped, sizeof(reply));
	if (!is_ours(echo, from.ss_family, &reply))
		return PACKET_FOREIGN;
	*ret_number = ntohs(reply.number);
	*ret_from = link_address_of(&from);
	return PACKET_OURS;
}

#define QUICK_MS 50

int64_t
ping_gateway_due(const struct gateway *gateway,
    const struct gateway_rules *rules, struct moment now)
{
	bool is_rising =
	    !gateway->answers && gateway->run > 0 && !gateway->is_open;
	int64_t interval = is_rising && QUICK_MS < rules->interval_ms
			       ? QUICK_MS
			       : rules->interval_ms;

	return gateway->is_asked
		   ? moment_left_ms(moment_after(gateway->asked, interval), now)
		   : 0;
}

/* Counts the results in a row that contradict the present state, and changes
 * the state after enough of them. */
static void
count(struct gateway *gateway, bool answered, unsigned tries)
{
	gateway->last = answered ? gateway->asked : MOMENT_UNSET;
	if (!answered || !moment_is_set(gateway->first))
		gateway->first = gateway->last;
	if (answered == gateway->answers) {
		gateway->run = 0;
		return;
	}
	if (++gateway->run < tries)
		return;
	gateway->answers = answered;
	gateway->run = 0;
}

uint16_t
ping_gateway_next(struct gateway *gateway, const struct gateway_rules *rules,
    struct moment now)
{
	if (gateway->is_open)
		count(gateway, false,
		    gateway->answers ? rules->tries_down : rules->tries_up);
	gateway->is_open = true;
	gateway->is_asked = true;
	gateway->asked = now;
	return ++gateway->ping;
}

void
ping_gateway_on_reply(
    struct gateway *gateway, const struct gateway_rules *rules, uint16_t ping)
{
	if (!gateway->is_open || ping != gateway->ping)
		return;
	gateway->is_open = false;
	count(gateway, true,
	    gateway->answers ? rules->tries_down : rules->tries_up);
}

void
ping_gateway_forget(struct gateway *gateway)
{
	gateway->answers = false;
	gateway->run = 0;
	gateway->is_open = false;
	gateway->is_asked = false;
	gateway->first = gateway->last = MOMENT_UNSET;
}

unsigned
ping_gateways_needed(unsigned n, unsigned wanted)
{
	unsigned least = n / 2 + 1;

	return wanted > least ? wanted : least;
}
