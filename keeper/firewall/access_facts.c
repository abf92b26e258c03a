/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_facts.h"

#include <string.h>
#include <sys/socket.h>

#include "keeper/record/region.h"
#include "keeper/record/store.h"
#include "lib/log.h"
#include "lib/why.h"

#define KIND     80 /* used in this file only */
#define PORT_MAX 65535

static void
put_address(struct wire_out *out, const struct address *address)
{
	wire_put(out, address->family == AF_INET6, 1);
	for (unsigned i = 0; i < sizeof(address->bytes); i++)
		wire_put(out, address->bytes[i], 1);
}

static void
get_address(struct wire_in *in, struct address *address)
{
	address->family = wire_get_upto(in, 1, 1) != 0 ? AF_INET6 : AF_INET;
	for (unsigned i = 0; i < sizeof(address->bytes); i++)
		address->bytes[i] = (uint8_t)wire_get(in, 1);
}

static void
put_needs(struct wire_out *out, const struct access_needs *needs)
{
	wire_put(out, needs->own.family != 0, 1);
	if (needs->own.family != 0)
		put_address(out, &needs->own);
	wire_put(out, needs->npeers, 1);
	for (unsigned i = 0; i < needs->npeers; i++)
		put_address(out, &needs->peers[i]);
}

static void
get_needs(struct wire_in *in, struct access_needs *needs)
{
	if (wire_get_upto(in, 1, 1) != 0)
		get_address(in, &needs->own);
	needs->npeers = wire_get_upto(in, 1, ACCESS_NEEDS_MAX);
	for (unsigned i = 0; i < needs->npeers; i++)
		get_address(in, &needs->peers[i]);
}

/* Since 0.6.0. Omitted if it is empty. */
static void
put_more(struct wire_out *out, const struct access_database *database)
{
	const struct access_regions *regions = &database->regions;
	const struct access_nodes *nodes = &database->nodes;
	size_t at;

	if (database->owner_name[0] == '\0' && !database->awaits_resource &&
	    regions->mark == 0 && regions->n == 0 && nodes->n == 0)
		return;
	at = wire_begin_block(out);
	wire_put_text(out, database->owner_name);
	wire_put(out, database->awaits_resource, 1);
	wire_put(out, regions->mark, 4);
	wire_put(out, regions->n, 1);
	for (unsigned i = 0; i < regions->n; i++)
		put_address(out, &regions->addresses[i]);
	wire_put(out, nodes->refuses_others, 1);
	wire_put(out, nodes->n, 1);
	for (unsigned i = 0; i < nodes->n; i++) {
		wire_put(out, nodes->nodes[i].id, 4);
		wire_put(out, nodes->nodes[i].is_refused, 1);
		wire_put(out, nodes->nodes[i].proof, 1);
	}
	wire_end_block(out, at);
}

static bool
get_more(struct wire_in *from, struct access_database *database)
{
	struct access_regions *regions = &database->regions;
	struct access_nodes *nodes = &database->nodes;
	struct wire_in in;

	if (!wire_get_block(from, &in))
		return true;
	wire_get_text(&in, database->owner_name, sizeof(database->owner_name));
	database->awaits_resource = wire_get_upto(&in, 1, 1) != 0;
	regions->mark = (uint32_t)wire_get(&in, 4);
	regions->n = wire_get_upto(&in, 1, ACCESS_REGIONS_MAX);
	for (unsigned i = 0; i < regions->n; i++)
		get_address(&in, &regions->addresses[i]);
	nodes->refuses_others = wire_get_upto(&in, 1, 1) != 0;
	nodes->n = wire_get_upto(&in, 1, CONFIG_NODES_MAX);
	for (unsigned i = 0; i < nodes->n; i++) {
		nodes->nodes[i].id = (uint32_t)wire_get(&in, 4);
		nodes->nodes[i].is_refused = wire_get_upto(&in, 1, 1) != 0;
		nodes->nodes[i].proof =
		    (enum access_proof)wire_get_upto(&in, 1, ACCESS_PROOF_FULL);
	}
	return wire_is_read(&in);
}

/* Each database is a block, so that later releases can append to it. */
static void
put_database(struct wire_out *out, const struct access_database *database)
{
	size_t at = wire_begin_block(out);

	wire_put_text(out, database->name);
	wire_put(out, database->access, 1);
	wire_put(out, database->owner, 4);
	wire_put(out, database->port, 4);
	wire_put(out, database->claim, 1);
	wire_put_text(out, database->gap);
	put_needs(out, &database->needs);
	wire_put_text(out, database->replication_access);
	wire_put(out, database->local_port, 4);
	put_more(out, database);
	wire_end_block(out, at);
}

