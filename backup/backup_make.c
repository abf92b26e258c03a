/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_run.h"

#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>

#include "backup/backup_host.h"
#include "backup/backup_tablespaces.h"
#include "backup/probackup.h"
#include "cli/driver.h"
#include "cli/terminal/output.h"
#include "gauss/files/backup_label.h"
#include "gauss/files/mot_files.h"
#include "gauss/files/server_files.h"
#include "gauss/markers/incarnation.h"
#include "lib/await.h"
#include "lib/run.h"

#define TABLESPACE_MAP "tablespace_map"
#define NO_CHECKPOINT  UINT64_MAX
/*
 * How long the record of changed pages is kept. An incremental backup needs the
 * changes since the last backup. If they are gone, it fails, and a full backup
 * is made instead.
 */
#define CHANGES_KEPT_S (3 * 24 * 3600)
/*
 * How long to wait for the server to end the session of a killed gs_probackup.
 */
#define SESSION_END_MS 5000

/* One run of gs_probackup. */
struct backup_attempt {
	const struct backup_storage *storage;
	const struct backup_facts *facts;
	const struct backup *base; /* NULL for a full backup */
	uint64_t term;             /* of the server, or 0 */
	char origin[BACKUP_ORIGIN_MAX];
	struct pid_file process; /* the server before the backup */
	struct state_file state;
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

/*
 * Waits while a gs_probackup is connected, because the backup_label may belong
 * to a backup that an administrator is running.
 */
static bool
await_no_probackup(struct session *session)
{
	const struct moment deadline =
	    moment_after(moment_now(), SESSION_END_MS);
	struct session_value row;

	SCOPED_PROGRESS("waiting for another gs_probackup to disconnect");
	while (session_ask_value(session,
	    moment_after(moment_now(), BACKUP_QUERY_MS),
	    "select 1 from pg_stat_activity where application_name = 'gs_probackup'",
	    &row, NULL))
		if (row.text[0] == '\0' || !await_again(deadline, 500))
			return row.text[0] == '\0';
	return false;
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
	g_autoptr(BackupSession) session =
	    has_leftover(owner) ? backup_session_open(owner, NULL) : NULL;

	if (session == NULL || !await_no_probackup(session) ||
	    !has_leftover(owner))
		return;
	(void)session_execute(session,
	    moment_after(moment_now(), BACKUP_QUERY_MS),
	    "select pg_stop_backup()", NULL);
	if (has_leftover(owner) &&
	    owner_file_remove(owner, BACKUP_LABEL_FILE) == 0)
		(void)owner_file_remove(owner, TABLESPACE_MAP);
}

/* Prints the end of gs_probackup's output, without its progress lines. */
static void
print_output(const char *output)
{
	g_auto(GStrv) lines = g_strsplit_set(output, "\r\n", -1);
	struct probackup_position position;

	for (char **line = lines; *line != NULL; line++)
		if (**line != '\0' &&
		    !probackup_position_parse(*line, &position))
			output_line(stderr, *line);
}

/*
 * Returns a new attempt. Its origin is "" if the server does not record changed
 * pages, or if a part of it is unknown.
 */
static struct backup_attempt
observe_server(
    const struct backup_storage *storage, const struct backup_facts *facts)
{
	g_autoptr(BackupSession) session =
	    backup_session_open(&storage->owner, NULL);
	const struct moment deadline =
	    moment_after(moment_now(), BACKUP_QUERY_MS);
	struct backup_attempt attempt = { .storage = storage, .facts = facts };
	struct server_state state;
	uint64_t incarnation;
	char tracks[8];

	if (session == NULL || !session_state(session, deadline, &state, NULL))
		return attempt;
	attempt.term = state.term;
	if (facts->config.options.full_days > 1 && state.term != 0 &&
	    (incarnation = incarnation_read(&storage->owner, facts->node)) !=
		0 &&
	    session_setting(session, deadline, "enable_cbm_tracking", tracks,
		sizeof(tracks), NULL) &&
	    strcmp(tracks, "on") == 0)
		snprintf(attempt.origin, sizeof(attempt.origin),
		    "%" PRIu64 "-%016" PRIx64, state.term, incarnation);
	return attempt;
}

static char *
format_note(const struct backup_attempt *attempt)
{
	if (upgrade_state_is_open(attempt->facts->upgrade))
		return g_strdup("--note=" BACKUP_NOTE_UPGRADE);
	return g_strdup_printf("--note=" BACKUP_NOTE_RELEASE
			       "%u%s%s" BACKUP_NOTE_TERM "%" PRIu64,
	    attempt->facts->release,
	    attempt->origin[0] != '\0' ? BACKUP_NOTE_ORIGIN : "",
	    attempt->origin, attempt->term);
}

/*
 * The default --rw-timeout of 120 s is too short for the checkpoint that starts
 * a backup. --archive-timeout is not raised, because an idle standby waits for
 * a fifth of it if the primary cannot be asked for a commit.
 */
static bool
run_probackup(struct backup_attempt *attempt, struct why *why)
{
	const struct backup_storage *storage = attempt->storage;
	const struct backup_facts *facts = attempt->facts;
	struct probackup_report *report = &attempt->report;
	g_autofree char *port = g_strdup_printf("%u", storage->owner.port);
	g_autofree char *timeout =
	    g_strdup_printf("--rw-timeout=%d", (int)(BACKUP_RUN_MS / 1000));
	g_autofree char *externals =
	    backup_tablespaces_option(&storage->owner, why);
	g_autofree char *note = format_note(attempt);
	const char *argv[] = { "gs_probackup", "backup", "-B",
		storage->place.catalog, "--instance", storage->place.instance,
		"-b", attempt->base != NULL ? "PTRACK" : "FULL", "-D",
		storage->owner.datadir, "-h", storage->owner.socket_dir, "-p",
		port, "-d", "postgres", "-w",
		probackup_compression(&storage->owner), "--progress",
		PATH_OF("--threads=%u", probackup_threads()), timeout,
		PROBACKUP_VALIDATION, externals, note, NULL };
	struct run tool;
	bool ok;

	if (externals == NULL)
		return false;
	report->database = facts->database;
	for (size_t i = 0; i < facts->nnodes && !facts->is_primary; i++)
		if (facts->nodes[i].is_primary)
			report->primary = facts->names[i];
	progress_begin_logged("waiting for gs_probackup to make the backup");
	ok = probackup_run(
	    &storage->owner, argv, BACKUP_RUN_MS, &tool, report, why);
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
 * Returns true if the backup has all files of MOT's checkpoint with this id. An
 * empty file in the backup shows that the original vanished during the copy,
 * because gs_probackup stores nothing for a file that really is empty. ID.map
 * must exist, because MOT writes it after the tables.
 */
static bool
has_checkpoint(const char *directory, uint64_t id)
{
	SCOPED_LISTING entry =
	    file_list(PATH_OF("%s/database/chkpt_%" PRIu64, directory, id));
	struct stat st;

	while (file_list_next(&entry))
		if (fstatat(entry.fd, entry.name, &st, 0) != 0 ||
		    (S_ISREG(st.st_mode) && st.st_size == 0))
			return false;
	return entry.error == 0 &&
	       fstatat(entry.fd, PATH_OF("%" PRIu64 ".map", id), &st, 0) == 0;
}

/*
 * Each checkpoint replaces the files of the memory-optimized tables (MOT).
 * gs_probackup lists the files once, skips those that vanish, and still reports
 * the backup as valid.
 */
static bool
has_mot_tables(const char *directory, struct why *why)
{
	char head[sizeof(uint64_t) + 1];
	const ssize_t n = small_file_read_head(
	    directory, "database/mot.ctrl", head, sizeof(head));
	uint64_t id = NO_CHECKPOINT;

	if (n < 0 && n != -ENOENT)
		return why_fail(why,
		    "%.300s/database/mot.ctrl cannot be read: %s", directory,
		    strerror((int)-n));
	if (n == sizeof(id))
		memcpy(&id, head, sizeof(id));
	return id == NO_CHECKPOINT || has_checkpoint(directory, id) ||
	       why_fail(why,
		   "a checkpoint has replaced the files of the MOT tables while they were copied: raise checkpoint_timeout above the duration of a backup");
}

static bool
is_on_its_base(const struct backup_attempt *attempt, struct why *why)
{
	const struct backup_attempt now =
	    observe_server(attempt->storage, attempt->facts);

	return (strcmp(now.origin, attempt->origin) == 0 &&
		   strcmp(attempt->report.parent, attempt->base->id) == 0) ||
	       why_fail(why,
		   "a promotion or another backup has come between the increment and its base");
}

/*
 * gs_probackup overlooks a promotion, and stores a standby's backup_label with
 * a primary's pg_control, which no server accepts.
 */
static bool
is_same_run(const struct backup_attempt *attempt, struct why *why)
{
	const struct instance *owner = &attempt->storage->owner;
	struct pid_file process = { 0 };
	struct state_file state = { 0 };

	(void)server_pid_file_read(owner, &process);
	(void)server_state_file_read(owner, &state);
	return (process.pid == attempt->process.pid &&
		   process.begun_s == attempt->process.begun_s &&
		   state.role == attempt->state.role &&
		   (state.db_state == DB_STATE_PROMOTING) ==
		       (attempt->state.db_state == DB_STATE_PROMOTING)) ||
	       why_fail(why,
		   "the server has changed its role or was restarted during the backup");
}

static bool
verify(const struct backup_attempt *attempt, struct why *why)
{
	const struct backup_storage *storage = attempt->storage;
	const bool is_undisturbed =
	    is_same_run(attempt, why) &&
	    (attempt->base == NULL || is_on_its_base(attempt, why));
	const char *directory =
	    PATH_OF("%s/%s", storage->place.backups, attempt->report.id);

	AS_OWNER_OR(&storage->owner, return owner_fail(why));
	if (is_undisturbed) {
		why_set(why, "%s", attempt->report.error);
		/* A tablespace may be newer than gs_probackup's options. */
		if (attempt->report.is_damaged ||
		    backup_tablespaces_lacks_any(directory, why))
			why_prefix(why, "the new backup is not usable");
		else if (has_mot_tables(directory, why))
			return true;
	}
	/* No restore uses it then, and the next deletion removes it. */
	probackup_set_status(directory, "ERROR");
	return false;
}

static bool
try_backup(struct backup_attempt *attempt, struct why *why)
{
	const struct instance *owner = &attempt->storage->owner;

	(void)server_pid_file_read(owner, &attempt->process);
	(void)server_state_file_read(owner, &attempt->state);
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
	struct backup_attempt attempt = observe_server(storage, facts);

	if (!mot_files_are_supported(&storage->owner, why))
		return false;
	backup_lower_priority(BACKUP_NICE, BACKUP_OOM_SCORE);
	if (facts->config.options.full_days <= 1)
		return try_backup(&attempt, why);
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
	attempt = observe_server(storage, facts);
	return try_backup(&attempt, why);
}

/*
 * Returns the highest WAL position at which a file in pg_cbm that is older than
 * CHANGES_KEPT_S ends, or 0. The files are named pg_xlog_NUMBER_START_END.cbm,
 * and END is 0 while the server appends.
 */
static uint64_t
find_old_end(const struct instance *owner, int64_t now_s)
{
	uint64_t end, last = 0;
	struct stat st;

	AS_OWNER_OR(owner, return 0);
	DIRECTORY_EACH (entry, OWNER_PATH(owner, "pg_cbm"))
		if (sscanf(entry.name,
			"pg_xlog_%*[0-9]_%*16[0-9A-F]_%16" SCNx64, &end) == 1 &&
		    fstatat(entry.fd, entry.name, &st, 0) == 0 &&
		    st.st_mtime < now_s - CHANGES_KEPT_S)
			last = MAX(last, end);
	return last;
}

void
backup_trim_changes(const struct instance *owner, int64_t now_s)
{
	const uint64_t end = find_old_end(owner, now_s);
	g_autoptr(BackupSession) session =
	    end != 0 ? backup_session_open(owner, NULL) : NULL;
	g_autofree char *sql =
	    g_strdup_printf("select pg_cbm_recycle_file('%X/%X')",
		(unsigned)(end >> 32), (unsigned)end);

	if (session != NULL)
		(void)session_execute(session,
		    moment_after(moment_now(), BACKUP_QUERY_MS), sql, NULL);
}
