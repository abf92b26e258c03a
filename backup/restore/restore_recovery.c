/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_steps.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/types.h>
#include <sys/un.h>

#include "backup/backup_host.h"
#include "backup/restore/restore_replay.h"
#include "backup/restore/restore_result.h"
#include "backup/restore/restore_tablespaces.h"
#include "backup/restore/restore_unpack.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/tablespaces.h"
#include "gauss/markers/incarnation.h"
#include "gauss/markers/last_run.h"
#include "gauss/programs/server_start.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/conf_included.h"
#include "gauss/settings/replconninfo.h"
#include "lib/await.h"
#include "lib/shell_words.h"

#define LOG     RESTORE_RESULT_LOG
#define SOCKETS "gaussha-sockets"
#define PORT    29400 /* only names the unix socket */

#define DIRECTORY_MAX                                                          \
	(sizeof(((struct sockaddr_un *)0)->sun_path) -                         \
	    sizeof("/" SOCKETS "/.s.PGSQL.65535"))

#define CONTROL_MS 30000
#define POLL_MS    250
#define START_S    60
/*
 * A recovery is stopped if it fetches no new WAL file from the archive for this
 * many hours. Replaying all files in pg_xlog must fit into that time too.
 */
#define STALL_H    6
#define STARTS_MAX 3

/*
 * A trial is deleted anyway, but its check sets hint bits in most pages. The
 * server still repairs torn pages from the backup's double write files.
 */
#define DISPOSABLE "fsync = off\nenable_double_write = off\n"

#define ADDED_MAX (4 * PATH_MAX)

static char text[CONF_FILE_HBA_MAX + ADDED_MAX];

enum recovery_step
restore_recovery_examine(const struct instance *instance, struct why *why)
{
	struct recovery_facts facts = {
		.directory = instance->datadir,
		.is_running = server_stop_is_needed(instance),
		.has_log = owner_file_exists(instance, LOG),
		.has_sockets = owner_file_exists(instance, SOCKETS),
		.has_conf = owner_file_exists(instance, "recovery.conf"),
		.has_done = owner_file_exists(instance, "recovery.done"),
		.has_label = owner_file_exists(instance, "backup_label"),
	};
	struct control control;

	if (!shutdown_control_read(
		instance, moment_in(CONTROL_MS), &control, why))
		return RECOVERY_REFUSED;
	facts.state = control.state;
	return decide_restore_recovery(&facts, why);
}

static bool
check_result(const struct instance *instance, const char *name, ssize_t result,
    struct why *why)
{
	if (result < 0)
		why_set(why, "%s in %.300s cannot be prepared: %s", name,
		    instance->datadir, strerror((int)-result));
	return result >= 0;
}

/* Writes the first n bytes of text, followed by added. n may be -errno. */
static bool
write_text(const struct instance *instance, const char *name, ssize_t n,
    const char *added, struct why *why)
{
	if (!check_result(instance, name, n, why))
		return false;
	snprintf(text + n, sizeof(text) - (size_t)n, "%s", added);
	return check_result(instance, name,
	    owner_file_write(instance, name, text, strlen(text)), why);
}

/* Copies the backup's own file to NAME.of-backup, once. */
static bool
save_original(
    const struct instance *instance, const char *name, struct why *why)
{
	const char *copy = PATH_OF("%s.of-backup", name);

	return owner_file_exists(instance, copy) ||
	       !owner_file_exists(instance, name) ||
	       write_text(instance, copy,
		   owner_file_read(instance, name, text, CONF_FILE_HBA_MAX), "",
		   why);
}

static bool
check_copy(const char *name, int error, struct why *why)
{
	return error == 0 || error == -ENOENT ||
	       why_fail(
		   why, "%.300s cannot be copied: %s", name, strerror(-error));
}

/* Returns 0 or -errno, which is -ENOENT if the data directory lacks the file.
 */
