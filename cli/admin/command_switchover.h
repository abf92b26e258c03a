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

/*
 * The next two functions serve gaussha switchover --wait, and read the keeper's
 * status.
 */

/*
 * Returns false and sets *why if a keeper is too old for switchover --wait. The
 * keepers of the standbys matter too: a standby copies the primary's read-only
 * setting, and its keeper must remove that at the promotion.
 */
bool switchover_drain_is_supported(
    const struct status_database *database, struct why *why);

/*
 * Returns how many running transactions the primary still waits for, or -1 if
 * it has not yet blocked new writes.
 */
int64_t switchover_drain_count(const struct status_database *database);

#endif
