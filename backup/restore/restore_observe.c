/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_observe.h"

#include <stdlib.h>
#include <string.h>

#include "backup/backup_host.h"
#include "backup/backup_storage.h"
#include "backup/restore/restore_datadir.h"
#include "backup/restore/restore_result.h"
#include "backup/restore/restore_unpack.h"
#include "cli/check/check_facts.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "gauss/defect.h"
#include "gauss/files/kept_copy.h"
#include "gauss/markers/last_run.h"
#include "lib/array.h"
#include "lib/text.h"

#define NAME_MS 5000
/* The path is written into postgresql.conf, and gs_ctl passes it to a shell. */
#define UNQUOTABLE "'\"\\$`\n"

static struct check_cluster cluster;

/*
 * Returns true if the keepers' record names the node as the last
 * primary, or as one of its synchronous standbys.
 */
static bool
is_recorded(const struct status_record *record, const char *node)
{
	const struct status_rule *rule = record->rules;

	while (rule != NULL && rule->next != NULL)
		rule = rule->next;
	return (rule != NULL && status_lookup_rule_has(rule, node)) ||
	       strcmp(record->primary.name, node) == 0;
}

static void
read_status(const struct status_database *database, struct restore *restore)
{
	const struct status_record *record = &database->record;
	const struct status_node *self =
	    status_lookup_node(database, restore->node);
	struct restore_facts *facts = &restore->facts;

	restore->term = (uint64_t)record->term;
	TEXT_COPY(restore->primary, status_lookup_primary_name(database));
	facts->has_majority = database->view.active;
	facts->is_paused = record->held;
	facts->follows_region = status_lookup_follows_region(database);
	facts->is_mixed = status_lookup_is_mixed(database);
	facts->has_scheduled_backups = database->backup.scheduled;
	facts->is_cascade = self != NULL && self->cascaded;
	facts->has_latest = strcmp(restore->primary, restore->node) == 0 ||
			    (self != NULL && self->receiving) ||
			    is_recorded(record, restore->node);
	restore->is_damaged =
	    self != NULL && self->has.defect &&
	    (strcmp(self->defect.kind, decide_defect_text(DEFECT_DAMAGE)) ==
		    0 ||
		strcmp(self->defect.kind,
		    decide_defect_text(DEFECT_DIRECTORY)) == 0);
	facts->is_started_here =
	    self != NULL && self->has_database && self->running;
	EACH_ELEMENT (node, database->nodes)
		facts->is_started |=
		    status_lookup_is_online(node) && node->has_database;
}

static bool
find_resource(const char *name, struct restore *restore, struct why *why)
{
	check_observe_cluster(&cluster);
	for (unsigned i = 0; cluster.is_there && i < cluster.cib.ndatabases;
	     i++) {
		if (strcmp(cluster.cib.databases[i].name, name) != 0)
			continue;
		restore->resource = cluster.cib.databases[i];
		return !cib_has_open_upgrade(&cluster.cib, name, why);
	}
	return why_fail(
	    why, "Pacemaker does not run here, or has no resource %.64s", name);
}

static bool
find_present(struct restore *restore, struct why *why)
{
	static struct last_run last;
	static struct account account;
	struct instance *present = &restore->present;

	if (!last_run_read(
		restore->resource.name, restore->resource.datadir, &last))
		return why_fail(why,
		    "%s has never run on this node, so its settings here are not known: restore on another node",
		    restore->resource.name);
	strcpy(present->datadir, last.directory);
	TEXT_COPY(present->gausshome, restore->resource.gausshome);
	present->uid = last.uid;
	present->gid = last.gid;
	if (account_find(last.uid, &account)) {
		TEXT_COPY(present->owner, account.name);
		TEXT_COPY(present->home, account.home);
	}
	(void)restore_mark_read(present, &restore->mark);
	return true;
}

/* Resolves links as the owner. Only the last component may be missing. */
static bool
resolve(const struct instance *owner, const char *path, char ret_path[PATH_MAX])
{
	g_autofree char *here = g_get_current_dir();
	g_autofree char *absolute =
	    g_build_filename(path[0] == '/' ? "/" : here, path, ".", NULL);
	g_autofree char *whole =
	    g_path_get_dirname(absolute); /* no slash at its end */
	g_autofree char *above = g_path_get_dirname(whole);
	char parent[PATH_MAX];

	AS_OWNER_OR(owner, return false);
	return realpath(whole, ret_path) != NULL ||
	       (realpath(above, parent) != NULL &&
		   snprintf(ret_path, PATH_MAX, "%s%s",
		       parent[1] == '\0' ? "" : parent,
		       strrchr(whole, '/')) < PATH_MAX);
}

