/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>

#include "cli/admin/data_loss.h"
#include "cli/admin/primary_move.h"
#include "cli/arguments.h"
#include "cli/cluster/selection.h"
#include "cli/driver.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "lib/why.h"

static bool
observe(void *context, struct why *why)
{
	struct primary_move *forcing = context;

	return selection_open(
	    forcing->arguments->operand, &forcing->selection, why);
}

/* Prints which commits may be lost. */
static bool
describe(void *context, struct driver_question *question, struct why *why)
{
	const struct primary_move *forcing = context;
	const struct selection *selection = &forcing->selection;
	const char *node = forcing->node;
	const char *loss = _("no acknowledged commit is lost");
	struct summary *summary = &question->summary;

	switch (data_loss_judge(selection->database, node, why)) {
	case DATA_LOSS_NOT_PROMOTABLE:
		return false;
	case DATA_LOSS_NONE:
		output_line_format(stdout, "%s", why->text);
		break;
	case DATA_LOSS_POSSIBLE:
		loss = _("acknowledged commits may be lost");
		output_line_format(stdout,
		    "Acknowledged commits may be lost if %s is promoted:",
		    node);
		output_line_format(stdout, "%s", why->text);
		data_loss_print(selection->database, node, stdout);
		break;
	}
	snprintf(question->text, sizeof(question->text),
	    _("Promote %s of %s? Type the name of the node:"), node,
	    selection->name);
	question->word = node;
	question->keeps_facts = true;
	summary_add(summary, "Action", "make %s the primary of %s by force",
	    node, selection->name);
	summary_add(summary, "Nodes",
	    "the others follow %s, and are rebuilt if their data differs",
	    node);
	summary_add(summary, "Clients",
	    "can connect again; writes may wait for a standby");
	summary_add(summary, "Data", "%s", loss);
	summary_add(summary, "Undo", "none");
	return true;
}

static bool
act(void *context, const struct driver_step *step, struct why *why)
{
	const struct primary_move *forcing = context;

	(void)step;
	return primary_move_run(&forcing->selection, REQUEST_FORCE,
	    forcing->node, "promote --force", forcing->arguments->timeout_s,
	    why);
}

static const struct driver_command promote = { .name = "promote --force",
	.lock = LOCK_EMERGENCY,
	.goes_on = true,
	.advice =
	    N_("a promotion that has begun continues: see gaussha status"),
	.observe = observe,
	.decide = decide_primary_move,
	.describe = describe,
	.act = act };

int
command_promote(const struct arguments *arguments)
{
	static struct primary_move forcing;

	forcing.arguments = arguments;
	forcing.node = arguments->force;
	return driver_run(&promote, &forcing, arguments, true);
}
