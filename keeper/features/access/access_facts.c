/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/access_facts.h"

#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

#include "keeper/core/record/region.h"
#include "keeper/features/access/peer_host.h"
#include "keeper/services/group/peers.h"
#include "keeper/services/store/store.h"
#include "lib/array.h"
#include "lib/id_list.h"
#include "lib/log.h"
#include "lib/why.h"

void
access_facts_load(const char *directory, struct access_facts *ret_facts)
{
	struct why why;

	if (store_load(directory, STORED_ACCESS, NULL, ret_facts, &why) ==
	    STORE_BROKEN)
		log_warning("%s", why.text);
}

#define PORT_LEAST 1024
#define PORT_MOST  65534 /* the highest port that leaves room for port + 1 */

/* Returns true if another user's database has claimed one of the two ports. */
static bool
has_rival(const struct access_facts *facts, const struct access_database *own)
{
	EACH_OF (other, facts->databases, facts->n)
		if (other->claim != ACCESS_CLAIM_NONE &&
		    other->owner != own->owner &&
		    other->port + 1 >= own->port &&
		    other->port <= own->port + 1)
			return true;
	return false;
}

void
access_port_judge(struct access_facts *facts, unsigned index, bool is_shared)
{
	struct access_database *database = &facts->databases[index];

	if (database->claim != ACCESS_CLAIM_OWN &&
	    database->port >= PORT_LEAST && database->port <= PORT_MOST &&
	    !has_rival(facts, database))
		database->claim =
		    is_shared ? ACCESS_CLAIM_SHARED : ACCESS_CLAIM_OWN;
}

void
access_region_parse(const char *text, struct access_regions *regions)
{
	struct regions parsed = { 0 };
	struct why why;

	if (text[0] != '\0' && !regions_parse(text, &parsed, &why))
		return;
	memset(regions, 0, sizeof(*regions));
	regions->mark = access_proof_mark(text);
	for (unsigned side = 0; side < 2; side++)
		for (unsigned i = 0; i < parsed.sides[side].nhosts; i++)
			if (ip_parse(parsed.sides[side].hosts[i],
				&regions->addresses[regions->n]))
				regions->n++;
}

static bool
has_member(const struct regions_side *side, const struct config *cluster)
{
	for (unsigned i = 0; i < side->nhosts; i++)
		if (peer_host_is_member(cluster, side->hosts[i]))
			return true;
	return false;
}

void
access_region_add(const char *regions, struct config *cluster)
{
	struct config_node node = { .id = REGION_NODE };
	const struct regions_side *other;
	struct regions parsed;
	struct why why;

	if (cluster->nnodes >= CONFIG_NODES_MAX ||
	    !regions_parse(regions, &parsed, &why) ||
	    has_member(&parsed.sides[0], cluster) ==
		has_member(&parsed.sides[1], cluster))
		return;
	other = &parsed.sides[has_member(&parsed.sides[0], cluster)];
	for (unsigned i = 0; i < other->nhosts; i++)
		node.naddresses += peer_host_strangers(cluster, other->hosts[i],
		    node.addresses + node.naddresses,
		    CONFIG_ADDRESSES_MAX - node.naddresses);
	cluster->nodes[cluster->nnodes++] = node;
}

void
access_opening_find(const struct access_routes *routes,
    const struct config *cluster, char *ret_opening, size_t size)
{
	char host[PEER_HOST_MAX];

	ret_opening[0] = '\0';
	if (routes->local_port != 0)
		snprintf(ret_opening, size,
		    "replconninfo has localport=%u: make it the database's port plus 1, on all nodes",
		    routes->local_port);
	else if (peer_host_find_stranger(cluster, routes->hosts, host))
		snprintf(ret_opening, size,
		    "replconninfo has the host %s, which Corosync has for no node (pcs cluster link add gives Corosync another network)",
		    host);
	else if (routes->has_more_channels)
		snprintf(ret_opening, size,
		    "replconninfo has several addresses for a node: leave one for each");
	else if (routes->other_port != 0)
		snprintf(ret_opening, size,
		    "the database of a node has the replication port %u: all nodes need the same ports",
		    routes->other_port);
}

void
access_opening_needs(const struct access_routes *routes,
    const struct config *cluster, struct access_needs *ret_needs)
{
	size_t n = strcspn(routes->hosts, " ");
	const char *peers = routes->hosts + n;
	char own[PEER_HOST_MAX];

	memset(ret_needs, 0, sizeof(*ret_needs));
	snprintf(own, sizeof(own), "%.*s", (int)n, routes->hosts);
	(void)peer_host_strangers(cluster, own, &ret_needs->own, 1);
	if (!peer_host_lists_all(cluster, peers))
		ret_needs->npeers = peer_host_strangers(
		    cluster, peers, ret_needs->peers, ACCESS_NEEDS_MAX);
}

