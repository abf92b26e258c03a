/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_setup.h"

#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "backup/backup_coordinator.h"
#include "backup/backup_host.h"
#include "backup/backup_storage.h"
#include "cli/arguments.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/terminal/output.h"
#include "cli/terminal/result.h"
#include "cli/times.h"
#include "gauss/files/file_system.h"
#include "gauss/files/mot_files.h"
#include "lib/await.h"
#include "lib/run.h"
#include "lib/translate.h"

#define DEFAULT_MINUTE (2 * 60)
/*
 * The name of gs_probackup's instance that the manual of GaussHA 0.6.0 told
 * administrators to create.
 */
#define FORMER_INSTANCE "db"

#define PART_S     240
#define ARCHIVE_MS 180000
#define SET_MS     600000
#define QUERY_MS   15000

#define WAL_FILE_MB 16
#define DAY_S       86400

/* The part of gaussha backup setup that runs on each node. */

struct part_arguments {
	const char *verb; /* "show", "try", "prove" or "schedule" */
	const char *database;
	/* The storage's directory; for "try", the test directory in it. */
	const char *path;
	/* For "show": the directory that --proofs names, or "". */
	const char *proofs;
};

struct part_data {
	bool has_data, archives, has_dest, has_cron;
	int64_t zone_s;     /* local time minus UTC, for GaussHA 0.8.0 */
	bool knows_timeout; /* always; GaussHA 0.8.0 tests it */
	bool bars_backups;
	int64_t timeout_s;
};

static const struct json_row argument_rows[] = {
	JSON_VALUE_ROW(part_arguments, verb),
	JSON_VALUE_ROW(part_arguments, database),
	JSON_VALUE_ROW(part_arguments, path),
	JSON_VALUE_ROW(part_arguments, proofs),
};
static const struct json_row data_rows[] = {
	JSON_VALUE_ROW(part_data, has_data),
	JSON_VALUE_ROW(part_data, archives),
	JSON_VALUE_ROW(part_data, has_dest),
	JSON_VALUE_ROW(part_data, has_cron),
	JSON_VALUE_ROW(part_data, zone_s),
	JSON_VALUE_ROW(part_data, knows_timeout),
	JSON_VALUE_ROW(part_data, bars_backups),
	JSON_VALUE_ROW(part_data, timeout_s),
};
static const struct json_table argument_table =
    JSON_TABLE(part_arguments, argument_rows);
static const struct json_table data_table = JSON_TABLE(part_data, data_rows);

static int64_t
zone_s(void)
{
	time_t now = time(NULL);
	struct tm tm;

	return localtime_r(&now, &tm) != NULL ? tm.tm_gmtoff : 0;
}

static bool
show(const struct backup_storage *storage, struct json *json, struct why *why)
{
	struct backup_archiving archiving;

	if (!mot_files_are_supported(&storage->owner, why) ||
	    !backup_storage_read_archiving(storage, &archiving, why))
		return false;
	envelope_add_members(json, &data_table,
	    &(struct part_data){ .has_data = true,
		.archives = archiving.is_as_set_up,
		.has_dest = archiving.has_dest,
		.has_cron = access(BACKUP_FORMER_CRON, F_OK) == 0,
		.zone_s = zone_s(),
		.knows_timeout = true,
		.bars_backups = session_is_barred(&storage->owner,
		    "gs_probackup", moment_after(moment_now(), QUERY_MS),
		    &(struct why){ "" }),
		.timeout_s = archiving.timeout_s });
	return true;
}

/*
 * Makes the primary switch to a new WAL file, and waits until the old one is in
 * the archive. Does nothing on a standby. The restore point is needed because
 * an idle server would not switch files otherwise.
 */
