/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/command_switchover.h"

#include <string.h>

#include "cli/json_read.h"
#include "lib/why.h"
#include "tests/unit/check.h"

static struct why why;

static bool
is_supported(const char *text)
{
	struct json_document document;
	bool is_so;

	CHECK(json_read_open(text, strlen(text), &document, &why));
	is_so = switchover_drain_is_supported(document.root, &why);
	CHECK_EQ(switchover_drain_count(document.root), -1);
	json_read_close(&document);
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
