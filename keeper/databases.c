/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/databases.h"

#include <string.h>

#include "keeper/api/registry.h"
#include "keeper/connection.h"
#include "keeper/database_manager.h"
#include "keeper/electors_update.h"
#include "keeper/firewall/access_filter.h"
#include "keeper/keeper.h"
#include "keeper/record/store.h"
#include "lib/log.h"
#include "lib/why.h"
#include "lib/wire.h"

static struct database *
add_database(struct keeper *keeper, const char *name,
    const struct stored_state *found, const struct history *history)
{
	struct databases *databases = &keeper->databases;
	struct database *database;

	if (databases->n == DATABASES_MAX) {
		log_error("%s: a keeper keeps at most %d databases", name,
		    DATABASES_MAX);
		return NULL;
	}
	database = &databases->all[databases->n];
	database_manager_init(database, name, DATABASE_TAGS * databases->n,
	    keeper, found, history);
	databases->n++;
	return database;
}

static void
load_watermark(struct database *database, bool has_record)
{
	struct watermark mark;
	struct why why;
	enum store_found found = database->keeper->io->store_read_watermark(
	    database->keeper->state_directory, database->name, &mark, &why);

	if (found == STORE_BROKEN)
		log_warning("%s", why.text);
	own_data_load(database, found == STORE_FOUND ? &mark : NULL,
	    has_record && found == STORE_NONE);
}

static void
load_database(struct keeper *keeper, const char *name)
{
	const struct keeper_io *io = keeper->io;
	static struct stored_state stored;
	static struct history history;
	struct database *database;
	struct why why;
	enum store_found found =
	    io->store_read_state(keeper->state_directory, name, &stored, &why);

	if (found == STORE_BROKEN)
		log_error(
		    "%s: this node does not count in decisions until it has synchronized with the other nodes",

		    why.text);
	if (io->store_read_history(
		keeper->state_directory, name, &history, &why) == STORE_BROKEN)
		log_warning("%s", why.text);
	if (io->store_read_exported(
		keeper->state_directory, name, &history, &why) == STORE_BROKEN)
		log_warning("%s", why.text);
	database = add_database(
	    keeper, name, found == STORE_FOUND ? &stored : NULL, &history);
	if (database != NULL)
		load_watermark(database, found == STORE_FOUND);
}

void
databases_init(struct keeper *keeper)
{
	char names[DATABASES_MAX][WIRE_NAME_MAX];
	unsigned n = keeper->io->store_list(
	    keeper->state_directory, names, DATABASES_MAX);

	for (unsigned i = 0; i < n; i++)
		load_database(keeper, names[i]);
}

void
databases_done(struct keeper *keeper)
{
	DATABASES_EACH (database, keeper)
		database_manager_done(database);
}

void
databases_on_group(struct keeper *keeper, uint32_t self,
    const struct partition_group *group, struct moment now)
{
	struct databases *databases = &keeper->databases;

	databases->self = self;
	databases->group = *group;
	DATABASES_EACH (database, keeper)
		database_manager_on_group(database, self, group, now);
}

void
databases_on_verdict(struct keeper *keeper,
    const struct partition_verdict *verdict, const char *not_exclusive,
    struct moment now)
{
	struct databases *databases = &keeper->databases;

	databases->verdict = *verdict;
	databases->not_exclusive = not_exclusive;
	DATABASES_EACH (database, keeper)
		database_manager_on_verdict(
		    database, verdict, not_exclusive, now);
}

static bool
has_same_members(const struct record *a, const struct record *b)
{
	return a->nmembers == b->nmembers &&
	       memcmp(a->members, b->members,
		   a->nmembers * sizeof(a->members[0])) == 0;
}

/* Returns the first database by name. Databases that never had a view are
 * ignored. */
static const struct database *
find_first(const struct keeper *keeper)
{
	const struct databases *databases = &keeper->databases;
	const struct database *first = NULL;

	for (unsigned i = 0; i < databases->n; i++) {
		const struct database *one = &databases->all[i];

		if (view_last_record(&one->view)->view != 0 &&
		    (first == NULL || strcmp(one->name, first->name) < 0))
			first = one;
	}
	return first;
}

void
databases_view(const struct keeper *keeper, struct view_summary *ret_view)
{
	const struct database *first = find_first(keeper);

	*ret_view = (struct view_summary){ .record = NULL };
	if (first == NULL)
		return;
	ret_view->record = view_last_record(&first->view);
	ret_view->is_active = true;
	ret_view->is_common = true;
	DATABASES_EACH (database, keeper) {
		const struct view *view = &database->view;

		if (view_last_record(view)->view == 0)
			continue;
		ret_view->is_active &= view_is_active(view);
		ret_view->is_common &=
		    has_same_members(view_last_record(view), ret_view->record);
	}
}

