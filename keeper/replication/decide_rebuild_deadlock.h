/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_rebuild_deadlock.h - is a rebuild the only way to let commits
 * continue, although old rules forbid it?
 *
 * A new primary acknowledges commits only when enough standbys have its WAL. If
 * the only standby left must be rebuilt, but rules of an earlier primary depend
 * on its old data, both wait for each other. In a cluster of two nodes this
 * would happen after each failover that left the old primary with extra WAL.
 *
 * The new primary has all commits that those rules protect. So it may replace
 * them by one empty rule, which means that only the primary has all data. That
 * is also true during the rebuild. No other node can be promoted meanwhile.
 * synchronous_standby_names does not change, so no commit is acknowledged
 * without a standby.
 */
#ifndef KEEPER_REPLICATION_DECIDE_REBUILD_DEADLOCK_H
#define KEEPER_REPLICATION_DECIDE_REBUILD_DEADLOCK_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/record/record.h"

struct why;

struct rebuild_deadlock_facts {
	const struct record *record; /* names this node as the primary */
	int64_t short_ms; /* how long too few standbys have streamed */
	/* Another standby is online and may stream soon. */
	bool is_other_left;
	unsigned nwanting;
	/*
	 * Standbys that are online and must be rebuilt, if no rule forbids it.
	 */
	struct member wanting[RULE_MEMBERS_MAX];
};

/* If it returns true, ret_why names the node that must be rebuilt. */
bool decide_rebuild_deadlock(const struct rebuild_deadlock_facts *facts,
    const char *(*name)(uint32_t node), struct why *ret_why);

#endif
