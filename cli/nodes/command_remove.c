/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/nodes_change.h"
#include "cli/subcommand.h"
#include "cli/summary.h"

static void
summarise_removal(const struct nodes_facts *facts,
    const struct nodes_plan *plan, struct summary *summary)
{
	const char *name = facts->node.name;

	summary_add(summary, "Action", "%s %s from the cluster%s",
	    facts->is_listed ? "remove" : "finish removing", name,
	    facts->is_listed && !facts->is_online ? "; it must stay off" : "");
	summary_add(summary, "Nodes", "%s afterwards%s", facts->others,
	    plan->allows_lone_primary ? "; one alone may acknowledge commits"
				      : "");
	summary_add(
	    summary, "Clients", "stay connected, except readers on %s", name);
	summary_add(
	    summary, "Data", "no commit is lost; %s keeps its files", name);
	summary_add(summary, "Undo",
	    "gaussha prepare on %s, then gaussha add %s --apply", name, name);
}

int
command_remove(const struct arguments *arguments)
{
	struct nodes_request request = { .joins = false,
		.summarise = summarise_removal };

	return nodes_change_run(arguments, &request);
}
