/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_run.h"

#include <string.h>
#include <time.h>

#include "backup/backup_gap.h"
#include "backup/backup_host.h"
#include "backup/decide_span.h"
#include "cli/admin/command_run.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/times.h"
#include "gauss/settings/conf_file.h"
#include "lib/await.h"

/* How long a job waits for a lock, which a timer may hold for a moment. */
#define LOCK_MS 10000
/* The remote call's timeout, near its maximum: a job has its own deadlines. */
#define JOB_S (12 * 24 * 3600)

bool
backup_run_observe_roles(struct backup_run *run, struct why *why)
{
	struct backup_facts *facts = &run->facts;
	struct selection selection;

	if (!selection_open(run->database, &selection, why))
		return false;
	TEXT_COPY(run->database, selection.name);
	facts->database = run->database;
	facts->node[0] = '\0';
	facts->nnodes = 0;
	facts->is_primary = facts->is_standby = facts->has_rebuild = false;
	facts->has_primary =
	    command_run_is_here(&selection, RUN_PRIMARY, NULL) >= 0;
	EACH_ELEMENT (node, selection.database->nodes) {
		const struct run_node role = command_run_node_of(node);

		if (role.id == selection.status.node) {
			TEXT_COPY(facts->node, node->name);
			facts->is_primary =
			    facts->has_primary && role.is_primary;
			facts->is_standby =
			    facts->has_primary && role.is_standby;
		}
		if (!status_lookup_is_online(node))
			continue;
		facts->has_rebuild |= node->building || node->wants_build;
		if (node->has_database && facts->nnodes < PARTITION_NODES_MAX) {
			TEXT_COPY(facts->names[facts->nnodes], node->name);
			facts->nodes[facts->nnodes++] = role;
		}
	}
	run->follows_region = status_lookup_follows_region(selection.database);
	selection_close(&selection);
	return true;
}

bool
backup_run_observe_data(struct backup_run *run,
    const struct cib_database *resource, struct why *why)
{
	struct conf_setting settings[] = { { .name = "hot_standby" },
		{ .name = "archive_mode" } };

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
	const bool is_read = conf_file_read(&run->storage.owner,
	    "postgresql.conf", settings, G_N_ELEMENTS(settings), NULL);

	run->facts.is_cold = is_read && conf_value_is_off(settings[0].value);
	run->facts.is_archive_off =
	    is_read && !conf_value_is_on(settings[1].value);
	return true;
}

bool
backup_run_observe_node(struct backup_run *run, struct why *why)
{
	const struct cib_database *resource;
	static struct cib cib;

	memset(&cib, 0, sizeof(cib));
	if (!backup_run_observe_roles(run, why))
		return false;
	resource = cib_query_database(run->database, &cib, why);
	return resource != NULL &&
	       backup_run_observe_data(run, resource, why) &&
	       backup_storage_identify(&run->storage, why);
}

void
backup_run_take_properties(
    struct backup_run *run, const struct backup_properties *stored)
{
	const struct backup_config *config = &stored->config;

	run->facts.config = *config;
	run->facts.result = stored->result;
	run->facts.proving = stored->proving;
	run->facts.scheduled_s =
	    times_last_daily(time(NULL), config->minute, config->options.zone);
	backup_place_of(
	    config->directory, config->instance, &run->storage.place);
}

static bool
observe_properties(struct backup_run *run, struct why *why)
{
	struct backup_properties stored;

	if (backup_properties_query(run->database, "", &stored, why) <= 0)
		return false;
	backup_run_take_properties(run, &stored);
	return true;
}

/* Looks for a promotion and for a gap after the newest backup. */
static bool
observe_archive(struct backup_run *run, struct why *why)
{
	const char *directory = run->storage.place.archive;
	struct backup_facts *facts = &run->facts;
	const struct backup *newest = decide_backup_newest(facts);
	g_auto(ArchivedWal) archive = { 0 };
	const struct choice_facts choice = { .archive = &archive,
		.last_restore_s = facts->restored_s };

	facts->promotion = (struct archived_file){ 0 };
	facts->gap = (struct archived_gap){ 0 };
	if (newest == NULL)
		return true;
	if (!wal_archived_read_from(
		&run->storage.owner, directory, newest->stop_lsn, &archive))
		return why_fail(why, "%s cannot be read", directory);
	backup_gap_verify(
	    &run->storage.owner, directory, BACKUP_VERIFY_BRIEF_MB, &archive);
	facts->promotion = wal_history_start(&archive, INT64_MAX);
	if (facts->promotion.term == 0 ||
	    facts->promotion.time <= facts->restored_s)
		facts->promotion = (struct archived_file){ 0 };
	facts->gap = decide_span_gap(&choice, newest);
	return true;
}