static int
copy_file(const struct restore *restore, const char *name)
{
	const ssize_t n =
	    owner_file_read(&restore->present, name, text, CONF_FILE_MAX);

	return n < 0 ? (int)n
		     : conf_included_write(&restore->restored, name, text);
}

struct inclusion {
	const struct restore *restore;
	bool reports, ok;
	struct why *why;
};

static void
copy_included(const struct conf_entry *entry, void *context)
{
	struct inclusion *inclusion = context;
	const struct restore *restore = inclusion->restore;
	char path[PATH_MAX];
	const char *name;
	int error;

	if (!inclusion->ok || !conf_entry_includes(entry, path))
		return;
	name = conf_included_name(&restore->restored, path);
	if (name == NULL)
		name = conf_included_name(&restore->present, path);
	if (name == NULL)
		return;
	error = copy_file(restore, name);
	if (error == -ENOENT && strcasecmp(entry->name, "include") == 0) {
		if (inclusion->reports)
			output_line_format(stdout,
			    "warning: this node has lost the included file %s: check its settings after the restore",
			    name);
		if (!owner_file_exists(&restore->restored, name))
			error =
			    conf_included_write(&restore->restored, name, "");
	} else if (error == -ENOENT && !restore->facts.is_given_up &&
		   owner_file_exists(&restore->present, "postgresql.conf") &&
		   owner_file_exists(&restore->restored, name))
		error = conf_included_write(&restore->restored, name, "");
	inclusion->ok = check_copy(name, error, inclusion->why);
}

/*
 * Copies the files that postgresql.conf includes. If the node has lost one, the
 * backup's or an empty one is used. conf_walk() visits a line before it reads
 * the file that the line includes.
 */
static bool
copy_included_files(
    const struct restore *restore, bool reports, struct why *why)
{
	struct inclusion inclusion = { restore, reports, true, why };

	conf_walk(
	    &restore->restored, "postgresql.conf", copy_included, &inclusion);
	return inclusion.ok;
}

static void
note_prepared_max(const struct conf_entry *entry, void *context)
{
	if (strcasecmp(entry->name, "max_prepared_transactions") == 0)
		*(long *)context = strtol(entry->value, NULL, 0);
}

/* Returns max_prepared_transactions, or -1 if no file sets it. */
static long
prepared_max(const struct instance *restored)
{
	long value = -1;

	conf_walk(restored, "postgresql.conf", note_prepared_max, &value);
	return value;
}

/*
 * Writes the settings that keep the recovering server from sharing anything
 * with the cluster's server on this node. Its archive command always fails, so
 * that the new primary later archives the WAL files that the recovery
 * completes. A hot standby would refuse lower limits than those in the WAL.
 */
static void
format_isolation(const struct instance *instance, char ret_text[ADDED_MAX])
{
	snprintf(ret_text, ADDED_MAX,
	    "\ndata_directory = '%s'\n"
	    "hba_file = '%s/pg_hba.conf'\n"
	    "unix_socket_directory = '%s/" SOCKETS "'\n"
	    "port = %d\n" SERVER_NO_ADDRESSES "\n"
	    "local_bind_address = '127.0.0.1'\n"
	    "synchronous_standby_names = ''\n"
	    "archive_command = 'false %%p %%f'\n"
	    "archive_dest = ''\n"
	    "logging_collector = off\n"
	    "log_destination = 'stderr'\n"
	    "log_min_messages = warning\n"
	    "lc_messages = 'C'\n"
	    "audit_enabled = off\n"
	    "audit_directory = 'pg_audit'\n"
	    "job_queue_processes = 0\n"
	    "enable_thread_pool = off\n"
	    "ssl = off\n"
	    "hot_standby = off\n"
	    "autovacuum = off\n" KEPT_SETTINGS_WORKERS " = 0\n"
	    "wal_buffers = 16MB\n"
	    "cstore_buffers = 32MB\n"
	    "shared_buffers = 256MB\n",
	    instance->datadir, instance->datadir, instance->datadir, PORT);
	for (unsigned i = 1; i <= PEERS_MAX; i++)
		(void)text_append(
		    ret_text, ADDED_MAX, "replconninfo%u = ''\n", i);
}