static const struct access_node *
find_node(const struct access_nodes *nodes, uint32_t id)
{
	EACH_OF (node, nodes->nodes, nodes->n)
		if (node->id == id)
			return node;
	return NULL;
}

bool
access_nodes_refuse(const struct access_nodes *nodes, uint32_t id)
{
	const struct access_node *node = find_node(nodes, id);

	return node != NULL ? node->is_refused : nodes->refuses_others;
}

bool
access_nodes_is_absent(const struct access_nodes *nodes, uint32_t id)
{
	const struct access_node *node = find_node(nodes, id);

	return node != NULL && node->is_absent;
}

/*
 * Returns true if this node's replconninfo lists the given node, or lists a
 * host that Corosync does not know, which could be the given node.
 */
static bool
may_be_listed(
    const struct access_neighbours *neighbours, const struct config_node *node)
{
	struct config cluster = *neighbours->cluster;
	char host[PEER_HOST_MAX];

	access_region_add(neighbours->regions, &cluster);
	if (peer_host_find_stranger(&cluster, neighbours->hosts, host))
		return true;
	cluster.nnodes = 1;
	cluster.nodes[0] = *node;
	return peer_host_lists_all(&cluster, neighbours->hosts);
}

/* Returns true if the packet filter must refuse this node. report is NULL if
 * the node's keeper is silent. */
static bool
is_refused(const struct access_neighbours *neighbours,
    const struct access_database *database, const struct config_node *node,
    const struct report *report)
{
	if (report != NULL) {
		if (report->has_database ||
		    report->access.rules >= 1 + database->access)
			return false;
		if (report->access.problem[0] != '\0' && neighbours->is_full)
			return true;
	}
	return neighbours->hosts == NULL
		   ? access_nodes_refuse(&database->nodes, node->id)
		   : !may_be_listed(neighbours, node);
}

/*
 * Returns how well a node's packet filter protects the database. Keeps the
 * former result if the node reports no rules, because a keeper that has just
 * started does not yet report the rules that are still in force.
 */
static enum access_proof
find_proof(const struct access_database *database, uint32_t id,
    const struct report *report)
{
	const struct access_node *former = find_node(&database->nodes, id);
	enum access_proof proof = report == NULL
				      ? ACCESS_PROOF_UNKNOWN
				      : access_proof_of_state(&report->access,
					    database->regions.mark);

	if (proof == ACCESS_PROOF_UNKNOWN && former != NULL &&
	    (report == NULL || report->access.rules == 0))
		return former->proof;
	return proof;
}

void
access_nodes_judge(const struct access_neighbours *neighbours,
    struct access_database *database)
{
	const struct config *cluster = neighbours->cluster;
	struct access_nodes next;

	if (cluster->nnodes == 0)
		return;
	memset(&next, 0, sizeof(next));
	next.refuses_others =
	    database->nodes.refuses_others || neighbours->hosts != NULL;
	EACH_OF (node, cluster->nodes, config_count(cluster)) {
		const struct peer *peer =
		    peers_get(neighbours->peers, node->id);
		const struct report *report =
		    peer != NULL && peer->is_member && peer->has_report
			? &peer->report
			: NULL;
		struct access_node *verdict = &next.nodes[next.n];

		if (node->id == cluster->self)
			continue;
		verdict->id = node->id;
		verdict->is_refused =
		    database->access != LOCAL_ACCESS_ALL &&
		    is_refused(neighbours, database, node, report);
		verdict->is_absent = neighbours->nmembers > 0 &&
				     !id_list_has(neighbours->members,
					 neighbours->nmembers, node->id);
		verdict->proof = find_proof(database, node->id, report);
		next.n++;
	}
	memcpy(&database->nodes, &next, sizeof(next));
}

enum access_proof
access_nodes_proof(const struct access_nodes *nodes)
{
	enum access_proof proof =
	    nodes->n > 0 ? ACCESS_PROOF_FULL : ACCESS_PROOF_UNKNOWN;

	EACH_OF (node, nodes->nodes, nodes->n)
		if (node->proof != ACCESS_PROOF_FULL &&
		    proof != ACCESS_PROOF_WEAK)
			proof = node->proof;
	return proof;
}

void
access_nodes_forget_proofs(struct access_nodes *nodes)
{
	EACH_OF (node, nodes->nodes, nodes->n)
		if (node->proof == ACCESS_PROOF_FULL)
			node->proof = ACCESS_PROOF_UNKNOWN;
}