bool
backup_run_observe_storage(struct backup_run *run, struct why *why)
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

bool
backup_run_observe(struct backup_run *run, struct why *why)
{
	return backup_run_observe_node(run, why) &&
	       observe_properties(run, why) &&
	       backup_run_observe_storage(run, why);
}

bool
backup_run_close_gap(struct backup_run *run, struct why *why)
{
	return run->facts.gap.nmissing == 0 ||
	       !backup_gap_fill(&run->storage.owner, run->storage.place.archive,
		   BACKUP_VERIFY_BRIEF_MB) ||
	       observe_archive(run, why);
}

static bool
store_result(struct backup_run *run, struct why *why)
{
	char value[BACKUP_TEXT_MAX];

	backup_result_format(&run->facts.result, value);
	return backup_property_store(
	    BACKUP_PROPERTY_RESULT, run->database, "", value, why);
}

static bool
store_proving(struct backup_run *run, struct why *why)
{
	char value[BACKUP_TEXT_MAX];

	backup_proving_format(&run->facts.proving, value);
	return backup_property_store(
	    BACKUP_PROPERTY_PROVING, run->database, "", value, why);
}

static bool
is_owner(const struct backup_run *run, struct why *why)
{
	return backup_owner_is_here(
	    &run->storage.owner, run->storage.place.archive, why);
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
	result->failing_s = 0;
	if (!ok)
		backup_text_append(result->failure, why->text);
	/*
	 * Update the result from the catalog only if the catalog could be read.
	 */
	if (run->facts.catalog.system_identifier == run->storage.identifier)
		*result = decide_backup_result(&run->facts);
	return store_result(run, ok ? why : NULL) && ok;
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
	const struct backup *newest;
	struct why other;
	bool ok;

	if (backup_storage_is_exposed(
		&run->storage.owner, run->storage.place.archive, &other))
		output_line_format(stderr,
		    "Warning: %s. Whoever can change the storage can become the database's superuser.",
		    other.text);
	(void)backup_storage_prune(&run->storage, &run->facts, &other);
	result->begun_s = time(NULL);
	result->ended_s = 0;
	TEXT_COPY(result->node, run->facts.node);
	if (!store_result(run, why))
		return false;
	run->has_begun = true;
	ok = backup_make(&run->storage, &run->facts, why);
	if (!backup_run_observe_storage(run, why))
		return conclude(run, false, why);
	/* The exit status of gs_probackup does not prove that there is a
	 * backup. */
	newest = decide_backup_newest(&run->facts);
	if (ok && (newest == NULL || newest->start_s < result->begun_s))
		ok = why_fail(why,
		    "gs_probackup has ended without a complete backup of the status OK");
	else if (ok)
		language_print(stdout,
		    "Backup %s of %s is made on %s, and is valid.\n",
		    newest->id, run->database, run->facts.node);
	ok = backup_storage_prune(
		 &run->storage, &run->facts, ok ? why : &other) &&
	     ok;
	return conclude(run, ok, why);
}

/*
 * Makes or deletes backups. Another backup may have ended before this node got
 * the lock, so the demand is checked now.
 */
