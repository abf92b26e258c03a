/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/restore_recovery.h"

#include <errno.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/types.h>
#include <sys/un.h>
#include <unistd.h>

#include "cli/progress.h"
#include "cli/restore/restore_observe.h"
#include "cli/restore/restore_result.h"
#include "cli/restore/restore_unpack.h"
#include "gauss/files/conf_file.h"
#include "gauss/files/incarnation.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/last_run.h"
#include "gauss/files/replconninfo.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/owner_process.h"
#include "gauss/programs/process.h"
#include "gauss/programs/server_start.h"
#include "gauss/sessions/session.h"
#include "lib/run.h"
#include "lib/shell_words.h"
#include "lib/why.h"

#define LOG     RESTORE_RESULT_LOG
#define SOCKETS "gaussha-sockets"
#define PORT    29400 /* only names the unix socket */

#define DIRECTORY_MAX                                                          \
	(sizeof(((struct sockaddr_un *)0)->sun_path) -                         \
	    sizeof("/" SOCKETS "/.s.PGSQL.65535"))

#define CONTROL_MS 30000
#define QUERY_MS   5000
#define POLL_MS    250
#define START_S    60
#define STOP_S     "3600"
#define STOP_MS    3660000

#define ADDED_MAX (4 * PATH_MAX)

static char text[CONF_FILE_HBA_MAX + ADDED_MAX];

static bool
server_runs(const struct instance *instance)
{
	pid_t pid;

	switch (process_find(instance, &pid)) {
	case PROCESS_RUNNING:
	case PROCESS_DYING:
		return true;
	case PROCESS_STRAY:
		return process_runs_server(instance);
	case PROCESS_ABSENT:
		break;
	}
	return false;
}

