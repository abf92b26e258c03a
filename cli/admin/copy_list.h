/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * copy_list.h - gaussha copy list: the former data directories that the nodes
 * have kept, and the backups that gaussha restore has unpacked and not used.
 */
#ifndef CLI_ADMIN_COPY_LIST_H
#define CLI_ADMIN_COPY_LIST_H

#include <stdbool.h>

struct why;

/*
 * Prints the copies of all nodes. Returns false and sets *why if a node could
 * not be queried; the copies of the other nodes are still printed.
 */
bool copy_list_print(struct why *why);

/* The remote command that lists the copies of one node. */
extern const struct envelope_command copy_list_command;

#endif
