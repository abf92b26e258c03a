/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * candidate.h - the facts about one node's database that decide whether it may
 * be promoted.
 */
#ifndef KEEPER_CORE_PROMOTION_CANDIDATE_H
#define KEEPER_CORE_PROMOTION_CANDIDATE_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/defect.h"
#include "gauss/lsn.h"
#include "keeper/core/record/rule.h"
#include "keeper/services/group/reach.h"

/* End of a database's WAL. A higher term is later than any byte position of a
 * lower term. */
struct position {
	uint64_t term;
	struct lsn lsn;
};

/* What a member of the view has reported about its database since the view
 * began. */
struct candidate {
	struct member data;
	bool is_primary; /* running as primary, or being promoted */
	bool has_grant;  /* a grant that may still produce a primary */
	bool refusing;   /* its stream was cut before position was read */
	bool building;   /* being rebuilt: its data is incomplete */
	bool cascaded;   /* follows a standby */
	bool excluded;   /* listed in never_promoted */
	bool unguarded;  /* needs a watchdog but has none that works */
	bool remote;     /* not in the same city as the primary */
	bool ran_alone;  /* its WAL may have been extended by hand */
	enum defect_kind defect;
	uint32_t max_lag_bytes;   /* decide_loss.h; 0: no loss is allowed */
	struct position position; /* lsn 0: unknown */
	/* Only for decide_takeover.h and decide_successor.h. */
	int64_t replay_ms; /* the delay of a late replay, otherwise 0 */
	bool replay_advances;
	bool is_last;         /* promoted only if no other node can be */
	bool may_acknowledge; /* the commits of the next primary */
	bool needs_build;     /* its server cannot follow the primary */
	bool is_sick;         /* it has a fault that no restart repairs */
	/* It catches up, gets no WAL, or is not in the primary's rule. */
	bool lags;
	/* It was stopped or has died as the primary, and has not streamed
	 * since. */
	bool holds_back;
	unsigned distance; /* report_location_distance() from the primary */
	struct reach reach;
};

#endif
