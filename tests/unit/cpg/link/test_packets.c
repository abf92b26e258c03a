/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/peer_socket.h"

#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cpg/link/link_watch.h"
#include "qdevice/ping.h"
#include "tests/unit/check.h"

#define SENT 200

/* A socket to read, with that many packets that mean nothing. */
static int
flood(int ret_ends[2])
{
	static const char packet[64];

	if (socketpair(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK, 0, ret_ends) != 0)
		return 0;
	for (int i = 0; i < SENT; i++)
		if (send(ret_ends[1], packet, sizeof(packet), 0) < 0)
			return i;
	return SENT;
}

static int
drain(const int ends[2])
{
	char packet[64];
	int left = 0;

	while (recv(ends[0], packet, sizeof(packet), MSG_DONTWAIT) > 0)
		left++;
	close(ends[0]);
	close(ends[1]);
	return left;
}

static void
the_watch_of_links_reads_a_bounded_number_at_once(void)
{
	static struct link_watch watch = { .is_open = true,
		.socket = { .n = 1 } };
	int ends[2], sent = flood(ends);

	CHECK_GT(sent, PACKETS_AT_ONCE);
	watch.socket.links[0].fd = ends[0];
	link_watch_receive(&watch, moment_now());
	CHECK_EQ(drain(ends), sent - PACKETS_AT_ONCE);
}

static void
a_foreign_echo_is_read_alone(void)
{
	struct echo echo = { .fd4 = -1, .fd6 = -1 };
	struct address from;
	uint16_t number;
	int ends[2], sent = flood(ends);

	CHECK_EQ(ping_receive(&echo, ends[0], &from, &number), PACKET_FOREIGN);
	CHECK_EQ(drain(ends), sent - 1);
}

CHECK_CASES(the_watch_of_links_reads_a_bounded_number_at_once,
    a_foreign_echo_is_read_alone)
