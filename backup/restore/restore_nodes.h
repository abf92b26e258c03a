/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_nodes.h - queries all nodes for their data and free space before a
 * restore, and makes a node copy its former data.
 */
#ifndef BACKUP_RESTORE_RESTORE_NODES_H
#define BACKUP_RESTORE_RESTORE_NODES_H

#include <stdbool.h>

#include "backup/restore/decide_restore_plan.h"

struct restore;
struct why;

/*
 * Fills plan->members with each node's name and its reply about its data and
 * free space. Returns false and sets *why if the local node does not reply.
 */
bool restore_nodes_survey(
    const struct restore *restore, struct restore_plan *plan, struct why *why);

/*
 * Calls decide_restore_plan(). The backups' storage may hang, so it is read
 * only if the verdict depends on it.
 */
bool restore_nodes_plan(
    const struct restore *restore, struct restore_plan *plan, struct why *why);

/* Returns the node of this name, or NULL. */
struct remote_node *restore_nodes_find(const char *name);

/*
 * Makes the node copy its data from before the last restore into a directory
 * beside its data directory.
 */
bool restore_nodes_keep(
    const struct restore *restore, const char *node, struct why *why);

extern const struct envelope_command restore_nodes_survey_command;
extern const struct envelope_command restore_nodes_keep_command;

#endif
