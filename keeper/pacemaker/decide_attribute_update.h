/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_attribute_update.h - may attributes that are only displayed be updated
 * now? Pure.
 *
 * Each changed attribute starts Pacemaker's scheduler, and Pacemaker starts no
 * action until it has finished. With eight standbys that reported lag, state
 * and position after the loss of a primary, fencing was delayed by seven
 * seconds.
 */
#ifndef KEEPER_PACEMAKER_DECIDE_ATTRIBUTE_UPDATE_H
#define KEEPER_PACEMAKER_DECIDE_ATTRIBUTE_UPDATE_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/pacemaker/decide_score.h"

/* A value is sent when it has been stable for this long. */
#define ATTRIBUTE_SETTLED_MS 1500
/* Longer than a complete failover in a cluster of nine nodes. */
#define ATTRIBUTE_FAILOVER_MS 10000
/* Pacemaker starts a new primary's address within this time after the end of
 * its grant. */
#define ATTRIBUTE_ADDRESS_MS 750

struct attribute_update_facts {
	int64_t since_change_ms;
	bool has_primary;         /* a primary is online */
	bool had_primary;         /* there was one since the keeper started */
	int64_t since_primary_ms; /* since it was last online */
	/* Pacemaker does not know the primary's role: agent_reload.h. */
	bool is_relearning;
	/* The configuration has just changed, so a reload-agent may follow. */
	bool reload_may_follow;
	/* A switchover has begun, and the old primary still runs. After a
	 * reload-agent, only its monitor tells Pacemaker that it is the
	 * primary. That monitor is cancelled first, so a transition that is
	 * aborted then would skip the demote. */
	bool awaits_demote;
	/* Another keeper reports that its node is being promoted. */
	bool another_has_grant;
	bool had_grant;         /* this node, since the keeper started */
	int64_t since_grant_ms; /* since it last had one */
	/* This node's server is the only primary, but the record names another
	 * node, as after gs_ctl switchover. */
	bool has_promoted_itself;
};

bool decide_attribute_update(const struct attribute_update_facts *facts);

/*
 * May a changed score be sent at once? published is the score that Pacemaker
 * has.
 *
 * True if Pacemaker needs it to choose a node: the primary loses its score,
 * there is no primary, or an administrator has requested or made a switchover.
 * The score of a node that Pacemaker promotes waits for its address. Any change
 * before that aborts the transition, which costs transition-delay and a new
 * calculation: 0.1 s, and half a second for the updates of seven standbys.
 */
bool decide_attribute_update_score(const struct attribute_update_facts *facts,
    enum score score, int published);

/*
 * True if a standby may have a higher score than the one Pacemaker has for this
 * primary. Pacemaker would then demote the primary right after its promotion.
 */
bool decide_attribute_update_is_outbid(enum score score, int published);

#endif
