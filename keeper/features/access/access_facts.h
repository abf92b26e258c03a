/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_facts.h - everything that the rules of access_rules.h depend on, and
 * the file that keeps it while no agent runs a database on this node.
 */
#ifndef KEEPER_FEATURES_ACCESS_ACCESS_FACTS_H
#define KEEPER_FEATURES_ACCESS_ACCESS_FACTS_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "cpg/link/config.h"
#include "gauss/settings/regions.h"
#include "gauss/settings/replication_access.h"
#include "gauss/survey.h"
#include "keeper/api/request.h"
#include "keeper/services/database/database_list.h"
#include "keeper/services/group/report.h"
#include "lib/account.h"
#include "lib/wire.h"

struct access_facts;
struct access_needs;
struct access_regions;
struct config;

#define ACCESS_FACTS_FILE "local-access"

/*
 * How far the rules may close a database's ports. The database's owner chooses
 * the ports, and must not be able to block another user's service that way.
 */
enum access_claim {
	/* No rules: the port is privileged, or another database has it. */
	ACCESS_CLAIM_NONE,
	/* Another user has always listened there, and stays reachable from
	 * other machines. */
	ACCESS_CLAIM_SHARED,
	/* No other user listened there at some time. Since then the ports are
	 * the database's, also while it is stopped. */
	ACCESS_CLAIM_OWN,
};

#define ACCESS_NEEDS_MAX 8

/* The addresses of replconninfo that the database needs and Corosync lacks. */
struct access_needs {
	struct address own; /* family is 0 if there is none */
	unsigned npeers;
	struct address peers[ACCESS_NEEDS_MAX];
};

/* A file of release 0.5.0 adds this node's Corosync addresses to those of the
 * other region. */
#define ACCESS_REGIONS_MAX (2 * CONFIG_ADDRESSES_MAX)

/* The addresses of both regions. */
struct access_regions {
	uint32_t mark; /* access_proof_mark(); 0: the parameter is not known */
	unsigned n;
	struct address addresses[ACCESS_REGIONS_MAX];
};

/* What is known of the other nodes' packet filters: access_nodes_judge(). */
struct access_nodes {
	bool refuses_others; /* also refuse nodes that are not listed below */
	unsigned n;
	struct access_node {
		uint32_t id;
		bool is_refused;
		enum access_proof proof;
	} nodes[CONFIG_NODES_MAX];
};

struct access_database {
	char name[WIRE_NAME_MAX];
	enum local_access access;
	uid_t owner;
	unsigned port;           /* the next one is its replication port */
	enum access_claim claim; /* to these two ports */
	/* Why the rules do not close everything, or "": access_opening_find().
	 */
	char opening[ACCESS_PROBLEM_MAX];
	struct access_needs needs;
	char replication_access[REPLICATION_ACCESS_MAX];
	unsigned local_port; /* a further replication port, or 0 */
	/*
	 * The owner's name if the facts came from a close_order, otherwise "".
	 * The account may be created later.
	 */
	char owner_name[ACCOUNT_NAME_MAX];
	/*
	 * gaussha create has requested the rules, but has not created the
	 * resource yet.
	 */
	bool awaits_resource;
	struct access_regions regions;
	struct access_nodes nodes;
};

struct access_facts {
	unsigned n;
	struct access_database databases[DATABASES_MAX];
	/* Corosync's nodes and their addresses; other members are unused. */
	struct config cluster;
};

/* Returns false if there are no rules to set. */
bool access_facts_need_rules(const struct access_facts *facts);

/* The contents of the file. Return 0 or false if the data does not fit or is
 * invalid. */
size_t access_facts_put(
    unsigned char *buf, size_t size, const struct access_facts *facts);
bool access_facts_get(
    const void *bytes, size_t nbytes, struct access_facts *ret_facts);

/* Reads the file in directory. Without a valid one, returns no databases, and
 * logs if the file is damaged. */
void access_facts_load(const char *directory, struct access_facts *ret_facts);

/*
 * The remaining functions derive single facts, and are pure.
 */

/*
 * Updates the claim of the database at this index. A claim is never lowered, so
 * that no user can remove rules. is_shared: another user listens at one of its
 * two ports.
 */
void access_port_judge(
    struct access_facts *facts, unsigned index, bool is_shared);

/*
 * The packet filter gets the addresses of the parameter regions, whose nodes
 * trust each other like those of one cluster.
 */

/*
 * Parses the addresses of the parameter regions. An invalid value changes
 * nothing, so that a typing error opens nothing.
 */
void access_region_parse(const char *text, struct access_regions *regions);

/*
 * Adds the other region to cluster, as one node that has all its addresses.
 * regions is the value of that parameter.
 */
void access_region_add(const char *regions, struct config *cluster);

/*
 * An opening is a way to the database that the rules of access_rules.h do not
 * close, because replconninfo has other addresses or ports than they cover.
 */

/* What the database's replconninfo has. */
struct access_routes {
	char hosts[SURVEY_PEERS_MAX + 64]; /* this node's, then the others' */
	bool has_more_channels;
	unsigned local_port; /* as survey.other_local_port */
	unsigned other_port; /* a node's replication port, if it is not the one
				after this database's port; 0: there is none */
};

/* Sets ret_opening to a sentence, or to "" if the rules close everything.
 * cluster has Corosync's addresses. */
void access_opening_find(const struct access_routes *routes,
    const struct config *cluster, char *ret_opening, size_t size);

/*
 * Finds the addresses of replconninfo that the rules must admit although
 * Corosync lacks them. Remote ones are needed only while some node has no entry
 * with its Corosync address. Otherwise they belong to no node, or to a removed
 * one.
 */
void access_opening_needs(const struct access_routes *routes,
    const struct config *cluster, struct access_needs *ret_needs);

/*
 * The functions below decide which other nodes may connect to the database's
 * ports. openGauss trusts a node's address, so that node must filter its own
 * users. But a node that may have to replicate is never refused, because a
 * primary would wait for its standby. gaussha check reports such a node if it
 * has no rules.
 */

struct access_neighbours {
	const struct config *cluster;
	const struct peers *peers;
	/* The hosts of this node's replconninfo; NULL if they are not known. */
	const char *hosts;
	const char *regions; /* the parameter, if hosts are known */
	/*
	 * Not lite mode: the keepers choose the synchronous standbys, so no
	 * commit waits for a server that no agent has registered.
	 */
	bool is_full;
};

/* Updates database->nodes. */
void access_nodes_judge(const struct access_neighbours *neighbours,
    struct access_database *database);

bool access_nodes_refuse(const struct access_nodes *nodes, uint32_t id);

/* Returns the weakest of the other nodes' proofs (access_proof.h). */
enum access_proof access_nodes_proof(const struct access_nodes *nodes);

/* Must be called when the parameter regions has changed. */
void access_nodes_forget_proofs(struct access_nodes *nodes);

#endif
