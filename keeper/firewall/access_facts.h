/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_facts.h - everything that the rules of access_rules.h depend on, and
 * the file that keeps it while no agent runs a database on this node.
 */
#ifndef KEEPER_FIREWALL_ACCESS_FACTS_H
#define KEEPER_FIREWALL_ACCESS_FACTS_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "cpg/link/config.h"
#include "gauss/files/recovery_note.h"
#include "gauss/files/regions.h"
#include "gauss/files/replication_access.h"
#include "keeper/api/preference.h"
#include "keeper/databases.h"
#include "keeper/report.h"
#include "lib/wire.h"

#define ACCESS_FACTS_FILE "local-access"

/* How far the rules close a database's ports. Its owner chooses them, and must
 * not close another user's service to other machines. */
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

/* What is known of the other nodes' filters: access_nodes.h. */
struct access_nodes {
	bool refuses_others; /* nodes that are missing here */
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
	/* Why the rules do not close everything, or "": access_gap.h. */
	char gap[ACCESS_TROUBLE_MAX];
	struct access_needs needs;
	char replication_access[REPLICATION_ACCESS_MAX];
	unsigned local_port; /* a further replication port, or 0 */
	/* Of an order, or "". The account may be created later. */
	char owner_name[ACCOUNT_NAME_MAX];
	/* gaussha create has ordered the rules, and not made the resource. */
	bool awaits_resource;
	struct access_regions regions;
	struct access_nodes nodes;
};

struct access_facts {
	unsigned n;
	struct access_database databases[DATABASES_MAX];
	/* Corosync's nodes and their addresses; other members are unused. */
	struct config cluster;
	struct recovery_note recovery; /* not stored */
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

#endif
