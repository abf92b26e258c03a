/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/access_rules.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "keeper/features/access/access_facts.h"
#include "keeper/features/access/peer_host.h"
#include "lib/array.h"
#include "lib/text.h"

#define REJECT " reject with tcp reset\n"
#define SYN    "tcp flags & (syn | ack) == syn"
/* Matches every TCP packet except a reset. Matching only SYN would miss an idle
 * connection from before the rules, which could log in as soon as pg_hba.conf
 * trusts its node. */
#define ANY "tcp flags & rst == 0"

/* Rules and sets are written for both IPv4 and IPv6. */
static const struct {
	int family;
	const char *ip, *type, *loopback;
} protocols[] = {
	{ AF_INET, "ip", "ipv4_addr", "127.0.0.0/8" },
	{ AF_INET6, "ip6", "ipv6_addr", "::1" },
};

#define NPROTOCOLS (sizeof(protocols) / sizeof(protocols[0]))

struct address_list {
	unsigned n;
	struct ip at[CONFIG_NODES_MAX * CONFIG_ADDRESSES_MAX];
};

/* Writes the set NAME_ip or NAME_ip6. */
static void
add_set(FILE *out, const char *name, unsigned protocol,
    const struct address_list *addresses)
{
	int family = protocols[protocol].family;
	char text[IP_TEXT_MAX];
	unsigned n = 0;

	fprintf(out, "set %s_%s {\ntype %s\n", name, protocols[protocol].ip,
	    protocols[protocol].type);
	for (unsigned i = 0; i < addresses->n; i++)
		if (addresses->at[i].family == family)
			fprintf(out, "%s%s", n++ == 0 ? "elements = { " : ", ",
			    ip_text(&addresses->at[i], text));
	fprintf(out, "%s}\n", n == 0 ? "" : " }\n");
}

static void
append_node(struct address_list *addresses, const struct config_node *node)
{
	for (unsigned i = 0; i < node->naddresses; i++)
		addresses->at[addresses->n++] = node->addresses[i];
}

/*
 * Writes the nftables sets "own" and "others": Corosync's addresses of this
 * node, and of the other nodes.
 */
static void
add_node_sets(FILE *out, const struct config *cluster)
{
	struct address_list own = { 0 }, others = { 0 };

	EACH_OF (node, cluster->nodes, config_count(cluster))
		append_node(node->id == cluster->self ? &own : &others, node);
	for (unsigned p = 0; p < NPROTOCOLS; p++) {
		add_set(out, "own", p, &own);
		add_set(out, "others", p, &others);
	}
}

static bool
has_regions(const struct access_database *database)
{
	return database->regions.n > 0;
}

static bool
refuses_nodes(const struct access_database *database)
{
	bool refuses = database->nodes.refuses_others;

	EACH_OF (node, database->nodes.nodes, database->nodes.n)
		refuses |= node->is_refused;
	return refuses && database->access != LOCAL_ACCESS_ALL;
}

static bool
has_absent_nodes(const struct access_database *database)
{
	EACH_OF (node, database->nodes.nodes, database->nodes.n)
		if (node->is_absent)
			return true;
	return false;
}

/*
 * Writes the nftables sets of one database. "regions" has all addresses in the
 * resource parameter of that name, "remote" those of them that Corosync lacks,
 * "refused" the nodes for which access_nodes_refuse() is true, and "absent"
 * those that are not members of Corosync now.
 */
static void
add_database_sets(FILE *out, const struct access_facts *facts, unsigned index)
{
	const struct access_database *database = &facts->databases[index];
	const struct config *cluster = &facts->cluster;
	struct address_list regions = { 0 }, remote = { 0 }, refused = { 0 };
	struct address_list absent = { 0 };
	const struct {
		const char *name;
		bool is_used;
		const struct address_list *addresses;
	} sets[] = { { "regions", has_regions(database), &regions },
		{ "remote", has_regions(database), &remote },
		{ "refused", refuses_nodes(database), &refused },
		{ "absent", has_absent_nodes(database), &absent } };
	char name[32], text[IP_TEXT_MAX];

	EACH_OF (address, database->regions.addresses, database->regions.n) {
		regions.at[regions.n++] = *address;
		if (!peer_host_is_member(cluster, ip_text(address, text)))
			remote.at[remote.n++] = *address;
	}
	for (unsigned i = 0; i < config_count(cluster); i++)
		if (cluster->nodes[i].id != cluster->self &&
		    access_nodes_refuse(&database->nodes, cluster->nodes[i].id))
			append_node(&refused, &cluster->nodes[i]);
	EACH_OF (node, cluster->nodes, config_count(cluster))
		if (access_nodes_is_absent(&database->nodes, node->id))
			append_node(&absent, node);
	ARRAY_EACH (set, sets) {
		snprintf(name, sizeof(name), "%s_%u", set->name, index);
		for (unsigned p = 0; set->is_used && p < NPROTOCOLS; p++)
			add_set(out, name, p, set->addresses);
	}
}

