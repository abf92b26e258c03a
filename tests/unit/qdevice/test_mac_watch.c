/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qdevice/peer_liveness.h"

#include "tests/unit/check.h"

static struct mac_watch watch;

/* From a host whose hardware address ends so. */
static bool
hear(unsigned place, uint8_t last, bool is_missing, int64_t ms)
{
	const uint8_t mac[QDEVICE_MAC] = { 2, 0, 0, 0, 0, last };

	return peer_mac_record(
	    &watch, place, mac, is_missing, (struct moment){ 1000000 + ms });
}

static unsigned
find(uint32_t missing, int64_t ms)
{
	return peer_mac_find_foreign(
	    &watch, missing, (struct moment){ 1000000 + ms });
}

static void
another_host_that_answers_for_a_missing_node_is_named(void)
{
	watch = (struct mac_watch){ 0 };
	CHECK(!hear(1, 7, false, 0) && IS_EQ(find(2, 0), CONFIG_NODES_MAX));
	CHECK(!hear(1, 7, true, 100) && IS_EQ(find(2, 100), CONFIG_NODES_MAX));
	CHECK(hear(1, 8, true, 200) && IS_EQ(find(2, 200), 1));
	CHECK(!hear(1, 8, true, 300) && hear(1, 9, true, 300));
	CHECK_EQ(watch.nodes[1].foreign[5], 9);
	CHECK_EQ(find(1, 300), CONFIG_NODES_MAX);
	CHECK_EQ(find(2, 300 + MAC_WATCH_MS), CONFIG_NODES_MAX);
}

static void
a_node_that_was_never_heard_may_have_any_address(void)
{
	watch = (struct mac_watch){ 0 };
	CHECK(!hear(1, 8, true, 0) && IS_EQ(find(2, 0), CONFIG_NODES_MAX));
}

static void
a_node_may_have_several_interfaces(void)
{
	watch = (struct mac_watch){ 0 };
	for (uint8_t last = 1; last <= MAC_WATCH_OWN_MAX + 1; last++)
		CHECK(!hear(1, last, false, 0));
	for (uint8_t last = 2; last <= MAC_WATCH_OWN_MAX + 1; last++)
		CHECK(!hear(1, last, true, 100));
	/* The one heard longest ago is forgotten. */
	CHECK(hear(1, 1, true, 100));
}

CHECK_CASES(another_host_that_answers_for_a_missing_node_is_named,
    a_node_that_was_never_heard_may_have_any_address,
    a_node_may_have_several_interfaces)
