/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * copy_list.h - gaussha copy list: the kept copies of all nodes, and the
 * backups that gaussha restore has unpacked and not used.
 */
#ifndef CLI_ADMIN_COPY_LIST_H
#define CLI_ADMIN_COPY_LIST_H

#include <stdbool.h>

struct why;

/* Returns false and sets *why if a node could not be asked. The copies of the
 * others are printed anyway. */
bool copy_list_print(struct why *why);

/* Lists the copies of one node. */
extern const struct envelope_command copy_list_command;

#endif
