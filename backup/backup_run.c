/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_run.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "backup/backup_gap.h"
#include "backup/backup_increment.h"
#include "backup/backup_make.h"
#include "backup/backup_owner.h"
#include "backup/decide_proving.h"
#include "backup/decide_span.h"
#include "cli/admin/command_run.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/tool.h"
#include "gauss/settings/conf_file.h"
#include "gauss/wal/wal_history.h"
#include "gauss/wal/wal_verify.h"
#include "lib/run.h"
#include "lib/text.h"

/*
 * How long to wait for a lock on the storage, which another node's backup timer
 * may hold for a moment.
 */
#define LOCK_MS 10000

static bool
is_being_copied(const struct status_database *database)
{
	for (const struct status_node *node = database->nodes; node != NULL;
	     node = node->next)
		if (status_lookup_is_online(node) &&
		    (node->building || node->wants_build))
			return true;
	return false;
}

/* A backup would slow down a rebuild, for which commits may be waiting. */
static enum backup_role
role_of(const struct selection *selection, const struct status_node *self)
{
	struct run_node node = command_run_node_of(self);
	int chosen = command_run_is_here(selection, RUN_ANY, NULL);

	if (chosen > 0 && node.is_primary &&
	    is_being_copied(selection->database))
		return BACKUP_ROLE_PRIMARY;
	if (chosen != 0)
		return chosen > 0 ? BACKUP_ROLE_CHOSEN : BACKUP_ROLE_NONE;
	if (node.is_standby)
		return BACKUP_ROLE_STANDBY;
	return node.is_primary ? BACKUP_ROLE_PRIMARY : BACKUP_ROLE_NONE;
}

static void
read_nodes(const struct status_database *database, struct backup_run *run)
{
	struct backup_facts *facts = &run->facts;

	facts->nnodes = 0;
	run->online[0] = '\0';
	for (const struct status_node *node = database->nodes; node != NULL;
	     node = node->next) {
		if (!status_lookup_is_online(node))
			continue;
		(void)TEXT_APPEND(run->online, "%s ", node->name);
		if (node->has_database && facts->nnodes < PARTITION_NODES_MAX)
			facts->nodes[facts->nnodes++] =
			    command_run_node_of(node);
	}
}

static bool
is_primary(const struct backup_facts *facts)
{
	return decide_run(RUN_PRIMARY, facts->nodes, facts->nnodes) ==
	       facts->node_id;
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
	run->facts.node_id = selection.status.node;
	read_nodes(selection.database, run);
	run->follows_region = status_lookup_follows_region(selection.database);
	selection_close(&selection);
	return true;
}

static bool
has_cold_standbys(const struct instance *instance)
{
	struct conf_setting setting = { .name = "hot_standby" };

	return conf_file_read(instance, "postgresql.conf", &setting, 1, NULL) &&
	       conf_value_is_off(setting.value);
}

/* Reads the facts about this node's data, except for the system identifier. */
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
	run->is_cold = has_cold_standbys(&run->storage.owner);
	if (run->is_cold)
		run->facts.role = decide_backup_cold_role(
		    run->facts.role, is_primary(&run->facts));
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

/* Looks for a promotion and for a gap after the newest backup. */
static bool
observe_archive(struct backup_run *run, struct why *why)
{
	const char *directory = run->storage.place.archive;
	struct backup_facts *facts = &run->facts;
	const struct backup *newest = decide_backup_newest(facts);
	struct archived_wal archive;
	const struct choice_facts choice = { .archive = &archive,
		.last_restore_s = facts->restored_s };

	facts->promotion = (struct archived_file){ 0 };
	facts->gap = (struct archived_gap){ 0 };
	if (newest == NULL)
		return true;
	if (!wal_archived_read_from(
		&run->storage.owner, directory, newest->stop_lsn, &archive))
		return why_fail(why, "%s cannot be read", directory);
	wal_verify_archive(
	    &run->storage.owner, directory, WAL_VERIFY_BRIEF_MB, &archive);
	facts->promotion = wal_history_start(&archive, INT64_MAX);
	if (facts->promotion.term == 0 ||
	    facts->promotion.time <= facts->restored_s)
		facts->promotion = (struct archived_file){ 0 };
	facts->gap = decide_span_gap(&choice, newest);
	wal_archived_done(&archive);
	return true;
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
	if (catalog->system_identifier != storage->identifier)
		return why_fail(why, "%s has the backups of another database",
		    storage->place.backups);
	return observe_archive(run, why);
}