static bool
prove(const struct backup_storage *storage, struct why *why)
{
	const struct moment deadline = moment_after(moment_now(), QUERY_MS);
	enum session_failure failure;
	g_autoptr(BackupSession) session =
	    session_open(&storage->owner, deadline, &failure, why);
	struct session_value file;

	if (session == NULL)
		return failure == SESSION_REFUSED;
	if (!session_execute(session, deadline,
		"select pg_create_restore_point('gaussha backup setup') where not pg_is_in_recovery()",
		why) ||
	    !session_ask_value(session, moment_after(moment_now(), QUERY_MS),
		"select pg_xlogfile_name(pg_switch_xlog()) where not pg_is_in_recovery()",
		&file, why))
		return false;
	if (file.text[0] == '\0')
		return true;
	const char *path = PATH_OF("%s/%s", storage->place.archive, file.text);
	const struct moment limit = moment_after(moment_now(), ARCHIVE_MS);

	while (!owner_file_exists(&storage->owner, path))
		if (!await_again(limit, 500))
			return why_fail(why,
			    "the primary has not archived %s: its server's log has the reason",
			    path);
	return true;
}

static bool
serve(const void *context, struct json *data, struct why *why)
{
	const struct part_arguments *arguments = context;
	const struct cib_database *resource;
	static struct backup_storage storage;
	static struct cib cib;
	char proofs[PATH_MAX];

	if (strcmp(arguments->verb, "schedule") == 0)
		return backup_timer_control("start", why);
	resource = cib_query_database(arguments->database, &cib, why);
	if (resource == NULL || !cib_database_has_run(resource))
		return resource != NULL;
	if (!cib_open_instance(resource, &storage.owner, why) ||
	    !backup_storage_identify(&storage, why))
		return false;
	if (strcmp(arguments->verb, "try") == 0)
		return backup_trial_join(&storage.owner, arguments->path, why);
	if (!backup_directory_is_valid(arguments->path, why))
		return false;
	backup_place_of(arguments->path, resource->name, &storage.place);
	if (strcmp(arguments->verb, "prove") == 0)
		return backup_owner_claim(
			   &storage.owner, storage.place.archive, why) &&
		       prove(&storage, why);
	if (strcmp(arguments->verb, "show") != 0)
		return why_fail(why, "it does not know this step");
	if (arguments->proofs[0] == '\0')
		return show(&storage, data, why);
	file_system_resolve(arguments->proofs, proofs, sizeof(proofs));
	return backup_storage_may_unpack_in(&storage.owner, proofs, why) &&
	       show(&storage, data, why);
}

const struct envelope_command backup_setup_part = {
	.name = "backup-setup",
	.timeout_s = PART_S,
	.arguments = &argument_table,
	.data = &data_table,
	.serve = serve,
};

/* The part of gaussha backup setup that runs where the command was typed. */

/* Runs a step on all nodes. An offline node does not count as a failure. */
static bool
ask_all(const struct backup_setup *setup, const char *verb, const char *path,
    struct why *why)
{
	struct remote_nodes *nodes = backup_nodes();

	remote_ask_all(nodes, &backup_setup_part,
	    &(struct part_arguments){ verb, setup->run.database, path,
		setup->wanted.options.proof_directory });
	EACH_REMOTE (node, nodes)
		if (!node->has_succeeded && node->state != REMOTE_OFFLINE)
			return why_fail(
			    why, "%s: %.400s", node->name, node->why.text);
	return true;
}

/*
 * Returns the archive_timeout to set. Without --archive-within it is the
 * default, unless the administrator has already set a shorter one.
 */
static int64_t
wanted_timeout_s(const struct backup_setup *setup)
{
	int64_t present_s = setup->archiving.timeout_s;

	if (setup->wanted.options.archive_s != 0)
		return setup->wanted.options.archive_s;
	return present_s > 0 && present_s < BACKUP_ARCHIVE_DEFAULT_S
		   ? present_s
		   : BACKUP_ARCHIVE_DEFAULT_S;
}

