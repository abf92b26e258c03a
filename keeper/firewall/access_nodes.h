/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_nodes.h - decides which other nodes may connect to the database's
 * ports. Pure.
 *
 * openGauss trusts a node's address, so the node must filter its users. But a
 * node that may have to replicate is never refused: a primary would wait for
 * its standby. gaussha check reports such a node if it has no rules.
 */
#ifndef KEEPER_FIREWALL_ACCESS_NODES_H
#define KEEPER_FIREWALL_ACCESS_NODES_H

#include "keeper/firewall/access_facts.h"

struct access_neighbours {
	const struct config *cluster;
	const struct peers *peers;
	/* The hosts of this node's replconninfo; NULL if they are not known. */
	const char *hosts;
	const char *regions; /* the parameter, if hosts are known */
	/* The keepers choose the synchronous standbys, so no commit waits for a
	 * server that no agent has registered. */
	bool is_full;
};

/* Updates database->nodes. */
void access_nodes_judge(const struct access_neighbours *neighbours,
    struct access_database *database);

bool access_nodes_refuse(const struct access_nodes *nodes, uint32_t id);

/* Returns the weakest proof. */
enum access_proof access_nodes_proof(const struct access_nodes *nodes);

/* Must be called when the parameter regions has changed. */
void access_nodes_forget_proofs(struct access_nodes *nodes);

#endif