/* The present limit may be too low for the transactions in the WAL. */
static bool
allow_prepared(const struct instance *instance, struct why *why)
{
	const long needed = (long)restore_replay_prepared_needed(instance);
	char added[64];

	snprintf(
	    added, sizeof(added), "max_prepared_transactions = %ld\n", needed);
	return needed == 0 || needed <= prepared_max(instance) ||
	       write_text(instance, "postgresql.conf",
		   owner_file_read(
		       instance, "postgresql.conf", text, CONF_FILE_HBA_MAX),
		   added, why);
}

/*
 * Writes postgresql.conf for the recovery: this node's settings, with those
 * disabled that would connect the server to the cluster. Except in a trial,
 * archive_mode stays on, so that completed WAL is marked for archiving.
 */
static bool
write_isolated(const struct restore *restore, struct why *why)
{
	static char own[CONF_FILE_MAX];
	const struct instance *instance = &restore->restored;
	char added[ADDED_MAX], name[TABLESPACE_NAME_MAX];
	ssize_t n = last_run_file(
	    restore->resource.name, "postgresql.conf", own, sizeof(own));

	if (!check_result(instance, "postgresql.conf", n, why))
		return false;
	format_isolation(instance, added);
	if (restore->order.is_trial)
		(void)TEXT_APPEND(added, DISPOSABLE);
	else if (conf_value_is_on(conf_text_get(own, "archive_mode").value))
		(void)TEXT_APPEND(added, "archive_mode = on\n");
	if (!restore->facts.is_in_place)
		(void)TEXT_APPEND(added, TABLESPACE_NAME_SETTING " = '%s'\n",
		    tablespaces_private_name(instance->datadir, name));
	n = kept_settings_disable(own, text, CONF_FILE_HBA_MAX)
		? (ssize_t)strlen(text)
		: -EFBIG;
	return write_text(instance, "postgresql.conf", n, added, why) &&
	       copy_included_files(restore, true, why) &&
	       allow_prepared(instance, why);
}

/* session_open() would refuse a socket with a comma. */
bool
restore_recovery_suits_path(const char *directory, struct why *why)
{
	if (strchr(directory, ',') != NULL)
		return why_fail(why,
		    "the path %.300s has a comma: rename the directory",
		    directory);
	return strlen(directory) <= DIRECTORY_MAX ||
	       why_fail(why,
		   "the path %.300s is too long for a socket: choose one of at most %zu bytes",
		   directory, DIRECTORY_MAX);
}

static bool
isolate(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	const char *sockets = OWNER_PATH(instance, SOCKETS);

	return restore_recovery_suits_path(instance->datadir, why) &&
	       write_isolated(restore, why) &&
	       backup_file_write(
		   instance, "pg_hba.conf", "local all all trust\n", why) &&
	       check_result(instance, SOCKETS,
		   owner_directory_make_own(instance, sockets), why) &&
	       /* A copy of a running server's directory has its pid. */
	       backup_file_remove(instance, "postmaster.pid", why) &&
	       instance_remove_signal_files(instance, why);
}

static bool
prepare_conf(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	const char *name = "recovery.conf";
	struct restore_target target;
	g_auto(ArchivedWal) archive = { 0 };
	char directory[PATH_MAX];
	struct wal_cut cut;
	time_t restore_s = 0; /* of the first restore after the target */

	if (!check_result(instance, name,
		owner_file_read(instance, name, text, CONF_FILE_MAX), why))
		return false;
	restore_target_parse(text, &target);
	if (target.time != 0 &&
	    wal_archived_directory(target.command, directory))
		(void)wal_archived_read(instance, directory, &archive);
	if (target.time != 0)
		restore_s = wal_archived_next_history(
		    &archive, restore->resource.restored_s, target.time);
	if (!restore_replay_prepare(instance, &target, restore_s, why))
		return false;
	return write_text(instance, name,
	    restore_target_add(&target, restore_s,
		restore_replay_read(instance, &target, &cut), text,
		CONF_FILE_MAX)
		? (ssize_t)strlen(text)
		: -EFBIG,
	    "", why);
}