static bool
back_up(struct backup_run *run, struct why *why)
{
	struct backup_facts *facts = &run->facts;
	enum backup_work work = BACKUP_WORK_NONE;
	bool ok;

	if (!backup_run_close_gap(run, why))
		return false;
	if (run->demand == BACKUP_IF_DUE)
		work = decide_backup_work(facts);
	else if (run->demand == BACKUP_ALWAYS ||
		 decide_backup_is_missing(facts))
		work = BACKUP_WORK_MAKE;
	facts->result = decide_backup_result(facts);
	if (work == BACKUP_WORK_MAKE)
		return make_backup(run, why);
	if (work == BACKUP_WORK_NONE)
		return store_result(run, why);
	ok = backup_storage_prune(&run->storage, facts, why);
	run->has_begun = !ok;
	return ok && facts->result.failure[0] == '\0' ? store_result(run, why)
						      : conclude(run, ok, why);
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

	facts->proving = decide_proving_state(facts);
	if (decide_proving_backup(facts) == NULL)
		return store_proving(run, why);
	TEXT_COPY(id, decide_proving_backup(facts)->id);
	facts->proving.begun_s = time(NULL);
	facts->proving.ended_s = 0;
	TEXT_COPY(facts->proving.node, facts->node);
	if (!store_proving(run, why))
		return false;
	run->has_begun = true;
	outcome = restore_proof_run(
	    run->database, id, facts->config.options.proof_directory, &reason);
	outcome = note_verdict(run, id, outcome, &reason);
	if (!backup_run_observe_storage(run, why))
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

static bool
is_online(const struct backup_facts *facts, const char *node)
{
	for (size_t i = 0; i < facts->nnodes; i++)
		if (strcmp(facts->names[i], node) == 0)
			return true;
	return false;
}

/*
 * Reports which job holds the lock. Returns 0 if that job runs. Returns -1 and
 * records the attempt as failed if its node is gone: NFS 4 keeps a dead node's
 * lock until the NFS lease ends.
 */
static int
name_holder(struct backup_run *run, enum backup_lock lock, struct why *why)
{
	struct backup_facts *facts = &run->facts;
	const bool is_proof = lock == BACKUP_LOCK_PROVE;
	const char *node = is_proof ? facts->proving.node : facts->result.node;
	const char *failure =
	    is_proof ? facts->proving.failure : facts->result.failure;
	bool has_ended;
	locale_t paused;

	if (!observe_properties(run, why))
		return -1;
	has_ended =
	    (is_proof ? facts->proving.ended_s : facts->result.ended_s) != 0;
	why_set(why, "another backup of %s is running", run->database);
	if (node[0] == '\0' || (has_ended && failure[0] == '\0'))
		return 0;
	if (!has_ended)
		why_set(why, "another backup of %s is running on %s",
		    run->database, node);
	if (!facts->has_primary || is_online(facts, node))
		return 0;
	/* This reason is stored. */
	paused = translate_pause();
	why_set(why,
	    "%s is offline but still has its lock: wait 2 min, boot it, or if it is dead, delete the file " BACKUP_LOCK_FILE
	    " in %s",
	    node, run->storage.place.backups);
	translate_resume(paused);
	if (has_ended)
		return -1;
	if (is_proof) {
		facts->proving =
		    decide_proving_ended(facts, PROOF_NOT_TRIED, why->text);
		(void)store_proving(run, NULL);
	} else {
		facts->result = decide_backup_result(facts);
		facts->result.failure[0] = '\0';
		backup_text_append(facts->result.failure, why->text);
		(void)store_result(run, NULL);
	}
	return -1;
}

/*
 * Takes a lock on the storage, reads all facts again, and calls work(). The
 * return value is that of backup_run_now().
 */
static int
with_lock(struct backup_run *run, enum backup_lock lock, int64_t timeout_ms,
    bool (*work)(struct backup_run *run, struct why *why), struct why *why)
{
	const struct backup_storage *storage = &run->storage;
	const struct moment deadline = moment_after(moment_now(), timeout_ms);
	SCOPED_FD fd = -1;
	locale_t paused;
	bool ok;

	if (!is_owner(run, why))
		return -1;
	while ((fd = backup_catalog_lock(
		    &storage->owner, &storage->place, lock)) == -EAGAIN)
		if (!await_again(deadline, 500))
			return name_holder(run, lock, why);
	if (fd < 0) {
		why_set(why, "%s cannot be locked: %s", storage->place.backups,
		    strerror(-fd));
		return -1;
	}
	/* The reason of a failure is stored. */
	paused = translate_pause();
	ok = backup_run_observe(run, why) && work(run, why);
	translate_resume(paused);
	return ok ? 1 : -1;
}

static bool
settle_result(struct backup_run *run, struct why *why)
{
	run->facts.result = decide_backup_result(&run->facts);
	return store_result(run, why);
}

static bool
settle_proving(struct backup_run *run, struct why *why)
{
	run->facts.proving = decide_proving_state(&run->facts);
	return store_proving(run, why);
}

bool
backup_run_settle(struct backup_run *run, struct why *why)
{
	const struct backup_facts *facts = &run->facts;
	const struct backup_result result = decide_backup_result(facts);
	struct backup_proving proving;
	char stored[BACKUP_TEXT_MAX], wanted[BACKUP_TEXT_MAX];

	backup_result_format(&facts->result, stored);
	backup_result_format(&result, wanted);
	if (strcmp(stored, wanted) != 0 &&
	    with_lock(run, BACKUP_LOCK_MAKE, 0, settle_result, why) < 0)
		return false;
	proving = decide_proving_state(facts);
	backup_proving_format(&facts->proving, stored);
	backup_proving_format(&proving, wanted);
	return strcmp(stored, wanted) == 0 ||
	       with_lock(run, BACKUP_LOCK_PROVE, 0, settle_proving, why) >= 0;
}

bool
backup_run_has_role(const struct backup_run *run, struct why *why)
{
	if (run->facts.is_primary ||
	    (run->facts.is_standby && !run->facts.is_cold))
		return true;
	if (run->facts.is_cold)
		return why_fail(why,
		    "%s has hot_standby=off, so it can make backups only as the primary: type the command on the primary",
		    run->facts.node);
	return why_fail(why,
	    "%s is neither the primary nor a standby that streams from it: see gaussha status",
	    run->facts.node);
}

static bool
delete_old(struct backup_run *run, struct why *why)
{
	return backup_storage_prune(&run->storage, &run->facts, why);
}

int
backup_run_now(
    struct backup_run *run, enum backup_demand demand, struct why *why)
{
	int result;

	run->demand = demand;
	if (!backup_run_observe(run, why) || !backup_run_has_role(run, why))
		return -1;
	result = with_lock(run, BACKUP_LOCK_MAKE, LOCK_MS, back_up, why);
	if (result <= 0 || demand == BACKUP_IF_DUE ||
	    run->facts.config.options.skips_proofs)
		return result;
	if (!run->facts.config.is_off)
		output_line_format(stdout,
		    "Its proof follows by itself, and older backups stay until then: see gaussha backup list.");
	else if (with_lock(run, BACKUP_LOCK_PROVE, LOCK_MS, prove_backup, why) <
		     0 ||
		 with_lock(run, BACKUP_LOCK_MAKE, LOCK_MS, delete_old, why) < 0)
		return -1;
	return 1;
}

static const struct json_row request_rows[] = {
	JSON_VALUE_ROW(backup_job_request, database),
	JSON_VALUE_ROW(backup_job_request, is_proof),
};
static const struct json_row reply_rows[] = {
	JSON_VALUE_ROW(backup_job_reply, has_begun),
};

static void
try_storage(void *run, void *ret_nothing)
{
	(void)ret_nothing;
	(void)backup_run_observe(run, &(struct why){ "" });
}

/*
 * A job that hangs before it has recorded its attempt is asked for again every
 * minute, so the storage is first read with a deadline.
 */
static bool
serve_job(const void *arguments, struct json *data, struct why *why)
{
	const struct backup_job_request *request = arguments;
	static struct backup_run run;
	bool ok;

	backup_lower_priority(BACKUP_NICE, BACKUP_OOM_SCORE);
	TEXT_COPY(run.database, request->database);
	if (!backup_storage_call(
		try_storage, &run, BACKUP_STALL_MS, &ok, sizeof(ok)))
		return why_fail(
		    why, "the storage of the backups does not respond");
	ok = request->is_proof ? backup_run_observe(&run, why) &&
				     with_lock(&run, BACKUP_LOCK_PROVE, LOCK_MS,
					 prove_backup, why) >= 0
			       : backup_run_now(&run, BACKUP_IF_DUE, why) >= 0;
	envelope_add_members(data, backup_job_command.data,
	    &(struct backup_job_reply){ run.has_begun });
	backup_catalog_done(&run.facts.catalog);
	return ok;
}

const struct envelope_command backup_job_command = {
	.name = "backup-job",
	.timeout_s = JOB_S,
	.arguments = &(const struct json_table)JSON_TABLE(
	    backup_job_request, request_rows),
	.data =
	    &(const struct json_table)JSON_TABLE(backup_job_reply, reply_rows),
	.serve = serve_job,
};
