/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_nodes.h"

#include <string.h>

#include "keeper/firewall/access_region.h"
#include "keeper/firewall/close_order.h"
#include "keeper/peers.h"
#include "keeper/replication/peer_host.h"

static const struct access_node *
find_node(const struct access_nodes *nodes, uint32_t id)
{
	for (unsigned i = 0; i < nodes->n; i++)
		if (nodes->nodes[i].id == id)
			return &nodes->nodes[i];
	return NULL;
}

bool
access_nodes_refuse(const struct access_nodes *nodes, uint32_t id)
{
	const struct access_node *node = find_node(nodes, id);

	return node != NULL ? node->is_refused : nodes->refuses_others;
}

/* A host that Corosync does not know may be any node. */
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

/* report: NULL if the node's keeper is silent. */
static bool
is_refused(const struct access_neighbours *neighbours,
    const struct access_database *database, const struct config_node *node,
    const struct report *report)
{
	if (report != NULL) {
		if (report->has_database ||
		    !close_order_is_understood(report) ||
		    report->access.rules >= 1 + database->access)
			return false;
		if (report->access.trouble[0] != '\0' && neighbours->is_full)
			return true;
	}
	return neighbours->hosts == NULL
		   ? access_nodes_refuse(&database->nodes, node->id)
		   : !may_be_listed(neighbours, node);
}

/* A keeper that has just started reports nothing about the rules that its node
 * still has. */
static enum access_proof
find_proof(const struct access_database *database, uint32_t id,
    const struct report *report)
{
	const struct access_node *former = find_node(&database->nodes, id);
	enum access_proof proof =
	    report == NULL
		? ACCESS_PROOF_UNKNOWN
		: access_proof_of_report(report, database->regions.mark);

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
	for (unsigned i = 0; i < cluster->nnodes && i < CONFIG_NODES_MAX; i++) {
		const struct config_node *node = &cluster->nodes[i];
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

	for (unsigned i = 0; i < nodes->n; i++)
		if (nodes->nodes[i].proof != ACCESS_PROOF_FULL &&
		    proof != ACCESS_PROOF_WEAK)
			proof = nodes->nodes[i].proof;
	return proof;
}

void
access_nodes_forget_proofs(struct access_nodes *nodes)
{
	for (unsigned i = 0; i < nodes->n; i++)
		if (nodes->nodes[i].proof == ACCESS_PROOF_FULL)
			nodes->nodes[i].proof = ACCESS_PROOF_UNKNOWN;
}