/*
 * The rules of a database are written from templates, with these words:
 *
 *   $ip, $loopback       "ip" or "ip6", and its loopback addresses
 *   $n                   the database's number in the names of sets and chains
 *   $owner               the uid of its owner
 *   $port, $replication  its two ports
 *   $guarded             those of them that local_access closes everywhere
 */
struct rule_writer {
	FILE *out;
	const struct access_database *database;
	unsigned index;
};

static void
write_rule(
    const struct rule_writer *writer, unsigned protocol, const char *text)
{
	const struct access_database *database = writer->database;
	unsigned port = database->port;
	unsigned first =
	    database->access == LOCAL_ACCESS_OWNER ? port : port + 1;
	FILE *out = writer->out;

	for (const char *rest; *text != '\0';
	     text = rest != NULL ? rest : text + 1)
		if ((rest = text_behind(text, "$ip")) != NULL)
			fputs(protocols[protocol].ip, out);
		else if ((rest = text_behind(text, "$loopback")) != NULL)
			fputs(protocols[protocol].loopback, out);
		else if ((rest = text_behind(text, "$n")) != NULL)
			fprintf(out, "%u", writer->index);
		else if ((rest = text_behind(text, "$owner")) != NULL)
			fprintf(out, "%u", (unsigned)database->owner);
		else if ((rest = text_behind(text, "$port")) != NULL)
			fprintf(out, "%u", port);
		else if ((rest = text_behind(text, "$replication")) != NULL)
			fprintf(out, "%u", port + 1);
		else if ((rest = text_behind(text, "$guarded")) != NULL)
			fprintf(out, "%u-%u", first, port + 1);
		else
			fputc(*text, out);
}

/* Writes rules that name a protocol once for each, and others once. */
static void
add_rule(const struct rule_writer *writer, const char *text)
{
	for (unsigned p = 0; p < (strstr(text, "$ip") != NULL ? NPROTOCOLS : 1);
	     p++)
		write_rule(writer, p, text);
}

/*
 * Writes a chain that rejects all packets but those of root and the database's
 * owner. Packets of a socket that was already closed have no user (skuid); they
 * may finish the connection, but not carry data (PSH).
 */
static void
add_user_chain(const struct rule_writer *writer)
{
	add_rule(writer, "chain users_$n {\nmeta skuid { 0, $owner } return\n"
			 "meta skuid != 0" REJECT SYN REJECT
			 "tcp flags & psh == psh" REJECT "}\n");
}

/*
 * Rejects other users' connections from this node to itself. Any program can
 * choose the node's own address or 127.0.0.1 as its source, which pg_hba.conf
 * trusts. openGauss treats such a client as the owner if, for example, its
 * application name is gs_clean. With local_access=vip the database's port stays
 * open at all other addresses.
 */
static void
close_inside(const struct rule_writer *writer)
{
	if (writer->database->access == LOCAL_ACCESS_OWNER) {
		add_rule(writer,
		    "oifname \"lo\" tcp dport $guarded jump users_$n\n");
		return;
	}
	add_rule(
	    writer, "oifname \"lo\" tcp dport $replication jump users_$n\n");
	add_rule(writer, "$ip daddr $loopback tcp dport $port jump users_$n\n"
			 "$ip daddr @own_$ip tcp dport $port jump users_$n\n");
}

/*
 * Rejects other users' connections to the database on any node. Also drops
 * packets that other users' programs send from the database's ports, so that
 * they cannot impersonate the database while it is down.
 */
static void
add_output(const struct rule_writer *writer)
{
	if (writer->database->claim != ACCESS_CLAIM_SHARED)
		add_rule(writer,
		    "tcp sport $port-$replication meta skuid != { 0, $owner } drop\n");
	close_inside(writer);
	add_rule(writer,
	    "$ip daddr @others_$ip tcp dport $port-$replication jump users_$n\n");
	if (has_regions(writer->database))
		add_rule(writer,
		    "$ip daddr @remote_$n_$ip tcp dport $port-$replication jump users_$n\n");
}

