/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/link_watch.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "protocol/messages.h"
#include "tests/unit/check.h"

#define GOES_ON 42

static struct link_watch watch;

/* Node 3, which was added to nodes 1 and 2. */
static void
begin(int fd)
{
	struct moment now = moment_now();

	watch = (struct link_watch){
		.is_open = true,
		.key = { 7 },
		.socket = { .n = 1, .links = { { .fd = fd } } },
		.privileged = { .fd = -1 },
		.corosync = { .is_there = true,
		    .read = now,
		    .config = { .self = 3,
			.nnodes = 3,
			.nodes = { { .id = 1 }, { .id = 2 }, { .id = 3 } } } }
	};
	/* A message over a unix socket comes from the empty second address. */
	for (unsigned i = 0; i < 3; i++) {
		struct config_node *node = &watch.corosync.config.nodes[i];

		node->naddresses = 2;
		CHECK(ip_parse("127.0.0.1", node->addresses));
	}
	heartbeats_begin(&watch.heartbeats, 3, 2, 99, now);
	watch.begun = now;
	link_nonce_renew(&watch.freshness, 71, now);
}

/* A message from a list that has had a primary for longer. */
static bool
goes_on_after(uint32_t sender, const struct freshness_numbers *numbers)
{
	struct link_message word = { .sender = sender,
		.served_s = 3600,
		.nnodes = 2,
		.nodes = { sender, 2 },
		.numbers = *numbers };
	uint8_t bytes[LINK_MESSAGE_BYTES_MAX];
	int ends[2], status = 0;
	pid_t pid;

	CHECK_EQ(socketpair(AF_UNIX, SOCK_DGRAM, 0, ends), 0);
	begin(ends[0]);
	CHECK_GT(send(ends[1], bytes,
		     MESSAGE_SIGN(bytes, LINK_MESSAGE_BYTES_MAX, watch.key,
			 PACKET_LINK, &word),
		     0),
	    0);
	/* To write that it is left out it needs the process that is not there,
	 * and ends. */
	pid = fork();
	if (pid == 0) {
		link_watch_receive(&watch, moment_now());
		_exit(watch.left_out_by == 0 ? GOES_ON : 1);
	}
	CHECK_EQ(waitpid(pid, &status, 0), pid);
	close(ends[0]);
	close(ends[1]);
	return WIFEXITED(status) && IS_EQ(WEXITSTATUS(status), GOES_ON);
}

static void
a_recorded_word_does_not_leave_this_node_out(void)
{
	const struct freshness_numbers recorded = { 5, 0 }, reply = { 0, 71 };

	CHECK(goes_on_after(1, &recorded));
	CHECK(!goes_on_after(1, &reply));
}

/* Node 4 was removed. */
static void
a_message_without_numbers_is_not_believed(void)
{
	const struct freshness_numbers none = { 0, 0 }, reply = { 0, 71 };

	CHECK(goes_on_after(4, &none));
	CHECK(!goes_on_after(4, &reply));
}

/* Opens a socket of this host and returns its port. */
static uint16_t
open_socket(int *ret_fd)
{
	struct sockaddr_in at = { .sin_family = AF_INET,
		.sin_addr = { htonl(INADDR_LOOPBACK) } };
	socklen_t size = sizeof(at);

	*ret_fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	CHECK_EQ(bind(*ret_fd, (struct sockaddr *)&at, size), 0);
	CHECK_EQ(getsockname(*ret_fd, (struct sockaddr *)&at, &size), 0);
	return ntohs(at.sin_port);
}

/* Node 3 remembers node 1, which was silent for ten seconds. Then node 1 sends
 * a message of an earlier life. */
static void
a_silent_node_is_believed_only_if_it_replies(void)
{
	struct link_message word = { .sender = 1,
		.nnodes = 3,
		.nodes = { 1, 2, 3 },
		.heartbeats = { { .epoch = 5, .number = 100 } },
		.numbers = { 5, 0 } };
	static struct link_watch node1;
	struct moment now = moment_now();
	uint8_t bytes[LINK_MESSAGE_BYTES_MAX];
	struct heartbeat_node *heard = &watch.heartbeats.nodes[0];
	int fd1, fd3;
	uint16_t port1 = open_socket(&fd1), port3 = open_socket(&fd3);
	struct sockaddr_in to = { .sin_family = AF_INET,
		.sin_port = htons(port3),
		.sin_addr = { htonl(INADDR_LOOPBACK) } };

	begin(fd1);
	watch.socket.port = port3;
	watch.socket.links[0].family = AF_INET;
	node1 = watch;
	node1.corosync.config.self = 1;
	heartbeats_begin(&node1.heartbeats, 3, 0, 5, now);
	link_nonce_renew(&node1.freshness, 5, now);
	begin(fd3);
	watch.socket.port = port1;
	watch.socket.links[0].family = AF_INET;
	heard->heartbeat = (struct heartbeat){ .epoch = 9, .number = 1000 };
	heard->at = (struct moment){ now.ms - 10000 };
	/* Node 1 has excluded node 3, and the packet filter is set. */
	watch.left_out_by = 1;
	watch.blocked = ~(UINT32_C(1) << 2);
	watch.filtered = now;

	/* It may have been recorded. */
	CHECK_GT(sendto(fd1, bytes,
		     MESSAGE_SIGN(bytes, LINK_MESSAGE_BYTES_MAX, watch.key,
			 PACKET_LINK, &word),
		     0, (struct sockaddr *)&to, sizeof(to)),
	    0);
	link_watch_receive(&watch, now);
	CHECK(IS_EQ(heard->heartbeat.epoch, 9) && IS_EQ(watch.left_out_by, 1));
	/* Node 1 runs, and replies to the question. */
	link_watch_receive(&node1, now);
	link_watch_receive(&watch, now);
	CHECK(IS_EQ(heard->heartbeat.epoch, 5) && IS_EQ(watch.left_out_by, 0));
	/* Nobody replies to a reply. */
	CHECK_LT(recv(fd1, bytes, sizeof(bytes), MSG_DONTWAIT), 0);
	close(fd1);
	close(fd3);
}

CHECK_CASES(a_recorded_word_does_not_leave_this_node_out,
    a_message_without_numbers_is_not_believed,
    a_silent_node_is_believed_only_if_it_replies)