static bool
observe_nodes(struct backup_setup *setup, struct why *why)
{
	struct remote_nodes *nodes = backup_nodes();

	if (!ask_all(setup, "show", setup->wanted.directory, why))
		return false;
	setup->all_archive = setup->all_in_time = true;
	setup->any_has_dest = false;
	setup->silent[0] = '\0';
	setup->with_cron[0] = setup->barred[0] = '\0';
	EACH_REMOTE (node, nodes) {
		const struct part_data *data =
		    node->has_succeeded ? node->data : NULL;
		const char *name = node->name;

		if (data == NULL)
			g_strlcpy(setup->silent, name, BACKUP_NAME_MAX);
		if (data == NULL || !data->has_data)
			continue;
		setup->all_archive &= data->archives;
		setup->any_has_dest |= data->has_dest;
		setup->all_in_time &=
		    data->timeout_s == wanted_timeout_s(setup);
		if (data->bars_backups)
			g_strlcpy(setup->barred, name, BACKUP_NAME_MAX);
		if (data->has_cron)
			g_strlcpy(setup->with_cron, name, BACKUP_NAME_MAX);
	}
	return true;
}

static bool
check_directory(const char *directory, struct why *why)
{
	char resolved[PATH_MAX], mount[PATH_MAX];
	struct stat st;

	file_system_resolve(directory, resolved, sizeof(resolved));
	if (file_system_find_unmounted(UNMOUNTED_FSTAB, resolved, mount))
		return why_fail(why,
		    "%.200s is in /etc/fstab, but is not mounted: mount it first",
		    mount);
	/* Accept EACCES: on NFS with root_squash, root may have no access. */
	if (stat(directory, &st) == 0 ? S_ISDIR(st.st_mode) : errno == EACCES)
		return true;
	return why_fail(why,
	    "%s is not a directory: mount the shared storage, and create the directory on it",
	    directory);
}

/*
 * Chooses gs_probackup's instance, and reads its catalog. An existing instance
 * with this database's backups is reused. Otherwise the instance gets the
 * resource's name, and the catalog stays empty if no instance of that name
 * exists.
 */
static void
observe_catalog(struct backup_setup *setup)
{
	struct backup_storage *storage = &setup->run.storage;
	struct backup_catalog *catalog = &setup->run.facts.catalog;
	const char *const names[] = { setup->run.facts.config.instance,
		FORMER_INSTANCE, setup->run.database };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		if (names[i][0] == '\0')
			continue;
		backup_catalog_done(catalog);
		snprintf(
		    setup->wanted.instance, BACKUP_NAME_MAX, "%s", names[i]);
		backup_place_of(
		    setup->wanted.directory, names[i], &storage->place);
		if (backup_catalog_read(
			&storage->owner, &storage->place, catalog, NULL) &&
		    catalog->system_identifier == storage->identifier)
			return;
	}
}

/*
 * Fills in the options that the command line omits from the stored
 * configuration.
 */
static void
complete_wanted(struct backup_setup *setup, const struct backup_config *config)
{
	struct backup_options *options = &setup->wanted.options;

	if (setup->wanted.keep == 0)
		setup->wanted.keep = config->keep;
	if (!setup->has_minute)
		setup->wanted.minute = config->minute;
	if (setup->has_minute || config->options.zone[0] == '\0')
		times_local_zone(options->zone, sizeof(options->zone));
	else
		TEXT_COPY(options->zone, config->options.zone);
	if (!setup->has_proofs)
		(void)backup_proofs_parse(
		    backup_proofs_text(&config->options), options);
	if (options->full_days == 0)
		options->full_days = config->options.full_days;
	if (options->archive_s == 0)
		options->archive_s = config->options.archive_s;
}

static bool
observe(void *state, struct why *why)
{
	struct backup_setup *setup = state;
	struct backup_config *config = &setup->run.facts.config;
	struct backup_properties stored;
	int found;

	if (!backup_run_observe_node(&setup->run, why) ||
	    !backup_storage_responds(&setup->run.storage.owner,
		setup->wanted.directory, BACKUP_STORAGE_MS, why) ||
	    !check_directory(setup->wanted.directory, why))
		return false;
	found = backup_properties_query(setup->run.database, "", &stored, why);
	*config = stored.config;
	if (found < 0)
		return false;
	if (found == 0)
		*config = (struct backup_config){ .minute = DEFAULT_MINUTE,
			.is_off = true };
	complete_wanted(setup, config);
	observe_catalog(setup);
	if (backup_owner_is_not_other(&setup->run.storage.owner,
		setup->run.storage.place.archive, &setup->foreign))
		setup->foreign.text[0] = '\0';
	return backup_storage_read_mark(
		   &setup->run.storage, &setup->mark, why) &&
	       backup_storage_read_archiving(
		   &setup->run.storage, &setup->archiving, why) &&
	       observe_nodes(setup, why);
}

