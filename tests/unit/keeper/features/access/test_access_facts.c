/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/access_facts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "keeper/core/record/region.h"
#include "keeper/services/store/store.h"
#include "lib/why.h"
#include "links/config.h"
#include "protocol/files.h"
#include "tests/unit/check.h"

static struct access_facts facts, found;
static unsigned char buf[STORE_BYTES_MAX];

static void
fill(void)
{
	memset(&facts, 0, sizeof(facts));
	facts.n = 2;
	facts.databases[0] = (struct access_database){ .name = "db",
		.access = LOCAL_ACCESS_OWNER,
		.owner = 1900,
		.port = 15400,
		.claim = ACCESS_CLAIM_OWN,
		.opening = "another network",
		.needs = { .own = { AF_INET, { 10, 2, 0, 1 } },
		    .npeers = 1,
		    .peers = { { AF_INET6, { 0xfd, 2 } } } } };
	facts.databases[1] = (struct access_database){ .name = "second",
		.access = LOCAL_ACCESS_VIP,
		.owner = 1901,
		.port = 25400,
		.owner_name = "omm",
		.awaits_resource = true,
		.regions = { 7, 1, { { AF_INET, { 10, 9, 0, 1 } } } },
		.nodes = {
		    true, 1, { { 3, true, .proof = ACCESS_PROOF_FULL } } } };
	facts.cluster.self = 1;
	facts.cluster.nnodes = 2;
	facts.cluster.nodes[0] = (struct config_node){ .id = 1,
		.name = "n1",
		.naddresses = 1,
		.addresses = { { AF_INET, { 10, 0, 0, 1 } } } };
	facts.cluster.nodes[1] = (struct config_node){ .id = 3,
		.name = "n3",
		.naddresses = 2,
		.addresses = { { AF_INET6, { 0xfd, 0, 3 } },
		    { AF_INET, { 10, 0, 0, 3 } } } };
}

static void
what_was_written_is_read_again(void)
{
	size_t n;

	fill();
	n = FILES_PUT(buf, sizeof(buf), NULL, STORED_ACCESS, &facts);
	CHECK_GT(n, 0);
	CHECK(FILES_GET(buf, n, NULL, STORED_ACCESS, &found));
	CHECK(IS_MEM(&facts, &found, sizeof(facts)));
}

static void
the_largest_cluster_fits(void)
{
	fill();
	facts.n = DATABASES_MAX;
	for (unsigned i = 0; i < DATABASES_MAX; i++) {
		struct access_database *database = &facts.databases[i];

		*database = facts.databases[0];
		memset(database->opening, 'g', sizeof(database->opening) - 1);
		database->needs.npeers = ACCESS_NEEDS_MAX;
		memset(database->name, 'd', sizeof(database->name) - 1);
		memset(database->owner_name, 'o',
		    sizeof(database->owner_name) - 1);
		memset(database->replication_access, 'r',
		    sizeof(database->replication_access) - 1);
		database->regions.n = ACCESS_REGIONS_MAX;
		database->nodes.n = CONFIG_NODES_MAX;
	}
	facts.cluster.nnodes = CONFIG_NODES_MAX;
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++) {
		facts.cluster.nodes[i].naddresses = CONFIG_ADDRESSES_MAX;
		memset(facts.cluster.nodes[i].name, 'n', CONFIG_NAME_MAX - 1);
	}
	CHECK_GT(FILES_PUT(buf, sizeof(buf), NULL, STORED_ACCESS, &facts), 0);
}

static void
a_damaged_or_cut_file_is_refused(void)
{
	size_t n;

	fill();
	n = FILES_PUT(buf, sizeof(buf), NULL, STORED_ACCESS, &facts);
	for (size_t cut = 0; cut < n; cut++)
		CHECK(!FILES_GET(buf, cut, NULL, STORED_ACCESS, &found));
	buf[n / 2] ^= 1;
	CHECK(!FILES_GET(buf, n, NULL, STORED_ACCESS, &found));
}

