/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "cli/check/decide_check.h"

static bool
is_usable(const struct host_watchdog_verdict *verdict)
{
	return verdict->kind == HOST_WATCHDOG_SOFTDOG ||
	       verdict->kind == HOST_WATCHDOG_HARDWARE;
}

static bool
names_device(const struct cib_database *of)
{
	return strcmp(of->watchdog_device, WATCHDOG_DEFAULT) != 0;
}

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
	    "pcs resource update %s lease=watchdog   # if the nodes have one: gaussha prepare sets it up",
	    of->name);
}

/* any is the verdict on all devices of the node. */
static void
type_remedy(struct finding *finding, const struct cib_database *of,
    const struct host_watchdog_verdict *any)
{
	if (!names_device(of))
		findings_type(finding, "%s", any->remedy);
	else if (is_usable(any))
		findings_type(finding,
		    "pcs resource update %s watchdog_device=   # each keeper then chooses a device that it can trust, here %s",
		    of->name, any->device.path);
	else
		findings_type(finding,
		    "pcs resource update %s watchdog_device=; %s", of->name,
		    any->remedy);
}

static void
check_device(const struct cib_database *of, const struct host_watchdog *host,
    const struct watchdog_traits *device, int64_t lease_ms,
    struct findings *findings)
{
	unsigned reset_s = decide_watchdog_trust_reset_s(
	    device, decide_watchdog_trust_timeout_s(device, host->goal_s));

	findings_add(findings, SEVERITY_OK, of->name,
	    "the watchdog %s%s%s%s resets this node when its keeper is silent for %u s, before the lease of %.1f s ends",
	    device->path, device->identity[0] == '\0' ? "" : " (",
	    device->identity, device->identity[0] == '\0' ? "" : ")", reset_s,
	    (double)lease_ms / 1000);
	if (device->is_nowayout)
		findings_add(findings, SEVERITY_NOTE, of->name,
		    "the kernel never stops this watchdog (nowayout): once it was opened, the node is reset if its keeper stops for %u s, even on a standby",
		    reset_s);
}

/* Some devices count in steps of 2 s, and so lose the second of reserve. */
static void
check_reserve(const struct cib_database *of, const struct host_watchdog *host,
    const struct watchdog_traits *device, unsigned tolerance_s,
    struct findings *findings)
{
	unsigned reset_s = decide_watchdog_trust_reset_s(
	    device, decide_watchdog_trust_timeout_s(device, host->goal_s));

	if (tolerance_s != 0 && reset_s <= tolerance_s)
		findings_type(
		    findings_add(findings, SEVERITY_NOTE, of->name,
			"the watchdog %s can reset this node just before a stall has lasted %u s, because it needs an odd tolerance",
			device->path, tolerance_s),
		    "gaussha tolerate %u --apply",
		    tolerance_s < TOLERANCE_MAX_S ? tolerance_s + 1
						  : tolerance_s - 1);
}

/* Finds a keeper of an earlier release, which takes any device. */
static bool
check_in_use(const struct cib_database *of, const struct host_watchdog *host,
    struct findings *findings)
{
	for (unsigned i = 0; i < host->survey.n; i++) {
		const struct watchdog_traits *device = &host->survey.devices[i];
		struct why why;

		if (!device->is_keepers ||
		    decide_watchdog_trust(device, host->survey.is_virtual,
			host->limit_s, &why) == TRUST_GIVEN)
			continue;
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, of->name,
			"%s, but the running keeper relies on it", why.text),
		    "systemctl restart gausshad   # it loads softdog; the database keeps running");
		return true;
	}
	return false;
}

/* The kernel numbers the devices in the order in which their drivers load. */
static bool
may_be_renumbered(
    const struct cib_database *of, const struct host_watchdog *all)
{
	unsigned order[WATCHDOG_DEVICES_MAX];
	struct why why;

	return names_device(of) &&
	       strncmp(of->watchdog_device, WATCHDOG_DEFAULT,
		   strlen(WATCHDOG_DEFAULT)) == 0 &&
	       decide_watchdog_trust_order(&all->survey, all->goal_s,
		   all->limit_s, order, &why) < all->survey.n;
}

