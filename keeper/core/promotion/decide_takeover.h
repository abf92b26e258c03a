/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_takeover.h - for whose replay does a takeover wait, and how long?
 *
 * openGauss confirms a refusal, and connects to a new primary, only after it
 * has replayed all WAL that it has. So a grant waits for the replay of the
 * candidate and of the witnesses that it needs, and the first commit also waits
 * for the standbys that must acknowledge it.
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
	/* Commits wait for a standby that would be rebuilt, not promoted, if it
	 * had later WAL. */
	bool may_rebuild;
};

/* world is a simulated promotion, in which all standbys refuse. */
struct takeover decide_takeover(const struct promotion_facts *world);

/*
 * Returns a node whose replay advances and would keep the promote action
 * waiting, or 0. Pacemaker cannot extend the timeout of an action, so the
 * action must not begin yet.
 */
uint32_t decide_takeover_postponed_by(const struct promotion_facts *world);

/*
 * Returns a standby that should succeed the lost primary instead, or 0. It has
 * later WAL, so it could follow the candidate only after its replay and a
 * rebuild, and commits would wait for both. The candidate can follow it at
 * once.
 *
 * The scores alone do not ensure this, because Pacemaker may choose by those
 * from before the loss.
 */
uint32_t decide_takeover_yields_to(const struct promotion_facts *world);

/* Returns true, with the reason, if there is such a standby. */
bool decide_takeover_why_yield(const struct promotion_facts *world,
    const char *(*name)(uint32_t node), struct why *ret_why);

#endif
