/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_promotion.h - may this node's database be promoted without losing an
 * acknowledged commit?
 *
 * No other code decides this. The candidate must have every commit that was
 * acknowledged under any rule of the record. For each rule, one of three
 * conditions must prove that:
 *
 * 1. The candidate is the rule's owner, so it wrote these commits itself.
 * 2. The owner is online, is not primary, cannot become primary by a pending
 *    grant, and is not ahead of the candidate. This is a switchover.
 * 3. In one group of the rule, at least |S| - k + 1 standbys refuse the old
 *    primary, and none of them is ahead of the candidate. Each acknowledged
 *    commit is on one of them, and the other k - 1 cannot acknowledge a new
 *    one. This is a failover.
 *
 * An empty rule has no group, so only the first two can satisfy it. If a rule
 * is not satisfied, the verdict names it and the node that prevents the
 * promotion.
 *
 * In condition 2 the owner must refuse too, because a refusal is proven only
 * when the server has replayed all its WAL. A primary that has crashed before
 * its first checkpoint answers during its recovery, with too low a position.
 *
 * An administrator can accept a loss: a forced promotion ignores the rules, and
 * max_lag_bytes waives an empty rule (decide_loss.h). The first promotion has
 * no rule to check, so all nodes must answer and none may be ahead. A switch of
 * regions compares with the other region's last WAL position instead of the
 * rules (region/decide_region.h).
 */
#ifndef KEEPER_CORE_PROMOTION_DECIDE_PROMOTION_H
#define KEEPER_CORE_PROMOTION_DECIDE_PROMOTION_H

#include <stddef.h>

#include "keeper/core/promotion/candidate.h"
#include "keeper/core/promotion/decide_loss.h"
#include "keeper/core/record/record.h"
#include "keeper/core/region/decide_region.h"

struct why;

/*
 * A standby that has tried to disconnect from the old primary for a promotion,
 * so far without success.
 */
struct promotion_laggard {
	uint32_t node;
	const char *why;
	const char *reader; /* the session that blocks its replay, or "" */
};

struct promotion_facts {
	const struct record *record; /* view_record(): may be NULL */
	uint32_t node;               /* the candidate */
	/* The members of the view that have answered, each at most once. */
	unsigned ncandidates;
	struct candidate candidates[PARTITION_NODES_MAX];
	/*
	 * The number of nodes with this database; all must answer before the
	 * first grant.
	 */
	unsigned ndatabases;
	/*
	 * The record's view or term has changed since the standbys were asked
	 * to refuse the old primary, so their positions prove nothing: see
	 * decide_refusal_is_held().
	 */
	bool is_outdated;
	/* An administrator accepts the loss of commits: rules are ignored. */
	bool is_forced;
	/*
	 * An administrator has chosen this node, so it may be in another city.
	 */
	bool is_wanted;
	/* Why the candidate's watchdog does not work; NULL: unknown. */
	const char *unguarded;
	/*
	 * mode=lite: one automatic failover, then none until `gaussha rearm`.
	 */
	bool is_lite;
	struct loss_facts loss;
	enum region_gate gate;
	/*
	 * In a switch of regions: the end of the other region's WAL, which the
	 * candidate must have.
	 */
	struct position offer;
	/*
	 * The next three members only help to choose among safe candidates
	 * (decide_takeover.h and decide_successor.h).
	 */
	unsigned sync_least;
	/*
	 * A primary still runs, and these facts describe what would happen if
	 * it failed now.
	 */
	bool has_primary;
	bool is_loss_recent; /* a primary has reported in the last seconds */
	/*
	 * The standbys that have failed to disconnect from the old primary.
	 * They are used only to explain the verdict to users.
	 */
	unsigned nlaggards;
	struct promotion_laggard laggards[PARTITION_NODES_MAX];
};

enum promotion_veto {
	PROMOTION_SAFE,
	PROMOTION_NO_VIEW,
	PROMOTION_ASKED_BEFORE,
	PROMOTION_PAUSED,
	PROMOTION_UNCONFIRMED,
	PROMOTION_OTHER_REGION,
	PROMOTION_SPENT,
	PROMOTION_RECORD_FULL,
	PROMOTION_NOT_REPORTING,
	PROMOTION_DATA_UNKNOWN,
	PROMOTION_BUILDING,
	PROMOTION_CASCADED,
	PROMOTION_EXCLUDED,
	PROMOTION_UNGUARDED,
	PROMOTION_RAN_ALONE,
	PROMOTION_NO_RELOAD,
	PROMOTION_REMOTE,
	PROMOTION_NOT_REFUSING,
	PROMOTION_LACKS_OFFER,
	PROMOTION_FIRST_NEEDS_ALL,
	PROMOTION_FIRST_IS_BEHIND,
	PROMOTION_OWNER_ONLY,
	PROMOTION_TOO_FEW,
	PROMOTION_IS_BEHIND,
};

struct promotion_verdict {
	enum promotion_veto veto;
	/*
	 * The node that prevents the promotion, which may be the candidate
	 * itself; 0 if there is none.
	 */
	uint32_t node;
	/* The unsatisfied or waived rule in facts->record, or NULL. */
	const struct rule *rule;
	/*
	 * For PROMOTION_TOO_FEW: how many standbys refuse the old primary, and
	 * how many must.
	 */
	unsigned refusals, needed;
	/*
	 * The result of decide_loss() for an empty rule. With PROMOTION_SAFE,
	 * LOSS_ALLOWED means that commits may be lost. With
	 * PROMOTION_OWNER_ONLY, it is the reason why max_lag_bytes does not
	 * permit the promotion.
	 */
	enum loss_verdict limit;
	struct loss loss;
};

struct promotion_verdict decide_promotion(const struct promotion_facts *facts);

/*
 * True if the record's last grant went to this data, but the server's term
 * (own_term) is still lower than the grant's. Such a server may become primary
 * at any moment.
 */
bool decide_promotion_is_untaken(
    const struct record *record, const struct member *data, uint64_t own_term);

/* Returns less than, equal to or greater than 0 if a is behind, at or ahead of
 * b. */
int decide_promotion_compare(
    const struct position *a, const struct position *b);

/*
 * True if the promotion is vetoed because replies are missing, and a reply from
 * node would count.
 */
bool decide_promotion_awaits(const struct promotion_facts *facts,
    const struct promotion_verdict *verdict, uint32_t node);

/*
 * Returns a standby that the promotion waits for because it has failed to
 * refuse the old primary, or NULL.
 */
const struct promotion_laggard *decide_promotion_laggard(
    const struct promotion_facts *facts,
    const struct promotion_verdict *verdict);

/*
 * Returns the veto's text if the veto blocks the promotion of every node,
 * otherwise "".
 */
const char *decide_promotion_halt(enum promotion_veto veto);

/* Explains the verdict in a sentence. name(node) returns a node's name. */
void decide_promotion_why(const struct promotion_facts *facts,
    const struct promotion_verdict *verdict, const char *(*name)(uint32_t node),
    struct why *ret_why);

/* Returns NULL if the node is not among the candidates. */
const struct candidate *decide_promotion_candidate(
    const struct promotion_facts *facts, uint32_t node);

#endif
