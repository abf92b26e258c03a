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
	/* Minimum number; with fewer, writes stop. 0: the zone may be empty. */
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
	 * Its replay is delayed by configuration, which would delay a failover.
	 */
	bool delayed;
	/* Time that its replay needs, if late; otherwise 0. */
	int64_t replay_ms;
	/*
	 * It could not serve as primary, so it should not be the only standby
	 * that has the last commit.
	 */
	bool defective;
	bool building; /* being rebuilt, or waiting for that */
};

struct sync_facts {
	struct member primary;
	const struct rule *present; /* NULL: none yet */
	/*
	 * Members may be removed from the rule, because any later primary will
	 * know that. This is not certain if this node continues alone with the
	 * vote of a quorum device, which may later vote for the other node.
	 */
	bool may_drop;
	unsigned ntargets;
	struct sync_target targets[RULE_GROUPS_MAX];
	unsigned least; /* over all zones; with fewer, writes stop */
	unsigned nstandbys;
	struct sync_standby standbys[RULE_MEMBERS_MAX];
};

/*
 * Returns true with the new rule if it differs from the present one. why names
 * the first standby affected.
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
