/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/decide_softdog.h"

#include <string.h>

#include "cli/check/decide_host_watchdog.h"
#include "cli/setup/import_step.h"

#define LIST(module)                                                           \
	"mkdir -p /etc/modules-load.d && echo " module                         \
	" >/etc/modules-load.d/gaussha.conf"

/*
 * modules-load.d loads softdog before the hardware's drivers, so it takes their
 * name /dev/watchdog and shifts their numbers. Returns true if another program,
 * or a cluster's watchdog_device, may depend on these. The keeper's unit loads
 * softdog in any case, later in the boot.
 */
static bool
must_keep_names(const struct watchdog_survey *survey, bool has_cluster)
{
	for (unsigned i = 0; i < survey->n; i++)
		if (strcmp(survey->devices[i].identity, WATCHDOG_SOFTDOG) !=
			0 &&
		    (has_cluster || survey->devices[i].holder[0] != '\0'))
			return true;
	return false;
}

static void
plan_boot(bool is_blacklisted, struct import_plan *plan)
{
	import_step_begin(plan, "");
	import_step_last(plan)->is_shell = true;
	if (!is_blacklisted) {
		import_step_last(plan)->why = "Load softdog at every boot";
		import_step_word(plan, LIST("softdog"));
		return;
	}
	import_step_last(plan)->why =
	    "Load softdog at every boot, under another name because it is blacklisted";
	import_step_word(plan,
	    "mkdir -p /etc/modprobe.d && echo 'install " HOST_WATCHDOG_ALIAS
	    " /sbin/modprobe softdog' >/etc/modprobe.d/gaussha.conf && " LIST(
		HOST_WATCHDOG_ALIAS));
}

void
decide_softdog(const struct host_watchdog *host, bool has_cluster,
    struct import_plan *plan)
{
	struct host_watchdog_verdict verdict;

	decide_host_watchdog(host, &verdict);
	if (verdict.kind == HOST_WATCHDOG_TO_LOAD) {
		import_step_begin(plan, "modprobe softdog");
		import_step_last(plan)->why =
		    host->survey.n == 0
			? "A watchdog, since the hardware has none"
			: "A watchdog, since the hardware's is unsuitable or in use";
	} else if (verdict.kind != HOST_WATCHDOG_SOFTDOG) {
		return;
	}
	if (host->can_load && !host->lists_softdog &&
	    !must_keep_names(&host->survey, has_cluster))
		plan_boot(host->is_blacklisted, plan);
}