/* Rejects forwarded connections, such as those of containers, to the other
 * nodes' databases. Their user is unknown, and the other node would trust them
 * because it sees this node's address. */
static void
add_forward(const struct rule_writer *writer)
{
	if (has_regions(writer->database))
		add_rule(writer,
		    "$ip daddr @remote_$n_$ip tcp dport $port-$replication " ANY
			REJECT);
	add_rule(writer,
	    "$ip daddr @others_$ip tcp dport $port-$replication " ANY REJECT);
}

/*
 * Writes an nftables condition that excludes each given address of this
 * protocol. "field" is "saddr" or "daddr".
 */
static void
add_exceptions(FILE *out, unsigned protocol, const char *field,
    const struct ip *addresses, unsigned n)
{
	int family = protocols[protocol].family;
	char text[IP_TEXT_MAX];

	EACH_OF (address, addresses, n)
		if (address->family == family)
			fprintf(out, "%s %s != %s ", protocols[protocol].ip,
			    field, ip_text(address, text));
}

/* Rejects connections from the other nodes to any address here that is not one
 * of this node's own, such as the virtual IP. Root and the database's owner do
 * not connect to such addresses, so the connection is from another user. With
 * local_access=vip this applies only to the replication port. */
static void
close_other_addresses(const struct rule_writer *writer)
{
	for (unsigned p = 0; p < NPROTOCOLS; p++) {
		write_rule(
		    writer, p, "$ip saddr @others_$ip $ip daddr != @own_$ip ");
		add_exceptions(
		    writer->out, p, "daddr", &writer->database->needs.own, 1);
		add_rule(writer, "tcp dport $guarded " ANY REJECT);
	}
}

/* Rejects the packets that match the condition, at both ports. With
 * local_access=vip the database's port stays open at other addresses than this
 * node's own. */
static void
close_both_ports(const struct rule_writer *writer, const char *condition)
{
	for (unsigned p = 0; p < NPROTOCOLS; p++) {
		write_rule(writer, p, condition);
		write_rule(writer, p, " tcp dport $guarded" REJECT);
		if (writer->database->access == LOCAL_ACCESS_OWNER)
			continue;
		write_rule(writer, p, condition);
		write_rule(
		    writer, p, " $ip daddr @own_$ip tcp dport $port" REJECT);
	}
}

/* Matches the other region's packets to an address that is not in "regions". */
#define ASTRAY                                                                 \
	"iifname != \"lo\" $ip saddr @remote_$n_$ip $ip daddr != @regions_$n_$ip "

/*
 * Writes the input rules of local_access. They reject the other region's
 * packets to addresses that are not in the parameter "regions", because that
 * region checks the sending user only for those that are. They also reject new
 * connections from nodes that access_nodes_refuse() names.
 */
static void
add_input(const struct rule_writer *writer)
{
	const struct access_database *database = writer->database;

	close_other_addresses(writer);
	if (has_regions(database))
		close_both_ports(writer, ASTRAY ANY);
	if (refuses_nodes(database) && database->claim == ACCESS_CLAIM_OWN)
		close_both_ports(writer, "$ip saddr @refused_$n_$ip " SYN);
}

static bool
is_closed(const struct access_database *database)
{
	return replication_access_is_closed(
	    database->replication_access, database->access != LOCAL_ACCESS_ALL);
}

/*
 * Writes an nftables condition that matches all machines except the nodes of
 * both regions and the hosts in the parameter "replication_access". "field" is
 * "saddr" or "daddr".
 */
static void
add_strangers(
    const struct rule_writer *writer, unsigned protocol, const char *field)
{
	const struct access_database *database = writer->database;
	FILE *out = writer->out;
	static const struct config no_nodes;
	struct ip named[REPLICATION_ACCESS_ADDRESSES];
	const char *ip = protocols[protocol].ip;

	fprintf(out, "%s %s != @others_%s %s %s != @own_%s ", ip, field, ip, ip,
	    field, ip);
	if (has_regions(database))
		fprintf(out, "%s %s != @remote_%u_%s ", ip, field,
		    writer->index, ip);
	add_exceptions(out, protocol, field, database->needs.peers,
	    database->needs.npeers);
	add_exceptions(out, protocol, field, named,
	    peer_host_strangers(&no_nodes, database->replication_access, named,
		REPLICATION_ACCESS_ADDRESSES));
}

/* Rejects connections from other machines to the replication port, where
 * openGauss does not always ask for a password. */
