/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/agent_reload.h"

/* If no monitor has started by then, Pacemaker will not start one soon. */
#define LIMIT_MS 10000
/* Time between a monitor's registration and the arrival of its result in the
 * CIB. */
#define RECORDED_MS 1500
/* Time from a change of the configuration until all keepers know about the
 * primary's reload, on a busy host. */
#define KNOWN_MS 2000
/* A script that changes the configuration continuously must not delay the
 * attributes forever. */
#define CHANGES_MS 20000

void
agent_reload_on_registration(
    struct agent_reload *agent_reload, bool is_reload, struct moment now)
{
	if (is_reload)
		*agent_reload = (struct agent_reload){ .reloaded_at = now };
	else if (agent_reload->monitored_at.ms == 0)
		agent_reload->monitored_at = now;
}

bool
agent_reload_is_under_way(
    const struct agent_reload *agent_reload, struct moment now)
{
	if (agent_reload->reloaded_at.ms == 0 ||
	    moment_between_ms(agent_reload->reloaded_at, now) >= LIMIT_MS)
		return false;
	return agent_reload->monitored_at.ms == 0 ||
	       moment_between_ms(agent_reload->monitored_at, now) < RECORDED_MS;
}

void
agent_reload_on_change(struct agent_reload_changes *changes, struct moment now)
{
	if (changes->last_at.ms == 0 ||
	    moment_between_ms(changes->last_at, now) >= KNOWN_MS)
		changes->first_at = now;
	changes->last_at = now;
}

bool
agent_reload_may_follow(
    const struct agent_reload_changes *changes, struct moment now)
{
	return changes->last_at.ms != 0 &&
	       moment_between_ms(changes->last_at, now) < KNOWN_MS &&
	       moment_between_ms(changes->first_at, now) < CHANGES_MS;
}