static bool
has_catalog(const struct backup_setup *setup)
{
	return setup->run.facts.catalog.system_identifier ==
	       setup->run.storage.identifier;
}

static bool
keeps_place(const struct backup_setup *setup)
{
	const struct backup_config *config = &setup->run.facts.config;

	return strcmp(config->directory, setup->wanted.directory) == 0 &&
	       strcmp(config->instance, setup->wanted.instance) == 0;
}

static bool
decide_is_possible(const struct backup_setup *setup, struct why *why)
{
	const struct backup_run *run = &setup->run;

	if (setup->wanted.keep == 0)
		return why_fail(why,
		    "say how many backups to keep, for example with --keep 7");
	if (setup->mark == BACKUP_MARK_FOREIGN ||
	    (run->facts.catalog.system_identifier != 0 && !has_catalog(setup)))
		return why_fail(why,
		    "%s is used by another database: give each database a directory of its own",
		    setup->wanted.directory);
	if (setup->foreign.text[0] != '\0')
		return why_fail(why, "%s", setup->foreign.text);
	if (setup->barred[0] != '\0')
		return why_fail(why,
		    "pg_hba.conf on %s does not admit gs_probackup without a password: first run gaussha hba add \"local postgres %s trust\" --db %s --apply",
		    setup->barred, run->storage.owner.owner, run->database);
	if (setup->mark == BACKUP_MARK_UNKNOWN_WAL &&
	    !setup->archiving.is_here && !has_catalog(setup))
		return why_fail(why,
		    "%s has WAL that may be another database's: move it away, or choose another directory",
		    run->storage.place.archive);
	/*
	 * A new directory must be tested on all nodes, because one node alone
	 * cannot tell shared storage from an empty mount point.
	 */
	if (setup->silent[0] != '\0' &&
	    !(keeps_place(setup) && setup->mark == BACKUP_MARK_OURS))
		return why_fail(why,
		    "%s is offline, so the directory cannot be tried there: start the node, or remove it",
		    setup->silent);
	return run->follows_region || backup_run_has_role(run, why);
}

/* Returns the next step of the setup, or 0 if nothing is left to do. */
static enum backup_setup_action
decide_action(const struct backup_setup *setup, unsigned last)
{
	const struct backup_config *config = &setup->run.facts.config;

	if (setup->mark != BACKUP_MARK_OURS || !has_catalog(setup))
		return BACKUP_SETUP_PREPARE;
	if (!config->is_off && !(setup->all_archive && keeps_place(setup)))
		return BACKUP_SETUP_SUSPEND;
	if (!setup->all_archive || !setup->all_in_time)
		return BACKUP_SETUP_ARCHIVE;
	if (config->is_off && last != BACKUP_SETUP_PROVE)
		return BACKUP_SETUP_PROVE;
	if (config->is_off || config->keep != setup->wanted.keep ||
	    config->minute != setup->wanted.minute ||
	    !backup_options_equal(&config->options, &setup->wanted.options))
		return BACKUP_SETUP_STORE;
	if (last < BACKUP_SETUP_TIMERS)
		return BACKUP_SETUP_TIMERS;
	if (!setup->run.follows_region &&
	    decide_backup_is_missing(&setup->run.facts))
		return BACKUP_SETUP_BACKUP;
	return 0;
}

static struct driver_step
decide(const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct backup_setup *setup = state;
	enum backup_setup_action action =
	    decide_action(setup, attempt->last.action);

	if (!decide_is_possible(setup, why))
		return (struct driver_step){ .verdict = DRIVER_REFUSE };
	/*
	 * No step may follow the first backup, because that step releases the
	 * cluster lock.
	 */
	if (action != 0 && attempt->last.action != BACKUP_SETUP_BACKUP)
		return (struct driver_step){ .verdict = DRIVER_ACT,
			.action = action,
			.changes_nothing = action == BACKUP_SETUP_TIMERS &&
					   decide_action(setup, action) == 0,
			.keeps_facts = action == BACKUP_SETUP_BACKUP };
	why_set(why,
	    "Backups of %s are set up, daily at %s. gaussha backup list shows them.",
	    setup->run.database, BACKUP_SCHEDULE_TEXT(&setup->wanted));
	return (struct driver_step){ .verdict = DRIVER_DONE };
}

