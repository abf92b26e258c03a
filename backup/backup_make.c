/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_make.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "backup/backup_increment.h"
#include "backup/backup_mot.h"
#include "backup/backup_run.h"
#include "backup/backup_tablespaces.h"
#include "backup/decide_increment.h"
#include "backup/probackup.h"
#include "cli/driver.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "gauss/files/backup_label.h"
#include "gauss/files/mot_files.h"
#include "gauss/files/small_file.h"
#include "gauss/owner.h"
#include "gauss/programs/owner_process.h"
#include "gauss/sessions/session.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"

#define TABLESPACE_MAP "tablespace_map"
#define NOTE_MAX       128
#define QUERY_MS       10000
/*
 * How long to wait for the server to end the session of a killed gs_probackup.
 */
#define SESSION_END_MS 5000

/* One run of gs_probackup. */
struct backup_attempt {
	const struct backup_storage *storage;
	const struct backup_facts *facts;
	const struct backup *base; /* NULL for a full backup */
	char origin[BACKUP_ORIGIN_MAX];
	struct probackup_report report;
};

/*
 * Returns true if an aborted backup has left backup_label or tablespace_map;
 * the server refuses a new backup while either exists. The server leaves
 * tablespace_map when it aborts a backup itself, and an empty backup_label if
 * its disk was full.
 */
static bool
has_leftover(const struct instance *owner)
{
	struct backup_label_facts label;
	struct stat st;

	if (owner_file_stat(owner, BACKUP_LABEL_FILE, &st) != 0)
		return owner_file_exists(owner, TABLESPACE_MAP);
	backup_label_observe(owner, &label);
	return st.st_size == 0 || decide_label_is_of_probackup(label.text);
}

static bool
note_row(void *ret_has_row, const char *const columns[])
{
	(void)columns;
	*(bool *)ret_has_row = true;
	return true;
}

/*
 * Waits while a gs_probackup is connected, because the backup_label may belong
 * to a backup that an administrator is running.
 */
static struct driver_step
await_no_probackup(void *session, struct why *why)
{
	bool is_connected = false;

	if (!session_ask(session, moment_after(moment_now(), QUERY_MS),
		"select 1 from pg_stat_activity where application_name = 'gs_probackup'",
		1, note_row, &is_connected, why))
		return (struct driver_step){ .verdict = DRIVER_REFUSE };
	return (struct driver_step){
		.verdict = is_connected ? DRIVER_WAIT : DRIVER_DONE,
		.timeout_ms = SESSION_END_MS,
	};
}

/*
 * Ends the backup of a gs_probackup that was killed on the primary. A failure
 * of pg_stop_backup() is ignored, because that function ends the backup first,
 * and only then waits for the archive. If a leftover file remains, the next
 * gs_probackup reports it.
 */
static void
end_abandoned_backup(const struct instance *owner)
{
	enum session_failure failure;
	struct session *session;
	struct why why;

	if (!has_leftover(owner))
		return;
	session = session_open(
	    owner, moment_after(moment_now(), QUERY_MS), &failure, &why);
	if (session != NULL &&
	    driver_await("waiting for another gs_probackup to disconnect",
		await_no_probackup, session, &why) &&
	    has_leftover(owner)) {
		(void)session_execute(session,
		    moment_after(moment_now(), QUERY_MS),
		    "select pg_stop_backup()", &why);
		if (has_leftover(owner) &&
		    owner_file_remove(owner, BACKUP_LABEL_FILE) == 0)
			(void)owner_file_remove(owner, TABLESPACE_MAP);
	}
	session_close(session);
}

/*
 * Prints the captured end of gs_probackup's output, without its progress lines.
 */
static void
print_output(const char *output)
{
	struct probackup_position position;
	char line[WHY_MAX];

	for (size_t n; *output != '\0'; output += n + (output[n] != '\0')) {
		n = strcspn(output, "\r\n");
		snprintf(line, sizeof(line), "%.*s", (int)n, output);
		if (n > 0 && !probackup_position_parse(line, &position))
			output_line_format(stderr, "%s", line);
	}
}

/* Returns the server's term, or 0. */
static uint64_t
query_term(const struct instance *owner)
{
	const struct moment deadline = moment_after(moment_now(), QUERY_MS);
	enum session_failure failure;
	struct session *session = session_open(owner, deadline, &failure, NULL);
	struct server_state state;
	const bool ok =
	    session != NULL && session_state(session, deadline, &state, NULL);

	session_close(session);
	return ok ? state.term : 0;
}

static void
format_note(const struct backup_attempt *attempt, char ret_option[NOTE_MAX])
{
	if (upgrade_state_is_open(attempt->facts->upgrade))
		snprintf(ret_option, NOTE_MAX, "--note=" BACKUP_NOTE_UPGRADE);
	else
		snprintf(ret_option, NOTE_MAX,
		    "--note=" BACKUP_NOTE_RELEASE "%u%s%s" BACKUP_NOTE_TERM
		    "%" PRIu64,
		    attempt->facts->release,
		    attempt->origin[0] != '\0' ? BACKUP_NOTE_ORIGIN : "",
		    attempt->origin, query_term(&attempt->storage->owner));
}

