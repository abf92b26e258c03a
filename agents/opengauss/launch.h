/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * launch.h - starts or restarts the instance as a standby or cascade standby.
 */
#ifndef AGENTS_OPENGAUSS_LAUNCH_H
#define AGENTS_OPENGAUSS_LAUNCH_H

#include <stdbool.h>

#include "lib/moment.h"

struct agent_observer;
struct opengauss_params;
struct why;

enum launch_until {
	/* gs_ctl runs in the background, which sets facts.starts; do not
	 * wait */
	LAUNCH_HANDED,
	LAUNCH_BEGUN, /* the server's process exists */
	/* the server replies, or has been in recovery for a moment; as
	   LAUNCH_BEGUN while a failover waits */
	LAUNCH_UP,
};

/*
 * Starts an instance that is down: never as a primary, and with
 * synchronous_standby_names that prevent it from acknowledging commits. Returns
 * true as soon as it is a running standby, or has been in recovery for a
 * moment. It does not wait for the end of the recovery, because Pacemaker
 * promotes another node only after this action. If the server does not come up,
 * stops it, sets *why to the server's own message, and returns false. Before
 * that it tries without the latest changes of gaussha set: trial_start.h.
 *
 * While a dead server remains, leaves the start to the repairer and returns
 * true.
 */
bool launch(struct agent_observer *observer, enum launch_until until,
    struct moment deadline, struct why *why);

/* Call this when a server started with LAUNCH_HANDED runs: ends gs_ctl, which
 * still holds its lock. */
void launch_is_over(const struct agent_observer *observer);

/*
 * During an upgrade, installs the programs that its current phase needs, unless
 * a server or a build runs. launch() does so too, but too late if a power cut
 * has interrupted the switch: the instance cannot even be opened then.
 */
void launch_switch_programs(
    const struct opengauss_params *params, const char *resource);

/* Stops the instance if it runs, and starts it. Call keeper_stand_down() first.
 */
bool launch_restart(struct agent_observer *observer, enum launch_until until,
    struct moment deadline, struct why *why);

#endif