/*
 * Removes an earlier recovery's recovery.done and log, and completes
 * recovery.conf. The files stay if this recovery is being resumed: then the log
 * exists, and both recovery.conf and backup_label are gone.
 */
static bool
prepare_recovery(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	bool has_conf = owner_file_exists(instance, "recovery.conf");

	if (!has_conf && !owner_file_exists(instance, "backup_label") &&
	    owner_file_exists(instance, LOG))
		return true;
	return backup_file_remove(instance, "recovery.done", why) &&
	       backup_file_remove(instance, LOG, why) &&
	       (!has_conf || prepare_conf(restore, why));
}

/*
 * Starts the recovering server. gs_ctl fails if the recovery takes long, so its
 * failure is ignored once the log exists; the wait finds the result.
 */
static bool
start_recovery(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;

	if (!prepare_recovery(restore, why) || !isolate(restore, why))
		return false;
	progress_update("waiting for the backup to replay its WAL", 0);
	return server_start_alone(instance, LOG, START_S, why) ||
	       owner_file_exists(instance, LOG);
}

/* Returns true once the server has left recovery. */
static bool
has_recovered(const struct instance *instance)
{
	g_autoptr(BackupSession) session = backup_session_follow(instance);
	struct session_value row;

	return session != NULL &&
	       session_ask_value(session, moment_in(BACKUP_QUERY_MS),
		   "select 1 where not pg_is_in_recovery()", &row, NULL) &&
	       row.text[0] != '\0';
}

/*
 * Waits until the recovery ends. The server is left running only if it has
 * recovered. A trial's disks are left to its watch.
 */
static bool
await_recovery(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	struct moment advanced = moment_now(); /* by fetching a WAL file */
	struct recovery_log log = { 0 };
	char position[96];

	while (server_stop_is_needed(instance)) {
		const struct recovery_log before = log;

		if (has_recovered(instance))
			return true;
		restore_result_read_log(instance, &log);
		if (strcmp(before.last_wal, log.last_wal) != 0) {
			snprintf(position, sizeof(position),
			    _("waiting for the backup to replay the WAL file %s"),
			    log.last_wal);
			progress_update(position, 0);
			advanced = moment_now();
		}
		why_set(why,
		    "the recovery was stopped, because it has not advanced for %d hours",
		    STALL_H);
		if ((restore->facts.is_own && !restore->order.is_trial &&
			!restore_unpack_leaves_room(instance, why)) ||
		    !await_again(
			moment_after(advanced, STALL_H * INT64_C(3600000)),
			POLL_MS)) {
			(void)server_stop_alone(
			    instance, SERVER_STOP_AT_ONCE, NULL);
			return false;
		}
	}
	restore_result_read_log(instance, &log);
	if (restore->order.is_trial)
		return why_fail(why, "the recovery has failed: %s",
		    log.error[0] == '\0' ? "its server has ended" : log.error);
	return why_fail(why, "the recovery has failed, see %.200s/" LOG "%s%s",
	    instance->datadir, log.error[0] == '\0' ? "" : ": ", log.error);
}

static bool
recover(const struct restore *restore, enum recovery_step step, struct why *why)
{
	SCOPED_PROGRESS("waiting for the backup to replay its WAL");
	return (step != RECOVERY_START || start_recovery(restore, why)) &&
	       await_recovery(restore, why);
}

bool
restore_recovery_open(const struct restore *restore, struct why *why)
{
	return restore_tablespaces_adopt(restore, why) &&
	       recover(restore, RECOVERY_START, why);
}

/*
 * Recovers, checks a backup's pages, and stops the server. Starts it again if
 * the shutdown hung and the server was killed. The server had left recovery by
 * then, so another start only replays its own WAL.
 */