static void
check_boot(const struct cib_database *of, const struct host_watchdog *all,
    const struct host_watchdog_verdict *verdict,
    const struct host_watchdog_verdict *any, struct findings *findings)
{
	if (verdict->after_boot.text[0] != '\0')
		findings_type(findings_add(findings, SEVERITY_FAULT, of->name,
				  "%s: this node will not be promoted",
				  verdict->after_boot.text),
		    "%s", verdict->remedy);
	else if (may_be_renumbered(of, all))
		type_remedy(
		    findings_add(findings, SEVERITY_WARNING, of->name,
			"watchdog_device is %s, and the devices' numbers can change at a boot: it may then be an unsuitable one, and this node would not be promoted",
			of->watchdog_device),
		    of, any);
}

void
decide_check_watchdog(const struct check_facts *facts, unsigned which,
    int64_t lease_ms, struct findings *findings)
{
	const struct cib_database *of = &facts->cluster.cib.databases[which];
	const struct check_watchdog *watchdog =
	    &facts->databases[which].watchdog;
	struct host_watchdog host = facts->watchdog;
	struct host_watchdog_verdict any, verdict;

	decide_host_watchdog(&host, &any);
	if (names_device(of))
		host.survey = watchdog->named;
	decide_host_watchdog(&host, &verdict);
	if (of->is_soft)
		check_soft(of, findings);
	else if (lease_ms != 0 &&
		 check_corosync_times(&facts->corosync).limit_s == 0)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, of->name,
			"a lease of %.1f s is too short for a watchdog: no node is promoted",
			(double)lease_ms / 1000),
		    "gaussha tolerate 2 --apply");
	else if (watchdog->objection.text[0] != '\0')
		type_remedy(findings_add(findings, SEVERITY_FAULT, of->name,
				"%s: this node is not promoted",
				watchdog->objection.text),
		    of, &any);
	else if (!names_device(of) && check_in_use(of, &host, findings))
		return;
	else if (!is_usable(&verdict))
		type_remedy(
		    findings_add(findings, SEVERITY_FAULT, of->name,
			"%s, and lease=soft is not set: this node is not promoted",
			verdict.objections.text),
		    of, &any);
	else {
		if (lease_ms != 0)
			check_device(
			    of, &host, &verdict.device, lease_ms, findings);
		check_reserve(of, &host, &verdict.device,
		    check_corosync_times(&facts->corosync).tolerance_s,
		    findings);
		check_boot(of, &facts->watchdog, &verdict, &any, findings);
	}
}

void
decide_check_watchdog_of_host(const struct host_watchdog *host,
    const char *subject, struct findings *findings)
{
	struct host_watchdog_verdict verdict;
	const char *identity;

	decide_host_watchdog(host, &verdict);
	identity = verdict.device.identity;
	if (!is_usable(&verdict)) {
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, subject,
			"%s: without a watchdog a node is promoted only with lease=soft, and then nothing resets it if its keeper hangs",
			verdict.objections.text),
		    "%s", verdict.remedy);
		return;
	}
	findings_add(findings, SEVERITY_OK, subject,
	    "there is a watchdog: %s%s%s%s", verdict.device.path,
	    identity[0] == '\0' ? "" : " (", identity,
	    identity[0] == '\0' ? "" : ")");
	if (verdict.objections.text[0] != '\0')
		findings_add(findings, SEVERITY_OK, subject, "not used: %s",
		    verdict.objections.text);
	if (verdict.after_boot.text[0] != '\0')
		findings_type(findings_add(findings, SEVERITY_WARNING, subject,
				  "%s", verdict.after_boot.text),
		    "%s", verdict.remedy);
}
