/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_sync_set.h - which standbys must have a commit before it is
 * acknowledged?
 */
#ifndef KEEPER_CORE_SYNC_DECIDE_SYNC_SET_H
#define KEEPER_CORE_SYNC_DECIDE_SYNC_SET_H

#include "keeper/core/record/record.h"

struct why;

/* The configured requirements for one zone, or for all standbys. */
struct sync_target {
	unsigned zone;   /* only standbys of this zone; 0: any */
	unsigned wanted; /* number of synchronous standbys to choose */
	unsigned acks;   /* how many of them must acknowledge */
	/*
	 * With fewer synchronous standbys, writes stop. 0: the zone needs none.
	 */
	unsigned least;
};

/* A configured standby as the primary's keeper sees it. */
struct sync_standby {
	struct member data; /* incarnation 0: unknown */
	unsigned zone;
	bool in_view;
	bool streaming;
	bool is_near;  /* its lag is small */
	bool excluded; /* cascaded, or listed in never_sync */
	/*
	 * The standby has recovery_min_apply_delay set, so a failover would
	 * have to wait for its replay.
	 */
	bool delayed;
	/*
	 * The estimated time to replay the received WAL if replay is far behind
	 * ("late"); otherwise 0.
	 */
	int64_t replay_ms;
	/*
	 * The node could not serve as primary, so it should not be the only
	 * standby that has the last commit.
	 */
	bool defective;
	bool building; /* being rebuilt, or waiting for that */
};

struct sync_facts {
	struct member primary;
	/* The primary's present rule; NULL: none yet. */
	const struct rule *present;
	/*
	 * Standbys may be removed from the rule, because every later view will
	 * have the changed record. That is not certain if this node is alone
	 * with the vote of a quorum device other than GaussHA's own
	 * (verdict.is_gateway): such a device may later vote for the other
	 * node, whose old record would let it be promoted.
	 */
	bool may_drop;
	unsigned ntargets;
	struct sync_target targets[RULE_GROUPS_MAX];
	/*
	 * With fewer synchronous standbys in all zones together, writes stop.
	 */
	unsigned least;
	unsigned nstandbys;
	struct sync_standby standbys[RULE_MEMBERS_MAX];
};

/*
 * Returns true with the new rule if it differs from the present one. `why` then
 * names the first standby that is added or removed.
 *
 * A standby stays in the rule while it streams, but is added only when its lag
 * is also small. So a lag near the limit does not change the rule all the time.
 *
 * A promotion waits for the replay of the rule's members. So a standby with
 * late replay is left out if enough others are much quicker.
 */
bool decide_sync_set(const struct sync_facts *facts,
    const char *(*name)(uint32_t node), struct rule *ret_rule, struct why *why);

#endif
