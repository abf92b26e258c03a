/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/lease/node_lease.h"

#include <string.h>

#include "fencing/lease.h"
#include "keeper/core/lease/node_watchdog.h"
#include "lib/wire.h"
#include "protocol/messages.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"
#include "tests/unit/scratch.h"

static struct keeper keeper;

/* Direct messages reach the nodes 2 to 4, except this one. */
static void
block(uint32_t blocked)
{
	for (uint32_t node = 2; node <= 4; node++)
		keeper.links.status.peers[node - 1].mutual =
		    node == blocked ? 0 : node;
}

static void
the_lease_is_short_only_if_direct_messages_reach_every_member(void)
{
	struct tolerance_cluster cluster = { .token_ms = 3000,
		.consensus_ms = 27410 };
	struct lease_times times = tolerance_lease(&cluster);
	struct partition_group group = { .nnodes = 3, .nodes = { 1, 2, 3 } };
	const struct lease *lease = node_lease_lease(&keeper);
	struct scratch scratch = scratch_make();
	struct moment now = moment_now();

	lone_keeper_init(&keeper, scratch.root);
	node_watchdog_init(&keeper, now);
	node_lease_init(&keeper, now);
	node_lease_set_times(&keeper, &times);
	block(3);
	node_lease_on_group(&keeper, 1, &group, now);
	CHECK_GT(lease->times.lease_ms - lease->times.kill_ms,
	    cluster.token_ms + 2 * cluster.consensus_ms);
	/* The others wait a second longer than the beat says. */
	CHECK_EQ(
	    lease->asked_ms + 1000, lease->times.lease_ms + TOLERANCE_GUARD_MS);
	block(0);
	node_lease_tick(&keeper, now);
	CHECK_EQ(lease->times.lease_ms, 31800);
	CHECK_EQ(lease->times.wait_ms, 32000);
	group.nodes[group.nnodes++] = 4;
	block(4);
	node_lease_on_group(&keeper, 1, &group, now);
	CHECK_EQ(lease->times.wait_ms, times.blind_ms);
	scratch_drop(&scratch);
}

static const struct lease_beat full = {
	.epoch = UINT64_C(0x123456789abcdef0),
	.number = 77,
	.lease_ms = 5000,
	.blind_ms = 1200,
	.is_urgent = true,
	.nechoes = 2,
	.echoes = { { 1, 5, 6, 7 }, { 3, 0, 0, 4000 } },
};

static void
a_beat_comes_out_as_it_went_in(void)
{
	unsigned char buf[MESSAGE_BYTES_MAX];
	struct wire_packet packet;
	struct lease_beat beat;
	size_t n = MESSAGE_PUT(buf, sizeof(buf), NULL, PACKET_BEAT, &full);

	CHECK(IS_GT(n, 0) && IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD));
	CHECK(MESSAGE_GET(&packet, PACKET_BEAT, &beat));
	CHECK(IS_EQ(beat.epoch, full.epoch) && IS_EQ(beat.number, 77) &&
	      beat.is_urgent);
	CHECK(IS_EQ(beat.lease_ms, 5000) && IS_EQ(beat.blind_ms, 1200));
	CHECK(IS_EQ(beat.nechoes, 2) && IS_EQ(beat.echoes[0].number, 6) &&
	      IS_EQ(beat.echoes[1].node, 3) &&
	      IS_EQ(beat.echoes[1].left_ms, 4000));
}

static void
the_largest_fits(void)
{
	unsigned char buf[MESSAGE_BYTES_MAX];
	struct lease_beat beat = full;

	beat.nechoes = LEASE_ECHOES_MAX;
	beat.nhashes = LEASE_HASHES_MAX;
	CHECK_GT(MESSAGE_PUT(buf, sizeof(buf), NULL, PACKET_BEAT, &beat), 0);
}

static void
what_is_cut_or_of_another_kind_is_none(void)
{
	unsigned char buf[MESSAGE_BYTES_MAX];
	struct wire_packet packet;
	struct lease_beat beat;
	size_t n = MESSAGE_PUT(buf, sizeof(buf), NULL, PACKET_BEAT, &full);

	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	packet.in.size--;
	CHECK(!MESSAGE_GET(&packet, PACKET_BEAT, &beat));
	packet.in.size++;
	packet.kind = 33;
	CHECK(!MESSAGE_GET(&packet, PACKET_BEAT, &beat));
}

CHECK_CASES(the_lease_is_short_only_if_direct_messages_reach_every_member,
    a_beat_comes_out_as_it_went_in, the_largest_fits,
    what_is_cut_or_of_another_kind_is_none)
