/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/access_facts.h"

#include <string.h>
#include <sys/socket.h>

#include "keeper/services/group/peers.h"
#include "tests/unit/check.h"

#define REGIONS "a=10.0.0.1,10.0.0.2 b=10.9.0.1,10.9.0.2"

static struct config cluster;
static struct peers peers;
static struct access_neighbours neighbours;
static struct access_database database;
static struct peer *const standby = &peers.peer[0], *const third =
							&peers.peer[1];

/* Node 2 is in replconninfo, node 3 is not. Both have all rules. */
static void
begin(void)
{
	cluster = (struct config){ .self = 1, .nnodes = 3 };
	for (uint8_t i = 0; i < 3; i++)
		cluster.nodes[i] = (struct config_node){ .id = i + 1U,
			.naddresses = 1,
			.addresses = {
			    { AF_INET, { 10, 0, 0, (uint8_t)(i + 1) } } } };
	database = (struct access_database){ .access = LOCAL_ACCESS_OWNER };
	access_region_parse(REGIONS, &database.regions);
	peers.npeers = 2;
	for (unsigned i = 0; i < 2; i++)
		peers.peer[i] = (struct peer){ .node = i + 2,
			.is_member = true,
			.has_report = true,
			.report = { .version = "0.6.0",
			    .access = { .rules = 1 + LOCAL_ACCESS_OWNER,
				.regions = database.regions.mark } } };
	neighbours = (struct access_neighbours){ &cluster, &peers,
		"10.0.0.1 10.0.0.2 10.9.0.1", REGIONS, .is_full = true };
}

static bool
refuses(const struct peer *peer)
{
	access_nodes_judge(&neighbours, &database);
	return access_nodes_refuse(&database.nodes, peer->node);
}

static enum access_proof
proof(void)
{
	access_nodes_judge(&neighbours, &database);
	return access_nodes_proof(&database.nodes);
}

static void
only_corosync_decides_whether_a_node_is_absent(void)
{
	begin();
	standby->is_member = false; /* its keeper restarts */
	neighbours.nmembers = 2;
	neighbours.members[0] = 1;
	neighbours.members[1] = 2;
	access_nodes_judge(&neighbours, &database);
	CHECK(!access_nodes_is_absent(&database.nodes, 2));
	CHECK(access_nodes_is_absent(&database.nodes, 3));
	neighbours.nmembers = 0;
	access_nodes_judge(&neighbours, &database);
	CHECK(!access_nodes_is_absent(&database.nodes, 3));
}

static void
a_node_that_needs_no_replication_must_report_rules(void)
{
	begin();
	CHECK(!refuses(third));
	CHECK(access_nodes_refuse(&database.nodes, 4));
	third->report.access.rules = 1 + LOCAL_ACCESS_VIP;
	CHECK(refuses(third));
	database.access = LOCAL_ACCESS_ALL;
	CHECK(!refuses(third));
	begin();
	third->is_member = false;
	CHECK(refuses(third));
	neighbours.hosts = NULL;
	CHECK(refuses(third));
}

static void
a_node_that_may_replicate_is_not_refused(void)
{
	begin();
	standby->report.access.rules = 0;
	CHECK(!refuses(standby));
	standby->is_member = false;
	CHECK(!refuses(standby));
	neighbours.hosts = NULL;
	CHECK(!refuses(standby));
	begin();
	third->is_member = false;
	neighbours.hosts = NULL;
	CHECK(!refuses(third));
	neighbours.hosts = "10.0.0.1 10.0.0.2 db3.example.com";
	CHECK(!refuses(third));
}

static void
a_node_whose_filter_fails_is_refused_while_it_has_no_database(void)
{
	begin();
	standby->report.access = (struct access_state){ .problem = "no nft" };
	CHECK(refuses(standby));
	standby->report.has_database = true;
	CHECK(!refuses(standby));
	standby->report.has_database = false;
	neighbours.is_full = false;
	CHECK(!refuses(standby));
}

static void
a_proof_outlives_a_keeper_but_not_a_change_of_regions(void)
{
	begin();
	CHECK_EQ(proof(), ACCESS_PROOF_FULL);
	third->report.access.rules = 0;
	CHECK_EQ(proof(), ACCESS_PROOF_FULL);
	third->is_member = false;
	CHECK_EQ(proof(), ACCESS_PROOF_FULL);
	access_nodes_forget_proofs(&database.nodes);
	CHECK_EQ(proof(), ACCESS_PROOF_UNKNOWN);
}

static void
the_weakest_node_counts(void)
{
	begin();
	third->report.access.regions = 0;
	CHECK_EQ(proof(), ACCESS_PROOF_UNKNOWN);
	standby->report.access.rules = 1 + LOCAL_ACCESS_VIP;
	CHECK_EQ(proof(), ACCESS_PROOF_WEAK);
	begin();
	third->report.access = (struct access_state){ .problem = "no nft" };
	CHECK_EQ(proof(), ACCESS_PROOF_WEAK);
	third->report = (struct report){ .access.rules = 1 + LOCAL_ACCESS_ALL };
	CHECK_EQ(proof(), ACCESS_PROOF_WEAK);
}

CHECK_CASES(only_corosync_decides_whether_a_node_is_absent,
    a_node_that_needs_no_replication_must_report_rules,
    a_node_that_may_replicate_is_not_refused,
    a_node_whose_filter_fails_is_refused_while_it_has_no_database,
    a_proof_outlives_a_keeper_but_not_a_change_of_regions,
    the_weakest_node_counts)
