/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_nodes.h - asks all nodes what a restore would mean for them, and has
 * a node copy its former data.
 */
#ifndef CLI_RESTORE_RESTORE_NODES_H
#define CLI_RESTORE_RESTORE_NODES_H

#include <stdbool.h>

#include "cli/restore/decide_restore_plan.h"

struct restore;
struct why;

/* Sets the members and their surveys.  Returns false and sets *why if this node
 * does not reply. */
bool restore_nodes_survey(
    const struct restore *restore, struct restore_plan *plan, struct why *why);

/* Returns the node of this name, or NULL. */
struct remote_node *restore_nodes_find(const char *name);

/* Has a node copy the data that the last restore has superseded. */
bool restore_nodes_keep(
    const struct restore *restore, const char *node, struct why *why);

extern const struct envelope_command restore_nodes_survey_command;
extern const struct envelope_command restore_nodes_keep_command;

#endif