static bool
run_probackup(struct backup_attempt *attempt, struct why *why)
{
	const struct backup_storage *storage = attempt->storage;
	struct probackup_report *report = &attempt->report;
	char program[OWNER_RUN_PROGRAM_MAX], port[16], note[NOTE_MAX];
	char timeout[32];
	char threads[PROBACKUP_OPTION_MAX],
	    externals[BACKUP_EXTERNAL_OPTION_MAX];
	const char *argv[] = { "gs_probackup", "backup", "-B",
		storage->place.catalog, "--instance", storage->place.instance,
		"-b", attempt->base != NULL ? "PTRACK" : "FULL", "-D",
		storage->owner.datadir, "-h", storage->owner.socket_dir, "-p",
		port, "-d", "postgres", "-w", "--compress", "--progress",
		probackup_threads_option(threads), timeout, externals, note,
		NULL };
	static struct run tool;
	bool ok;

	if (!backup_tablespaces_option(&storage->owner, externals, why))
		return false;
	snprintf(port, sizeof(port), "%u", storage->owner.port);
	/*
	 * The default of 120 s is too short for the checkpoint that starts a
	 * backup. --archive-timeout is not raised, because the backup of an
	 * idle standby waits for a fifth of it.
	 */
	snprintf(timeout, sizeof(timeout), "--rw-timeout=%d",
	    (int)(BACKUP_RUN_MS / 1000));
	format_note(attempt, note);
	owner_run_prepare(&storage->owner, argv,
	    moment_after(moment_now(), BACKUP_RUN_MS), program, &tool);
	tool.keeps_end = true;
	tool.on_line = probackup_read_line;
	tool.context = report;
	progress_begin_logged("waiting for gs_probackup to make the backup");
	ok = run(&tool, why);
	progress_end();
	if (ok)
		return true;
	if (report->is_disk_full)
		return why_fail(
		    why, "the disk of %s is full", storage->place.catalog);
	print_output(tool.output);
	if (report->error[0] != '\0' && !tool.timed_out)
		why_set(why, "gs_probackup has failed: %s", report->error);
	return false;
}

/*
 * Changes a backup's status from OK to ERROR, so that no restore uses it and
 * the next deletion of old backups removes it.
 */
static void
mark_as_failed(const char *directory)
{
	static const char good[] = "\nstatus = OK\n";
	char text[8192], changed[sizeof(text) + 8];
	const char *status;

	if (small_file_read(directory, "backup.control", text, sizeof(text)) <
	    0)
		return;
	status = strstr(text, good);
	if (status == NULL)
		return;
	snprintf(changed, sizeof(changed), "%.*s\nstatus = ERROR\n%s",
	    (int)(status - text), text, status + strlen(good));
	(void)small_file_write(
	    directory, "backup.control", changed, strlen(changed));
}

/*
 * Checks that the new backup has all tablespaces and MOT tables. A tablespace
 * may have been created after gs_probackup's options were chosen.
 */
static bool
has_all_tables(const char *directory, struct why *why)
{
	if (!backup_tablespaces_lacks_any(directory, why))
		return backup_mot_is_whole(directory, why);
	why_prefix(why, "the new backup is not usable");
	return false;
}

static bool
is_on_its_base(const struct backup_attempt *attempt, struct why *why)
{
	char origin[BACKUP_ORIGIN_MAX];

	if (attempt->base == NULL)
		return true;
	backup_increment_origin(
	    &attempt->storage->owner, attempt->facts->node, origin);
	return (strcmp(origin, attempt->origin) == 0 &&
		   strcmp(attempt->report.parent, attempt->base->id) == 0) ||
	       why_fail(why,
		   "a promotion or another backup has come between the increment and its base");
}

static bool
verify(const struct backup_attempt *attempt, struct why *why)
{
	const struct backup_storage *storage = attempt->storage;
	char directory[BACKUP_PATH_MAX + PROBACKUP_ID_MAX];
	struct owner_euid saved;
	bool ok = is_on_its_base(attempt, why);

	snprintf(directory, sizeof(directory), "%s/%s", storage->place.backups,
	    attempt->report.id);
	if (!owner_euid_switch(&storage->owner, &saved))
		return why_fail(why, "cannot act as the database's owner: %s",
		    strerror(errno));
	ok = ok && has_all_tables(directory, why);
	if (!ok)
		mark_as_failed(directory);
	owner_euid_restore(&saved);
	return ok;
}

static bool
try_backup(struct backup_attempt *attempt, struct why *why)
{
	const struct instance *owner = &attempt->storage->owner;

	end_abandoned_backup(owner);
	if (run_probackup(attempt, why))
		return verify(attempt, why);
	end_abandoned_backup(owner);
	return false;
}

bool
backup_make(const struct backup_storage *storage,
    const struct backup_facts *facts, struct why *why)
{
	struct backup_attempt attempt = { .storage = storage, .facts = facts };

	if (!mot_files_are_supported(&storage->owner, why))
		return false;
	if (facts->config.options.full_days <= 1)
		return try_backup(&attempt, why);
	backup_increment_origin(&storage->owner, facts->node, attempt.origin);
	attempt.base = decide_increment_base(facts, attempt.origin, why);
	if (attempt.base != NULL) {
		if (try_backup(&attempt, why))
			return true;
		if (attempt.report.is_disk_full)
			return false;
		/*
		 * A backup's id is its start time in seconds, so the full
		 * backup must start in another second.
		 */
		driver_io.sleep(1000);
	}
	output_line_format(stdout, "Making a full backup: %s", why->text);
	attempt = (struct backup_attempt){ .storage = storage, .facts = facts };
	backup_increment_origin(&storage->owner, facts->node, attempt.origin);
	return try_backup(&attempt, why);
}
