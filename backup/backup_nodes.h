/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_nodes.h - runs the parts of backups and restores on the nodes.
 */
#ifndef BACKUP_NODES_H
#define BACKUP_NODES_H

#include "cli/remote/remote.h"

/* Returns the node of this name, or NULL with *why set. */
struct remote_node *backup_nodes_find(const char *name, struct why *why);

/*
 * Runs a command on a node. Returns the reply's data, or NULL with *why set. A
 * node of NULL fails, and leaves *why as it is.
 */
const void *backup_nodes_ask(struct remote_node *node,
    const struct envelope_command *command, const void *arguments,
    struct why *why);

/*
 * Runs a command on all nodes in parallel. Returns them with their results:
 * this node first, and NULL after the last one. The member "data" is NULL where
 * the command has failed.
 */
struct remote_node *const *backup_nodes_ask_all(
    const struct envelope_command *command, const void *arguments);

#endif
