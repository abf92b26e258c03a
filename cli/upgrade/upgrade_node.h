/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upgrade_node.h - the parts of gaussha upgrade that run on each node.
 *
 * The request on standard input is "TASK DATABASE STATE", with the state as in
 * gauss/upgrade.h. The task "report" prints JSON. The others print only
 * the reason for a failure, and run one at a time.
 */
#ifndef CLI_UPGRADE_UPGRADE_NODE_H
#define CLI_UPGRADE_UPGRADE_NODE_H

#include <stdbool.h>

struct arguments;
struct instance;
struct upgrade_report;
struct why;

#define UPGRADE_TASK_REPORT  "report"
#define UPGRADE_TASK_VERIFY  "verify" /* could the node enter this state? */
#define UPGRADE_TASK_MODE    "mode"
#define UPGRADE_TASK_SCRIPTS "scripts"
#define UPGRADE_TASK_FINISH  "finish"

void upgrade_node_observe(
    const struct instance *instance, struct upgrade_report *ret_report);

/* Carries out --archive. */
bool upgrade_node_stage(const struct arguments *arguments, struct why *why);

/* Carries out "gaussha upgrade-node", which only keeper/api/remote_command.h
 * runs. Returns the exit status. */
int upgrade_node_serve(void);

#endif
