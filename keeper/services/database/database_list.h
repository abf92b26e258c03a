/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * database_list.h - finds the databases that this keeper knows, and this node's
 * part in each.
 */
#ifndef KEEPER_SERVICES_DATABASE_DATABASE_LIST_H
#define KEEPER_SERVICES_DATABASE_DATABASE_LIST_H

#include <stdbool.h>

#include "keeper/core/record/rule.h"

struct database;
struct keeper;
struct report;

#define DATABASES_MAX 8

/* Returns NULL if there is no database with this name. */
struct database *databases_find(struct keeper *keeper, const char *name);

/* Returns the i-th database, or NULL if there are fewer. */
struct database *databases_at(struct keeper *keeper, unsigned i);

/* True if an agent has registered a database on this node. */
bool databases_are_registered(const struct keeper *keeper);

/*
 * Returns this node's id together with the incarnation of its data, which is 0
 * while unknown.
 */
struct member database_data(const struct database *database);

/*
 * Returns the bits of enum preference (never_sync and the like) that the
 * administrator has set for the reporting node.
 */
unsigned database_preferences(
    const struct database *database, const struct report *report);

#endif
