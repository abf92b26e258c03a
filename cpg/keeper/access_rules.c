/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/keeper/access_rules.h"

#include <arpa/inet.h>
#include <stdio.h>

#include "cpg/keeper/access_facts.h"
#include "cpg/keeper/peer_host.h"

#define SYN "tcp flags & (syn | ack) == syn"
/* Matches every packet but a reset. Otherwise an idle connection, opened before
 * the rules, could log in once its node is trusted. */
#define ANY "tcp flags & rst == 0"

/* Both are written for IPv4 and for IPv6. */
static const struct {
	int family;
	const char *ip, *type, *loopback;
} protocols[] = {
	{ AF_INET, "ip", "ipv4_addr", "127.0.0.0/8" },
	{ AF_INET6, "ip6", "ipv6_addr", "::1" },
};

#define NPROTOCOLS (sizeof(protocols) / sizeof(protocols[0]))

/* Writes the set own_ip or others_ip, own_ip6 or others_ip6: Corosync's
 * addresses of this node, or of the other nodes. */
static void
add_set(FILE *out, const struct config *cluster, unsigned protocol, bool is_own)
{
	int family = protocols[protocol].family;
	char text[INET6_ADDRSTRLEN];
	unsigned n = 0;

	fprintf(out, "set %s_%s {\ntype %s\n", is_own ? "own" : "others",
	    protocols[protocol].ip, protocols[protocol].type);
	for (unsigned i = 0; i < cluster->nnodes && i < CONFIG_NODES_MAX; i++) {
		const struct config_node *node = &cluster->nodes[i];

		for (unsigned j = 0; j < node->naddresses; j++)
			if ((node->id == cluster->self) == is_own &&
			    node->addresses[j].family == family &&
			    inet_ntop(family, node->addresses[j].bytes, text,
				sizeof(text)) != NULL)
				fprintf(out, "%s%s",
				    n++ == 0 ? "elements = { " : ", ", text);
	}
	fprintf(out, "%s}\n", n == 0 ? "" : " }\n");
}

/* Rejects whatever is sent here, unless root or the owner sends it. A closed
 * socket matches no skuid: it may finish its connection, but not push data. */
static void
add_user_chain(FILE *out, const struct access_database *database, unsigned i)
{
	fprintf(out,
	    "chain users_%u {\nmeta skuid { 0, %u } return\n"
	    "meta skuid != 0 reject with tcp reset\n" SYN
	    " reject with tcp reset\n"
	    "tcp flags & psh == psh reject with tcp reset\n}\n",
	    i, (unsigned)database->owner);
}

/*
 * Rejects connections from this node to itself: any program can choose the
 * node's own address or 127.0.0.1 as its source, which pg_hba.conf trusts.
 * openGauss takes a client there for the owner if it calls itself gs_clean, for
 * example. local_access=vip leaves out the database's own port at other
 * addresses than these.
 */
static void
close_inside(FILE *out, const struct access_database *database, unsigned i)
{
	unsigned port = database->port;

	if (database->access == LOCAL_ACCESS_OWNER) {
		fprintf(out, "oifname \"lo\" tcp dport %u-%u jump users_%u\n",
		    port, port + 1, i);
		return;
	}
	fprintf(
	    out, "oifname \"lo\" tcp dport %u jump users_%u\n", port + 1, i);
	for (unsigned p = 0; p < NPROTOCOLS; p++)
		fprintf(out,
		    "%s daddr %s tcp dport %u jump users_%u\n"
		    "%s daddr @own_%s tcp dport %u jump users_%u\n",
		    protocols[p].ip, protocols[p].loopback, port, i,
		    protocols[p].ip, protocols[p].ip, port, i);
}

/* Also drops what other users' servers send from the database's ports, so that
 * none takes its place while it is down. */
static void
add_output(FILE *out, const struct access_database *database, unsigned i)
{
	unsigned port = database->port;

	if (database->claim != ACCESS_CLAIM_SHARED)
		fprintf(out, "tcp sport %u-%u meta skuid != { 0, %u } drop\n",
		    port, port + 1, (unsigned)database->owner);
	close_inside(out, database, i);
	for (unsigned p = 0; p < NPROTOCOLS; p++)
		fprintf(out,
		    "%s daddr @others_%s tcp dport %u-%u jump users_%u\n",
		    protocols[p].ip, protocols[p].ip, port, port + 1, i);
}

/* Forwarded connections are from containers. All of them are rejected, because
 * their user is unknown and the other node sees this node's address. */
static void
add_forward(FILE *out, const struct access_database *database, unsigned i)
{
	(void)i;
	for (unsigned p = 0; p < NPROTOCOLS; p++)
		fprintf(out,
		    "%s daddr @others_%s tcp dport %u-%u " ANY
		    " reject with tcp reset\n",
		    protocols[p].ip, protocols[p].ip, database->port,
		    database->port + 1);
}

/* Writes a condition that excludes each address of this protocol. field is
 * saddr or daddr. */
static void
add_exceptions(FILE *out, unsigned protocol, const char *field,
    const struct address *addresses, unsigned n)
{
	int family = protocols[protocol].family;
	char text[INET6_ADDRSTRLEN];

	for (unsigned i = 0; i < n; i++)
		if (addresses[i].family == family &&
		    inet_ntop(family, addresses[i].bytes, text, sizeof(text)) !=
			NULL)
			fprintf(out, "%s %s != %s ", protocols[protocol].ip,
			    field, text);
}