static bool
is_of_other(const struct restore *restore)
{
	char path[PATH_MAX];

	EACH_OF (other, cluster.cib.databases, cluster.cib.ndatabases)
		if (strcmp(other->name, restore->resource.name) != 0 &&
		    resolve(&restore->present, other->datadir, path) &&
		    strcmp(path, restore->restored.datadir) == 0)
			return true;
	return false;
}

/* A directory that cannot be read is not empty. */
static bool
is_empty(const struct instance *instance)
{
	AS_OWNER_OR(instance, return false);
	SCOPED_LISTING entry = file_list(instance->datadir);

	while (file_list_next(&entry))
		if (strcmp(entry.name, "lost+found") != 0)
			return false;
	return entry.error == 0;
}

static bool
find_path(struct restore *restore, char ret_path[PATH_MAX], struct why *why)
{
	const struct restore_order *order = &restore->order;
	const char *datadir = restore->present.datadir;
	const char *name = strrchr(datadir, '/');
	char parent[PATH_MAX];

	restore->facts.is_own = order->is_trial || order->directory[0] == '\0';
	TEXT_FORMAT(parent, "%.*s", (int)(name - datadir), datadir);
	if (order->directory[0] != '\0' &&
	    (!resolve(&restore->present, order->directory,
		 order->is_trial ? parent : ret_path) ||
		(order->is_trial &&
		    !owner_file_exists(&restore->present, parent))))
		return why_fail(why,
		    "there is no directory %.300s that the database's owner can access",
		    order->directory);
	if (order->is_trial && strncmp(parent, datadir, strlen(datadir)) == 0 &&
	    strchr("/", parent[strlen(datadir)]) != NULL)
		return why_fail(why,
		    "%.300s is part of the data directory: choose another one",
		    parent);
	if (restore->facts.is_own &&
	    snprintf(ret_path, PATH_MAX, "%s%s%s", parent, name,
		order->is_trial ? RESTORE_TRIAL_SUFFIX : RESTORE_SUFFIX) >=
		PATH_MAX)
		return why_fail(why, "the path %.300s is too long", parent);
	return strpbrk(ret_path, UNQUOTABLE) == NULL ||
	       why_fail(why,
		   "the directory's name must have no quote, backslash, dollar sign or line break");
}

/*
 * Sets "path" to the subdirectory of the data directory, if this restore works
 * there or an earlier attempt has done so.
 */
static void
find_inner(struct restore *restore, char path[PATH_MAX])
{
	const char *origin = strchr(restore->mark.origin, ':');
	struct restore_facts *facts = &restore->facts;
	const char *inner = RESTORE_DATADIR_INNER(restore->present.datadir);

	facts->is_given_up = restore_datadir_is_given_up(&restore->present);
	if (!facts->is_own || restore->order.is_trial ||
	    strlen(inner) >= PATH_MAX)
		return;
	facts->is_inside = restore->order.is_inside || facts->is_given_up ||
			   owner_file_exists(&restore->present, inner) ||
			   (facts->is_datadir_unpacked && origin != NULL &&
			       strcmp(origin + 1, inner) == 0);
	if (facts->is_inside)
		strcpy(path, inner);
	if (facts->is_given_up && origin != NULL &&
	    strcmp(origin + 1, inner) != 0 &&
	    owner_file_exists(&restore->present, inner))
		facts->taken_from = origin + 1;
}

/*
 * Returns true if the data directory has the result of the cluster's last
 * restore. The time in gaussha.restored identifies that restore on every node,
 * also on a rebuilt standby. A named directory must also match the recorded
 * origin.
 */
static bool
is_marked(const struct restore *restore)
{
	return restore->mark.time_s != 0 &&
	       restore->mark.time_s == restore->resource.restored_s &&
	       (restore->facts.is_own ||
		   strcmp(restore->mark.origin, restore->origin) == 0);
}