enum recovery_step
restore_recovery_examine(const struct instance *instance, struct why *why)
{
	struct recovery_facts facts = {
		.directory = instance->datadir,
		.is_running = server_runs(instance),
		.has_log = owner_file_exists(instance, LOG),
		.has_sockets = owner_file_exists(instance, SOCKETS),
		.has_conf = owner_file_exists(instance, "recovery.conf"),
		.has_done = owner_file_exists(instance, "recovery.done"),
		.has_label = owner_file_exists(instance, "backup_label"),
	};
	struct control control;

	if (!shutdown_control_read(instance,
		moment_after(moment_now(), CONTROL_MS), &control, why))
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

/* Replaces a file by this node's own: the backup may be from another node. */
static bool
write_own(const struct instance *instance, const char *resource,
    const char *name, const char *added, struct why *why)
{
	return write_text(instance, name,
	    last_run_file(resource, name, text, CONF_FILE_HBA_MAX), added, why);
}

/* Copies the backup's own file to NAME.of-backup, once. */
static bool
save_original(
    const struct instance *instance, const char *name, struct why *why)
{
	char copy[64];

	snprintf(copy, sizeof(copy), "%s.of-backup", name);
	return owner_file_exists(instance, copy) ||
	       !owner_file_exists(instance, name) ||
	       write_text(instance, copy,
		   owner_file_read(instance, name, text, CONF_FILE_HBA_MAX), "",
		   why);
}

/*
 * The server must share nothing with the cluster's one on this node. Its
 * archive command fails, so that the WAL files that it completes are archived
 * later, by the new primary.
 */
static void
format_isolation(const struct instance *instance, char ret_text[ADDED_MAX])
{
	int n = snprintf(ret_text, ADDED_MAX,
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
	    "shared_buffers = 256MB\n",
	    instance->datadir, instance->datadir, instance->datadir, PORT);

	if (kept_copy_has_workers(instance))
		n += snprintf(ret_text + n, ADDED_MAX - (size_t)n,
		    KEPT_SETTINGS_WORKERS " = 0\n");
	for (unsigned i = 1; i <= PEERS_MAX; i++)
		n += snprintf(ret_text + n, ADDED_MAX - (size_t)n,
		    "replconninfo%u = ''\n", i);
}

/* Empties the cross_cluster_replconninfo that postgresql.conf has, because the
 * server would listen at their addresses. Old versions lack the name. */
static bool
isolate_from_clusters(const struct instance *instance, struct why *why)
{
	ssize_t n = owner_file_read(
	    instance, "postgresql.conf", text, CONF_FILE_HBA_MAX);
	char added[PEERS_MAX * CONF_NAME_MAX] = "", name[CONF_NAME_MAX];
	struct conf_setting setting = { .name = name };

	for (unsigned i = 1; n >= 0 && i <= PEERS_MAX; i++) {
		size_t length = strlen(added);

		snprintf(name, sizeof(name), "cross_cluster_replconninfo%u", i);
		conf_file_parse(text, &setting, 1);
		if (setting.found)
			snprintf(added + length, sizeof(added) - length,
			    "%s = ''\n", name);
	}
	return write_text(instance, "postgresql.conf", n, added, why);
}

static bool
remove_file(const struct instance *instance, const char *name, struct why *why)
{
	return check_result(
	    instance, name, owner_file_remove(instance, name), why);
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
isolate(const struct instance *instance, const char *resource, struct why *why)
{
	char added[ADDED_MAX], sockets[PATH_MAX + 32];

	if (!restore_recovery_suits_path(instance->datadir, why))
		return false;
	format_isolation(instance, added);
	snprintf(sockets, sizeof(sockets), "%s/" SOCKETS, instance->datadir);
	return kept_directory_relink(instance, why) &&
	       write_own(instance, resource, "postgresql.conf", added, why) &&
	       isolate_from_clusters(instance, why) &&
	       write_text(
		   instance, "pg_hba.conf", 0, "local all all trust\n", why) &&
	       check_result(instance, SOCKETS,
		   owner_directory_make_own(instance, sockets), why) &&
	       /* A copy of a running server's directory has its pid. */
	       remove_file(instance, "postmaster.pid", why) &&
	       instance_remove_signal_files(instance, why);
}

static bool
prepare_conf(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	const char *name = "recovery.conf";
	struct restore_target target;
	time_t restore_s;

	if (!check_result(instance, name,
		owner_file_read(instance, name, text, CONF_FILE_MAX), why))
		return false;
	restore_target_parse(text, &target);
	restore_s = restore_result_next_restore(restore, &target, target.time);
	return write_text(instance, name,
	    restore_target_add(&target, restore_s, text, CONF_FILE_MAX)
		? (ssize_t)strlen(text)
		: -EFBIG,
	    "", why);
}

/* A recovery.done is from an earlier recovery, unless it has come with the log
 * and replaced both recovery.conf and backup_label. */
static bool
prepare_recovery(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	bool has_conf = owner_file_exists(instance, "recovery.conf");

	if (!has_conf && !owner_file_exists(instance, "backup_label") &&
	    owner_file_exists(instance, LOG))
		return true;
	return remove_file(instance, "recovery.done", why) &&
	       remove_file(instance, LOG, why) &&
	       (!has_conf || prepare_conf(restore, why));
}

static bool
stop_server(const struct instance *instance, const char *mode, struct why *why)
{
	const char *argv[] = { "gs_ctl", "stop", "-D", instance->datadir, "-m",
		mode, "-t", STOP_S, NULL };
	char program[OWNER_RUN_PROGRAM_MAX];
	static struct run tool;

	owner_run_prepare(instance, argv, moment_after(moment_now(), STOP_MS),
	    program, &tool);
	return run(&tool, why);
}

/* Killing it would leave its shared memory behind. */
bool
restore_recovery_abort(const struct instance *instance, struct why *why)
{
	if (server_runs(instance))
		(void)stop_server(instance, "immediate", why);
	return !server_runs(instance) ||
	       why_fail(why, "the server in %.300s does not stop",
		   instance->datadir);
}

/* gs_ctl fails if the recovery takes long, so await_end() finds the result. */
static bool
start_recovery(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;

	if (!isolate(instance, restore->resource.name, why) ||
	    !prepare_recovery(restore, why))
		return false;
	return server_start_alone(instance, LOG, START_S, why) ||
	       owner_file_exists(instance, LOG);
}

static bool
note_end(void *context, const char *const columns[])
{
	(void)columns;
	*(bool *)context = true;
	return true;
}

/* Returns true once the server has left recovery. */
static bool
has_recovered(const struct instance *instance)
{
	struct moment deadline = moment_after(moment_now(), QUERY_MS);
	struct instance running = *instance;
	enum session_failure failure;
	struct session *session;
	bool has_ended = false;

	if (!instance_follow_server(&running))
		return false;
	session = session_open(&running, deadline, &failure, NULL);
	if (session != NULL)
		(void)session_ask(session, deadline,
		    "select 1 where not pg_is_in_recovery()", 1, note_end,
		    &has_ended, NULL);
	session_close(session);
	return has_ended;
}

static bool
await_end(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	struct recovery_log log;

	while (server_runs(instance)) {
		if (has_recovered(instance))
			return stop_server(instance, "fast", why);
		if (restore->facts.is_own &&
		    !restore_unpack_leaves_room(instance, why)) {
			(void)restore_recovery_abort(instance, NULL);
			return false;
		}
		(void)poll(NULL, 0, POLL_MS);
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
	bool ok;

	progress_begin_logged("waiting for the backup to replay its WAL");
	ok = (step != RECOVERY_START || start_recovery(restore, why)) &&
	     await_end(restore, why);
	progress_end();
	return ok;
}

static void
remove_sockets(const struct instance *instance)
{
	char path[PATH_MAX + 32];
	struct owner_euid saved;

	snprintf(path, sizeof(path), "%s/" SOCKETS, instance->datadir);
	if (!owner_euid_switch(instance, &saved))
		return;
	(void)rmdir(path);
	owner_euid_restore(&saved);
}

static bool
install_own_settings(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	const char *resource = restore->resource.name;

	return kept_copy_release(instance, why) &&
	       write_own(instance, resource, "postgresql.conf", "", why) &&
	       write_own(instance, resource, "pg_hba.conf", "", why) &&
	       incarnation_remove(instance, why);
}

bool
restore_recovery_run(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	enum recovery_step step = restore_recovery_examine(instance, why);

	if (step == RECOVERY_REFUSED ||
	    !save_original(instance, "pg_hba.conf", why) ||
	    !save_original(instance, "postgresql.conf", why))
		return false;
	if (step != RECOVERY_DONE) {
		printf("Recovering; the server's log is %s/" LOG "\n",
		    instance->datadir);
		(void)fflush(stdout);
		if (!recover(restore, step, why))
			return false;
		why_set(why, "the server in %.300s has not shut down cleanly",
		    instance->datadir);
		if (restore_recovery_examine(instance, why) != RECOVERY_DONE)
			return false;
	}
	remove_sockets(instance);
	return install_own_settings(restore, why) &&
	       (restore->facts.is_in_place || kept_copy_isolate(instance, why));
}

bool
restore_recovery_finish(const struct restore *restore, struct why *why)
{
	const struct instance *instance = &restore->restored;
	char quoted[SHELL_WORDS_PATH_MAX];

	shell_words_path(instance->datadir, quoted);
	why_set(why, "a server runs in %.200s: run gaussha copy close %s",
	    instance->datadir, quoted);
	if (server_runs(instance) || !install_own_settings(restore, why))
		return false;
	why_set(why, "the files for TLS cannot be copied from %.300s",
	    restore->present.datadir);
	return (restore->facts.is_in_place ||
		   kept_copy_return_keys(instance, restore->present.datadir)) &&
	       remove_file(instance, KEPT_SETTINGS_HBA, why) &&
	       remove_file(instance, "recovery.done", why) &&
	       remove_file(instance, LOG, why);
}
