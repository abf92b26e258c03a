/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * agent_reload.h - detects when Pacemaker does not know the role of this node's
 * database, or is about to forget it. Pure.
 *
 * Pacemaker (2.1.5 and 3.0) stores a reload-agent as a start, in place of the
 * promote. So it takes the primary for a standby until the next monitor has
 * finished. This monitor is part of the same transition. If an attribute
 * changes before, Pacemaker aborts the transition and promotes again: either
 * the same primary, with a restart of the address, or another node without a
 * demote. Therefore attributes for display do not change meanwhile, and a
 * switchover waits.
 *
 * A transition that is aborted while the reload-agent is on its way has the
 * same effect. No keeper knows about that reload yet, so any change of the
 * configuration delays the attributes too.
 */
#ifndef KEEPER_PACEMAKER_AGENT_RELOAD_H
#define KEEPER_PACEMAKER_AGENT_RELOAD_H

#include <stdbool.h>

#include "lib/moment.h"

struct agent_reload {
	struct moment reloaded_at; /* 0: never */
	/* The first monitor after that; 0: none yet. */
	struct moment monitored_at;
};

/* Changes of Pacemaker's configuration with short pauses between them. */
struct agent_reload_changes {
	struct moment first_at, last_at; /* 0: never */
};

/* An agent has registered the database. is_reload: from reload-agent. */
void agent_reload_on_registration(
    struct agent_reload *agent_reload, bool is_reload, struct moment now);

bool agent_reload_is_under_way(
    const struct agent_reload *agent_reload, struct moment now);

void agent_reload_on_change(
    struct agent_reload_changes *changes, struct moment now);

/* True if the configuration has just changed, so that a reload may follow. */
bool agent_reload_may_follow(
    const struct agent_reload_changes *changes, struct moment now);

#endif