const struct electors *
databases_electors(const struct keeper *keeper)
{
	const struct electors *most = NULL;

	DATABASES_EACH (database, keeper) {
		const struct view *view = &database->view;
		const struct electors *electors = view_electors(view);

		if (view_last_record(view)->view == 0)
			continue;
		if (electors_are_open(electors))
			return NULL;
		if (most == NULL || electors->n > most->n)
			most = electors;
	}
	return most;
}

bool
databases_weigh(const struct keeper *keeper, struct partition_verdict *verdict)
{
	const struct electors *electors = databases_electors(keeper);

	return electors != NULL && electors_weigh(electors, verdict);
}

unsigned
databases_expected(const struct keeper *keeper)
{
	const struct databases *databases = &keeper->databases;
	const struct electors *electors = databases_electors(keeper);

	if (electors == NULL || databases->verdict.has_device)
		return 0;
	DATABASES_EACH (database, keeper) {
		const struct view *view = &database->view;

		if (view_last_record(view)->view != 0 &&
		    !view_has_majority(view))
			return 0;
	}
	return decide_electors_expected(electors, &databases->verdict);
}

struct database *
databases_find(struct keeper *keeper, const char *name)
{
	DATABASES_EACH (database, keeper)
		if (strcmp(database->name, name) == 0)
			return database;
	return NULL;
}

struct database *
databases_add(struct keeper *keeper, const char *name, struct moment now)
{
	struct databases *databases = &keeper->databases;
	struct database *database = databases_find(keeper, name);

	if (database != NULL || !wire_is_name(name))
		return database;
	database = add_database(keeper, name, NULL, NULL);
	if (database == NULL)
		return NULL;
	own_data_load(database, NULL, false);
	log_info("%s: a record is kept of this database", name);
	database_manager_on_verdict(
	    database, &databases->verdict, databases->not_exclusive, now);
	if (databases->group.nnodes > 0)
		database_manager_on_group(
		    database, databases->self, &databases->group, now);
	return database;
}

struct database *
databases_at(struct keeper *keeper, unsigned i)
{
	struct databases *databases = &keeper->databases;

	return i < databases->n ? &databases->all[i] : NULL;
}

void
databases_on_written(
    struct keeper *keeper, uint32_t tag, bool ok, struct moment now)
{
	struct databases *databases = &keeper->databases;
	uint32_t i = tag / DATABASE_TAGS;

	if (i < databases->n)
		database_manager_on_written(&databases->all[i], tag, ok, now);
}

void
databases_tick(struct keeper *keeper, struct moment now)
{
	DATABASES_EACH (database, keeper) {
		database->peers.tolerance_s = connection_tolerance_s(keeper);
		database_manager_tick(database, now);
	}
}

bool
databases_are_busy(const struct keeper *keeper)
{
	DATABASES_EACH (database, keeper)
		if (database_manager_is_busy(database))
			return true;
	return false;
}

bool
databases_are_registered(const struct keeper *keeper)
{
	DATABASES_EACH (database, keeper)
		if (database->is_registered)
			return true;
	return false;
}

bool
databases_are_promoting(const struct keeper *keeper)
{
	DATABASES_EACH (database, keeper)
		if (database_manager_is_promoting(database))
			return true;
	return false;
}

void
databases_unregister(struct database *database,
    const struct request_registration *registration, struct moment now)
{
	observer_stop(database);
	database->is_registered = false;
	database->was_unregistered = true;
	if (!access_filter_is_wanted(registration))
		access_filter_remove(database->keeper, database->name);
	database->keeper->io->registry_forget(database->name);
	node_attributes_forget_failure(database);
	promotion_run_on_down(database, now);
	syncrep_on_cut(database, now);
	database_report(database, now);
	database_manager_publish(database, now);
}

void
databases_unregister_if_revoked(struct database *database, struct moment now)
{
	if (!database->keeper->io->registry_is_revoked(database->name))
		return;
	database->was_unregistered = true;
	if (!database->is_registered) {
		database->keeper->io->registry_forget(database->name);
		return;
	}
	log_info(
	    "%s: an agent has stopped or released the database while the keeper did not answer",
	    database->name);
	databases_unregister(database, &database->registration, now);
}

void
databases_unregister_revoked(struct keeper *keeper, struct moment now)
{
	DATABASES_EACH (database, keeper)
		databases_unregister_if_revoked(database, now);
}
