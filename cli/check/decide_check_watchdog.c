/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_check.h"

#include "fencing/lease_time.h"

static void
check_soft(const struct cib_database *of, struct findings *findings)
{
	struct finding *finding = findings_add(findings,
	    of->may_stand_alone ? SEVERITY_WARNING : SEVERITY_NOTE, of->name,
	    "lease=soft: nothing stops a primary whose keeper hangs. Until its node is fenced,%s clients may read old data from it",
	    of->may_stand_alone
		? " it may acknowledge commits alone (sync_least=0), and"
		: "");

	findings_type(finding,
	    "pcs resource update %s lease=watchdog   # if the nodes have one",
	    of->name);
}

static void
type_choice(struct finding *finding, const struct cib_database *of)
{
	findings_type(finding,
	    "modprobe softdog && echo softdog >/etc/modules-load.d/softdog.conf   # if the hardware has none; or choose another device: pcs resource update %s watchdog_device=...; or none: lease=soft",
	    of->name);
}

static void
check_device(const struct cib_database *of,
    const struct check_watchdog *watchdog,
    const struct check_corosync *corosync, int64_t lease_ms,
    struct findings *findings)
{
	unsigned timeout_s = lease_time_reset_s((uint32_t)corosync->token_ms,
	    (uint32_t)corosync->consensus_ms,
	    corosync->device[0] != '\0' ? (uint32_t)corosync->sync_timeout_ms
					: 0);

	findings_add(findings, SEVERITY_OK, of->name,
	    "the watchdog %s%s%s%s resets this node when its keeper is silent for %u s: the lease of %.1f s less %s, in whole seconds",
	    of->watchdog_device, watchdog->identity[0] == '\0' ? "" : " (",
	    watchdog->identity, watchdog->identity[0] == '\0' ? "" : ")",
	    timeout_s, (double)lease_ms / 1000,
	    timeout_s < lease_time_watchdog_s(lease_ms)
		? "the time to detect the reset"
		: "1.4 s for late renewals");
	if (watchdog->is_nowayout)
		findings_add(findings, SEVERITY_NOTE, of->name,
		    "the kernel never stops this watchdog (nowayout): once it was opened, the node is reset if its keeper stops for %u s, even on a standby",
		    timeout_s);
}

void
decide_check_watchdog(const struct check_facts *facts, unsigned which,
    int64_t lease_ms, struct findings *findings)
{
	const struct cib_database *of = &facts->cluster.cib.databases[which];
	const struct check_watchdog *watchdog =
	    &facts->databases[which].watchdog;

	if (of->is_soft)
		check_soft(of, findings);
	else if (watchdog->objection.text[0] != '\0')
		type_choice(findings_add(findings, SEVERITY_FAULT, of->name,
				"%s: this node is not promoted",
				watchdog->objection.text),
		    of);
	else if (!watchdog->is_there)
		type_choice(
		    findings_add(findings, SEVERITY_FAULT, of->name,
			"there is no watchdog %s, and lease=soft is not set: this node is not promoted",
			of->watchdog_device),
		    of);
	else if (lease_ms == 0)
		return;
	else if (lease_time_watchdog_s(lease_ms) == 0)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, of->name,
			"a lease of %.1f s is too short for a watchdog: no node is promoted",
			(double)lease_ms / 1000),
		    "pcs cluster config update totem token=1000 token_coefficient=0 consensus=1200");
	else
		check_device(
		    of, watchdog, &facts->corosync, lease_ms, findings);
}
