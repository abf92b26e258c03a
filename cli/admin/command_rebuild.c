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
#include "lib/run.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"

#define NAME_MS 3000

enum new_disk {
	NEW_DISK_NONE, /* nothing to confirm on this node */
	NEW_DISK_ACCEPTED,
	NEW_DISK_FAILED, /* *why is set */
};

/*
 * Makes Pacemaker start the database again now. Otherwise Pacemaker would retry
 * a failed start only after failure-timeout.
 */
static bool
start_again(const char *database, const char *node, struct why *why)
{
	const char *const argv[] = { "crm_resource", "--cleanup", "--resource",
		database, "--node", node, NULL };
	static struct run tool;

	return tool_run(argv, &tool, why);
}

/* Confirms that this node's data was lost with its disk, and that the database
 * may be rebuilt on the new one.  Does nothing unless node is the local one and
 * the resource agent has refused to use an unknown disk. */
static enum new_disk
confirm_disk(const char *database, const char *node, struct why *why)
{
	static struct last_run last;
	char here[NODE_NAME_MAX];
	enum no_data verdict;

	if (!pacemaker_node_name(
		here, moment_after(moment_now(), NAME_MS), NULL) ||
	    strcmp(here, node) != 0)
		return NEW_DISK_NONE;
	verdict = no_data_probe(database, NULL, &last, NULL);
	if (verdict != NO_DATA_NOT_MOUNTED && verdict != NO_DATA_OTHER_DISK)
		return NEW_DISK_NONE;
	if (!no_data_accept_disk(database, &last, why) ||
	    !start_again(database, node, why))
		return NEW_DISK_FAILED;
	return NEW_DISK_ACCEPTED;
}

int
command_rebuild(const struct arguments *arguments)
{
	const struct status_database *database;
	struct why why;

	if (driver_only_describes(arguments,
		_("This would replace the data of that node with a new copy.")))
		return 0;
	interrupt_advise(
	    "a rebuild that has begun continues: gaussha status shows its progress");
	database = selection_peek(arguments->database, &why);
	switch (database == NULL
		    ? NEW_DISK_NONE
		    : confirm_disk(database->name, arguments->operand, &why)) {
	case NEW_DISK_ACCEPTED:
		output_line(stdout,
		    "The standby is being rebuilt on this disk: gaussha status shows the progress");
		return 0;
	case NEW_DISK_FAILED:
		return output_failure(&why);
	case NEW_DISK_NONE:
		break;
	}
	if (follow_task(arguments->database, arguments->operand,
		REQUEST_TASK_REBUILD, arguments->from, arguments->timeout_s,
		&why))
		return 0;
	return output_failure(&why);
}
