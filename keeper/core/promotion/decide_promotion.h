/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_promotion.h - may this node's database be promoted without losing an
 * acknowledged commit?
 *
 * No other code decides this. Each rule of the record must be satisfied in one
 * of three ways. Otherwise the verdict names the rule and the node that prevent
 * the promotion. The only exception is an empty rule, if the parameter
 * max_lag_bytes allows a loss: decide_loss.h.
 */
#ifndef KEEPER_CORE_PROMOTION_DECIDE_PROMOTION_H
#define KEEPER_CORE_PROMOTION_DECIDE_PROMOTION_H

#include <stddef.h>

#include "keeper/core/promotion/candidate.h"
#include "keeper/core/promotion/decide_loss.h"
#include "keeper/core/record/record.h"
#include "keeper/core/region/decide_region.h"

struct why;

/* A standby that has tried to refuse the old primary, and failed so far. */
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
	/* Configured databases; all must answer before the first grant. */
	unsigned ndatabases;
	/* The record has changed since the refusals were requested: see
	 * decide_refusal_is_held(). */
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
	struct position offer; /* for REGION_GATE_OFFERED */
	/* Only for decide_takeover.h and decide_successor.h. */
	unsigned sync_least;
	bool has_primary;    /* its loss is only simulated */
	bool is_loss_recent; /* a primary has reported in the last seconds */
	/* Only for the explanation. */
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
	/* The node that prevents it, maybe the candidate; 0: none. */
	uint32_t node;
	const struct rule *rule;    /* points into facts->record, else NULL */
	unsigned witnesses, needed; /* only for PROMOTION_TOO_FEW */
	/* For PROMOTION_SAFE, LOSS_ALLOWED if commits may be lost. For
	 * PROMOTION_OWNER_ONLY, why that is not allowed. */
	enum loss_verdict limit;
	struct loss loss;
};

struct promotion_verdict decide_promotion(const struct promotion_facts *facts);

/* True if the record's last grant went to this data but its server does not
 * know the new term yet. The server may become primary at any moment. */
bool decide_promotion_is_untaken(
    const struct record *record, const struct member *data, uint64_t own_term);

/* Returns less than, equal to or greater than 0 if a is behind, at or ahead of
 * b. */
int decide_promotion_compare(
    const struct position *a, const struct position *b);

/* True if the promotion fails for want of answers, and this node's counts. */
bool decide_promotion_awaits(const struct promotion_facts *facts,
    const struct promotion_verdict *verdict, uint32_t node);

/* Returns a laggard that the promotion waits for, or NULL. */
const struct promotion_laggard *decide_promotion_laggard(
    const struct promotion_facts *facts,
    const struct promotion_verdict *verdict);

/* The reason if the veto applies to all nodes alike, otherwise "". */
const char *decide_promotion_halt(enum promotion_veto objection);

/* Explains the verdict in a sentence. name(node) returns a node's name. */
void decide_promotion_why(const struct promotion_facts *facts,
    const struct promotion_verdict *verdict, const char *(*name)(uint32_t node),
    struct why *ret_why);

/* Returns NULL if the node is not among the candidates. */
const struct candidate *decide_promotion_candidate(
    const struct promotion_facts *facts, uint32_t node);

#endif