static void
a_damaged_file_is_set_aside(void)
{
	char directory[] = "/tmp/gaussha-access-XXXXXX", path[128];
	struct why why;
	size_t n;

	CHECK(mkdtemp(directory) != NULL);
	fill();
	n = FILES_PUT(buf, sizeof(buf), NULL, STORED_ACCESS, &facts);
	CHECK(store_write(directory, STATE_FILE_ACCESS, buf, n, &why));
	access_facts_load(directory, &found);
	CHECK(IS_MEM(&facts, &found, sizeof(facts)));
	CHECK(store_write(directory, STATE_FILE_ACCESS, buf, n - 1, &why));
	access_facts_load(directory, &found);
	CHECK_EQ(found.n, 0);
	snprintf(path, sizeof(path), "%s/local-access.broken", directory);
	CHECK_EQ(unlink(path), 0);
	snprintf(path, sizeof(path), "%s/local-access.new", directory);
	CHECK_EQ(unlink(path), 0);
	CHECK_EQ(rmdir(directory), 0);
}

/* Release 0.5.0 stored it as a node. */
static void
the_other_region_of_an_older_file_is_kept(void)
{
	const struct access_regions *regions = &found.databases[0].regions;

	fill();
	facts.n = 1;
	facts.cluster.nodes[facts.cluster.nnodes++] =
	    (struct config_node){ .id = REGION_NODE,
		    .naddresses = 1,
		    .addresses = { { AF_INET, { 10, 9, 0, 1 } } } };
	CHECK(FILES_GET(buf,
	    FILES_PUT(buf, sizeof(buf), NULL, STORED_ACCESS, &facts), NULL,
	    STORED_ACCESS, &found));
	CHECK(IS_EQ(found.cluster.nnodes, 2) && IS_EQ(regions->mark, 0) &&
	      IS_EQ(regions->n, 2));
	CHECK(IS_EQ(regions->addresses[0].bytes[1], 0) &&
	      IS_EQ(regions->addresses[1].bytes[1], 9));
}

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
has_opening(const struct access_routes *routes, const char *about)
{
	char opening[200];

	access_opening_find(routes, &cluster, opening, sizeof(opening));
	return about == NULL ? opening[0] == '\0'
			     : strstr(opening, about) != NULL;
}

static void
the_nodes_of_corosync_are_closed(void)
{
	CHECK(has_opening(&(struct access_routes){ .hosts = "" }, NULL));
	CHECK(has_opening(
	    &(struct access_routes){ .hosts = "10.0.0.1 10.0.0.2" }, NULL));
	CHECK(has_opening(
	    &(struct access_routes){ .hosts = "N1 n2.example.com" }, NULL));
}

static void
what_the_rules_do_not_reach_is_named(void)
{
	CHECK(
	    has_opening(&(struct access_routes){ .hosts = "10.0.0.1 10.1.0.2" },
		"has the host 10.1.0.2"));
	CHECK(has_opening(
	    &(struct access_routes){ .hosts = "10.0.0.1 db2" }, "host db2"));
	CHECK(has_opening(
	    &(struct access_routes){ .has_more_channels = true }, "several"));
	CHECK(has_opening(
	    &(struct access_routes){ .other_port = 25401 }, "port 25401"));
	CHECK(has_opening(
	    &(struct access_routes){ .local_port = 15409, .other_port = 15409 },
	    "localport=15409: make it"));
}

static void
a_removed_node_opens_nothing_but_another_network_is_admitted(void)
{
	struct access_routes routes = { .hosts = "10.0.0.1 10.0.0.2 10.0.0.3" };
	struct access_needs needs;

	access_opening_needs(&routes, &cluster, &needs);
	CHECK(IS_EQ(needs.own.family, 0) && IS_EQ(needs.npeers, 0));
	strcpy(routes.hosts, "10.1.0.1 10.1.0.2 db3");
	access_opening_needs(&routes, &cluster, &needs);
	CHECK(IS_EQ(needs.own.family, AF_INET) && IS_EQ(needs.own.bytes[3], 1));
	CHECK(IS_EQ(needs.npeers, 1) && IS_EQ(needs.peers[0].bytes[3], 2));
}

CHECK_CASES(the_other_region_of_an_older_file_is_kept,
    what_was_written_is_read_again, the_largest_cluster_fits,
    a_damaged_or_cut_file_is_refused, a_damaged_file_is_set_aside,
    a_removed_node_opens_nothing_but_another_network_is_admitted,
    the_nodes_of_corosync_are_closed, what_the_rules_do_not_reach_is_named)
