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

/*
 * The end of a server's WAL. Positions are ordered by term first, and by LSN
 * within a term.
 */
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
	/* Disconnected from the primary before position was read. */
	bool refusing;
	bool building;  /* being rebuilt: its data is incomplete */
	bool cascaded;  /* follows a standby */
	bool excluded;  /* listed in never_promoted */
	bool unguarded; /* needs a watchdog but has none that works */
	bool remote;    /* not in the same city as the primary */
	bool ran_alone; /* was started by hand, and may have written WAL */
	enum defect_kind defect;
	uint32_t max_lag_bytes;   /* decide_loss.h; 0: no loss is allowed */
	struct position position; /* lsn 0: unknown */
	/* Only for decide_takeover.h and decide_successor.h. */
	/* Time that its replay needs, if late; otherwise 0. */
	int64_t replay_ms;
	bool replay_advances;
	bool is_last; /* promoted only if no other node can be */
	/* Can be a synchronous standby of the next primary. */
	bool may_acknowledge;
	bool needs_build; /* its server cannot follow the primary */
	bool is_sick;     /* it has a fault that no restart repairs */
	/*
	 * It is catching up, receives no WAL, or is not a synchronous standby.
	 */
	bool lags;
	/* It was stopped or has died as the primary, and has not streamed
	 * since. */
	bool holds_back;
	unsigned distance; /* report_location_distance() from the primary */
	struct reach reach;
};

#endif
