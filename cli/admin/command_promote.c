/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>

#include "cli/admin/data_loss.h"
#include "cli/admin/switch_over.h"
#include "cli/arguments.h"
#include "cli/interrupt.h"
#include "cli/output.h"
#include "cli/selection.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "lib/why.h"

/* Prints which commits may be lost and asks for confirmation. */
static bool
is_confirmed(const struct arguments *arguments,
    const struct selection *selection, struct why *why)
{
	const char *node = arguments->force;
	const char *loss = "no acknowledged commit is lost";
	struct summary summary = { 0 };
	char question[256];

	switch (data_loss_judge(selection->database, node, why)) {
	case DATA_LOSS_NOT_PROMOTABLE:
		return false;
	case DATA_LOSS_NONE:
		output_line(stdout, why->text);
		break;
	case DATA_LOSS_POSSIBLE:
		loss = "acknowledged commits may be lost";
		printf("Acknowledged commits may be lost if %s is promoted:\n",
		    node);
		output_line(stdout, why->text);
		data_loss_print(selection->database, node, stdout);
		break;
	}
	(void)fflush(stdout);
	if (arguments->yes)
		return true;
	snprintf(question, sizeof(question),
	    "Promote %s of %s? Type the name of the node:", node,
	    selection->name);
	summary_add(&summary, "Action", "make %s the primary of %s by force",
	    node, selection->name);
	summary_add(&summary, "Nodes",
	    "the others follow %s, and are rebuilt if their data differs",
	    node);
	summary_add(&summary, "Clients",
	    "can connect again; writes may wait for a standby");
	summary_add(&summary, "Data", "%s", loss);
	summary_add(&summary, "Undo", "none");
	if (summary_confirm(&summary, question, node))
		return true;
	return why_fail(why, SUMMARY_DECLINED);
}

int
command_promote(const struct arguments *arguments)
{
	struct selection selection;
	struct why why;
	bool ok;

	if (!selection_open(arguments->operand, &selection, &why))
		return output_failure(&why);
	interrupt_advise(INTERRUPT_UNCHANGED);
	ok = is_confirmed(arguments, &selection, &why);
	interrupt_advise(
	    "a promotion that has begun continues: see gaussha status");
	ok = ok && switch_primary(&selection, REQUEST_FORCE, arguments->force,
		       "promote --force", arguments->timeout_s, &why);
	selection_close(&selection);
	return ok ? 0 : output_failure(&why);
}
