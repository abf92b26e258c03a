/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The watch of the links without its privileged half. */
#include "links/link_watch.h"

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "protocol/messages.h"
#include "tests/unit/check.h"

#define RETRY_MS 10000

static struct link_watch watch;
static struct moment now = { 1000000 };
static struct {
	bool fails;
	uint32_t blocked;
	unsigned nrequests;
} nft;

/* These cases cannot read the key or record a removal. */
const struct link_reply *
link_privileged_ask(struct link_privileged *privileged,
    enum link_request request, uint32_t value)
{
	static struct link_reply reply;

	(void)privileged;
	reply = (struct link_reply){ .report = watch.corosync };
	if (request != LINK_BLOCK) {
		why_set(&reply.why, "the request is refused");
		return &reply;
	}
	nft.nrequests++;
	reply.ok =
	    !nft.fails || why_fail(&reply.why, "nft ended with status 1");
	if (reply.ok)
		nft.blocked = value;
	return &reply;
}

static void
begin(void)
{
	watch = (struct link_watch){ .is_open = true,
		.has_adopted = true,
		.corosync = { .is_there = true,
		    .read = now,
		    .config = {
			.self = 1, .nnodes = 1, .nodes = { { .id = 1 } } } } };
	heartbeats_begin(&watch.heartbeats, 1, 0, 99, now);
}

static struct link_update update;

/* Returns the keeper's warning. */
static const char *
tick_after(int64_t ms)
{
	now = moment_after(now, ms);
	link_watch_tick(&watch, now);
	CHECK(link_watch_report(&watch, now, &update));
	return update.why.text;
}

static void
rules_that_stay_are_reported_until_a_retry_removes_them(void)
{
	begin();
	watch.left_out_by = 2;
	tick_after(LINK_WATCH_MS);
	CHECK_NE(nft.blocked, 0);
	watch.left_out_by = 0;
	nft.fails = true;
	CHECK_STR(tick_after(LINK_WATCH_MS),
	    "the packet filter still keeps nodes out of the cluster: nft ended with status 1");
	CHECK_HAS(tick_after(LINK_WATCH_MS), "still keeps");
	CHECK_EQ(nft.nrequests, 2);
	CHECK_HAS(tick_after(RETRY_MS), "still keeps");
	CHECK_EQ(nft.nrequests, 3);
	CHECK(update.has_stale_rules);
	nft.fails = false;
	CHECK_STR(tick_after(RETRY_MS), "");
	CHECK(!update.has_stale_rules);
	CHECK_EQ(nft.blocked, 0);
	tick_after(RETRY_MS);
	CHECK_EQ(nft.nrequests, 4);
}

static void
a_host_without_nft_does_not_warn_while_it_needs_no_rules(void)
{
	begin();
	nft.fails = true;
	CHECK_STR(tick_after(LINK_WATCH_MS), "");
	CHECK_EQ(nft.nrequests, 1);
}

#define NONCE 71

/* Node 2 of that cluster has served for an hour, and lists this node. */
static void
receive_from_cluster(uint32_t cluster)
{
	const struct link_message message = { .sender = 2,
		.served_s = 3600,
		.is_answer = true,
		.numbers.answer = NONCE,
		.nnodes = 2,
		.nodes = { 1, 2 },
		.heartbeats = { [1] = { .epoch = 5, .has_corosync = true } },
		.identity = { .cluster = cluster, .installation = 80 } };
	struct sockaddr_in at = { .sin_family = AF_INET,
		.sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	int fd = socket(AF_INET, SOCK_DGRAM, 0);
	uint8_t bytes[LINK_MESSAGE_BYTES_MAX];
	size_t n = MESSAGE_SIGN(
	    bytes, LINK_MESSAGE_BYTES_MAX, watch.key, PACKET_LINK, &message);
	socklen_t length = sizeof(at);

	CHECK_EQ(bind(fd, (struct sockaddr *)&at, length), 0);
	CHECK_EQ(getsockname(fd, (struct sockaddr *)&at, &length), 0);
	CHECK_EQ(sendto(fd, bytes, n, 0, (struct sockaddr *)&at, length), n);
	CHECK_EQ(poll(&(struct pollfd){ fd, POLLIN, 0 }, 1, 10000), 1);
	watch.socket.n = 1;
	watch.socket.links[0].fd = fd;
	link_watch_receive(&watch, now);
	close(fd);
}

static void
only_a_server_of_the_same_cluster_stops_this_node(void)
{
	struct why why;

	begin();
	watch.order.roster.cluster = 7;
	link_nonce_renew(&watch.freshness, NONCE, now);
	for (int second = 0; second < 8; second++) {
		now = moment_after(now, 1000);
		receive_from_cluster(8);
	}
	CHECK_EQ(watch.left_out_by, 0);
	strangers_text(&watch.strangers, &watch.corosync.config, now, &why);
	CHECK_HAS(why.text, "127.0.0.1 belongs to another cluster");
	receive_from_cluster(7);
	CHECK_EQ(watch.left_out_by, 2);
}

CHECK_CASES(only_a_server_of_the_same_cluster_stops_this_node,
    rules_that_stay_are_reported_until_a_retry_removes_them,
    a_host_without_nft_does_not_warn_while_it_needs_no_rules)
