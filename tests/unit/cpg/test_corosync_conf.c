/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/corosync_conf.h"

#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

static const char pair[] = "# by pcs\n"
			   "totem {\n    version: 2\n}\n\n"
			   "nodelist {\n"
			   "    node {\n        nodeid: 1\n    }\n"
			   "    node {\n        nodeid: 2\n    }\n"
			   "}\n\n"
			   "quorum {\n"
			   "    provider: corosync_votequorum\n"
			   "    two_node: 1\n"
			   "    # kept\n"
			   "}\n\n"
			   "logging {\n    to_syslog: yes\n}\n";
static const struct corosync_conf_device device = { "10.0.0.1", "on", 10000,
	2000 };
static char text[COROSYNC_CONF_MAX], again[COROSYNC_CONF_MAX];
static struct why why;

static bool
has(const char *path, const char *expected)
{
	char value[128];

	return corosync_conf_get(text, path, value, sizeof(value)) &&
	       IS_STR(value, expected);
}

static void
the_device_is_written_and_two_node_removed(void)
{
	char value[64];

	CHECK(corosync_conf_enable(pair, &device, text, &why));
	CHECK(has("quorum.device.model", "gateway"));
	CHECK(has("quorum.device.votes", "1"));
	CHECK(has("quorum.device.sync_timeout", "2000"));
	CHECK(has("quorum.device.gateway.address", "10.0.0.1"));
	CHECK(has("quorum.wait_for_all", "0"));
	CHECK(!corosync_conf_get(text, "quorum.two_node", value, 64));
}

/* Corosync ends when it is less than the nodes and the device together. */
static void
the_nodelist_counts_the_votes_and_not_a_number_beside_it(void)
{
	static const char counted[] =
	    "nodelist {\n    node {\n    }\n    node {\n    }\n}\n"
	    "quorum {\n    provider: corosync_votequorum\n"
	    "    expected_votes: 2\n    two_node: 1\n}\n";
	char value[64];

	CHECK(corosync_conf_enable(counted, &device, text, &why));
	CHECK(!corosync_conf_get(text, "quorum.expected_votes", value, 64));
	CHECK(!corosync_conf_enable(
	    "quorum {\n    expected_votes: 2\n}\n", &device, text, &why));
	CHECK_HAS(why.text, "nodelist");
}

static void
of_an_odd_number_of_nodes_the_device_has_no_vote(void)
{
	static const char third[] =
	    "nodelist {\n    node {\n        nodeid: 1\n    }\n}\n"
	    "quorum {\n    provider: corosync_votequorum\n}\n";

	CHECK(corosync_conf_enable(third, &device, text, &why));
	CHECK(has("quorum.device.votes", "0"));
}

static void
all_else_stays_as_it_was(void)
{
	CHECK(corosync_conf_enable(pair, &device, text, &why));
	CHECK(IS_STRN(text, pair, 60));
	CHECK_HAS(text, "    # kept\n");
	CHECK_HAS(text, "logging {\n    to_syslog: yes\n}\n");
	CHECK(has("quorum.provider", "corosync_votequorum"));
}

static void
to_enable_twice_is_to_enable_once(void)
{
	CHECK(corosync_conf_enable(pair, &device, text, &why));
	CHECK(corosync_conf_enable(text, &device, again, &why));
	CHECK_STR(text, again);
}

static void
the_device_is_removed_whole(void)
{
	CHECK(corosync_conf_enable(pair, &device, text, &why));
	CHECK(corosync_conf_disable(text, again, &why));
	CHECK_LACKS(again, "device");
	CHECK_LACKS(again, "wait_for_all");
	CHECK_HAS(again, "    # kept\n}\n");
	CHECK(!corosync_conf_disable(again, text, &why));
}

static bool
refuses_both(const char *quorum, const char *node, const char *words)
{
	char before[512];

	snprintf(before, sizeof(before),
	    "quorum {\n%s\nprovider: corosync_votequorum\n}\n"
	    "nodelist {\nnode {\n%s\n}\n}\n",
	    quorum, node);
	return !corosync_conf_enable(before, &device, text, &why) &&
	       HAS_STR(why.text, words);
}

static bool
refuses(const char *line, const char *words)
{
	return refuses_both(line, "", words);
}

static void
what_must_not_stand_beside_it_is_refused(void)
{
	CHECK(refuses("last_man_standing: 1", "last_man_standing"));
	CHECK(refuses("auto_tie_breaker: 1", "auto_tie_breaker"));
	CHECK(refuses("allow_downscale: 1", "allow_downscale"));
	CHECK(refuses("device {\nmodel: net\n}", "model net"));
	CHECK(!refuses("allow_downscale: 0", ""));
}

static bool
refuses_node(const char *line, const char *words)
{
	return refuses_both("", line, words);
}

static void
with_what_there_would_be_no_quorum_is_refused(void)
{
	CHECK(!corosync_conf_enable("quorum {\n#provider: corosync_votequorum\n"
				    "}\nnodelist {\nnode {\n}\n}\n",
	    &device, text, &why));
	CHECK_HAS(why.text, "no \"provider: corosync_votequorum\"");
	CHECK(refuses_node("quorum_votes: 2", "gives a node 2 votes"));
	CHECK(refuses_node("quorum_votes: 0", "gives a node 0 votes"));
	CHECK(!refuses_node("quorum_votes: 1", ""));
	CHECK(refuses_node("ring0_addr: 10.0.0.1", "is the address of a node"));
	CHECK(!refuses_node("ring0_addr: 10.0.0.11", ""));
}

static void
what_is_not_understood_is_not_touched(void)
{
	CHECK(refuses("device {", "does not end"));
	CHECK(refuses("}\n}", "line 3"));
	CHECK(refuses("nonsense", "line 2"));
	CHECK(!corosync_conf_enable("totem {\n}\n", &device, text, &why));
	CHECK_HAS(why.text, "no section quorum");
	CHECK(!corosync_conf_enable(
	    "quorum {\n}\nquorum {\n}\n", &device, text, &why));
	CHECK_HAS(why.text, "2 sections quorum");
	CHECK(!corosync_conf_enable(
	    "\xef\xbb\xbftotem {\n}\n", &device, text, &why));
	CHECK_HAS(why.text, "byte-order mark");
}

static void
nodes_are_counted(void)
{
	CHECK_EQ(corosync_conf_count_nodes(pair), 2);
	CHECK_EQ(corosync_conf_count_nodes(""), 0);
}

CHECK_CASES(the_device_is_written_and_two_node_removed,
    the_nodelist_counts_the_votes_and_not_a_number_beside_it,
    all_else_stays_as_it_was, of_an_odd_number_of_nodes_the_device_has_no_vote,
    to_enable_twice_is_to_enable_once, the_device_is_removed_whole,
    what_must_not_stand_beside_it_is_refused,
    with_what_there_would_be_no_quorum_is_refused,
    what_is_not_understood_is_not_touched, nodes_are_counted)
