/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/regions.h"

#include <string.h>

#include "gauss/settings/replconninfo.h"
#include "keeper/features/access/access_facts.h"
#include "keeper/features/access/peer_host.h"
#include "lib/why.h"
#include "tests/unit/check.h"

#define BOTH "south=10.0.2.1,fd00::2 north=10.0.1.1,10.0.1.2"

static struct regions regions;

static bool
is_refused(const char *text, const char *words)
{
	struct why why;

	return !regions_parse(text, &regions, &why) && HAS_STR(why.text, words);
}

static void
the_sides_are_ordered_by_name(void)
{
	struct why why;

	CHECK(regions_parse(BOTH, &regions, &why));
	CHECK_STR(regions.sides[0].name, "north");
	CHECK_EQ(regions_find(&regions, "10.0.1.2"), 0);
	CHECK_EQ(regions_find(&regions, "fd00::2"), 1);
	CHECK_EQ(regions_find(&regions, "10.0.1.11"), -1);
}

static void
a_wrong_value_says_what_is_wrong(void)
{
	CHECK(is_refused("", "two words"));
	CHECK(is_refused("a=::1,::2", "two words"));
	CHECK(is_refused(BOTH " c=::1,::2", "two words"));
	CHECK(is_refused("a=::1,::2 ::3,::4", "NAME="));
	CHECK(is_refused("a=::1,::2 b=::3,n4", "n4 is no IP address"));
	CHECK(is_refused("a=::1,::2 b=::3,::1", "::1 occurs twice"));
	CHECK(is_refused("a=::1,::2 b=::3", "at least two"));
	CHECK(is_refused("a=::1,::2 a=::3,::4", "both have the name"));
	CHECK(is_refused(
	    "a=::1,::2,::3,::4,::5 b=::6,::7,::8,::9,::a", "allows 9"));
}

static void
the_packet_filter_gets_the_other_region_once(void)
{
	static struct config cluster = { .nnodes = 1,
		.nodes = { { .id = 1 } } };
	static const struct config none;

	access_region_add(BOTH, &cluster);
	CHECK_EQ(cluster.nnodes, 1);
	cluster.nodes[0].naddresses = peer_host_strangers(
	    &none, "10.0.1.2", cluster.nodes[0].addresses, 1);
	access_region_add("", &cluster);
	CHECK_EQ(cluster.nnodes, 1);
	access_region_add(BOTH, &cluster);
	access_region_add(BOTH, &cluster);
	CHECK_EQ(cluster.nnodes, 2);
	CHECK(peer_host_is_member(&cluster, "fd00::2"));
	CHECK(!peer_host_is_member(&cluster, "10.0.1.1"));
}

static void
one_host_of_the_other_region_is_counted(void)
{
	struct peer_address peers[] = { { .host = "10.0.1.2" },
		{ .host = "10.0.2.1" }, { .host = "10.0.2.2" },
		{ .host = "10.0.2.9" } };
	struct regions pair;

	CHECK(regions_parse(
	    "north=10.0.1.1,10.0.1.2 south=10.0.2.1,10.0.2.2", &pair, NULL));
	CHECK_STR(regions_counted_host(&pair, 0, peers, 1), "");
	CHECK_STR(regions_counted_host(&pair, 0, peers, 3), "10.0.2.1");
	CHECK_STR(regions_counted_host(&pair, 0, peers, 4), "");
	peers[1].cascade = peers[3].cascade = true;
	CHECK_STR(regions_counted_host(&pair, 0, peers, 4), "10.0.2.2");
	peers[2].cascade = true;
	CHECK_STR(regions_counted_host(&pair, 0, peers, 4), "10.0.2.1");
}

CHECK_CASES(one_host_of_the_other_region_is_counted,
    the_sides_are_ordered_by_name, a_wrong_value_says_what_is_wrong,
    the_packet_filter_gets_the_other_region_once)
