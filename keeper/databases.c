/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/databases.h"

#include <string.h>

#include "cpg/link/left_out.h"
#include "gauss/files/small_file.h"
#include "keeper/api/registry.h"
#include "keeper/connection.h"
#include "keeper/firewall/access_filter.h"
#include "keeper/record/decide_electors.h"
#include "keeper/record/store.h"
#include "keeper/region/region_trust.h"
#include "lib/log.h"
#include "lib/why.h"
#include "lib/wire.h"

static struct {
	const struct database_callbacks *callbacks;
	unsigned n;
	struct database databases[DATABASES_MAX];
	uint32_t self;
	struct partition_group group;
	struct partition_verdict verdict;
	const char *not_exclusive;
} all;

static struct database *
add_database(const char *name, const struct stored_state *found,
    const struct history *history)
{
	struct database *database;

	if (all.n == DATABASES_MAX) {
		log_error("%s: a keeper keeps at most %d databases", name,
		    DATABASES_MAX);
		return NULL;
	}
	database = &all.databases[all.n];
	database_manager_init(&all.databases[all.n], name,
	    DATABASE_TAGS * all.n, all.callbacks, found, history);
	all.n++;
	return database;
}

static void
load_watermark(
    struct database *database, const char *directory, bool has_record)
{
	struct watermark mark;
	struct why why;
	enum store_found found =
	    store_read_watermark(directory, database->name, &mark, &why);

	if (found == STORE_BROKEN)
		log_warning("%s", why.text);
	own_data_load(database, found == STORE_FOUND ? &mark : NULL,
	    has_record && found == STORE_NONE);
}

static void
load_database(const char *directory, const char *name)
{
	static struct stored_state stored;
	static struct history history;
	struct database *database;
	struct why why;
	enum store_found found =
	    store_read_state(directory, name, &stored, &why);

	if (found == STORE_BROKEN)
		log_error(
		    "%s: this node does not count in decisions until it has synchronized with the other nodes",

		    why.text);
	if (store_read_history(directory, name, &history, &why) == STORE_BROKEN)
		log_warning("%s", why.text);
	if (store_read_exported(directory, name, &history, &why) ==
	    STORE_BROKEN)
		log_warning("%s", why.text);
	database =
	    add_database(name, found == STORE_FOUND ? &stored : NULL, &history);
	if (database != NULL)
		load_watermark(database, directory, found == STORE_FOUND);
}

void
databases_init(
    const struct database_callbacks *callbacks, const char *directory)
{
	char names[DATABASES_MAX][WIRE_NAME_MAX];
	unsigned n = store_list(directory, names, DATABASES_MAX);

	memset(&all, 0, sizeof(all));
	all.callbacks = callbacks;
	region_key_start(directory);
	for (unsigned i = 0; i < n; i++)
		load_database(directory, names[i]);
}

void
databases_done(void)
{
	for (unsigned i = 0; i < all.n; i++)
		database_manager_done(&all.databases[i]);
}

void
databases_on_group(
    uint32_t self, const struct partition_group *group, struct moment now)
{
	all.self = self;
	all.group = *group;
	for (unsigned i = 0; i < all.n; i++)
		database_manager_on_group(&all.databases[i], self, group, now);
}

