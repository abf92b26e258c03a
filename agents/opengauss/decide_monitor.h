/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_monitor.h - determines the result of a monitor from the state of the
 * instance.
 *
 * Only conditions that a restart repairs are failures: the server is gone, has
 * a role that the cluster did not assign, or did not reply to several monitors
 * in a row. A silent primary fails only if its keeper does not object. An
 * instance that is slow, has a full disk, needs a rebuild or has no keeper is
 * degraded. An instance that is starting counts as running.
 */
#ifndef OPENGAUSS_DECIDE_MONITOR_H
#define OPENGAUSS_DECIDE_MONITOR_H

#include <stdbool.h>
#include <stdint.h>

#include "ocf/status.h"

struct agent_facts;
struct monitor_note;
struct request_monitor;
struct why;

struct health {
	enum ocf_status status;
	/* the server ran but did not reply in time; memory.slow counts such
	 * monitors in a row */
	bool slow;
};

/*
 * Returns true if the resource parameter "cascades" was changed, so that the
 * standby must become a cascade standby, or the other way round.
 */
bool decide_monitor_has_wrong_role(const struct agent_facts *facts);

/*
 * Returns true if the standby that decide_monitor_has_wrong_role() has found
 * must be restarted now, which is not reported as a failure. The restart waits
 * for the second monitor that finds the standby in the wrong role: the first is
 * part of the transition that changed the parameters, and a failover would have
 * to wait for it.
 */
bool decide_monitor_must_change_role(const struct agent_facts *facts);

/* Returns true if a dead primary has left processes, and the keeper has not
 * reported its death to Pacemaker yet. That takes less than a second; then the
 * keeper withdraws the promotion score, as after a crash. If the monitor
 * reported a failure before that, Pacemaker would restart the database on this
 * node before it promotes another one. */
bool decide_monitor_awaits_keeper(const struct agent_facts *facts);

/* Returns true if an administrator requested a restart of this standby.
 * Primaries are never restarted this way. */
bool decide_monitor_must_be_restarted(const struct agent_facts *facts);

/*
 * Makes Pacemaker show a changed exit reason. Of several equal monitor results,
 * Pacemaker keeps the reason of the first. So if the reason for being degraded
 * has changed, the instance is reported as healthy once, and as degraded again
 * by the next monitor. Returns a hash of the reason, which the next call gets
 * as last_hash. Reasons that differ only in their digits count as equal.
 */
unsigned decide_monitor_refresh_reason(
    unsigned last_hash, struct health *health, struct why *why);

/*
 * Returns the monitor's result. `tries` is the number of consecutive monitors
 * without a reply after which the server has failed. *ret_why is "" if the
 * instance is healthy.
 */
struct health decide_monitor(const struct agent_facts *facts, bool probe,
    unsigned tries, struct why *ret_why);

/*
 * Tells in *ret_result whether the disks work and whether the server replies.
 * From that the keeper decides whether to stop a primary.
 */
void decide_monitor_result(const struct agent_facts *facts, unsigned tries,
    uint16_t interval_s, struct request_monitor *ret_result);

/*
 * Fills in the status text that a monitor leaves for the keeper: the progress
 * of a rebuild and, if the server is not in service, the reason from
 * decide_monitor().
 */
void decide_monitor_note(const struct agent_facts *facts,
    const struct why *reason, struct monitor_note *ret_note);

#endif