static void
summarize(const struct backup_setup *setup, struct summary *summary)
{
	const struct backup_config *wanted = &setup->wanted;
	size_t n = setup->run.facts.catalog.n;

	summary_add(summary, "Action", "back up %s into %s, daily at %s",
	    setup->run.database, wanted->directory,
	    BACKUP_SCHEDULE_TEXT(wanted));
	if (setup->archiving.present[0] != '\0' && !setup->archiving.is_here)
		summary_add(summary, "Nodes",
		    "all archive into %s; THIS IS REPLACED: %.200s",
		    setup->run.storage.place.archive, setup->archiving.present);
	else
		summary_add(summary, "Nodes",
		    "all archive into %s; a standby makes the backups",
		    setup->run.storage.place.archive);
	summary_add(summary, "Clients", "stay connected");
	if (n > 0)
		summary_add(summary, "Data",
		    "%u backups are kept, of the %zu there and new ones; older ones and their WAL are DELETED",
		    wanted->keep, n);
	else
		summary_add(summary, "Data",
		    "%u backups are kept; older ones and their WAL are deleted",
		    wanted->keep);
	summary_add(summary, "Undo", "gaussha backup off");
}

static bool
try_directory(const struct backup_setup *setup, struct why *why)
{
	const struct backup_storage *storage = &setup->run.storage;
	const char *const paths[] = { storage->place.archive,
		storage->place.catalog };
	char trial[BACKUP_TRIAL_MAX];

	for (size_t i = 0; i < G_N_ELEMENTS(paths); i++) {
		if (!backup_trial_begin(&storage->owner, paths[i], trial, why))
			return false;
		progress_begin("trying the directory on all nodes");
		const bool ok = ask_all(setup, "try", trial, why);
		progress_end();
		backup_trial_end(&storage->owner, trial);
		if (!ok)
			return false;
	}
	if (setup->silent[0] != '\0')
		output_line_format(stdout,
		    "%s is offline, so the directory was not tried there.",
		    setup->silent);
	else
		output_line_format(stdout,
		    "All nodes share %s, and %s can write there.",
		    setup->wanted.directory, setup->run.storage.owner.owner);
	return true;
}

static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	const struct backup_setup *setup = state;
	const struct backup_storage *storage = &setup->run.storage;
	int64_t timeout_s = wanted_timeout_s(setup);
	struct why problem;

	/*
	 * Skip the test that all nodes can write to the storage if only the
	 * configuration changes, so that --keep can be changed on a full disk.
	 */
	if (question->step->action != BACKUP_SETUP_STORE &&
	    !try_directory(setup, why))
		return false;
	if (backup_storage_is_exposed(
		&storage->owner, storage->place.archive, &problem))
		return why_fail(why,
		    "%s, and whoever can change the storage can become the database's superuser: let only root and %s own and write it",
		    problem.text, storage->owner.owner);
	if (setup->with_cron[0] != '\0')
		output_line_format(stdout,
		    "%s still has " BACKUP_FORMER_CRON
		    ": delete it on every node, or two backups are made each day.",
		    setup->with_cron);
	output_line_format(stdout,
	    "Each commit is archived within %u s. Even on a quiet database that takes up to %u MB a day; --archive-within changes it.",
	    (unsigned)timeout_s,
	    (unsigned)((DAY_S + timeout_s - 1) / timeout_s * WAL_FILE_MB));
	summarize(setup, &question->summary);
	question->unapplied = _("Nothing was changed.");
	if (!question->attempt->applies)
		summary_print(&question->summary, stdout);
	return true;
}

