/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * local_database.h - finds a database's resource, and its instance on this
 * node.
 */
#ifndef CLI_LOCAL_DATABASE_H
#define CLI_LOCAL_DATABASE_H

#include "cli/cib.h"

struct instance;

/* Adds Pacemaker's resources to *cib, and returns the one of this name. Returns
 * NULL and sets *why on failure. */
const struct cib_database *local_database_find(
    const char *name, struct cib *cib, struct why *why);

/* Opens the instance for the user that has run it, as instance_open_leniently()
 * does. */
bool local_database_open(const struct cib_database *resource,
    struct instance *ret_instance, struct why *ret_flaw);

/* Returns false on a node that only votes, or that is new. */
bool local_database_has_run(const struct cib_database *resource);

#endif