static void
close_to_strangers(const struct rule_writer *writer)
{
	if (writer->database->claim != ACCESS_CLAIM_OWN)
		return;
	for (unsigned p = 0; p < NPROTOCOLS; p++) {
		add_rule(writer, "iifname != \"lo\" ");
		add_strangers(writer, p, "saddr");
		add_rule(writer, "tcp dport $replication " SYN REJECT);
		if (has_regions(writer->database))
			write_rule(writer, p,
			    ASTRAY "tcp dport $replication " SYN REJECT);
	}
}

/*
 * Protects the replication ports that close_to_strangers() must leave open
 * because another user may use them too. The rules reject only the packets that
 * the database's owner sends from these ports to foreign machines. An owner of
 * 0 means that the account does not exist.
 */
static void
close_replies(const struct rule_writer *writer)
{
	const struct access_database *database = writer->database;
	const unsigned ports[] = { database->local_port,
		database->claim == ACCESS_CLAIM_OWN ? 0 : database->port + 1 };

	if (database->owner == 0)
		return;
	for (unsigned k = 0; k < sizeof(ports) / sizeof(ports[0]); k++)
		for (unsigned p = 0; p < NPROTOCOLS; p++) {
			if (ports[k] == 0 || ports[k] > UINT16_MAX)
				continue;
			add_rule(writer, "oifname != \"lo\" ");
			add_strangers(writer, p, "daddr");
			fprintf(writer->out, "tcp sport %u", ports[k]);
			add_rule(writer, " meta skuid $owner " ANY REJECT);
		}
}

/*
 * Rejects new connections from the address of a node that Corosync lacks: any
 * host can configure that address, which pg_hba.conf trusts. A running stream
 * continues.
 */
static void
close_to_absent_nodes(const struct rule_writer *writer)
{
	if (has_absent_nodes(writer->database) &&
	    writer->database->claim == ACCESS_CLAIM_OWN)
		add_rule(writer,
		    "$ip saddr @absent_$n_$ip tcp dport { $port, $replication } " SYN
			REJECT);
}

typedef void add_rules(const struct rule_writer *writer);

/* for_users writes the rules of local_access, for_strangers those of
 * replication_access, and for_both those that either parameter brings. */
static void
add_chain(FILE *out, const char *hook, add_rules *for_users,
    add_rules *for_strangers, add_rules *for_both,
    const struct access_facts *facts)
{
	fprintf(
	    out, "chain %s {\ntype filter hook %s priority 0\n", hook, hook);
	for (unsigned i = 0; i < facts->n; i++) {
		const struct access_database *database = &facts->databases[i];
		const struct rule_writer writer = { out, database, i };

		if (database->claim != ACCESS_CLAIM_NONE &&
		    database->access != LOCAL_ACCESS_ALL)
			for_users(&writer);
		if (for_strangers != NULL && is_closed(database))
			for_strangers(&writer);
		if (for_both != NULL)
			for_both(&writer);
	}
	fprintf(out, "}\n");
}

static void
add_contents(FILE *out, const struct access_facts *facts)
{
	add_node_sets(out, &facts->cluster);
	for (unsigned i = 0; i < facts->n; i++) {
		add_database_sets(out, facts, i);
		if (facts->databases[i].access != LOCAL_ACCESS_ALL)
			add_user_chain(&(struct rule_writer){
			    out, &facts->databases[i], i });
	}
	add_chain(out, "output", add_output, close_replies, NULL, facts);
	add_chain(out, "forward", add_forward, NULL, NULL, facts);
	add_chain(out, "input", add_input, close_to_strangers,
	    close_to_absent_nodes, facts);
}

bool
access_rules_write(const struct access_facts *facts, bool is_held,
    char ret_text[ACCESS_RULES_TEXT_MAX])
{
	const char *name = is_held ? ACCESS_RULES_HELD : ACCESS_RULES_TABLE;
	FILE *out = fmemopen(ret_text, ACCESS_RULES_TEXT_MAX, "w");
	bool ok;

	if (out == NULL)
		return false;
	/* "add" comes first, because nft fails if it has to delete a table that
	 * does not exist. */
	fprintf(out, "add table inet %s%s\ndelete table inet %s\n", name,
	    is_held ? " { flags owner; }" : "", name);
	if (facts->n > 0) {
		fprintf(out, "table inet %s {\n%s", name,
		    is_held ? "flags owner\n" : "");
		add_contents(out, facts);
		fprintf(out, "}\n");
	}
	ok = fflush(out) == 0 && ferror(out) == 0;
	return fclose(out) == 0 && ok;
}