static bool
store(const char *database, const struct backup_config *config, struct why *why)
{
	char options[BACKUP_TEXT_MAX], value[BACKUP_TEXT_MAX];

	backup_options_format(&config->options, options);
	backup_config_format(config, value);
	return backup_property_store(
		   BACKUP_PROPERTY_OPTIONS, database, "", options, why) &&
	       backup_property_store(
		   BACKUP_PROPERTY_CONFIG, database, "", value, why);
}

/* Runs gaussha set with up to four settings. */
static bool
set_everywhere(
    const char *database, const char *const settings[4], struct why *why)
{
	const char *const argv[] = { "gaussha", "set", "--apply", "--yes",
		"--db", database, settings[0], settings[1], settings[2],
		settings[3], NULL };
	struct run tool = { .argv = argv,
		.deadline = moment_after(moment_now(), SET_MS) };

	return run(&tool, why);
}

static bool
turn_archive_on(const struct backup_setup *setup, struct why *why)
{
	g_autofree char *timeout = g_strdup_printf(
	    "archive_timeout=%" PRId64, wanted_timeout_s(setup));
	char command[BACKUP_COMMAND_MAX + 32] = "archive_command=";

	backup_storage_archive_command(
	    &setup->run.storage, command + strlen(command));
	SCOPED_PROGRESS("turning the archive on");
	return set_everywhere(setup->run.database,
	    (const char *[4]){ command, "archive_mode=on", timeout,
		setup->any_has_dest ? "archive_dest=''" : NULL },
	    why);
}

static bool
has_increments(const struct backup_config *config)
{
	return !config->is_off && config->options.full_days > 1;
}

/*
 * Lets the servers record their changed pages if the wanted configuration has
 * incremental backups. Turns that off only if the former one had them.
 */
static bool
track_changes(const char *database, const struct backup_config *former,
    const struct backup_config *wanted, struct why *why)
{
	if (has_increments(wanted) ? has_increments(former)
				   : former->options.full_days <= 1)
		return true;
	SCOPED_PROGRESS("setting enable_cbm_tracking");
	return set_everywhere(database,
	    (const char *[4]){ has_increments(wanted)
				   ? "enable_cbm_tracking=on"
				   : "enable_cbm_tracking=off" },
	    why);
}

static bool
is_archiving(const struct status_database *database)
{
	const struct status_node *primary = status_lookup_primary(database);

	return primary == NULL || primary->has.archive_waiting;
}

/* Only a terminal is asked, because scripts run the command without --yes. */
static bool
wants_archive_ended(const struct arguments *arguments)
{
	if (arguments->end_archive || arguments->yes || arguments->json ||
	    !isatty(STDIN_FILENO))
		return arguments->end_archive;
	output_line(stdout,
	    "The archive grows until a backup is made. If you end it, later times cannot be restored.");
	(void)fflush(stdout);
	return summary_prompt(
	    _("Stop archiving the WAL too? Type yes:"), "yes");
}

int
backup_setup_turn_off(const struct arguments *arguments)
{
	const struct status_database *database;
	struct backup_properties former;
	struct backup_config config;
	struct why why;
	bool archives;
	int found;

	if (!cluster_lock_take("backup off", LOCK_CLUSTER, &why) ||
	    (database = selection_peek(arguments->database, &why)) == NULL ||
	    (found = backup_properties_query(
		 database->name, "", &former, &why)) < 0)
		return output_failure(&why);
	if (found == 0) {
		output_line(stdout, why.text);
		return 0;
	}
	config = former.config;
	config.is_off = true;
	archives = is_archiving(database);
	result_set_changed(
	    !former.config.is_off || (archives && arguments->end_archive));
	if ((!former.config.is_off && !store(database->name, &config, &why)) ||
	    !track_changes(database->name, &former.config, &config, &why))
		return output_failure(&why);
	output_line_format(stdout,
	    "The schedule is off; gaussha backup setup %s turns it on again.",
	    config.directory);
	if (archives && !wants_archive_ended(arguments)) {
		output_line_format(stdout,
		    "WAL is still archived, and only gaussha backup now deletes it. To stop that: gaussha backup off --end-archive --db %s",
		    database->name);
		return 0;
	}
	if ((archives || arguments->end_archive) &&
	    !set_everywhere(
		database->name, (const char *[4]){ "archive_mode=off" }, &why))
		return output_failure(&why);
	output_line(stdout,
	    "No WAL is archived. The backups stay, and restore the times up to the last archived WAL.");
	return 0;
}

