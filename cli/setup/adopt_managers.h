/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * adopt_managers.h - finds other tools that start, stop or promote the local
 * database.  Two managers of one database would work against each other.
 */
#ifndef CLI_SETUP_ADOPT_MANAGERS_H
#define CLI_SETUP_ADOPT_MANAGERS_H

#include "cli/setup/adopt_facts.h"

/* Looks for running processes, then in the owner's crontab.  Returns the number
 * of managers found. */
unsigned adopt_managers_find(
    const char *owner, struct adopt_manager ret_managers[ADOPT_MANAGERS_MAX]);

/* Returns true if a line that is not a comment starts the database or its
 * manager. */
bool adopt_managers_is_in_crontab(const char *text);

#endif
