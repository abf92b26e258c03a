/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * unlogged_tables.h - warns of the unlogged tables that a switchover empties.
 *
 * openGauss writes no WAL for their rows, so only the primary has them.
 */
#ifndef CLI_ADMIN_UNLOGGED_TABLES_H
#define CLI_ADMIN_UNLOGGED_TABLES_H

#include <stdbool.h>

/* Prints the primary's unlogged tables that have rows to stderr, and returns
 * true if there are any.  A failed search is only reported, because a
 * switchover may be the remedy for a primary that does not answer. */
bool unlogged_tables_warn(const char *resource, const char *primary);

/* Searches the server of one node. */
extern const struct envelope_command unlogged_tables_command;

#endif
