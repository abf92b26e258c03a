/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plan_text.h"

#include "cli/setup/decide_resources.h"
#include "cli/setup/import_script.h"
#include "cli/setup/watchdog_notice.h"

static void
warn_of_cluster(const struct import_plan *plan, bool is_soft, FILE *out)
{
	if (is_soft)
		fputs(
		    "# A node that the cluster fences is rebooted, with all other programs on it.\n",
		    out);
	else
		fputs(
		    "# A node that the cluster fences, or whose keeper hangs while it is the primary, is\n"
		    "# rebooted, with all other programs on it. So a node without a watchdog is never\n"
		    "# promoted: \"gaussha prepare\" sets one up on each node.\n",
		    out);
	if (plan->rules.owner != NULL)
		fprintf(out,
		    "# pg_hba.conf will trust the nodes, so local_access=owner is set: on the nodes,\n"
		    "# only root and %s can connect by TCP, and other users' sessions end.\n"
		    "# For applications on the nodes, which can then log in as %s too, run later:\n"
		    "#     pcs resource update %s local_access=vip\n",
		    plan->rules.owner, plan->rules.owner, plan->database);
}

void
plan_text_warn(
    const struct import_plan *plan, const struct adopt_facts *facts, FILE *out)
{
	bool is_soft = decide_resources_is_soft(facts);

	if (plan->nsteps == 0)
		return;
	warn_of_cluster(plan, is_soft, out);
	if (is_soft)
		watchdog_notice_soft(&facts->watchdog, plan->database, out);
}

void
plan_text_print(const struct import_plan *plan, const struct adopt_facts *facts,
    bool applies, FILE *out)
{
	bool is_soft = decide_resources_is_soft(facts);

	if (plan->nsteps == 0) {
		fputs("Nothing is left to be done: \"gaussha check\" says "
		      "whether all is well.\n",
		    out);
		return;
	}
	warn_of_cluster(plan, is_soft, out);
	import_script_print_steps(plan, 0, plan->nsteps, out);
	/* After the steps, so that it is on the screen with the question. */
	if (is_soft)
		watchdog_notice_soft(&facts->watchdog, plan->database, out);
	if (!applies)
		fputs("# Nothing was changed. To run these commands, repeat "
		      "this one with --apply.\n",
		    out);
	(void)fflush(out);
}
