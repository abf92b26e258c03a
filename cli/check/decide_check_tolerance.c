/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_check.h"

static const char subject[] = "corosync";

#define REMEDY "gaussha tolerate %u --apply"

static void
describe(const struct lease_times *times, struct findings *findings)
{
	if (times->tolerance_s != 0)
		findings_add(findings, SEVERITY_OK, subject,
		    "the cluster tolerates stalls of %u s", times->tolerance_s);
	else
		findings_add(findings, SEVERITY_OK, subject,
		    "a silent primary is fenced %ld s after its last message; gaussha tolerate sets this time",
		    (long)(times->wait_ms + 999) / 1000);
}

/* Returns true and sets *ret_timer if one would expire during a stall. */
static bool
find_short_timer(const struct check_facts *facts, unsigned tolerance_s,
    struct why *ret_timer)
{
	const struct check_corosync *corosync = &facts->corosync;
	struct tolerance_timers timers = tolerance_timers(tolerance_s);
	const struct timeout *timeout =
	    decide_timeouts_find_short(&facts->timeouts, tolerance_s);

	if (corosync->ping_timeout_ms > 0 &&
	    corosync->ping_timeout_ms < (long)timers.ping_timeout_ms)
		why_set(ret_timer, "knet_ping_timeout");
	else if (strcmp(corosync->device, "gateway") == 0 &&
		 corosync->device_timeout_ms < (long)timers.device_timeout_ms)
		why_set(ret_timer, "the quorum device's timeout");
	else if (timeout != NULL)
		why_set(ret_timer, "%s%s of %s",
		    timeout->kind <= TIMEOUT_PROMOTION ? "the timeout of " : "",
		    timeout->name, timeout->resource);
	else
		return false;
	return true;
}

static void
check_consistency(const struct check_facts *facts, unsigned tolerance_s,
    struct findings *findings)
{
	const struct check_corosync *corosync = &facts->corosync;
	struct why timer;

	if (corosync->file_tolerance_s != tolerance_s)
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, subject,
			"corosync.conf has other timers than are in effect, as after an interrupted gaussha tolerate"),
		    REMEDY,
		    corosync->file_tolerance_s != 0 ? corosync->file_tolerance_s
						    : tolerance_s);
	else if (tolerance_s != 0 &&
		 find_short_timer(facts, tolerance_s, &timer))
		findings_type(findings_add(findings, SEVERITY_WARNING, subject,
				  "%s is too short for stalls of %u s",
				  timer.text, tolerance_s),
		    REMEDY, tolerance_s);
	if (corosync->sbd_watchdog_s != 0 &&
	    corosync->sbd_watchdog_s <= tolerance_s)
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, subject,
			"SBD resets a node that stalls for %u s, although the tolerance is %u s",
			corosync->sbd_watchdog_s, tolerance_s),
		    "in /etc/sysconfig/sbd or /etc/default/sbd: raise SBD_WATCHDOG_TIMEOUT; on every node, then stop and start the cluster");
}

/* Advises twice the longest stall.  It is a note, because a site may prefer a
 * quick failover, or may have removed the cause. */
static void
check_stall(const struct check_facts *facts, struct findings *findings)
{
	const struct check_keeper *keeper = &facts->keeper;
	long tolerated_s =
	    (facts->corosync.token_ms + facts->corosync.consensus_ms) / 1000;
	long advised_s = (2 * keeper->stall_ms + 999) / 1000;

	if (advised_s > TOLERANCE_MAX_S)
		advised_s = TOLERANCE_MAX_S;
	if (advised_s > tolerated_s)
		findings_type(
		    findings_add(findings, SEVERITY_NOTE, subject,
			"a node or the network stalled for %.1f s at %s, and a node is rebooted after about %ld s",
			(double)keeper->stall_ms / 1000, keeper->stall_time,
			tolerated_s),
		    REMEDY "   # a failover then takes longer",
		    (unsigned)advised_s);
}

void
decide_check_tolerance(
    const struct check_facts *facts, struct findings *findings)
{
	struct lease_times times = check_corosync_times(&facts->corosync);

	describe(&times, findings);
	check_consistency(facts, times.tolerance_s, findings);
	check_stall(facts, findings);
}
