/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * files.h - excludes other commands on this node, by files in /run/gaussha.
 * A lock lasts until the process exits.
 */
#ifndef CLI_FILES_H
#define CLI_FILES_H

#include <stdbool.h>

struct why;

/* Fails if another process has the lock. The error message then names the
 * given commands as its possible holders. */
bool lock_file_try(const char *name, const char *commands, struct why *why);

/* Waits for the lock. */
bool lock_file_wait(const char *name, struct why *why);

/* The lock of the commands that change the nodes, their timers or programs. */
bool lock_file_try_nodes(struct why *why);
bool lock_file_are_nodes_locked(void);

#endif
