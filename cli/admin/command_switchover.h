/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_switchover.h - gaussha switchover, which moves the primary to another
 * node.
 */
#ifndef CLI_ADMIN_COMMAND_SWITCHOVER_H
#define CLI_ADMIN_COMMAND_SWITCHOVER_H

#include <stdbool.h>
#include <stdint.h>

struct status_database;
struct why;

/* These functions read the progress of --wait from the keeper's status. */

/* Returns false and sets *why if a keeper is too old. Standbys count, too: they
 * copy the read-only setting, and must remove it when they are promoted. */
bool switchover_drain_is_supported(
    const struct status_database *database, struct why *why);

/* Returns how many transactions the primary still waits for, or -1 while it has
 * not stopped new writes. */
int64_t switchover_drain_count(const struct status_database *database);

#endif
