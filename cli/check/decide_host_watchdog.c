/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_watchdog.h"

#include <string.h>

static const struct watchdog_traits *
find_softdog(const struct watchdog_survey *survey)
{
	for (unsigned i = 0; i < survey->n; i++)
		if (strcmp(survey->devices[i].identity, WATCHDOG_SOFTDOG) == 0)
			return &survey->devices[i];
	return NULL;
}

static bool
loads_softdog(const struct host_watchdog *host)
{
	return host->can_load && !host->loads_disarmed;
}

static const char *
choose_remedy(const struct host_watchdog *host)
{
	const struct watchdog_traits *softdog = find_softdog(&host->survey);

	if (host->loads_disarmed)
		return "modprobe -r softdog; modprobe softdog   # after removing soft_noboot and soft_reboot_cmd from /etc/modprobe.d, or from the kernel's command line, which needs a reboot";
	if (host->knows_modules && !host->can_load)
		return "modprobe softdog   # after installing the kernel's package with this module, or removing a line \"install softdog\" from /etc/modprobe.d";
	if (softdog != NULL && softdog->is_disarmed)
		return "modprobe -r softdog && modprobe softdog";
	if (softdog != NULL && softdog->holder[0] != '\0')
		return "gaussha check   # after turning off the other program's watchdog (sbd, RuntimeWatchdogSec of systemd, watchdog_device of corosync), or adding a second device";
	return "modprobe softdog";
}

/* The kernel loads the driver of most hardware by itself, but not IPMI's. */
static void
foresee_boot(
    const struct host_watchdog *host, struct host_watchdog_verdict *verdict)
{
	if (!host->knows_modules || loads_softdog(host))
		return;
	if (verdict->kind == HOST_WATCHDOG_SOFTDOG)
		why_set(&verdict->after_boot,
		    "after the next boot there will be no watchdog, because %s",
		    host->can_load
			? "softdog will be loaded with soft_noboot or soft_reboot_cmd"
			: "modprobe does not load softdog");
	else if (strcmp(verdict->device.identity, WATCHDOG_IPMI) == 0 &&
		 !host->lists_ipmi) {
		why_set(&verdict->after_boot,
		    "after the next boot there will be no watchdog, because ipmi_watchdog is not in modules-load.d and softdog cannot replace it");
		verdict->remedy =
		    "echo ipmi_watchdog >/etc/modules-load.d/ipmi_watchdog.conf";
	}
}

void
decide_host_watchdog(
    const struct host_watchdog *host, struct host_watchdog_verdict *ret_verdict)
{
	const struct watchdog_survey *survey = &host->survey;
	unsigned order[WATCHDOG_DEVICES_MAX], n;

	*ret_verdict =
	    (struct host_watchdog_verdict){ .remedy = choose_remedy(host) };
	n = decide_watchdog_trust_order(survey, host->goal_s, host->limit_s,
	    order, &ret_verdict->objections);
	if (n == 0) {
		if (find_softdog(survey) == NULL && loads_softdog(host))
			ret_verdict->kind = HOST_WATCHDOG_TO_LOAD;
		return;
	}
	ret_verdict->device = survey->devices[order[0]];
	for (unsigned i = 1; i < n; i++)
		if (survey->devices[order[i]].is_keepers)
			ret_verdict->device = survey->devices[order[i]];
	ret_verdict->kind =
	    strcmp(ret_verdict->device.identity, WATCHDOG_SOFTDOG) == 0
		? HOST_WATCHDOG_SOFTDOG
		: HOST_WATCHDOG_HARDWARE;
	foresee_boot(host, ret_verdict);
}
