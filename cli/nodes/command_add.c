/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/nodes_change.h"
#include "cli/subcommand.h"
#include "cli/summary.h"

void
command_add_summarise(const struct nodes_facts *facts,
    const struct nodes_plan *plan, struct summary *summary)
{
	const char *name = facts->node.name;

	(void)plan;
	summary_add(summary, "Action", "%s %s (%s) to the cluster",
	    facts->is_listed ? "finish adding" : "add", name,
	    facts->node.addresses[0]);
	summary_add(summary, "Nodes", "%s %s afterwards", facts->others, name);
	summary_add(summary, "Clients",
	    "stay connected; commits may pause, and the copy loads the primary");
	summary_add(
	    summary, "Data", "%s copies the database from the primary", name);
	if (facts->nothers > 1)
		summary_add(summary, "Undo", "gaussha remove %s --apply", name);
	else
		summary_add(
		    summary, "Undo", "pcs cluster node remove %s", name);
}

int
command_add(const struct arguments *arguments)
{
	struct nodes_request request = { .joins = true,
		.summarise = command_add_summarise };

	return nodes_change_run(arguments, &request);
}
