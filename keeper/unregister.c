/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/unregister.h"

#include "keeper/api/registry.h"
#include "keeper/databases.h"
#include "keeper/firewall/access_filter.h"
#include "lib/log.h"

void
unregister_database(struct database *database,
    const struct request_registration *registration, struct moment now)
{
	observer_stop(database);
	database->is_registered = false;
	if (!access_filter_is_wanted(registration))
		access_filter_remove(database->name);
	registry_forget(database->name);
	node_attributes_forget_failure(database);
	promotion_run_on_down(database, now);
	syncrep_on_cut(database, now);
	database_report(database, now);
	database_manager_publish(database, now);
}

void
unregister_if_revoked(struct database *database, struct moment now)
{
	if (!registry_is_revoked(database->name))
		return;
	database->was_revoked = true;
	if (!database->is_registered) {
		registry_forget(database->name);
		return;
	}
	log_info(
	    "%s: an agent has stopped or released the database while the keeper did not answer",
	    database->name);
	unregister_database(database, &database->registration, now);
}

void
unregister_review(struct moment now)
{
	struct database *database;

	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		unregister_if_revoked(database, now);
}
