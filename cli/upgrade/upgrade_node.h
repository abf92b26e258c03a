/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upgrade_node.h - the parts of gaussha upgrade that run on each node.
 */
#ifndef CLI_UPGRADE_UPGRADE_NODE_H
#define CLI_UPGRADE_UPGRADE_NODE_H

#include <stdbool.h>
#include <stdint.h>

struct arguments;
struct instance;
struct upgrade_report;
struct why;

/*
 * The task that tests whether the node could enter the next state of the
 * upgrade.
 */
#define UPGRADE_TASK_VERIFY  "verify"
#define UPGRADE_TASK_MODE    "mode"
#define UPGRADE_TASK_SCRIPTS "scripts"
#define UPGRADE_TASK_FINISH  "finish"

void upgrade_node_observe(
    const struct instance *instance, struct upgrade_report *ret_report);

/*
 * Implements gaussha upgrade --archive: unpacks the new release on this node.
 */
bool upgrade_node_stage(const struct arguments *arguments, struct why *why);

struct upgrade_order {
	const char *database;
	/*
	 * These two members are used only for a task, not for a report. "state"
	 * is the upgrade's state, in the format of gauss/upgrade.h.
	 */
	const char *task, *state;
};

/*
 * A node's reply to a request for its report. It has the members of struct
 * upgrade_report, and two more.
 */
struct upgrade_reply {
	bool has_run; /* the database has run on that node */
	bool busy;    /* a command there has the cluster's lock */
	int64_t installed, staged, working;
	bool had_new_formats;
	const char *mode, *release, *staged_release;
};

/*
 * The remote commands that report a node's state and run a task on it. A node
 * runs one task at a time, and the reply to a task has no data.
 */
extern const struct envelope_command upgrade_report_command;
extern const struct envelope_command upgrade_task_command;

#endif
