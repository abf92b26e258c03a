/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/node_lease.h"

#include "keeper/lease/node_watchdog.h"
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

CHECK_CASES(the_lease_is_short_only_if_direct_messages_reach_every_member)
