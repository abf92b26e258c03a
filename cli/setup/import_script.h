/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * import_script.h - prints a plan as a shell script, with explanations as
 * comments.
 */
#ifndef CLI_SETUP_IMPORT_SCRIPT_H
#define CLI_SETUP_IMPORT_SCRIPT_H

#include <stdio.h>

#include "cli/setup/import_plan.h"

/* Writes the step as a shell command.  Returns false if it does not fit. */
bool import_script_line(
    const struct import_step *step, char ret_line[IMPORT_COMMAND_MAX]);

/* Prints the commands from index "from" up to, but not including, "to".  Prints
 * only the reason if the plan is cut. */
void import_script_print_steps(
    const struct import_plan *plan, unsigned from, unsigned to, FILE *out);

void import_script_print_notes(const struct import_plan *plan, FILE *out);

/* Prints, as comments, what remains to be done by hand after all steps. */
void import_script_print_rest(const struct import_plan *plan, FILE *out);

void import_script_print(
    const struct import_plan *plan, const struct node_conf *conf, FILE *out);

/* Prints the consequences of replication_access=nodes and local_access, and
 * how to change them. */
void import_script_print_access(const struct import_plan *plan, FILE *out);

#endif
