/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Nodes with two links in a simulated network, which replaces peer_socket.c. */
#include "links/path_probes.h"

#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "links/decide_outside.h"
#include "links/link_text.h"
#include "protocol/messages.h"
#include "tests/unit/check.h"

#define NODES  5
#define LINKS  2
#define BOTH   3 /* links */
#define HEADER 28
#define SETTLE 20 /* ticks */
#define BIT(i) (1U << (i))

enum way { FROM = 1, TO = 2 };

static struct world {
	struct link_watch nodes[NODES];
	unsigned n, mtu[NODES], passes[NODES][NODES][LINKS];
	unsigned percent; /* of all packets are lost at random */
	uint32_t off, retransmitting, ever_outside;
	unsigned npackets;
	struct moment now;
} world;

static const struct ip *
address_of(unsigned place)
{
	return &world.nodes[place].corosync.config.nodes[place].addresses[0];
}

/* The socket's port is the node's place. */
unsigned
peer_socket_mtu(
    const struct peer_socket *socket, unsigned link, const struct ip *to)
{
	(void)link;
	(void)to;
	return world.mtu[socket->port];
}

void
peer_socket_send(const struct peer_socket *socket, unsigned link,
    const struct ip *to, const void *bytes, size_t nbytes)
{
	unsigned place = to->bytes[3] - 1U;

	world.npackets++;
	if ((world.off & BIT(place)) == 0 &&
	    nbytes + HEADER <= world.mtu[place] &&
	    nbytes + HEADER <= world.passes[socket->port][place][link] &&
	    (unsigned)(random() % 100) >= world.percent)
		CHECK(probes_handle(&world.nodes[place],
		    address_of(socket->port), bytes, nbytes));
}

static void
limit(unsigned node, unsigned ways, unsigned links, unsigned size)
{
	for (unsigned i = 0; i < NODES; i++)
		for (unsigned link = 0; link < LINKS; link++) {
			if ((links & BIT(link)) != 0 && (ways & FROM) != 0)
				world.passes[node][i][link] = size;
			if ((links & BIT(link)) != 0 && (ways & TO) != 0)
				world.passes[i][node][link] = size;
		}
}

/* n1 is the primary. The nodes probe at different ticks. */
static void
boot(unsigned place)
{
	struct link_watch *watch = &world.nodes[place];
	struct config *config = &watch->corosync.config;

	memset(watch, 0, sizeof(*watch));
	watch->socket.port = (uint16_t)place;
	watch->probes.ticks = 2 * place;
	watch->outside = world.nodes[0].outside;
	config->self = place + 1;
	config->nnodes = world.n;
	config->device_votes = world.n - 1;
	for (uint8_t i = 0; i < world.n; i++)
		config->nodes[i] = (struct config_node){ i + 1U,
			{ 'n', (char)('1' + i) }, 1, LINKS,
			{ { AF_INET, { 10, 0, 0, (uint8_t)(i + 1) } },
			    { AF_INET, { 10, 0, 1, (uint8_t)(i + 1) } } } };
	heartbeats_begin(&watch->heartbeats, world.n, place,
	    (uint64_t)world.now.ms, world.now);
	watch->heartbeats.nodes[place].heartbeat.has_corosync = true;
	watch->heartbeats.nodes[place].heartbeat.has_primary = place == 0;
	world.off &= ~BIT(place);
}

static void
tick(unsigned place)
{
	struct link_watch *watch = &world.nodes[place];
	struct heartbeat *own = &watch->heartbeats.nodes[place].heartbeat;
	struct link_message message = { .nnodes = 1 };
	uint8_t bytes[LINK_MESSAGE_BYTES_MAX];
	struct outside_facts facts;

	probes_note_retransmits(&watch->probes,
	    watch->probes.retransmits + (world.retransmitting >> place & 1));
	probes_tick(watch, world.now);
	heartbeats_judge(&watch->heartbeats, 4, UINT32_MAX);
	own->hears &= ~watch->probes.unclear;
	own->number++;
	message.heartbeats[0] = *own;
	CHECK(MESSAGE_VERIFY(bytes,
	    MESSAGE_SIGN(bytes, LINK_MESSAGE_BYTES_MAX, watch->key, PACKET_LINK,
		&message),
	    watch->key, PACKET_LINK, &message));
	for (unsigned i = 0; i < world.n; i++)
		heartbeats_record(&world.nodes[i].heartbeats, place,
		    &message.heartbeats[0], true, world.now);
	outside_facts_gather(watch, world.now, &facts);
	watch->outside = decide_outside(&facts);
	world.ever_outside |= watch->outside;
}

static void
run(unsigned ticks)
{
	while (ticks-- > 0) {
		world.now.ms += LINK_WATCH_MS;
		for (unsigned i = 0; i < world.n; i++)
			if ((world.off & BIT(i)) == 0)
				tick(i);
	}
}