/* Rejects connections from the other nodes to other addresses than this node's
 * own, such as the virtual address. Root and the owner do not use them, so the
 * connection is from another user. With local_access=vip this applies only to
 * the replication port. */
static void
close_other_addresses(
    FILE *out, const struct access_database *database, unsigned i)
{
	unsigned replication = database->port + 1;

	(void)i;
	for (unsigned p = 0; p < NPROTOCOLS; p++) {
		const char *ip = protocols[p].ip;

		fprintf(out, "%s saddr @others_%s %s daddr != @own_%s ", ip, ip,
		    ip, ip);
		add_exceptions(out, p, "daddr", &database->needs.own, 1);
		fprintf(out, "tcp dport %u-%u " ANY " reject with tcp reset\n",
		    database->access == LOCAL_ACCESS_OWNER ? database->port
							   : replication,
		    replication);
	}
}

static bool
is_closed(const struct access_database *database)
{
	return replication_access_is_closed(
	    database->replication_access, database->access != LOCAL_ACCESS_ALL);
}

/* Writes a condition that matches other machines than the nodes and those of
 * replication_access. field is saddr or daddr. */
static void
add_strangers(FILE *out, const struct access_database *database,
    unsigned protocol, const char *field)
{
	static const struct config no_nodes;
	struct address named[REPLICATION_ACCESS_ADDRESSES];
	const char *ip = protocols[protocol].ip;

	fprintf(out, "%s %s != @others_%s %s %s != @own_%s ", ip, field, ip, ip,
	    field, ip);
	add_exceptions(out, protocol, field, database->needs.peers,
	    database->needs.npeers);
	add_exceptions(out, protocol, field, named,
	    peer_host_strangers(&no_nodes, database->replication_access, named,
		REPLICATION_ACCESS_ADDRESSES));
}

/* Rejects connections from other machines to the replication port, where
 * openGauss does not always ask for a password. */
static void
close_to_strangers(
    FILE *out, const struct access_database *database, unsigned i)
{
	(void)i;
	if (database->claim != ACCESS_CLAIM_OWN)
		return;
	for (unsigned p = 0; p < NPROTOCOLS; p++) {
		fprintf(out, "iifname != \"lo\" ");
		add_strangers(out, database, p, "saddr");
		fprintf(out, "tcp dport %u " SYN " reject with tcp reset\n",
		    database->port + 1);
	}
}

/* Covers the replication ports that close_to_strangers() may not close, because
 * they can be another user's too. Only the owner's replies are rejected. Owner
 * 0 stands for a missing account. */
static void
close_replies(FILE *out, const struct access_database *database, unsigned i)
{
	const unsigned ports[] = { database->local_port,
		database->claim == ACCESS_CLAIM_OWN ? 0 : database->port + 1 };

	(void)i;
	if (database->owner == 0)
		return;
	for (unsigned k = 0; k < sizeof(ports) / sizeof(ports[0]); k++)
		for (unsigned p = 0; p < NPROTOCOLS; p++) {
			if (ports[k] == 0 || ports[k] > UINT16_MAX)
				continue;
			fprintf(out, "oifname != \"lo\" ");
			add_strangers(out, database, p, "daddr");
			fprintf(out,
			    "tcp sport %u meta skuid %u " ANY
			    " reject with tcp reset\n",
			    ports[k], (unsigned)database->owner);
		}
}

typedef void add_rules(
    FILE *out, const struct access_database *database, unsigned i);

/* for_users writes the rules of local_access, and for_strangers those of
 * replication_access. */
static void
add_chain(FILE *out, const char *hook, add_rules *for_users,
    add_rules *for_strangers, const struct access_facts *facts)
{
	fprintf(
	    out, "chain %s {\ntype filter hook %s priority 0\n", hook, hook);
	for (unsigned i = 0; i < facts->n; i++) {
		const struct access_database *database = &facts->databases[i];

		if (database->claim != ACCESS_CLAIM_NONE &&
		    database->access != LOCAL_ACCESS_ALL)
			for_users(out, database, i);
		if (for_strangers != NULL && is_closed(database))
			for_strangers(out, database, i);
	}
	fprintf(out, "}\n");
}

bool
access_rules_write(
    const struct access_facts *facts, char ret_text[ACCESS_RULES_TEXT_MAX])
{
	FILE *out = fmemopen(ret_text, ACCESS_RULES_TEXT_MAX, "w");
	bool ok;

	if (out == NULL)
		return false;
	/* "add" comes first, because nft fails if it has to delete a table that
	 * does not exist. */
	fprintf(out, "add table inet " ACCESS_RULES_TABLE "\n"
		     "delete table inet " ACCESS_RULES_TABLE "\n");
	if (facts->n > 0) {
		fprintf(out, "table inet " ACCESS_RULES_TABLE " {\n");
		for (unsigned p = 0; p < NPROTOCOLS; p++) {
			add_set(out, &facts->cluster, p, true);
			add_set(out, &facts->cluster, p, false);
		}
		for (unsigned i = 0; i < facts->n; i++)
			if (facts->databases[i].access != LOCAL_ACCESS_ALL)
				add_user_chain(out, &facts->databases[i], i);
		add_chain(out, "output", add_output, close_replies, facts);
		add_chain(out, "forward", add_forward, NULL, facts);
		add_chain(out, "input", close_other_addresses,
		    close_to_strangers, facts);
		fprintf(out, "}\n");
	}
	ok = fflush(out) == 0 && ferror(out) == 0;
	return fclose(out) == 0 && ok;
}
