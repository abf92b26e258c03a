/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/close_order.h"

#include <string.h>

#include "keeper/services/group/peers.h"
#include "lib/wire.h"
#include "protocol/messages.h"
#include "tests/unit/check.h"

static bool
passes(const struct close_order *order, struct close_order *ret_order)
{
	unsigned char buf[MESSAGE_BYTES_MAX];
	size_t n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_CLOSE, order);
	struct wire_packet packet;

	return IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD) &&
	       MESSAGE_GET(&packet, PACKET_CLOSE, ret_order);
}

static void
an_order_can_only_close(void)
{
	struct close_order order = { .node = 3,
		.access = LOCAL_ACCESS_VIP,
		.port = 65000,
		.owner = "omm" };
	struct close_order got = { 0 };

	CHECK(passes(&order, &got));
	CHECK(IS_EQ(got.node, 3) && IS_EQ(got.access, LOCAL_ACCESS_VIP) &&
	      IS_EQ(got.port, 65000) && IS_STR(got.owner, "omm"));
	order.access = LOCAL_ACCESS_ALL;
	CHECK(!passes(&order, &got));
}

static void
the_parameters_are_optional(void)
{
	struct close_order order = { .access = LOCAL_ACCESS_OWNER }, got;

	memset(order.owner, 'o', sizeof(order.owner) - 1);
	memset(order.regions, 'r', sizeof(order.regions) - 1);
	memset(order.replication_access, 'a',
	    sizeof(order.replication_access) - 1);
	CHECK(passes(&order, &got));
	CHECK(!got.has_parameters && IS_EQ(got.regions[0], '\0'));
	order.has_parameters = true;
	CHECK(passes(&order, &got) && got.has_parameters);
	CHECK_STR(got.regions, order.regions);
	CHECK_STR(got.replication_access, order.replication_access);
}

static void
a_node_must_report_rules_that_are_strict_enough(void)
{
	static struct peer peer = { .is_current = true };

	CHECK(close_order_is_met(&peer, LOCAL_ACCESS_ALL));
	CHECK(!close_order_is_met(&peer, LOCAL_ACCESS_VIP));
	peer.report.access.rules = 1 + LOCAL_ACCESS_VIP;
	CHECK(close_order_is_met(&peer, LOCAL_ACCESS_VIP));
	CHECK(!close_order_is_met(&peer, LOCAL_ACCESS_OWNER));
	peer.report.access.rules = 1 + LOCAL_ACCESS_OWNER;
	CHECK(close_order_is_met(&peer, LOCAL_ACCESS_OWNER));
	peer.is_current = false;
	CHECK(!close_order_is_met(&peer, LOCAL_ACCESS_VIP));
}

CHECK_CASES(the_parameters_are_optional, an_order_can_only_close,
    a_node_must_report_rules_that_are_strict_enough)