static bool
get_database(struct wire_in *from, struct access_database *database)
{
	struct wire_in in;

	if (!wire_get_block(from, &in))
		return false;
	wire_get_text(&in, database->name, sizeof(database->name));
	database->access =
	    (enum local_access)wire_get_upto(&in, 1, LOCAL_ACCESS_OWNER);
	database->owner = (uid_t)wire_get(&in, 4);
	database->port = wire_get_upto(&in, 4, PORT_MAX);
	database->claim =
	    (enum access_claim)wire_get_upto(&in, 1, ACCESS_CLAIM_OWN);
	wire_get_text(&in, database->gap, sizeof(database->gap));
	get_needs(&in, &database->needs);
	wire_get_text(&in, database->replication_access,
	    sizeof(database->replication_access));
	database->local_port = wire_get_upto(&in, 4, PORT_MAX);
	return wire_is_read(&in) && wire_is_name(database->name) &&
	       get_more(&in, database);
}

static void
put_node(struct wire_out *out, const struct config_node *node)
{
	wire_put(out, node->id, 4);
	wire_put_text(out, node->name);
	wire_put(out, node->naddresses, 1);
	for (unsigned i = 0; i < node->naddresses; i++)
		put_address(out, &node->addresses[i]);
}

static void
get_node(struct wire_in *in, struct config_node *node)
{
	node->id = (uint32_t)wire_get(in, 4);
	wire_get_text(in, node->name, sizeof(node->name));
	node->naddresses = wire_get_upto(in, 1, CONFIG_ADDRESSES_MAX);
	for (unsigned i = 0; i < node->naddresses; i++)
		get_address(in, &node->addresses[i]);
}

static void
add_addresses(struct access_regions *regions, const struct config_node *node)
{
	for (unsigned i = 0;
	     i < node->naddresses && regions->n < ACCESS_REGIONS_MAX; i++)
		regions->addresses[regions->n++] = node->addresses[i];
}

/* Release 0.5.0 stored the other region as a last node, and admitted it at all
 * of this node's Corosync addresses. */
static void
move_regions(struct access_facts *facts)
{
	struct config *cluster = &facts->cluster;
	unsigned self = config_place(cluster, cluster->self);

	while (cluster->nnodes > 0 && cluster->nnodes <= CONFIG_NODES_MAX &&
	       cluster->nodes[cluster->nnodes - 1].id == REGION_NODE) {
		const struct config_node *other =
		    &cluster->nodes[--cluster->nnodes];

		for (unsigned i = 0; i < facts->n; i++) {
			struct access_regions *regions =
			    &facts->databases[i].regions;

			if (regions->n == 0 && self < CONFIG_NODES_MAX)
				add_addresses(regions, &cluster->nodes[self]);
			add_addresses(regions, other);
		}
	}
}

bool
access_facts_need_rules(const struct access_facts *facts)
{
	return facts->n > 0 || facts->recovery.port != 0;
}

size_t
access_facts_put(
    unsigned char *buf, size_t size, const struct access_facts *facts)
{
	const struct config *cluster = &facts->cluster;
	struct wire_out out = wire_begin(buf, size, KIND, WIRE_NO_DATABASE);

	wire_put(&out, facts->n, 1);
	for (unsigned i = 0; i < facts->n; i++)
		put_database(&out, &facts->databases[i]);
	wire_put(&out, cluster->self, 4);
	wire_put(&out, cluster->nnodes, 1);
	for (unsigned i = 0; i < cluster->nnodes && i < CONFIG_NODES_MAX; i++)
		put_node(&out, &cluster->nodes[i]);
	return wire_end(&out);
}

bool
access_facts_get(
    const void *bytes, size_t nbytes, struct access_facts *ret_facts)
{
	struct config *cluster = &ret_facts->cluster;
	struct wire_packet packet;

	memset(ret_facts, 0, sizeof(*ret_facts));
	if (wire_open(bytes, nbytes, &packet) != WIRE_GOOD ||
	    packet.kind != KIND)
		return false;
	ret_facts->n = wire_get_upto(&packet.in, 1, DATABASES_MAX);
	for (unsigned i = 0; i < ret_facts->n; i++)
		if (!get_database(&packet.in, &ret_facts->databases[i]))
			return false;
	cluster->self = (uint32_t)wire_get(&packet.in, 4);
	cluster->nnodes = (unsigned)wire_get(&packet.in, 1);
	for (unsigned i = 0; i < cluster->nnodes && i < CONFIG_NODES_MAX; i++)
		get_node(&packet.in, &cluster->nodes[i]);
	move_regions(ret_facts);
	return wire_is_read(&packet.in);
}

void
access_facts_load(const char *directory, struct access_facts *ret_facts)
{
	static unsigned char buf[STORE_BYTES_MAX];
	enum store_found found;
	struct why why;
	size_t n = 0;

	found = store_read(directory, ACCESS_FACTS_FILE, buf, &n, &why);
	if (found == STORE_FOUND && !access_facts_get(buf, n, ret_facts))
		found = store_set_aside(directory, ACCESS_FACTS_FILE, &why);
	if (found == STORE_BROKEN)
		log_warning("%s", why.text);
	if (found != STORE_FOUND)
		memset(ret_facts, 0, sizeof(*ret_facts));
}
