/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_region.h"

#include <string.h>

#include "gauss/files/regions.h"
#include "keeper/firewall/access_facts.h"
#include "keeper/record/region.h"
#include "keeper/replication/peer_host.h"
#include "lib/why.h"

void
access_region_take(const char *text, struct access_regions *regions)
{
	struct regions parsed = { 0 };
	struct why why;

	if (text[0] != '\0' && !regions_parse(text, &parsed, &why))
		return;
	memset(regions, 0, sizeof(*regions));
	regions->mark = access_proof_mark(text);
	for (unsigned side = 0; side < 2; side++)
		for (unsigned i = 0; i < parsed.sides[side].nhosts; i++)
			if (address_parse(parsed.sides[side].hosts[i],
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
