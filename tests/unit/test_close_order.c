/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/keeper/database/close_order.h"

#include <string.h>

#include "cpg/keeper/database/peers.h"
#include "cpg/wire.h"
#include "tests/unit/check.h"

static bool
passes(const struct close_order *order, struct close_order *ret_order)
{
	unsigned char buf[512];
	size_t n = close_order_put(buf, sizeof(buf), "db", order);
	struct wire_packet packet;

	return wire_open(buf, n, &packet) == WIRE_GOOD &&
	       close_order_get(&packet, ret_order);
}

static void
an_order_can_only_close(void)
{
	struct close_order order = { 3, LOCAL_ACCESS_VIP, 65000, "omm" };
	struct close_order got = { 0 };

	CHECK(passes(&order, &got));
	CHECK(got.node == 3 && got.access == LOCAL_ACCESS_VIP &&
	      got.port == 65000 && strcmp(got.owner, "omm") == 0);
	order.access = LOCAL_ACCESS_ALL;
	CHECK(!passes(&order, &got));
}

static void
a_node_must_report_rules_that_are_strict_enough(void)
{
	static struct peer peer = { .is_current = true,
		.report = { .version = "0.10.0" } };

	CHECK(close_order_is_met(&peer, LOCAL_ACCESS_ALL));
	CHECK(!close_order_is_met(&peer, LOCAL_ACCESS_VIP));
	peer.report.access.rules = 1 + LOCAL_ACCESS_VIP;
	CHECK(close_order_is_met(&peer, LOCAL_ACCESS_VIP));
	CHECK(!close_order_is_met(&peer, LOCAL_ACCESS_OWNER));
	strcpy(peer.report.version, "0.5.0");
	CHECK(!close_order_is_met(&peer, LOCAL_ACCESS_OWNER));
	strcpy(peer.report.version, "0.4.8");
	CHECK(close_order_is_met(&peer, LOCAL_ACCESS_OWNER));
	peer.is_current = false;
	CHECK(!close_order_is_met(&peer, LOCAL_ACCESS_VIP));
}

CHECK_MAIN(
    an_order_can_only_close, a_node_must_report_rules_that_are_strict_enough)