static bool
find_restored(struct restore *restore, struct why *why)
{
	struct restore_facts *facts = &restore->facts;
	char path[PATH_MAX];

	if (!find_path(restore, path, why))
		return false;
	facts->is_datadir_unpacked = restore_unpack_is_pending(restore);
	find_inner(restore, path);
	/*
	 * Another user who can write beside the directory could replace it with
	 * a link to the live data, because all later steps go by its path.
	 */
	g_autofree char *parent = g_path_get_dirname(path);
	if (!restore->order.is_plain &&
	    !backup_storage_may_unpack_in(&restore->present, parent, why))
		return false;
	restore->restored = restore->present;
	strcpy(restore->restored.datadir, path);
	TEXT_FORMAT(restore->origin, "%s:%s", restore->node, path);
	facts->exists = owner_file_exists(&restore->present, path);
	facts->is_in_place = strcmp(path, facts->datadir) == 0;
	facts->is_beside = kept_directory_is_beside(path, facts->datadir);
	facts->is_kept_copy = kept_directory_is_copy(path);
	facts->is_of_other = is_of_other(restore);
	facts->is_empty = !facts->exists || is_empty(&restore->restored);
	facts->is_unpacked =
	    restore_unpack_is_for(&restore->restored, restore->order.time);
	facts->is_marked = is_marked(restore);
	if (!facts->is_own && !facts->is_in_place)
		facts->is_copied_in =
		    facts->is_given_up ||
		    !kept_directory_can_move(&restore->present, NULL);
	else if (!facts->is_inside)
		(void)kept_directory_can_move(
		    &restore->present, &restore->obstacle);
	if (!facts->exists || (facts->has_time && !facts->is_unpacked) ||
	    (facts->is_inside && decide_restore_has_replaced(facts)))
		return true;
	if (instance_open(path, restore->resource.gausshome, 0,
		restore->present.uid, &restore->restored, why) != OCF_SUCCESS)
		return false;
	if (instance_is_half_built(&restore->restored))
		return why_fail(why,
		    "a build was begun in %.300s and never finished", path);
	facts->is_backup =
	    owner_file_exists(&restore->restored, "backup_label") ||
	    owner_file_exists(&restore->restored, RESTORE_RESULT_LOG);
	if (restore->obstacle.text[0] == '\0' &&
	    kept_directory_can_move(&restore->restored, &restore->obstacle))
		(void)kept_directory_is_whole(
		    &restore->restored, &restore->obstacle);
	return true;
}

bool
restore_observe(const struct restore_order *order, struct restore *ret_restore,
    struct why *why)
{
	struct restore_facts *facts = &ret_restore->facts;
	struct selection selection;
	bool ok;

	memset(ret_restore, 0, sizeof(*ret_restore));
	ret_restore->order = *order;
	facts->has_time = order->has_time;
	facts->name = ret_restore->resource.name;
	facts->directory = ret_restore->restored.datadir;
	facts->datadir = ret_restore->present.datadir;
	facts->obstacle = ret_restore->obstacle.text;
	if (!pacemaker_node_name(ret_restore->node, moment_in(NAME_MS), why) ||
	    !selection_open(order->database, &selection, why))
		return false;
	read_status(selection.database, ret_restore);
	ok = find_resource(selection.name, ret_restore, why) &&
	     find_present(ret_restore, why) && find_restored(ret_restore, why);
	selection_close(&selection);
	facts->is_lite = ret_restore->resource.is_lite;
	facts->is_disabled = ret_restore->resource.is_disabled;
	return ok;
}

_Static_assert(
    sizeof(struct timespec) == 2 * sizeof(int64_t), "two JSON numbers");

static const struct json_row order_rows[] = {
	JSON_VALUE_ROW(restore_order, database),
	JSON_VALUE_ROW(restore_order, backups),
	JSON_VALUE_ROW(restore_order, directory),
	JSON_VALUE_ROW(restore_order, has_time),
	{ "time_s", JSON_ROW_NUMBER,
	    offsetof(struct restore_order, time.tv_sec), NULL },
	{ "time_ns", JSON_ROW_NUMBER,
	    offsetof(struct restore_order, time.tv_nsec), NULL },
	JSON_VALUE_ROW(restore_order, timeout_s),
	JSON_VALUE_ROW(restore_order, is_confirmed),
	JSON_VALUE_ROW(restore_order, may_delete),
};

const struct json_table restore_order_table =
    JSON_TABLE(restore_order, order_rows);

struct restore_order
restore_request_of(const struct restore *restore)
{
	struct restore_order order = restore->order;

	order.database = restore->resource.name;
	order.directory =
	    restore->facts.is_own ? "" : restore->restored.datadir;
	return order;
}

bool
restore_order_of_request(const struct restore_order *request,
    struct restore_order *ret_order, struct why *why)
{
	*ret_order = *request;
	ret_order->now_s = time(NULL);
	return (request->time.tv_sec >= 0 &&
		   request->time.tv_sec <= UINT32_MAX &&
		   request->time.tv_nsec >= 0 &&
		   request->time.tv_nsec < 1000000000 &&
		   request->timeout_s >= 0 &&
		   request->timeout_s <= RESTORE_PART_S &&
		   strchr("/", request->backups[0]) != NULL &&
		   (request->directory[0] == '/' ||
		       (request->directory[0] == '\0' && request->has_time))) ||
	       why_fail(why, "the request is invalid");
}
