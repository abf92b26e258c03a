/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/replication_access.h"

#include "tests/unit/check.h"

static void
only_addresses_follow_the_nodes(void)
{
	CHECK(replication_access_is_valid(""));
	CHECK(replication_access_is_valid("all"));
	CHECK(replication_access_is_valid("nodes"));
	CHECK(replication_access_is_valid("nodes  10.0.0.7 fd00::7"));
	CHECK(!replication_access_is_valid(" "));
	CHECK(!replication_access_is_valid("10.0.0.7"));
	CHECK(!replication_access_is_valid("all 10.0.0.7"));
	CHECK(!replication_access_is_valid("nodes 10.0.0.0/24"));
	CHECK(!replication_access_is_valid(
	    "nodes ::1 ::2 ::3 ::4 ::5 ::6 ::7 ::8 ::9"));
}

static void
only_all_or_no_value_leaves_the_port_open(void)
{
	CHECK(!replication_access_is_closed("", false));
	CHECK(replication_access_is_closed("", true));
	CHECK(!replication_access_is_closed("all", true));
	CHECK(replication_access_is_closed("nodes", false));
	CHECK(replication_access_is_closed("nods", false));
}

CHECK_CASES(
    only_addresses_follow_the_nodes, only_all_or_no_value_leaves_the_port_open)
