/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/database/database_list.h"

#include <string.h>

#include "keeper/keeper.h"

struct database *
databases_find(struct keeper *keeper, const char *name)
{
	DATABASES_EACH (database, keeper)
		if (strcmp(database->name, name) == 0)
			return database;
	return NULL;
}

struct database *
databases_at(struct keeper *keeper, unsigned i)
{
	struct databases *databases = &keeper->databases;

	return i < databases->n ? &databases->all[i] : NULL;
}

bool
databases_are_registered(const struct keeper *keeper)
{
	DATABASES_EACH (database, keeper)
		if (database->is_registered)
			return true;
	return false;
}

struct member
database_data(const struct database *database)
{
	struct member data = { .node = database->self };

	if (database->observer.is_seen)
		data.incarnation.id = database->observer.seen.incarnation;
	return data;
}

/*
 * For this node, use the agent's registration, which is newer than the report.
 */
unsigned
database_preferences(
    const struct database *database, const struct report *report)
{
	return report->node == database->self
		   ? database->registration.preferences
		   : report->preferences;
}
