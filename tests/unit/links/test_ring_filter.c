/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/ring_filter.h"

#include <string.h>

#include "tests/unit/check.h"

static const uint16_t ports[CONFIG_ADDRESSES_MAX] = { 5405, 5406 };

static void
add(struct config *config, const char *first, const char *second)
{
	struct config_node *node = &config->nodes[config->nnodes++];

	CHECK(ip_parse(first, &node->addresses[0]));
	CHECK(ip_parse(second, &node->addresses[1]));
	node->naddresses = 2;
}

static void
corosync_s_packets_alone_are_kept_off_both_ways(void)
{
	struct config config = { .nnodes = 0 };
	char text[RING_FILTER_TEXT_MAX];

	add(&config, "10.0.0.1", "fd00::1");
	add(&config, "10.0.0.2", "fd00::2");
	CHECK(ring_filter_write(&config, ports, 2, text));
	CHECK_STR(text,
	    "add table inet gaussha_ring\n"
	    "delete table inet gaussha_ring\n"
	    "table inet gaussha_ring {\n"
	    "chain input {\n"
	    "type filter hook input priority 0\n"
	    "ip saddr 10.0.0.2 meta l4proto { udp, sctp } th dport 5405 "
	    "drop\n"
	    "ip6 saddr fd00::2 meta l4proto { udp, sctp } th dport 5406 "
	    "drop\n"
	    "}\n"
	    "chain output {\n"
	    "type filter hook output priority 0\n"
	    "ip daddr 10.0.0.2 meta l4proto { udp, sctp } th dport 5405 "
	    "drop\n"
	    "ip6 daddr fd00::2 meta l4proto { udp, sctp } th dport 5406 "
	    "drop\n"
	    "}\n"
	    "}\n");
	CHECK(ring_filter_write(&config, ports, 0, text));
	CHECK_STR(text, "add table inet gaussha_ring\n"
			"delete table inet gaussha_ring\n");
}

/* All nodes with all their addresses. */
static void
the_largest_cluster_fits(void)
{
	static struct config config = { .nnodes = CONFIG_NODES_MAX };
	char text[RING_FILTER_TEXT_MAX];

	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++) {
		struct config_node *node = &config.nodes[i];

		node->naddresses = CONFIG_ADDRESSES_MAX;
		for (unsigned j = 0; j < CONFIG_ADDRESSES_MAX; j++)
			CHECK(
			    ip_parse("1111:2222:3333:4444:5555:6666:7777:8888",
				&node->addresses[j]));
	}
	CHECK(ring_filter_write(&config, ports, UINT32_MAX >> 1, text));
}

CHECK_CASES(
    corosync_s_packets_alone_are_kept_off_both_ways, the_largest_cluster_fits)
