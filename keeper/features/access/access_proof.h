/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_proof.h - what a node reports about its packet filter, and whether
 * that is enough for another region to trust the node's address. Pure.
 */
#ifndef KEEPER_FEATURES_ACCESS_ACCESS_PROOF_H
#define KEEPER_FEATURES_ACCESS_ACCESS_PROOF_H

#include <stdint.h>

struct database;
struct report;

#define ACCESS_PROBLEM_MAX 200

/* Which rules of the parameter local_access the node's packet filter has. */
struct access_state {
	unsigned rules; /* 0: not known; otherwise 1 + enum local_access */
	char problem[ACCESS_PROBLEM_MAX]; /* what is missing and why, or "" */
	/* access_proof_mark() of the regions that the rules cover; 0 without
	 * rules, and before 0.6.0. */
	uint32_t regions;
};

enum access_proof {
	/* The rules are not written yet, or the keeper is of release 0.5.0,
	 * which covers the other region only while the database runs. */
	ACCESS_PROOF_UNKNOWN,
	ACCESS_PROOF_WEAK, /* other users of a node can connect */
	/* The rules of local_access=owner, also for the present regions. */
	ACCESS_PROOF_FULL,
};

/* Identifies a value of the parameter regions. Never 0. */
uint32_t access_proof_mark(const char *regions);

/* Judges a node's report. mark: that of the present regions. */
enum access_proof access_proof_of_report(
    const struct report *report, uint32_t mark);

/*
 * Return the proof of this node, and that of all Corosync nodes, including
 * those without the database. For a silent keeper its last report counts.
 */
enum access_proof access_proof_of_node(const struct database *database);
enum access_proof access_proof_of_cluster(const struct database *database);

#endif
