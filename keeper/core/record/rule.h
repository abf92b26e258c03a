/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * rule.h - a rule describes which nodes have an acknowledged commit.
 *
 * "While this node was primary, a commit may have been acknowledged as soon as
 * k nodes of the set S had it."
 *
 * A rule names the data of a node, not the machine. After a rebuild or a
 * replacement of the disk, a node has a new incarnation, and does not prove
 * anything about the old one. Plain values; functions fail only where
 * documented.
 */
#ifndef KEEPER_CORE_RECORD_RULE_H
#define KEEPER_CORE_RECORD_RULE_H

#include <stdbool.h>
#include <stdint.h>

/* Only the simulator in tests/sim uses smaller values. */
#ifndef RULE_MEMBERS_MAX
#define RULE_MEMBERS_MAX 9 /* one primary and eight standbys */
#endif
#ifndef RULE_GROUPS_MAX
#define RULE_GROUPS_MAX 4
#endif

/* Node ids from here on stand for servers that use a known name but have no
 * keeper. They never answer. */
#define RULE_STRANGERS (UINT32_MAX - 100)

/* A random id in the data directory, renewed by each rebuild; 0: unknown. */
struct incarnation {
	uint64_t id;
};

/* The data of one node. */
struct member {
	uint32_t node; /* corosync's node id, never 0 */
	struct incarnation incarnation;
};

/* A commit needs the acknowledgement of k members. */
struct rule_group {
	unsigned k;
	unsigned nmembers;
	struct member members[RULE_MEMBERS_MAX]; /* in ascending order */
};

/* A commit must satisfy all groups. A rule without groups is empty: the primary
 * may have acknowledged commits without any standby. */
struct rule {
	/* The primary that the rule is for; in none of its groups. */
	struct member owner;
	unsigned ngroups;
	struct rule_group groups[RULE_GROUPS_MAX];
};

/* True if both are the same node with the same data. Unknown data never
 * matches. */
bool rule_same_data(const struct member *a, const struct member *b);

bool rule_equal(const struct rule *a, const struct rule *b);

/* Inserts a member in order. Returns false if it exists or there is no room. */
bool rule_group_add(struct rule_group *group, struct member member);

/* Finds the member with this node id, whatever its data. NULL: none. */
const struct member *rule_group_find(
    const struct rule_group *group, uint32_t node);

/* Returns how many members must answer so that at least one of them has each
 * commit that k members had: members - k + 1. */
unsigned rule_group_overlap(const struct rule_group *group);

/* True if the node is in one of the groups, whatever its data. */
bool rule_names(const struct rule *rule, uint32_t node);

#endif
