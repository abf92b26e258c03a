/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_proof.h - what a node reports about its packet filter, and whether
 * that is enough for another region to trust the node's address. Pure.
 */
#ifndef KEEPER_FEATURES_ACCESS_ACCESS_PROOF_H
#define KEEPER_FEATURES_ACCESS_ACCESS_PROOF_H

#include <stdint.h>

struct database;

#define ACCESS_PROBLEM_MAX 200

/* Which rules of the parameter local_access the node's packet filter has. */
struct access_state {
	/*
	 * 0: not known; otherwise 1 + the enum local_access that the packet
	 * filter enforces.
	 */
	unsigned rules;
	char problem[ACCESS_PROBLEM_MAX]; /* what is missing and why, or "" */
	/*
	 * Hash (access_proof_mark()) of the value that the resource parameter
	 * "regions" had when the packet filter rules were written. 0 if the
	 * node has no rules.
	 */
	uint32_t regions;
};

enum access_proof {
	/* The node's rules are not written yet, or for other regions. */
	ACCESS_PROOF_UNKNOWN,
	ACCESS_PROOF_WEAK, /* other users of a node can connect */
	/*
	 * The node has the rules of local_access=owner, and they cover the
	 * present value of the parameter "regions".
	 */
	ACCESS_PROOF_FULL,
};

/* Returns a hash of a value of the parameter "regions". It is never 0. */
uint32_t access_proof_mark(const char *regions);

/*
 * Returns how well the reporting node's packet filter protects the database.
 * "mark" is the hash, from access_proof_mark(), of the present value of the
 * resource parameter "regions".
 */
enum access_proof access_proof_of_state(
    const struct access_state *state, uint32_t mark);

/*
 * These return how well the packet filter protects the database: on this node,
 * and on the weakest of all Corosync nodes, including those without the
 * database. If a node's keeper is silent, its last report counts.
 */
enum access_proof access_proof_of_node(const struct database *database);
enum access_proof access_proof_of_cluster(const struct database *database);

#endif
