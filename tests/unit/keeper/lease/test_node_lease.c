/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/node_lease.h"

#include "keeper/lease/node_watchdog.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static uint32_t blocked; /* the node that gets no direct messages */

static bool
drop_beat(const void *bytes, size_t nbytes)
{
	(void)bytes;
	(void)nbytes;
	return true;
}

static bool
has_reached(uint32_t node)
{
	return node != 1 && node != blocked;
}

static bool
is_fenced(void)
{
	return false;
}

static void
the_lease_is_short_only_if_direct_messages_reach_every_member(void)
{
	static const struct node_lease_callbacks callbacks = { .send =
								   drop_beat,
		.has_reached = has_reached,
		.is_fenced = is_fenced };
	struct tolerance_cluster cluster = { .token_ms = 3000,
		.consensus_ms = 27410 };
	struct lease_times times = tolerance_lease(&cluster);
	struct partition_group group = { .nnodes = 3, .nodes = { 1, 2, 3 } };
	const struct lease *lease = node_lease_lease();
	struct scratch scratch = scratch_make();
	struct moment now = moment_now();

	node_watchdog_init(scratch.root, lease, now);
	node_lease_init(scratch.root, &callbacks, now);
	node_lease_set_times(&times);
	blocked = 3;
	node_lease_on_group(1, &group, now);
	CHECK_GT(lease->times.lease_ms - lease->times.kill_ms,
	    cluster.token_ms + 2 * cluster.consensus_ms);
	/* The others wait a second longer than the beat says. */
	CHECK_EQ(
	    lease->asked_ms + 1000, lease->times.lease_ms + TOLERANCE_GUARD_MS);
	blocked = 0;
	node_lease_tick(now);
	CHECK_EQ(lease->times.lease_ms, 31800);
	CHECK_EQ(lease->times.wait_ms, 32000);
	blocked = group.nodes[group.nnodes++] = 4;
	node_lease_on_group(1, &group, now);
	CHECK_EQ(lease->times.wait_ms, times.blind_ms);
	scratch_drop(&scratch);
}

CHECK_CASES(the_lease_is_short_only_if_direct_messages_reach_every_member)
