/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_takeover.h - for which standby's replay does a failover wait, and how
 * long?
 *
 * A standby confirms that it refuses the old primary, and connects to a new
 * one, only after it has replayed all WAL that it has. So a grant waits for the
 * replay of the candidate and of the standbys whose answers it needs, and the
 * first commit also waits for the standbys that must acknowledge it.
 *
 * The times are estimates. The safety of a grant does not depend on them.
 */
#ifndef KEEPER_CORE_PROMOTION_DECIDE_TAKEOVER_H
#define KEEPER_CORE_PROMOTION_DECIDE_TAKEOVER_H

#include <stdbool.h>
#include <stdint.h>

struct promotion_facts;
struct why;

struct replay_wait {
	uint32_t node;
	int64_t ms; /* may be REPLAY_UNKNOWN_MS; 0: there is no wait */
};

struct takeover {
	struct replay_wait grant;
	struct replay_wait commits; /* never shorter than grant */
	/*
	 * The first commit waits for a standby that cannot be promoted instead
	 * of the candidate. If that standby has later WAL than the candidate,
	 * commits also wait for its rebuild.
	 */
	bool may_rebuild;
};

/*
 * Estimates how long the promotion of world->node would wait for the replay of
 * standbys. world has the facts of a simulated promotion, in which all standbys
 * refuse the old primary.
 */
struct takeover decide_takeover(const struct promotion_facts *world);

/*
 * Returns a node whose replay is advancing, but would keep the promote action
 * of world->node waiting too long; otherwise 0. Pacemaker cannot extend the
 * timeout of an action, so the action must not begin yet.
 */
uint32_t decide_takeover_postponed_by(const struct promotion_facts *world);

/*
 * Returns a standby that should be promoted instead of world->node, or 0. That
 * standby has later WAL, so it could follow world->node only after its replay
 * and a rebuild, and commits would wait for both. If that standby is promoted
 * instead, world->node can follow it without a rebuild.
 *
 * Promotion scores alone do not ensure this, because Pacemaker may still use
 * the scores from before the primary was lost.
 */
uint32_t decide_takeover_yields_to(const struct promotion_facts *world);

/*
 * Returns true, with the reason, if decide_takeover_yields_to() finds a node.
 */
bool decide_takeover_why_yield(const struct promotion_facts *world,
    const char *(*name)(uint32_t node), struct why *ret_why);

#endif