/*
 * Makes the first backup, unless a node's backup timer has made one already.
 * Waits while another backup is running.
 */
static struct driver_step
make_first_backup(void *context, struct why *why)
{
	struct backup_run *run = context;
	int result = -1;

	if (backup_run_observe(run, why))
		result = decide_backup_is_missing(&run->facts)
			     ? backup_run_now(run, BACKUP_IF_MISSING, why)
			     : 1;
	if (result == 0)
		return (struct driver_step){ .verdict = DRIVER_WAIT,
			.timeout_ms = BACKUP_RUN_MS };
	return (struct driver_step){ .verdict = result > 0 ? DRIVER_DONE
							   : DRIVER_REFUSE };
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	struct backup_setup *setup = state;
	struct backup_config config = setup->run.facts.config;

	switch ((enum backup_setup_action)step->action) {
	case BACKUP_SETUP_PREPARE:
		return backup_storage_prepare(&setup->run.storage, why);
	case BACKUP_SETUP_SUSPEND:
		config.is_off = true;
		return store(setup->run.database, &config, why);
	case BACKUP_SETUP_ARCHIVE:
		return turn_archive_on(setup, why);
	case BACKUP_SETUP_PROVE: {
		SCOPED_PROGRESS(
		    "waiting for the primary to archive a WAL file");
		return ask_all(setup, "prove", setup->wanted.directory, why);
	}
	case BACKUP_SETUP_STORE:
		setup->wanted.since_s =
		    config.is_off ? time(NULL) : config.since_s;
		return track_changes(
			   setup->run.database, &config, &setup->wanted, why) &&
		       store(setup->run.database, &setup->wanted, why);
	case BACKUP_SETUP_TIMERS:
		return ask_all(setup, "schedule", "", why);
	case BACKUP_SETUP_BACKUP:
		break;
	}
	cluster_lock_release();
	return driver_await(
	    _("making the first backup"), make_first_backup, &setup->run, why);
}

const struct driver_command backup_setup_command = {
	.name = "backup setup",
	.needs_root = N_("this command changes all nodes: run it as root"),
	.unfinished = N_("the setup is not finished"),
	.observe = observe,
	.decide = decide,
	.describe = describe,
	.act = act,
};

static bool
try_on(const char *name, const struct cib_database *resource,
    const struct backup_config *config, struct why *why)
{
	static struct backup_storage storage;
	char trial[BACKUP_TRIAL_MAX];
	const struct part_arguments arguments = { "try", resource->name, trial,
		"" };
	struct remote_node *node = backup_nodes_find(name, why);
	bool ok;

	backup_place_of(config->directory, config->instance, &storage.place);
	if (node == NULL || !cib_open_instance(resource, &storage.owner, why) ||
	    !backup_storage_identify(&storage, why) ||
	    !backup_storage_check(&storage, why) ||
	    !backup_trial_begin(
		&storage.owner, storage.place.archive, trial, why))
		return false;
	ok = remote_ask(node, &backup_setup_part, &arguments) ||
	     why_fail(why, "%s", node->why.text);
	backup_trial_end(&storage.owner, trial);
	return ok;
}

void
backup_setup_warn_of_node(const char *name)
{
	struct backup_properties stored;
	static struct cib cib;
	struct why why;

	if (!cib_query_resources(&cib, &why))
		return;
	for (unsigned i = 0; i < cib.ndatabases; i++)
		if (backup_properties_query(
			cib.databases[i].name, "", &stored, &why) > 0 &&
		    !try_on(name, &cib.databases[i], &stored.config, &why))
			output_line_format(stdout,
			    "Warning: the trial of the backups' storage %s on %s has failed: %s. Without that storage it can make no backup, and as the primary it archives no WAL.",
			    stored.config.directory, name, why.text);
}