static bool
observe_result(struct backup_run *run, struct why *why)
{
	struct backup_properties properties = { 0 };

	if (!backup_properties_query(run->database, "", &properties, why))
		return false;
	backup_result_parse(properties.result, &run->facts.result);
	backup_proving_parse(properties.proving, &run->facts.proving);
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

static bool
store_proving(struct backup_run *run, struct why *why)
{
	char name[BACKUP_TEXT_MAX], value[BACKUP_TEXT_MAX];

	backup_proving_format(&run->facts.proving, value);
	return backup_run_store(backup_property_name(BACKUP_PROPERTY_PROVING,
				    run->database, "", name),
	    value, why);
}

static bool
is_owner(const struct backup_run *run, struct why *why)
{
	return backup_owner_is_here(
	    &run->storage.owner, run->storage.place.archive, why);
}

/*
 * Checks that the catalog has a good backup from this attempt. The exit status
 * of gs_probackup does not prove that.
 */
static bool
has_new_backup(const struct backup_run *run, struct why *why)
{
	const struct backup *newest = decide_backup_newest(&run->facts);

	if (newest == NULL || newest->start_s < run->facts.result.begun_s)
		return why_fail(why,
		    "gs_probackup has ended without a complete backup of the status OK");
	language_print(stdout, "Backup %s of %s is made on %s, and is valid.\n",
	    newest->id, run->database, run->facts.node);
	return true;
}

/*
 * Stores the outcome of the backup attempt in the CIB. Returns ok, or false if
 * it cannot be stored.
 */
static bool
conclude(struct backup_run *run, bool ok, struct why *why)
{
	struct backup_result *result = &run->facts.result;

	result->ended_s = time(NULL);
	TEXT_COPY(result->node, run->facts.node);
	result->failure[0] = '\0';
	if (ok || run->facts.role == BACKUP_ROLE_PRIMARY)
		result->failing_s = 0;
	if (!ok && result->failing_s == 0)
		result->failing_s = result->ended_s;
	if (!ok)
		backup_text_append(result->failure, why->text);
	/*
	 * Update the result from the catalog only if the catalog could be read.
	 */
	if (run->facts.catalog.system_identifier == run->storage.identifier)
		*result = decide_backup_result(&run->facts);
	return store_result(run, ok ? why : &(struct why){ "" }) && ok;
}

/*
 * Makes a backup and records the result. Old backups are deleted before it, to
 * free what an interrupted backup has left. They are deleted again afterwards,
 * even after a failure, so that the WAL archive gets the space back.
 */
static bool
make_backup(struct backup_run *run, struct why *why)
{
	struct backup_result *result = &run->facts.result;
	struct why other;
	bool ok;

	if (backup_storage_is_exposed(
		&run->storage.owner, run->storage.place.archive, &other))
		language_line(stderr,
		    "Warning: %s. Whoever can change the storage can become the database's superuser.",
		    other.text);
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

/*
 * Makes or deletes backups while holding BACKUP_LOCK_MAKE. The facts are read
 * again, because another node may have finished a backup before this node got
 * the lock.
 */
static bool
work_locked(struct backup_run *run, enum backup_demand demand, struct why *why)
{
	enum backup_work work;
	bool ok;

	if (!observe_catalog(run, why) || !observe_result(run, why))
		return false;
	work = decide_backup_demanded(&run->facts, demand);
	run->facts.result = decide_backup_result(&run->facts);
	if (work == BACKUP_WORK_MAKE)
		return make_backup(run, why);
	if (work != BACKUP_WORK_DELETE)
		return store_result(run, why);
	ok = backup_storage_prune(&run->storage, &run->facts, why);
	return ok && run->facts.result.failure[0] == '\0'
		   ? store_result(run, why)
		   : conclude(run, ok, why);
}

struct locking {
	const struct backup_storage *storage;
	enum backup_lock lock;
	int64_t timeout_ms;
	int fd;
};

static struct driver_step
try_lock(void *context, struct why *why)
{
	struct locking *locking = context;

	(void)why;
	locking->fd = backup_catalog_lock(
	    &locking->storage->owner, &locking->storage->place, locking->lock);
	return (struct driver_step){
		.verdict = locking->fd == -EAGAIN ? DRIVER_WAIT : DRIVER_DONE,
		.timeout_ms = locking->timeout_ms,
	};
}

/*
 * Takes a lock on the storage. Returns its descriptor, -EAGAIN if another
 * process has it, or another -errno with *why set.
 */
static int
take_lock(const struct backup_run *run, enum backup_lock lock, bool waits,
    struct why *why)
{
	struct locking locking = { &run->storage, lock, waits ? LOCK_MS : 0,
		-1 };

	if (!is_owner(run, why))
		return -EPERM;
	if (!driver_await(
		"waiting for another backup", try_lock, &locking, why))
		return -EAGAIN;
	if (locking.fd < 0)
		why_set(why, "%s cannot be locked: %s",
		    run->storage.place.backups, strerror(-locking.fd));
	return locking.fd;
}

/*
 * Call this if another process has a lock on the storage, with the last attempt
 * that the CIB records. Returns true and sets *why if the node of that attempt
 * is offline and has never finished it. That node still holds the lock, because
 * NFS 4 keeps a dead node's lock until its lease ends, and NFS 3 until the node
 * has booted again.
 */
static bool
is_lock_lost(const struct backup_run *run, const char *node, int64_t ended_s,
    const char *failure, struct why *why)
{
	if (!run->facts.has_primary || node[0] == '\0' ||
	    text_has_word(run->online, node) ||
	    (ended_s != 0 && strstr(failure, BACKUP_LOCK_FILE) == NULL))
		return false;
	why_set(why,
	    "%s is offline but still has its lock: wait 2 min, boot it, or if it is dead, delete the file " BACKUP_LOCK_FILE
	    " in %s",
	    node, run->storage.place.backups);
	return true;
}

/*
 * Sets *why to the reason why another process has BACKUP_LOCK_MAKE. Returns 0
 * if another backup is running, otherwise -1. The last attempt is read from the
 * CIB again, because the lock's holder may have begun a moment ago.
 */
static int
explain_busy(struct backup_run *run, struct why *why)
{
	struct backup_result *result = &run->facts.result;

	if (!observe_result(run, why))
		return -1;
	if (!is_lock_lost(
		run, result->node, result->ended_s, result->failure, why)) {
		if (result->ended_s == 0 && result->node[0] != '\0')
			why_set(why, "another backup of %s is running on %s",
			    run->database, result->node);
		else
			why_set(why, "another backup of %s is running",
			    run->database);
		return 0;
	}
	if (result->ended_s == 0) {
		*result = decide_backup_result(&run->facts);
		result->failure[0] = '\0';
		backup_text_append(result->failure, why->text);
		(void)store_result(run, &(struct why){ "" });
	}
	return -1;
}

/*
 * Takes BACKUP_LOCK_MAKE and calls work_locked(). The return value is that of
 * backup_run_now().
 */
static int
work(struct backup_run *run, enum backup_demand demand, struct why *why)
{
	const int fd =
	    take_lock(run, BACKUP_LOCK_MAKE, demand != BACKUP_IF_DUE, why);
	bool ok;

	if (fd < 0)
		return fd == -EAGAIN ? explain_busy(run, why) : -1;
	ok = work_locked(run, demand, why);
	close(fd);
	return ok ? 1 : -1;
}

/*
 * Stores the result of a trial restore in the backup's directory, and returns
 * that outcome. Returns PROOF_NOT_TRIED instead if it cannot be stored, or if
 * the cluster's database was restored meanwhile, which replaces the WAL that
 * the trial has read.
 */
static enum proof_outcome
note_verdict(struct backup_run *run, const char *id, enum proof_outcome outcome,
    struct why *why)
{
	const int64_t restored_s = run->facts.restored_s;
	struct backup_proof proof = { .time_s = time(NULL),
		.verdict = outcome == PROOF_PASSED ? BACKUP_PROVEN
						   : BACKUP_DISPROVEN };

	if (outcome != PROOF_PASSED && outcome != PROOF_FAILED)
		return outcome;
	TEXT_COPY(proof.node, run->facts.node);
	if (outcome == PROOF_FAILED)
		backup_text_append(proof.failure, why->text);
	/*
	 * Ignore a failure to query Pacemaker: the trial restore has taken
	 * long, so its result is worth keeping.
	 */
	(void)backup_run_observe_node(run, &(struct why){ "" });
	if (run->facts.restored_s != restored_s) {
		why_set(why, "the database was restored meanwhile");
		return PROOF_NOT_TRIED;
	}
	return is_owner(run, why) && backup_proof_write(&run->storage.owner,
					 &run->storage.place, id, &proof, why)
		   ? outcome
		   : PROOF_NOT_TRIED;
}

static bool
prove_backup(struct backup_run *run, struct why *why)
{
	struct backup_facts *facts = &run->facts;
	enum proof_outcome outcome;
	char id[BACKUP_ID_MAX];
	struct why reason = { "" };

	TEXT_COPY(id, decide_proving_backup(facts)->id);
	facts->proving.begun_s = time(NULL);
	facts->proving.ended_s = 0;
	TEXT_COPY(facts->proving.node, facts->node);
	if (!store_proving(run, why))
		return false;
	outcome = restore_proof_run(
	    run->database, id, facts->config.options.proof_directory, &reason);
	outcome = note_verdict(run, id, outcome, &reason);
	if (!observe_catalog(run, why))
		return false;
	facts->proving = decide_proving_ended(facts, outcome, reason.text);
	if (!store_proving(run, why))
		return false;
	if (outcome == PROOF_FAILED)
		return why_fail(why, "the backup %s has failed its proof: %s",
		    id, reason.text);
	if (outcome != PROOF_PASSED)
		return why_fail(why, "the backup %s cannot be proven on %s: %s",
		    id, facts->node, reason.text);
	output_line_format(stdout, "Backup %s of %s is proven on %s.", id,
	    run->database, facts->node);
	return true;
}

/*
 * Runs a due trial restore while holding BACKUP_LOCK_PROVE. All facts are read
 * again, because a preceding backup may have taken hours.
 */
static bool
prove_locked(struct backup_run *run, bool is_forced, struct why *why)
{
	bool is_due;

	if (!backup_run_observe(run, why))
		return false;
	is_due = is_forced ? decide_proving_backup(&run->facts) != NULL
			   : decide_proving_is_due(&run->facts);
	run->facts.proving = decide_proving_state(&run->facts);
	return is_due ? prove_backup(run, why) : store_proving(run, why);
}

/*
 * Call this if another process has BACKUP_LOCK_PROVE. Returns true if another
 * trial restore is running, and otherwise returns false and sets *why.
 */
static bool
explain_busy_proof(struct backup_run *run, struct why *why)
{
	struct backup_proving *proving = &run->facts.proving;

	if (!observe_result(run, why))
		return false;
	if (!is_lock_lost(
		run, proving->node, proving->ended_s, proving->failure, why))
		return true;
	if (proving->ended_s == 0) {
		*proving = decide_proving_ended(
		    &run->facts, PROOF_NOT_TRIED, why->text);
		(void)store_proving(run, &(struct why){ "" });
	}
	return false;
}

static bool
prove(struct backup_run *run, bool is_forced, struct why *why)
{
	const int fd = take_lock(run, BACKUP_LOCK_PROVE, is_forced, why);
	bool ok;

	if (fd < 0)
		return fd == -EAGAIN && explain_busy_proof(run, why);
	ok = prove_locked(run, is_forced, why);
	close(fd);
	return ok;
}

bool
backup_run_has_role(const struct backup_run *run, struct why *why)
{
	if (run->facts.role != BACKUP_ROLE_NONE)
		return true;
	if (run->is_cold && !is_primary(&run->facts))
		return why_fail(why,
		    "%s has hot_standby=off, so it can make backups only as the primary: type the command on the primary",
		    run->facts.node);
	return why_fail(why,
	    "%s is neither the primary nor a standby that streams from it: see gaussha status",
	    run->facts.node);
}

/*
 * Runs the trial restore, and then deletes old backups. gaussha backup must do
 * both itself while the schedule is off, because the backup timer then does
 * neither.
 */
static bool
prove_and_delete(struct backup_run *run, struct why *why)
{
	bool ok = prove(run, true, why);
	const int fd =
	    ok ? take_lock(run, BACKUP_LOCK_MAKE, true, why) : -EPERM;

	if (fd < 0)
		return fd == -EAGAIN;
	ok = observe_catalog(run, why) && observe_result(run, why) &&
	     backup_storage_prune(&run->storage, &run->facts, why);
	close(fd);
	return ok;
}

int
backup_run_now(
    struct backup_run *run, enum backup_demand demand, struct why *why)
{
	int result;

	if (!backup_run_observe(run, why) || !backup_run_has_role(run, why))
		return -1;
	result = work(run, demand, why);
	if (result <= 0 || run->facts.config.options.skips_proofs)
		return result;
	if (run->facts.config.is_off)
		return prove_and_delete(run, why) ? 1 : -1;
	output_line_format(stdout,
	    "Its proof follows by itself, and older backups stay until then: see gaussha backup list.");
	return 1;
}

static bool
report_storage(const struct backup_run *run, const char *reported,
    const char *problem, struct why *why)
{
	char name[BACKUP_TEXT_MAX], value[BACKUP_TEXT_MAX] = "";

	backup_text_append(value, problem);
	return strcmp(value, reported) == 0 ||
	       backup_run_store(backup_property_name(BACKUP_PROPERTY_STORAGE,
				    run->database, run->facts.node, name),
		   value, why);
}

static void
check_archiving(const struct backup_storage *storage, struct why *ret_problem)
{
	struct backup_archiving archiving;

	if (backup_storage_read_archiving(storage, &archiving, NULL) &&
	    !archiving.is_here)
		why_set(ret_problem,
		    "its settings do not archive the WAL into %s",
		    storage->place.archive);
}

/*
 * Returns true if the stored backup result is out of date, or if a backup or a
 * deletion is due.
 */
static bool
has_work(const struct backup_facts *facts)
{
	struct backup_result result = decide_backup_result(facts);

	return result.good_s != facts->result.good_s ||
	       result.event != facts->result.event ||
	       result.ended_s != facts->result.ended_s ||
	       decide_backup_work(facts) != BACKUP_WORK_NONE;
}

/*
 * Returns true if the stored state of the trial restores is out of date, or if
 * a trial restore is due.
 */
static bool
has_proof_work(const struct backup_facts *facts)
{
	const struct backup_proving state = decide_proving_state(facts);
	char stored[BACKUP_TEXT_MAX], wanted[BACKUP_TEXT_MAX];

	backup_proving_format(&facts->proving, stored);
	backup_proving_format(&state, wanted);
	return strcmp(stored, wanted) != 0 || decide_proving_is_due(facts);
}

/*
 * Returns true if the storage is usable and nothing is due, as in most runs of
 * the backup timer. To be cheap, it does not run pg_controldata: like
 * gaussha-archive, it trusts the system identifier in archive_command.
 * is_owner() has no deadline, so the storage is checked before it.
 */
static bool
is_idle(struct backup_run *run)
{
	struct backup_archiving archiving;
	struct why problem;

	if (!backup_storage_read_archiving(
		&run->storage, &archiving, &problem) ||
	    !archiving.is_here || archiving.identifier == 0)
		return false;
	run->storage.identifier = archiving.identifier;
	if (!backup_storage_check(&run->storage, &problem) ||
	    !is_owner(run, &problem))
		return false;
	(void)backup_gap_fill(
	    &run->storage.owner, run->storage.place.archive, 0);
	return !decide_backup_reads_catalog(&run->facts) ||
	       (observe_catalog(run, &problem) && !has_work(&run->facts) &&
		   !has_proof_work(&run->facts));
}

/*
 * Does the backup and the trial restore that are due. A failed backup does not
 * delay the trial restore of an earlier one. Afterwards it checks for work
 * again, because the trial's result may make a deletion or a new backup due.
 */
static bool
do_due_work(struct backup_run *run, struct why *why)
{
	const struct backup_facts *facts = &run->facts;
	const bool ok = !has_work(facts) || work(run, BACKUP_IF_DUE, why) >= 0;
	struct why other;

	if (facts->catalog.system_identifier == 0 || !has_proof_work(facts))
		return ok;
	if (ok)
		return prove(run, false, why) &&
		       (!has_work(facts) || work(run, BACKUP_IF_DUE, why) >= 0);
	if (!prove(run, false, &other))
		(void)output_failure(&other);
	return false;
}

/*
 * Logs why this node skips the backup work, and returns true. The timer's unit
 * need not fail, because the keepers report it if no node makes a backup. But
 * the journal must have the reason.
 */
static bool
skip(const struct backup_run *run, const struct why *why)
{
	output_line_format(stderr,
	    "gaussha: this node takes no part in the backups of %s now: %s",
	    run->database, why->text);
	return true;
}

/*
 * Does nothing, and prints nothing, if backups are not scheduled or the
 * database has never run on this node.
 */
bool
backup_run_due(struct backup_run *run, const struct cib_database *resource,
    struct why *why)
{
	struct backup_facts *facts = &run->facts;
	struct backup_properties stored = { 0 };
	struct why problem = { "" };
	bool has_role, is_usable;

	TEXT_COPY(run->database, resource->name);
	has_role = observe_role(run, why);
	if (!backup_properties_query(run->database, facts->node, &stored, why))
		return skip(run, why);
	if (stored.config[0] == '\0' || !cib_database_has_run(resource))
		return true;
	if (!backup_properties_config(&stored, &facts->config))
		return backup_config_query(run->database, &facts->config, why) >
			   0 ||
		       skip(run, why);
	if (facts->config.is_off)
		return true;
	if (!has_role || !observe_data(run, resource, why))
		return skip(run, why);
	apply_config(run);
	backup_result_parse(stored.result, &facts->result);
	backup_proving_parse(stored.proving, &facts->proving);
	if (facts->config.options.full_days > 1)
		backup_increment_trim(&run->storage.owner, facts->now_s);
	if (stored.storage[0] == '\0' && is_idle(run))
		return true;
	if (!backup_storage_identify(&run->storage, why))
		return skip(run, why);
	is_usable = observe_catalog(run, &problem);
	if (is_usable)
		check_archiving(&run->storage, &problem);
	is_usable = is_usable &&
		    is_owner(run, problem.text[0] == '\0' ? &problem : NULL);
	if (is_usable && facts->gap.nmissing != 0 &&
	    backup_gap_fill(&run->storage.owner, run->storage.place.archive,
		WAL_VERIFY_BRIEF_MB))
		is_usable = observe_archive(run, &problem);
	if (!report_storage(run, stored.storage, problem.text, why))
		return false;
	return is_usable ? do_due_work(run, why)
			 : why_fail(why, "%s", problem.text);
}
