/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * unlogged_tables.h - warns of the unlogged tables that a switchover empties.
 *
 * openGauss writes no WAL for their rows, so only the primary has them.
 */
#ifndef CLI_ADMIN_UNLOGGED_TABLES_H
#define CLI_ADMIN_UNLOGGED_TABLES_H

#include <stdbool.h>

/*
 * Warns on stderr of the primary's unlogged tables that have rows, and returns
 * true if there are any. A failed search is reported but does not stop the
 * switchover, which may be the remedy for a primary that does not answer.
 */
bool unlogged_tables_warn(const char *resource, const char *primary);

/* The remote command that searches one node's server for unlogged tables. */
extern const struct envelope_command unlogged_tables_command;

#endif