static void
build(unsigned n, unsigned mtu)
{
	memset(&world, 0, sizeof(world));
	world.n = n;
	world.now.ms = 1000000;
	for (unsigned i = 0; i < n; i++) {
		world.mtu[i] = mtu;
		limit(i, FROM | TO, BOTH, mtu);
		boot(i);
	}
}

static void
begin(unsigned n, unsigned mtu)
{
	build(n, mtu);
	run(SETTLE);
}

/* Returns true if all nodes exclude these nodes, and describe it with a text
 * that contains this one; with none if it is empty. */
static bool
all_say(uint32_t outside, const char *text)
{
	for (unsigned i = 0; i < world.n; i++) {
		const struct link_watch *watch = &world.nodes[i];
		struct why why;

		if ((world.off & BIT(i)) != 0)
			continue;
		link_text(&watch->heartbeats, &watch->corosync.config,
		    watch->outside, world.now, &why);
		if (watch->outside != outside ||
		    strstr(why.text, text) == NULL ||
		    (text[0] == '\0' && why.text[0] != '\0')) {
			printf(
			    "n%u: %x, %s\n", i + 1, watch->outside, why.text);
			return false;
		}
	}
	return true;
}

static void
exclude_and_heal(
    unsigned n, unsigned node, unsigned ways, unsigned mtu, unsigned size)
{
	static const char *const words[] = { "", "from", "to", "from and to" };
	char text[100];

	begin(n, mtu);
	run(size % 5);
	limit(node, ways, BOTH, size);
	run(SETTLE);
	snprintf(text, sizeof(text), "more than %u bytes are lost %s n%u (",
	    size, words[ways], node + 1);
	CHECK(all_say(BIT(node), text));
	limit(node, ways, BOTH, mtu);
	run(SETTLE);
	CHECK(all_say(0, ""));
	CHECK_EQ(world.ever_outside, BIT(node));
}

static void
only_the_narrow_node_is_excluded_until_it_heals(void)
{
	static const unsigned sizes[][2] = { { 1500, 576 }, { 1500, 1402 },
		{ 1500, 1499 }, { 9000, 1500 }, { 9000, 8998 },
		{ 65520, 2044 } };

	for (unsigned n = 3; n <= NODES; n++)
		for (unsigned node = 0; node < 2; node++)
			for (unsigned ways = FROM; ways <= (FROM | TO); ways++)
				for (size_t i = 0;
				     i < sizeof(sizes) / sizeof(sizes[0]); i++)
					exclude_and_heal(n, node, ways,
					    sizes[i][0], sizes[i][1]);
}

static void
two_of_five_are_named(void)
{
	begin(5, 1500);
	limit(1, FROM | TO, BOTH, 1400);
	limit(3, FROM | TO, BOTH, 1400);
	run(SETTLE);
	CHECK(all_say(BIT(1) | BIT(3), "to n2 (10.0.0.2, 10.0.1.2); packets"));
	CHECK(all_say(
	    BIT(1) | BIT(3), "10.0.1.4): the cluster goes on without n2, n4"));
}

static void
a_fenced_node_is_named_and_boots_outside(void)
{
	for (unsigned ways = FROM; ways <= TO; ways++) {
		begin(3, 1500);
		limit(2, ways, BOTH, 1400);
		run(SETTLE);
		world.off = BIT(2);
		run(100);
		CHECK(all_say(BIT(2), "1400 bytes"));
		boot(2);
		for (unsigned i = 0; i < 2 * SETTLE; i++) {
			run(1);
			CHECK_EQ(world.nodes[0].outside, BIT(2));
		}
		world.mtu[2] = 1400;
		run(SETTLE);
		CHECK(all_say(0, ""));
	}
}

static void
one_good_network_is_enough(void)
{
	static const unsigned sizes[] = { 1400, 1450, 1280 };
	char text[100];

	begin(3, 1500);
	for (size_t i = 0; i < sizeof(sizes) / sizeof(sizes[0]); i++) {
		limit(1, FROM | TO, BIT(1), sizes[i]);
		run(SETTLE);
		snprintf(text, sizeof(text),
		    "%u bytes are lost from and to n2 (10.0.1.2)", sizes[i]);
		CHECK(all_say(0, text));
	}
	CHECK_EQ(world.ever_outside, 0);
	limit(1, FROM | TO, BIT(0), 0);
	run(SETTLE);
	CHECK(all_say(BIT(1), text));
}

