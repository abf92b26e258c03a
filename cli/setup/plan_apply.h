/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * plan_apply.h - prints and runs a plan, and explains its failures.
 */
#ifndef CLI_SETUP_PLAN_APPLY_H
#define CLI_SETUP_PLAN_APPLY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "cli/driver.h"
#include "cli/setup/plan.h"

struct status_database;
struct why;

/*
 * Extracts the errors from the output of pcs, whose last line is often about a
 * node without an error. Joins them, and adds the remedy for a node that pcs
 * cannot reach. Returns false if there is no error. Pure.
 */
bool plan_find_pcs_cause(const char *output, char *ret_causes, size_t size);

/* Prints the command, or its purpose, and runs it.  If it fails, prints its
 * output, sets *why and returns false.  The failure of a background step is
 * reported by the step that waits for it. */
bool plan_apply_step(const struct plan *plan, unsigned i, struct why *why);

/*
 * Returns the driver step for a command that follows a fixed plan, and
 * therefore does not observe again. ndone becomes the step's target. It is the
 * number of the plan's steps that will be done afterwards, so i + 1 for step i.
 * Pure.
 */
struct driver_step plan_act(unsigned action, unsigned ndone);

/* Like plan_act(), but for the command's last act. */
struct driver_step plan_last_act(unsigned action);

/*
 * Returns the act that runs the plan's next step, or the last act if none is
 * left. The command's actions begin with these two. Pure.
 */
enum { PLAN_RUN_STEP, PLAN_CONCLUDE, PLAN_OWN_ACTIONS };
struct driver_step plan_next_act(
    const struct plan *plan, const struct driver_attempt *attempt);

/*
 * Sets up the confirmation prompt for a plan that has been printed. After the
 * answer the plan runs as shown, without observing again. If the plan is not
 * applied, nothing more is printed.
 */
void plan_ask(struct driver_question *question);

/*
 * The following functions print a plan as a shell script, with explanations as
 * comments.
 */

#define PLAN_IS_EMPTY                                                          \
	"Nothing is left to be done: \"gaussha check\" says whether all is well.\n"

/* Writes the step as a shell command.  Returns false if it does not fit. */
bool plan_format_step(
    const struct plan_step *step, char ret_line[PLAN_COMMAND_MAX]);

/*
 * Prints the commands from index "from" up to, but not including, "to". If
 * something did not fit into the plan, prints only that error.
 */
void plan_print_steps(
    const struct plan *plan, unsigned from, unsigned to, FILE *out);

void plan_print_notes(const struct plan *plan, FILE *out);

/*
 * Adds local_access=value to the step that creates the database's resource.
 * NULL means the default, owner. Pure.
 */
void plan_set_access(struct plan *plan, const char *value);

/*
 * Prints the consequences of replication_access=nodes and of the parameter
 * "local_access", and how to change them.
 */
void plan_print_access(const struct plan *plan, FILE *out);

/*
 * The functions below tell the administrator what a missing watchdog means for
 * a plan.  The lines are comments of the plan's script.
 */

/* Prints the warning for a database that has or gets lease=soft. */
void plan_warn_soft_lease(const char *database, FILE *out);

/* Names the nodes without a watchdog, from a database's status. */
void plan_warn_node_watchdogs(
    const struct status_database *database, FILE *out);

/* Like plan_warn_node_watchdogs(), but queries the keeper first.  Only a
 * keeper opens its device, so a failure may show only after the plan has run.
 */
void plan_warn_cluster_watchdogs(const char *database, FILE *out);

#endif
