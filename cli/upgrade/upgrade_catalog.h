/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upgrade_catalog.h - runs openGauss's catalog scripts on the primary, with
 * gsql, as one transaction for each database.
 */
#ifndef CLI_UPGRADE_UPGRADE_CATALOG_H
#define CLI_UPGRADE_UPGRADE_CATALOG_H

#include <glib.h>
#include <stdbool.h>

#include "gauss/upgrade.h"

struct instance;
struct why;

/*
 * Appends gsql's commands that run the phase's scripts, in order, from
 * GAUSSHOME. is_main is true for the database "postgres", which has scripts of
 * its own.
 */
void upgrade_scripts_include(const struct instance *instance,
    struct upgrade_state state, bool is_main, GString *out);

/* Checks that the disk has room for the scripts, that gsql can connect, and
 * that the new programs have the libraries of all functions and can load all
 * tables. */
bool upgrade_catalog_verify(const struct instance *instance,
    struct upgrade_state state, struct why *why);

/*
 * Runs the catalog scripts of the current phase; repeating this is safe. Fails
 * if they would drop a user's object. In UPGRADE_APPLIED it only tests the
 * undo, and changes nothing.
 */
bool upgrade_catalog_run(const struct instance *instance,
    struct upgrade_state state, struct why *why);

#endif
