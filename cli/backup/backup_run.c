/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/backup/backup_run.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cli/admin/command_run.h"
#include "cli/backup/backup_make.h"
#include "cli/cib.h"
#include "cli/driver.h"
#include "cli/selection.h"
#include "cli/status_lookup.h"
#include "cli/tool.h"
#include "lib/run.h"
#include "lib/text.h"

/* Another node's timer may hold the lock for a moment. */
#define LOCK_MS 10000

static enum backup_role
role_of(const struct selection *selection, const struct status_node *self)
{
	struct run_node node = command_run_node_of(self);
	int chosen = command_run_is_here(selection, RUN_ANY, NULL);

	if (chosen != 0)
		return chosen > 0 ? BACKUP_ROLE_CHOSEN : BACKUP_ROLE_NONE;
	if (node.is_standby)
		return BACKUP_ROLE_STANDBY;
	return node.is_primary ? BACKUP_ROLE_PRIMARY : BACKUP_ROLE_NONE;
}

static bool
observe_role(struct backup_run *run, struct why *why)
{
	const struct status_node *self;
	struct selection selection;

	if (!selection_open(run->database, &selection, why))
		return false;
	TEXT_COPY(run->database, selection.name);
	self =
	    status_lookup_node_by_id(selection.database, selection.status.node);
	TEXT_COPY(run->facts.node, self != NULL ? self->name : "");
	run->facts.role =
	    self != NULL ? role_of(&selection, self) : BACKUP_ROLE_NONE;
	run->facts.has_primary =
	    command_run_is_here(&selection, RUN_PRIMARY, NULL) >= 0;
	run->follows_region = status_lookup_follows_region(selection.database);
	selection_close(&selection);
	return true;
}

/* All but the identifier. */
static bool
observe_data(struct backup_run *run, const struct cib_database *resource,
    struct why *why)
{
	if (!cib_database_has_run(resource) || run->facts.node[0] == '\0')
		return why_fail(why,
		    "this node has no data of %s: use another node",
		    run->database);
	if (!cib_open_instance(resource, &run->storage.owner, why))
		return false;
	run->facts.now_s = time(NULL);
	run->facts.restored_s = resource->restored_s;
	run->facts.upgrade = resource->upgrade;
	run->facts.release = upgrade_store_number(&run->storage.owner, ".");
	return true;
}

bool
backup_run_observe_node(struct backup_run *run, struct why *why)
{
	const struct cib_database *resource;
	static struct cib cib;

	memset(&cib, 0, sizeof(cib));
	if (!observe_role(run, why))
		return false;
	resource = cib_query_database(run->database, &cib, why);
	return resource != NULL && observe_data(run, resource, why) &&
	       backup_storage_identify(&run->storage, why);
}

static int64_t
last_time_of_day(time_t now, unsigned minute)
{
	time_t then = 0;
	struct tm tm;

	for (int days = 0; days < 2 && (then == 0 || then > now); days++) {
		(void)localtime_r(&now, &tm);
		tm.tm_mday -= days;
		tm.tm_hour = (int)minute / 60;
		tm.tm_min = (int)minute % 60;
		tm.tm_sec = 0;
		tm.tm_isdst = -1;
		then = mktime(&tm);
	}
	return then;
}

static void
apply_config(struct backup_run *run)
{
	const struct backup_config *config = &run->facts.config;

	backup_place_of(
	    config->directory, config->instance, &run->storage.place);
	run->facts.scheduled_s = last_time_of_day(time(NULL), config->minute);
}

static bool
observe_catalog(struct backup_run *run, struct why *why)
{
	const struct backup_storage *storage = &run->storage;
	struct backup_catalog *catalog = &run->facts.catalog;

	backup_catalog_done(catalog);
	run->facts.now_s = time(NULL);
	if (!backup_storage_check(storage, why) ||
	    !backup_catalog_read(
		&storage->owner, &storage->place, catalog, why))
		return false;
	return catalog->system_identifier == storage->identifier ||
	       why_fail(why, "%s has the backups of another database",
		   storage->place.backups);
}

static bool
observe_result(struct backup_run *run, struct why *why)
{
	struct backup_properties properties = { 0 };

	if (!backup_properties_query(run->database, "", &properties, why))
		return false;
	backup_result_parse(properties.result, &run->facts.result);
	return true;
}

