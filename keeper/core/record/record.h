/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * record.h - the record on which all keepers agree.
 *
 * It contains the present primary with its term, and all rules that
 * acknowledged commits may depend on. view.h keeps it the same on all nodes. A
 * plain value; unused entries are zero.
 */
#ifndef KEEPER_CORE_RECORD_RECORD_H
#define KEEPER_CORE_RECORD_RECORD_H

#include "keeper/core/record/electors.h"
#include "keeper/core/record/rule.h"

/* Only the simulator in tests/sim uses a smaller value. */
#ifndef RECORD_RULES_MAX
#define RECORD_RULES_MAX 16
#endif

struct record {
	uint64_t view; /* the view in which it was installed; 0: none */
	uint64_t seq;  /* number of the update in that view */
	unsigned nmembers;
	uint32_t members[PARTITION_NODES_MAX]; /* nodes of that view */
	uint64_t term;                         /* of the last grant */
	/* The owner of the last grant; node 0: none yet. */
	struct member primary;
	uint32_t marks; /* origin of a pause: pause.h */
	bool paused;    /* no promotions allowed */
	bool spent;     /* mode=lite: the automatic failover is used up */
	struct electors electors;
	unsigned nrules;
	/* The recorded primary uses the last rule, or will use it soon. */
	struct rule rules[RECORD_RULES_MAX];
};

/* The data that one node has stored. */
struct stored_state {
	uint64_t promise; /* the node joins no view below this number */
	/* false: a new node, which stores the record but is no witness yet. */
	bool counts;
	struct record record;
};

/* Compares by (view, seq). Returns less than, equal to or greater than 0 if a
 * is older than, the same as or newer than b. */
int record_cmp(const struct record *a, const struct record *b);

/* Compares everything except unused entries. */
bool record_equal(const struct record *a, const struct record *b);

/* True if no grant was ever made, so the record may be lost. */
bool record_is_blank(const struct record *record);

bool record_has_member(const struct record *record, uint32_t node);

/*
 * Adds the rule as the last one, or moves an equal rule to the end. Returns
 * false without a change if the rule is invalid or there is no room. Callers
 * must not ignore that: commits that depend on a missing rule can be lost.
 */
bool record_add_rule(struct record *record, const struct rule *rule);

void record_keep_last_rule(struct record *record);

/*
 * Replaces the rules of other owners by an empty rule of the last rule's owner.
 * An empty rule means that commits may exist only in the owner's data, so no
 * node that lacks any can be promoted. Only for a primary that the record's
 * last grant made, because it has all these commits.
 */
void record_rest_on_owner(struct record *record);

/*
 * Replaces all rules by one empty rule of the last rule's owner, which is
 * stricter than any of them. For a record without room for another rule, and
 * only for a primary that the record's last grant made.
 */
void record_rest_on_owner_alone(struct record *record);

/* Returns NULL if the record has no rules. */
const struct rule *record_last_rule(const struct record *record);

/*
 * Records a grant to the rule's owner: makes it the primary with a term above
 * both the record's and term_seen, and adds the rule. Returns false without a
 * change if there is no room or no higher term.
 */
bool record_grant(
    struct record *record, const struct rule *rule, uint64_t term_seen);

/* True if the last grant went to this data. */
bool record_is_primary(const struct record *record, const struct member *data);

#endif
