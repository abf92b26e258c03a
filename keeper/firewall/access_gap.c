/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_gap.h"

#include <stdio.h>
#include <string.h>

#include "keeper/firewall/access_facts.h"
#include "keeper/replication/peer_host.h"

void
access_gap_find(const struct access_routes *routes,
    const struct config *cluster, char *ret_gap, size_t size)
{
	char host[PEER_HOST_MAX];

	ret_gap[0] = '\0';
	if (routes->local_port != 0)
		snprintf(ret_gap, size,
		    "replconninfo has localport=%u: make it the database's port plus 1, on all nodes",
		    routes->local_port);
	else if (peer_host_find_stranger(cluster, routes->hosts, host))
		snprintf(ret_gap, size,
		    "replconninfo has the host %s, which Corosync has for no node (pcs cluster link add gives Corosync another network)",
		    host);
	else if (routes->has_more_channels)
		snprintf(ret_gap, size,
		    "replconninfo has several addresses for a node: leave one for each");
	else if (routes->other_port != 0)
		snprintf(ret_gap, size,
		    "the database of a node has the replication port %u: all nodes need the same ports",
		    routes->other_port);
}

void
access_gap_needs(const struct access_routes *routes,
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