static bool
recover_and_stop(
    const struct restore *restore, enum recovery_step step, struct why *why)
{
	const struct instance *instance = &restore->restored;

	for (unsigned n = 0; n < STARTS_MAX && step != RECOVERY_REFUSED; n++) {
		if (!recover(restore, step, why) ||
		    (n == 0 && restore->facts.is_backup &&
			!restore_verify_and_note(restore, why)))
			return false;
		SCOPED_PROGRESS(
		    "waiting for the recovered database to shut down");
		if (!server_stop_alone(instance, SERVER_STOP_CLEANLY, why))
			return false;
		why_set(why, "the server in %.300s has not shut down cleanly",
		    instance->datadir);
		step = restore_recovery_examine(instance, why);
		if (step == RECOVERY_DONE)
			return true;
	}
	return false;
}

/* Replaces the backup's settings, because it may be from another node. */
static bool
install_own_settings(const struct restore *restore, struct why *why)
{
	static const char *const names[] = { "postgresql.conf", "pg_hba.conf" };
	const struct instance *instance = &restore->restored;
	bool ok = kept_copy_release(instance, why);

	for (size_t i = 0; ok && i < G_N_ELEMENTS(names); i++)
		ok = write_text(instance, names[i],
		    last_run_file(restore->resource.name, names[i], text,
			CONF_FILE_HBA_MAX),
		    "", why);
	return ok && copy_included_files(restore, false, why) &&
	       incarnation_remove(instance, why);
}

/* Otherwise the restored data would not start with the present settings. */
static bool
has_room_for_prepared(const struct instance *instance, struct why *why)
{
	const long limit = prepared_max(instance);
	const unsigned n = restore_replay_count_prepared(instance);

	return limit < 0 || n <= limit ||
	       why_fail(why,
		   "%u transactions were prepared at that time: raise max_prepared_transactions, or choose another time",
		   n);
}

bool
restore_recovery_run(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	const char *sockets = OWNER_PATH(instance, SOCKETS);
	enum recovery_step step = restore_recovery_examine(instance, why);

	if (step == RECOVERY_REFUSED ||
	    (!server_stop_is_needed(instance) &&
		!restore_tablespaces_adopt(restore, why)) ||
	    !save_original(instance, "pg_hba.conf", why) ||
	    !save_original(instance, "postgresql.conf", why))
		return false;
	if (step != RECOVERY_DONE) {
		language_print(stdout,
		    "Recovering; the server's log is %s/" LOG "\n",
		    instance->datadir);
		(void)fflush(stdout);
		if (!recover_and_stop(restore, step, why))
			return false;
	}
	(void)backup_tree_remove(instance, sockets, NULL);
	return install_own_settings(restore, why) &&
	       (restore->facts.is_in_place ||
		   kept_copy_isolate(instance, why)) &&
	       has_room_for_prepared(instance, why);
}

bool
restore_recovery_finish(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	char quoted[SHELL_WORDS_PATH_MAX];

	shell_words_path(instance->datadir, quoted);
	why_set(why, "a server runs in %.200s: run gaussha copy close %s",
	    instance->datadir, quoted);
	if (server_stop_is_needed(instance) ||
	    !install_own_settings(restore, why) ||
	    /* The recovery has not needed these files. */
	    !check_copy(
		"pg_ident.conf", copy_file(restore, "pg_ident.conf"), why) ||
	    !check_copy("mot.conf", copy_file(restore, "mot.conf"), why))
		return false;
	why_set(why, "the files for TLS cannot be copied from %.300s",
	    restore->present.datadir);
	return (restore->facts.is_in_place ||
		   kept_copy_return_keys(instance, restore->present.datadir)) &&
	       backup_file_remove(instance, RESTORE_VERIFY_NOTE, why) &&
	       backup_file_remove(instance, KEPT_SETTINGS_HBA, why) &&
	       backup_file_remove(instance, "recovery.done", why) &&
	       restore_replay_forget(instance, why) &&
	       backup_file_remove(instance, LOG, why);
}
