/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "cli/admin/follow_task.h"
#include "cli/arguments.h"
#include "cli/cluster/selection.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/tool.h"
#include "gauss/files/no_data.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"

#define NAME_MS 3000

/* Returns true if the node is the local one, and the resource agent has refused
 * to use an unknown disk there. */
static bool
has_new_disk(const char *database, const char *node, struct last_run *ret_last)
{
	char here[NODE_NAME_MAX];
	enum no_data verdict;

	if (!pacemaker_node_name(here, moment_in(NAME_MS), NULL) ||
	    strcmp(here, node) != 0)
		return false;
	verdict = no_data_probe(database, NULL, ret_last, NULL);
	return verdict == NO_DATA_NOT_MOUNTED || verdict == NO_DATA_OTHER_DISK;
}

static bool
rebuild(const struct arguments *arguments, struct why *why)
{
	const struct status_database *database =
	    selection_peek(arguments->database, why);
	const char *node = arguments->operand;
	static struct last_run last;

	if (database == NULL || !has_new_disk(database->name, node, &last))
		return follow_task(arguments->database, node,
		    REQUEST_TASK_REBUILD, arguments->from, arguments->timeout_s,
		    why);
	/* The command confirms that the data was lost with its disk. Without
	 * the cleanup, Pacemaker would retry the failed start only after
	 * failure-timeout. */
	if (!no_data_accept_disk(database->name, &last, why) ||
	    !TOOL_RUN(why, "crm_resource", "--cleanup", "--resource",
		database->name, "--node", node))
		return false;
	output_line(stdout,
	    "The standby is being rebuilt on this disk: gaussha status shows the progress");
	return true;
}

int
command_rebuild(const struct arguments *arguments)
{
	struct why why;

	if (driver_only_describes(arguments,
		_("This would replace the data of that node with a new copy.")))
		return 0;
	interrupt_advise(
	    "a rebuild that has begun continues: gaussha status shows its progress");
	return rebuild(arguments, &why) ? 0 : output_failure(&why);
}
