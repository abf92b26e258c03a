/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/create/plan_text.h"

#include "cli/plan/import_script.h"

void
plan_text_warn(const struct import_plan *plan, FILE *out)
{
	if (plan->nsteps > 0)
		fputs("# A node that the cluster fences, or whose keeper hangs "
		      "while it is the primary, is\n"
		      "# rebooted, with all other programs on it.\n",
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
plan_text_print(const struct import_plan *plan, bool applies, FILE *out)
{
	if (plan->nsteps == 0) {
		fputs("Nothing is left to be done: \"gaussha check\" says "
		      "whether all is well.\n",
		    out);
		return;
	}
	plan_text_warn(plan, out);
	import_script_print_steps(plan, 0, plan->nsteps, out);
	if (!applies)
		fputs("# Nothing was changed. To run these commands, repeat "
		      "this one with --apply.\n",
		    out);
	(void)fflush(out);
}
