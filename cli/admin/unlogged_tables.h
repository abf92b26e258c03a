/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * unlogged_tables.h - names the unlogged tables that a switchover empties, and
 * refuses it without the option --empty-unlogged.
 *
 * openGauss writes no WAL for their rows, so only the primary has them.
 */
#ifndef CLI_ADMIN_UNLOGGED_TABLES_H
#define CLI_ADMIN_UNLOGGED_TABLES_H

#include <stdbool.h>

struct why;

/*
 * Call this before a planned move of the primary. Returns false and sets *why
 * if its unlogged tables have rows, or cannot be searched. With is_accepted,
 * which is for the option and for a dry run, only warns on stderr.
 * ret_has_rows may be NULL.
 */
bool unlogged_tables_check(const char *resource, const char *primary,
    bool is_accepted, bool *ret_has_rows, struct why *why);

#endif