bool
backup_run_observe(struct backup_run *run, struct why *why)
{
	if (!backup_run_observe_node(run, why) ||
	    backup_config_query(run->database, &run->facts.config, why) <= 0)
		return false;
	apply_config(run);
	return observe_catalog(run, why) && observe_result(run, why);
}

bool
backup_run_store(const char *name, const char *value, struct why *why)
{
	const char *const argv[] = { "crm_attribute", "--type", "crm_config",
		"--name", name, value[0] != '\0' ? "--update" : "--delete",
		value[0] != '\0' ? value : NULL, NULL };
	static struct run tool;

	return tool_run(argv, &tool, why);
}

static bool
store_result(struct backup_run *run, struct why *why)
{
	char name[BACKUP_TEXT_MAX], value[BACKUP_TEXT_MAX];

	backup_result_format(&run->facts.result, value);
	return backup_run_store(backup_property_name(BACKUP_PROPERTY_RESULT,
				    run->database, "", name),
	    value, why);
}

/* The exit status of gs_probackup does not prove that there is a backup. */
static bool
has_new_backup(const struct backup_run *run, struct why *why)
{
	const struct backup *newest = decide_backup_newest(&run->facts);

	if (newest == NULL || newest->start_s < run->facts.result.begun_s)
		return why_fail(why,
		    "gs_probackup has ended without a backup of the status OK");
	printf("Backup %s of %s is made on %s, and is valid.\n", newest->id,
	    run->database, run->facts.node);
	return true;
}

/* Records the end of the attempt, and returns ok unless that fails. */
static bool
conclude(struct backup_run *run, bool ok, struct why *why)
{
	struct backup_result *result = &run->facts.result;

	result->ended_s = time(NULL);
	TEXT_COPY(result->node, run->facts.node);
	result->failure[0] = '\0';
	if (!ok)
		backup_text_append(result->failure, why->text);
	/* A catalog that could not be read says nothing of the backups. */
	if (run->facts.catalog.system_identifier == run->storage.identifier)
		*result = decide_backup_result(&run->facts);
	return store_result(run, ok ? why : &(struct why){ "" }) && ok;
}

/* The deletion before the backup frees what an interrupted one has left.  The
 * one after a failure gives the space back to the archive. */
static bool
make_backup(struct backup_run *run, struct why *why)
{
	struct backup_result *result = &run->facts.result;
	struct why other;
	bool ok;

	(void)backup_storage_prune(&run->storage, &run->facts, &other);
	result->begun_s = time(NULL);
	result->ended_s = 0;
	TEXT_COPY(result->node, run->facts.node);
	if (!store_result(run, why))
		return false;
	ok = backup_make(&run->storage, &run->facts, why);
	if (!observe_catalog(run, why))
		return conclude(run, false, why);
	ok = ok && has_new_backup(run, why);
	ok = backup_storage_prune(
		 &run->storage, &run->facts, ok ? why : &other) &&
	     ok;
	return conclude(run, ok, why);
}

/* The facts are read again, because another node may have ended its backup. */
static bool
work_locked(struct backup_run *run, bool is_forced, struct why *why)
{
	enum backup_work work;

	if (!observe_catalog(run, why) || !observe_result(run, why))
		return false;
	work = is_forced ? BACKUP_WORK_MAKE : decide_backup_work(&run->facts);
	run->facts.result = decide_backup_result(&run->facts);
	if (work == BACKUP_WORK_MAKE)
		return make_backup(run, why);
	if (work == BACKUP_WORK_DELETE)
		return conclude(run,
		    backup_storage_prune(&run->storage, &run->facts, why), why);
	return store_result(run, why);
}

struct locking {
	const struct backup_storage *storage;
	int64_t timeout_ms;
	int fd;
};

static struct driver_step
try_lock(void *context, struct why *why)
{
	struct locking *locking = context;

	(void)why;
	locking->fd = backup_catalog_lock(&locking->storage->owner,
	    &locking->storage->place, BACKUP_LOCK_MAKE);
	return (struct driver_step){
		.verdict = locking->fd == -EAGAIN ? DRIVER_WAIT : DRIVER_DONE,
		.timeout_ms = locking->timeout_ms,
	};
}

