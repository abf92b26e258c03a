/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plan_host.h"

#include "tests/unit/check.h"

#define NODE(name, id, address)                                                \
	" node {\n  name: " name "\n  nodeid: " id "\n  ring0_addr: " address  \
	"\n }\n"
#define CONF(nodes)                                                            \
	"totem {\n version: 2\n cluster_name: debian\n}\n"                     \
	"nodelist {\n" nodes "}\n"

static void
only_one_node_with_a_loopback_address_is_the_example(void)
{
	CHECK(host_is_debian_example(CONF(NODE("node1", "1", "127.0.0.1"))));
	CHECK(!host_is_debian_example(CONF(NODE("n1", "1", "10.0.0.11"))));
	CHECK(!host_is_debian_example(
	    CONF(NODE("n1", "1", "127.0.0.1") NODE("n2", "2", "10.0.0.12"))));
	CHECK(!host_is_debian_example(""));
	CHECK(!host_is_debian_example("nodelist {"));
}

CHECK_CASES(only_one_node_with_a_loopback_address_is_the_example)
