/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/command_switchover.h"

#include <stdio.h>

#include "cli/cluster/keeper_status.h"
#include "lib/why.h"
#include "tests/unit/check.h"

static struct why why;

static bool
is_supported(const char *database)
{
	struct keeper_status status;
	char text[512];
	bool is_so;

	snprintf(text, sizeof(text), "{\"databases\":[%s]}", database);
	CHECK(keeper_status_parse(text, &status, &why));
	is_so = switchover_drain_is_supported(status.databases, &why);
	CHECK_EQ(switchover_drain_count(status.databases), -1);
	keeper_status_free(&status);
	return is_so;
}

static void
the_oldest_keeper_is_named(void)
{
	CHECK(!is_supported(
	    "{\"nodes\":[{\"name\":\"n1\",\"presence\":\"heard\",\"version\":\"0.5.0\",\"can_drain\":true},"
	    "{\"name\":\"n2\",\"presence\":\"heard\",\"version\":\"0.4.8\"}]}"));
	CHECK_HAS(why.text, "the keeper of n2 is 0.4.8");
	CHECK(!is_supported(
	    "{\"nodes\":[{\"name\":\"n1\",\"presence\":\"heard\",\"version\":\"0.5.0\"},"
	    "{\"name\":\"n2\",\"presence\":\"heard\",\"version\":\"0.1.0\"}]}"));
	CHECK_HAS(why.text, "the keeper of n2 is 0.1.0");
}

static void
a_node_that_is_down_does_not_count(void)
{
	CHECK(is_supported(
	    "{\"nodes\":[{\"name\":\"n1\",\"presence\":\"heard\",\"version\":\"0.5.0\",\"can_drain\":true},"
	    "{\"name\":\"n2\",\"presence\":\"gone\"}]}"));
}

CHECK_CASES(the_oldest_keeper_is_named, a_node_that_is_down_does_not_count)
