/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/peer_host.h"

#include <string.h>
#include <sys/socket.h>

#include "tests/unit/check.h"

/* Three nodes with two links each. */
static const struct config cluster = {
	.self = 1,
	.nnodes = 3,
	.nodes = { { 1, "n1", 1, 2,
		       { { AF_INET, { 10, 1, 0, 1 } },
			   { AF_INET, { 10, 0, 0, 1 } } } },
	    { 2, "n2", 1, 2,
		{ { AF_INET, { 10, 1, 0, 2 } },
		    { AF_INET, { 10, 0, 0, 2 } } } },
	    { 3, "n3", 1, 2,
		{ { AF_INET, { 10, 1, 0, 3 } },
		    { AF_INET, { 10, 0, 0, 3 } } } } },
};

static void
a_new_node_is_reached_where_the_database_is(void)
{
	char host[PEER_HOST_MAX] = "";

	CHECK(peer_host_find(&cluster, 3, "10.0.0.1", "10.0.0.2", host));
	CHECK_STR(host, "10.0.0.3");
	CHECK(peer_host_find(&cluster, 3, "10.1.0.1", "10.1.0.2", host));
	CHECK_STR(host, "10.1.0.3");
	CHECK(!peer_host_find(&cluster, 3, "10.9.0.1", "10.9.0.2", host));
}

static void
only_a_node_of_this_cluster_that_is_missing_is_found(void)
{
	char host[PEER_HOST_MAX];

	CHECK(!peer_host_find(&cluster, 4, "10.0.0.1", "10.0.0.2", host));
	CHECK(!peer_host_find(&cluster, 1, "10.0.0.1", "10.0.0.2", host));
	CHECK(!peer_host_find(
	    &cluster, 3, "10.0.0.1", "10.0.0.2 10.1.0.3", host));
	CHECK(!peer_host_find(
	    &cluster, 3, "n1.example", "n2.example n3.example", host));
	CHECK(peer_host_is_member(&cluster, "10.1.0.2"));
	CHECK(!peer_host_is_member(&cluster, "10.1.0.20"));
	CHECK(peer_host_is_listed("10.0.0.2 fd00::3", "fd00:0::3"));
	CHECK(!peer_host_is_listed("10.0.0.20", "10.0.0.2"));
	CHECK(IS_EQ(peer_host_count("10.0.0.2 n3"), 2) &&
	      IS_EQ(peer_host_count(""), 0));
}

static void
pcs_must_know_every_node_by_an_address(void)
{
	CHECK(peer_host_quotes_all(
	    &cluster, "\"addr\": \"10.0.0.1\", \"10.1.0.2\", \"10.0.0.3\""));
	CHECK(!peer_host_quotes_all(
	    &cluster, "\"10.0.0.1\", \"10.1.0.1\", \"10.0.0.3\""));
	CHECK(!peer_host_quotes_all(
	    &cluster, "\"10.0.0.1\", \"10.0.0.2\", \"10.0.0.30\""));
	CHECK(!peer_host_quotes_all(
	    &cluster, "\"10.0.0.1\", \"10.0.0.2\", \"n3\""));
	CHECK(!peer_host_quotes_all(&cluster, "\""));
}

CHECK_CASES(pcs_must_know_every_node_by_an_address,
    a_new_node_is_reached_where_the_database_is,
    only_a_node_of_this_cluster_that_is_missing_is_found)
