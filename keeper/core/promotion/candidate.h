/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * candidate.h - the facts about one node's database that decide whether it may
 * be promoted.
 *
 * A promotion compares WAL positions by (term, LSN). A server that is not
 * behind another in this order has all acknowledged commits of the other, even
 * if their WAL has diverged:
 *
 * Each term is granted once, to one primary (record/record.h). So two servers
 * with the same term have prefixes of that primary's WAL, and the higher LSN
 * includes the lower. A server with a higher term has the WAL with which that
 * term's primary began, because openGauss lets a standby stream only if its WAL
 * is a prefix of the primary's. That primary got its grant only because it had
 * all commits acknowledged until then. So whatever else a server with a lower
 * term has was never acknowledged. The exceptions are a promotion that was
 * allowed to lose commits, and a server that was started by hand (ran_alone).
 *
 * The term gets into the WAL at the promotion: the grant's term is written to
 * the server's term_file, as by `gs_ctl failover -T`, and the server then puts
 * it into every WAL record. A standby learns the term by replaying such a
 * record. It reports this replayed term together with its flushed LSN, so the
 * term can be too low while replay lags. That is why a standby counts as
 * refusing the old primary only after it has replayed all its WAL.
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
	bool has_grant; /* has a grant that may still make its server primary */
	/*
	 * The standby has disconnected from the old primary and replayed all
	 * its WAL, and position was read after that.
	 */
	bool refusing;
	bool building;  /* being rebuilt: its data is incomplete */
	bool cascaded;  /* follows a standby */
	bool excluded;  /* listed in never_promoted */
	bool unguarded; /* needs a watchdog but has none that works */
	bool remote;    /* not in the same city as the primary */
	/*
	 * Its server was started by hand, and may have written WAL of its own.
	 */
	bool ran_alone;
	enum defect_kind defect;
	/*
	 * The resource parameter "max_lag_bytes": how much WAL a failover may
	 * lose (decide_loss.h); 0: no loss is allowed.
	 */
	uint32_t max_lag_bytes;
	struct position position; /* lsn 0: unknown */
	/*
	 * The members below are used only by decide_takeover.h and
	 * decide_successor.h.
	 */
	/*
	 * The estimated time to replay the received WAL if replay is far behind
	 * ("late"); otherwise 0.
	 */
	int64_t replay_ms;
	bool replay_advances;
	bool is_last; /* promoted only if no other node can be */
	/* Can be a synchronous standby of the next primary. */
	bool may_acknowledge;
	bool needs_build; /* its server cannot follow the primary */
	bool is_sick;     /* it has a fault that no restart repairs */
	/*
	 * The standby is catching up, is far behind the primary, or is not
	 * synchronous.
	 */
	bool lags;
	/*
	 * The server was stopped, or has died as the primary, and has not
	 * streamed since. Other nodes are preferred.
	 */
	bool holds_back;
	/*
	 * How far the node's zone is from the primary's: see
	 * report_location_distance().
	 */
	unsigned distance;
	struct reach reach;
};

#endif