void
databases_on_verdict(const struct partition_verdict *verdict,
    const char *not_exclusive, struct moment now)
{
	all.verdict = *verdict;
	all.not_exclusive = not_exclusive;
	for (unsigned i = 0; i < all.n; i++)
		database_manager_on_verdict(
		    &all.databases[i], verdict, not_exclusive, now);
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
find_first(void)
{
	const struct database *first = NULL;

	for (unsigned i = 0; i < all.n; i++) {
		const struct database *one = &all.databases[i];

		if (view_last_record(&one->view)->view != 0 &&
		    (first == NULL || strcmp(one->name, first->name) < 0))
			first = one;
	}
	return first;
}

void
databases_view(struct view_summary *ret_view)
{
	const struct database *first = find_first();

	*ret_view = (struct view_summary){ .record = NULL };
	if (first == NULL)
		return;
	ret_view->record = view_last_record(&first->view);
	ret_view->is_active = true;
	ret_view->is_common = true;
	for (unsigned i = 0; i < all.n; i++) {
		const struct view *view = &all.databases[i].view;

		if (view_last_record(view)->view == 0)
			continue;
		ret_view->is_active &= view_is_active(view);
		ret_view->is_common &=
		    has_same_members(view_last_record(view), ret_view->record);
	}
}

const struct electors *
databases_electors(void)
{
	const struct electors *most = NULL;

	for (unsigned i = 0; i < all.n; i++) {
		const struct view *view = &all.databases[i].view;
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
databases_weigh(struct partition_verdict *verdict)
{
	const struct electors *electors = databases_electors();

	return electors != NULL && electors_weigh(electors, verdict);
}

unsigned
databases_expected(void)
{
	const struct electors *electors = databases_electors();

	if (electors == NULL || all.verdict.has_device)
		return 0;
	for (unsigned i = 0; i < all.n; i++) {
		const struct view *view = &all.databases[i].view;

		if (view_last_record(view)->view != 0 &&
		    !view_has_majority(view))
			return 0;
	}
	return decide_electors_expected(electors, &all.verdict);
}

struct database *
databases_find(const char *name)
{
	for (unsigned i = 0; i < all.n; i++)
		if (strcmp(all.databases[i].name, name) == 0)
			return &all.databases[i];
	return NULL;
}

struct database *
databases_add(const char *name, struct moment now)
{
	struct database *database = databases_find(name);

	if (database != NULL || !wire_is_name(name))
		return database;
	database = add_database(name, NULL, NULL);
	if (database == NULL)
		return NULL;
	own_data_load(database, NULL, false);
	log_info("%s: a record is kept of this database", name);
	database_manager_on_verdict(
	    database, &all.verdict, all.not_exclusive, now);
	if (all.group.nnodes > 0)
		database_manager_on_group(database, all.self, &all.group, now);
	return database;
}

struct database *
databases_at(unsigned i)
{
	return i < all.n ? &all.databases[i] : NULL;
}

bool
databases_on_packet(
    uint32_t sender, const struct wire_packet *packet, struct moment now)
{
	struct database *database = databases_add(packet->database, now);

	return database == NULL ||
	       database_manager_on_packet(database, sender, packet, now);
}

void
databases_on_written(uint32_t tag, bool ok, struct moment now)
{
	uint32_t i = tag / DATABASE_TAGS;

	if (i < all.n)
		database_manager_on_written(&all.databases[i], tag, ok, now);
}

void
databases_tick(struct moment now)
{
	for (unsigned i = 0; i < all.n; i++) {
		all.databases[i].peers.tolerance_s = connection_tolerance_s();
		database_manager_tick(&all.databases[i], now);
		monitor_watch_tick(&all.databases[i], now);
		probe_record_tick(&all.databases[i], now);
		start_retry_tick(&all.databases[i], now);
	}
}

bool
databases_are_busy(void)
{
	for (unsigned i = 0; i < all.n; i++)
		if (database_manager_is_busy(&all.databases[i]))
			return true;
	return false;
}

bool
databases_are_registered(void)
{
	for (unsigned i = 0; i < all.n; i++)
		if (all.databases[i].is_registered)
			return true;
	return false;
}

bool
databases_are_promoting(void)
{
	for (unsigned i = 0; i < all.n; i++)
		if (database_manager_is_promoting(&all.databases[i]))
			return true;
	return false;
}

void
databases_unregister(struct database *database,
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
databases_unregister_if_revoked(struct database *database, struct moment now)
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
	databases_unregister(database, &database->registration, now);
}

void
databases_unregister_revoked(struct moment now)
{
	struct database *database;

	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		databases_unregister_if_revoked(database, now);
}

static bool
remove_record(const char *directory, const char *database)
{
	char name[STORE_NAME_MAX];
	int error;

	store_record_file(database, name);
	error = small_file_remove(directory, name);
	if (error != 0)
		log_error("%s/%s cannot be removed: %s", directory, name,
		    strerror(-error));
	else
		log_warning("%s: the cluster went on without this node, so the "
			    "record here is void",
		    database);
	return error == 0;
}

/* Deletes the mark that this node was left out only after all records, so that
 * a failed removal is repeated. */
bool
databases_remove_records(const char *directory)
{
	char names[DATABASES_MAX][WIRE_NAME_MAX];
	unsigned n = store_list(directory, names, DATABASES_MAX);
	bool done = true;
	struct why why;

	for (unsigned i = 0; i < n; i++)
		done &= remove_record(directory, names[i]);
	if (done && !left_out_save(directory, 0, 0, &why))
		log_error("%s", why.text);
	return n > 0;
}
