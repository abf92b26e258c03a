/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_facts.h"

#include <string.h>
#include <sys/socket.h>

#include "cpg/link/config.h"
#include "tests/unit/check.h"

static const struct config cluster = { .self = 1,
	.nnodes = 2,
	.nodes = { { .id = 1,
		       .name = "n1",
		       .naddresses = 1,
		       .addresses = { { AF_INET, { 10, 0, 0, 1 } } } },
	    { .id = 2,
		.name = "n2",
		.naddresses = 1,
		.addresses = { { AF_INET, { 10, 0, 0, 2 } } } } } };

static bool
has_gap(const struct access_routes *routes, const char *about)
{
	char gap[200];

	access_gap_find(routes, &cluster, gap, sizeof(gap));
	return about == NULL ? gap[0] == '\0' : strstr(gap, about) != NULL;
}

static void
the_nodes_of_corosync_are_closed(void)
{
	CHECK(has_gap(&(struct access_routes){ .hosts = "" }, NULL));
	CHECK(has_gap(
	    &(struct access_routes){ .hosts = "10.0.0.1 10.0.0.2" }, NULL));
	CHECK(has_gap(
	    &(struct access_routes){ .hosts = "N1 n2.example.com" }, NULL));
}

static void
what_the_rules_do_not_reach_is_named(void)
{
	CHECK(has_gap(&(struct access_routes){ .hosts = "10.0.0.1 10.1.0.2" },
	    "has the host 10.1.0.2"));
	CHECK(has_gap(
	    &(struct access_routes){ .hosts = "10.0.0.1 db2" }, "host db2"));
	CHECK(has_gap(
	    &(struct access_routes){ .has_more_channels = true }, "several"));
	CHECK(has_gap(
	    &(struct access_routes){ .other_port = 25401 }, "port 25401"));
	CHECK(has_gap(
	    &(struct access_routes){ .local_port = 15409, .other_port = 15409 },
	    "localport=15409: make it"));
}

static void
a_removed_node_opens_nothing_but_another_network_is_admitted(void)
{
	struct access_routes routes = { .hosts = "10.0.0.1 10.0.0.2 10.0.0.3" };
	struct access_needs needs;

	access_gap_needs(&routes, &cluster, &needs);
	CHECK(IS_EQ(needs.own.family, 0) && IS_EQ(needs.npeers, 0));
	strcpy(routes.hosts, "10.1.0.1 10.1.0.2 db3");
	access_gap_needs(&routes, &cluster, &needs);
	CHECK(IS_EQ(needs.own.family, AF_INET) && IS_EQ(needs.own.bytes[3], 1));
	CHECK(IS_EQ(needs.npeers, 1) && IS_EQ(needs.peers[0].bytes[3], 2));
}

CHECK_CASES(a_removed_node_opens_nothing_but_another_network_is_admitted,
    the_nodes_of_corosync_are_closed, what_the_rules_do_not_reach_is_named)