/* Returns as backup_run_now() does. */
static int
work(struct backup_run *run, bool is_forced, struct why *why)
{
	struct locking locking = { &run->storage, is_forced ? LOCK_MS : 0, -1 };
	bool ok;

	if (!driver_await(
		"waiting for another backup", try_lock, &locking, why)) {
		why_set(why, "another backup of %s is running", run->database);
		return 0;
	}
	if (locking.fd < 0) {
		why_set(why, "%s cannot be locked: %s",
		    run->storage.place.backups, strerror(-locking.fd));
		return -1;
	}
	ok = work_locked(run, is_forced, why);
	close(locking.fd);
	return ok ? 1 : -1;
}

int
backup_run_now(struct backup_run *run, struct why *why)
{
	if (!backup_run_observe(run, why))
		return -1;
	if (run->facts.role != BACKUP_ROLE_NONE)
		return work(run, true, why);
	why_set(why,
	    "%s is neither the primary nor a standby that streams from it: see gaussha status",
	    run->facts.node);
	return -1;
}

static bool
report_storage(const struct backup_run *run, const char *reported,
    const char *flaw, struct why *why)
{
	char name[BACKUP_TEXT_MAX], value[BACKUP_TEXT_MAX] = "";

	backup_text_append(value, flaw);
	return strcmp(value, reported) == 0 ||
	       backup_run_store(backup_property_name(BACKUP_PROPERTY_STORAGE,
				    run->database, run->facts.node, name),
		   value, why);
}

static void
check_archiving(const struct backup_storage *storage, struct why *ret_flaw)
{
	struct backup_archiving archiving;

	if (backup_storage_read_archiving(storage, &archiving, NULL) &&
	    !archiving.is_here)
		why_set(ret_flaw, "its settings do not archive the WAL into %s",
		    storage->place.archive);
}

/* Returns true if the result needs an update, or work is due. */
static bool
has_work(const struct backup_facts *facts)
{
	struct backup_result result = decide_backup_result(facts);

	return result.good_s != facts->result.good_s ||
	       result.event != facts->result.event ||
	       result.ended_s != facts->result.ended_s ||
	       decide_backup_work(facts) != BACKUP_WORK_NONE;
}

/* The usual minute.  It runs no program: like gaussha-archive, it trusts the
 * identifier in archive_command. */
static bool
is_idle(struct backup_run *run)
{
	struct backup_archiving archiving;
	struct why flaw;

	if (!backup_storage_read_archiving(&run->storage, &archiving, &flaw) ||
	    !archiving.is_here || archiving.identifier == 0)
		return false;
	run->storage.identifier = archiving.identifier;
	if (!decide_backup_reads_catalog(&run->facts))
		return backup_storage_check(&run->storage, &flaw);
	return observe_catalog(run, &flaw) && !has_work(&run->facts);
}

/* A node without Pacemaker, data or a schedule has nothing to do.  If that
 * holds for all nodes, the keepers report the missing backup. */
bool
backup_run_due(struct backup_run *run, const struct cib_database *resource,
    struct why *why)
{
	struct backup_facts *facts = &run->facts;
	struct backup_properties stored = { 0 };
	struct why flaw = { "" };
	bool is_usable;

	TEXT_COPY(run->database, resource->name);
	if (!observe_role(run, why) ||
	    !backup_properties_query(
		run->database, facts->node, &stored, why) ||
	    !backup_properties_config(&stored, &facts->config) ||
	    facts->config.is_off || !observe_data(run, resource, why))
		return true;
	apply_config(run);
	backup_result_parse(stored.result, &facts->result);
	if ((stored.storage[0] == '\0' && is_idle(run)) ||
	    !backup_storage_identify(&run->storage, why))
		return true;
	is_usable = observe_catalog(run, &flaw);
	if (is_usable)
		check_archiving(&run->storage, &flaw);
	if (!report_storage(run, stored.storage, flaw.text, why))
		return false;
	if (!is_usable)
		return why_fail(why, "%s", flaw.text);
	return !has_work(facts) || work(run, false, why) >= 0;
}