static void
one_narrow_network_does_not_hide_a_narrow_node(void)
{
	begin(5, 1500);
	for (unsigned i = 0; i < 5; i++)
		limit(i, FROM, BIT(1), 1400);
	run(100);
	CHECK_EQ(world.ever_outside, 0);
	world.npackets = 0;
	run(5);
	CHECK_LE(world.npackets, 5 * 4 * LINKS * PATH_MTU_PROBES);
	limit(2, FROM | TO, BIT(0), 1400);
	run(SETTLE);
	CHECK(all_say(BIT(2), "without n3"));
}

static void
no_node_is_blamed_if_all_are_narrow(void)
{
	begin(3, 1500);
	for (unsigned i = 0; i < 3; i++)
		limit(i, FROM, BOTH, 1400);
	run(SETTLE);
	CHECK(all_say(0, "1400 bytes") && IS_EQ(world.ever_outside, 0));
}

static void
a_pair_is_split_only_with_a_quorum_device(void)
{
	begin(2, 1500);
	limit(1, TO, BOTH, 1400);
	run(SETTLE);
	CHECK(all_say(
	    0, "lost from n1 (10.0.0.1, 10.0.1.1) on its link with n2"));
	for (unsigned i = 0; i < 2; i++)
		world.nodes[i].corosync.config.has_device = true;
	run(1);
	CHECK(all_say(BIT(1), "goes on without n2"));
}

static void
a_limit_that_was_always_there_is_only_named(void)
{
	build(3, 1500);
	limit(1, FROM | TO, BOTH, 1400);
	run(100);
	CHECK(all_say(0, "1400 bytes") && IS_EQ(world.ever_outside, 0));
}

static void
a_smaller_mtu_is_no_fault_unless_corosync_stalls(void)
{
	begin(3, 1500);
	world.retransmitting = BIT(2);
	run(100);
	world.retransmitting = 0;
	world.mtu[0] = 1400;
	run(100);
	CHECK(all_say(0, "") && IS_EQ(world.ever_outside, 0));
	world.retransmitting = BIT(2);
	run(SETTLE);
	CHECK(all_say(BIT(0), "1400 bytes are lost to n1"));
	world.retransmitting = 0;
	run(100 + SETTLE);
	CHECK(all_say(0, "") && IS_EQ(world.ever_outside, BIT(0)));
	run(3000);
	world.retransmitting = BIT(2);
	run(SETTLE);
	CHECK(all_say(0, ""));
}

static void
random_loss_and_dead_links_are_not_narrow(void)
{
	begin(3, 1500);
	for (unsigned i = 0; i < 3; i++)
		limit(i, FROM, BIT(1), 0);
	world.percent = 30;
	for (unsigned i = 0; i < 3000; i++) {
		run(1);
		CHECK(all_say(0, ""));
	}
}

static void
a_healthy_path_gets_one_probe_a_second(void)
{
	begin(3, 1500);
	world.npackets = 0;
	run(1000 / LINK_WATCH_MS);
	CHECK_EQ(world.npackets, 2 * 3 * 2 * LINKS);
}

static bool
is_echoed(struct probe_message probe, uint8_t key_byte, size_t nbytes)
{
	const uint8_t key[SHA256_BYTES] = { key_byte };
	static uint8_t bytes[1500];

	world.npackets = 0;
	CHECK(MESSAGE_SIGN(
	    bytes, PROBE_MESSAGE_BYTES, key, PACKET_PROBE, &probe));
	(void)probes_handle(&world.nodes[0], address_of(1), bytes, nbytes);
	return IS_GT(world.npackets, 0);
}

static void
only_a_whole_probe_for_this_keeper_is_echoed(void)
{
	const struct probe_message good = {
		.sender = 2, .epoch = 1000000, .size = 1000 + HEADER
	};
	struct probe_message bad[] = { good, good, good, good };

	begin(3, 1500);
	CHECK(is_echoed(good, 0, 1000));
	CHECK(!is_echoed(good, 1, 1000) && !is_echoed(good, 0, 999));
	bad[0].epoch--;
	bad[1].sender = 4;
	bad[2].link = LINKS;
	bad[3].sender = 3; /* a node that has another address */
	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++)
		CHECK(!is_echoed(bad[i], 0, 1000));
}

CHECK_CASES(only_the_narrow_node_is_excluded_until_it_heals,
    two_of_five_are_named, a_fenced_node_is_named_and_boots_outside,
    one_good_network_is_enough, one_narrow_network_does_not_hide_a_narrow_node,
    no_node_is_blamed_if_all_are_narrow,
    a_pair_is_split_only_with_a_quorum_device,
    a_limit_that_was_always_there_is_only_named,
    a_smaller_mtu_is_no_fault_unless_corosync_stalls,
    random_loss_and_dead_links_are_not_narrow,
    a_healthy_path_gets_one_probe_a_second,
    only_a_whole_probe_for_this_keeper_is_echoed)
