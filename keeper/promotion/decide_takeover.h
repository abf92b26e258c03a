/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_takeover.h - for whose replay does a takeover wait, and how long?
 *
 * openGauss confirms a refusal, and connects to a new primary, only after it
 * has replayed all WAL that it has. So a grant waits for the replay of the
 * candidate and of the witnesses that it needs, and the first commit also waits
 * for the standbys that must acknowledge it.
 *
 * The times are estimates. No grant depends on them.
 */
#ifndef KEEPER_PROMOTION_DECIDE_TAKEOVER_H
#define KEEPER_PROMOTION_DECIDE_TAKEOVER_H

#include <stdbool.h>
#include <stdint.h>

struct promotion_facts;

struct replay_wait {
	uint32_t node;
	int64_t ms; /* may be REPLAY_UNKNOWN_MS; 0: there is no wait */
};

struct takeover {
	struct replay_wait grant;
	struct replay_wait commits; /* never shorter than grant */
};

/* world is a simulated promotion, in which all standbys refuse. */
struct takeover decide_takeover(const struct promotion_facts *world);

/*
 * Returns a node whose replay advances and would keep the promote action
 * waiting, or 0. Pacemaker cannot extend the timeout of an action, so the
 * action must not begin yet.
 */
uint32_t decide_takeover_postponed_by(const struct promotion_facts *world);

#endif
