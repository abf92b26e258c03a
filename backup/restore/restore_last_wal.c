/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_steps.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "backup/backup_host.h"
#include "backup/backup_nodes.h"
#include "backup/wal_archived.h"
#include "cli/terminal/progress.h"

#define POLL_MS 200
/*
 * How long the primary waits for its clock to pass the target time, because
 * that clock may be behind the requesting node's.
 */
#define SKEW_MS    10000
#define WAIT_MAX_S 3600

#define MARK_LETTERS "abcdefghijklmnopqrstuvwxyz0123456789_"

struct last_wal_request {
	const char *database;
	int64_t after_s; /* since 1970 */
	int64_t wait_s;
	const char *mark; /* the name of a restore point, or "" */
};

struct last_wal_reply {
	bool is_marked; /* the restore point exists; GaussHA 0.8.0 tests it */
};

static const struct json_row request_rows[] = {
	JSON_VALUE_ROW(last_wal_request, database),
	JSON_VALUE_ROW(last_wal_request, after_s),
	JSON_VALUE_ROW(last_wal_request, wait_s),
	JSON_VALUE_ROW(last_wal_request, mark),
};

static const struct json_row reply_rows[] = {
	JSON_VALUE_ROW(last_wal_reply, is_marked),
};

static const struct json_table reply_table =
    JSON_TABLE(last_wal_reply, reply_rows);

/*
 * Writes a commit record and switches to a new WAL file. A transaction with an
 * id writes that record even if it changes nothing. The statements have no
 * timeout, because openGauss adds a checkpoint to the switch. *ret_last is set
 * to a position in the closed file.
 */
static bool
close_file(const struct instance *instance, const char *mark,
    struct moment deadline, struct lsn *ret_last, struct why *why)
{
	g_autoptr(BackupSession) session = backup_session_open(instance, why);
	g_autofree char *point =
	    g_strdup_printf("select pg_create_restore_point('%s')", mark);
	const char *const statements[] = { "set statement_timeout = 0",
		"set synchronous_commit = local", "select txid_current()",
		mark[0] != '\0' ? point : NULL, NULL };
	g_autofree char *position = NULL;

	for (const char *const *sql = statements; *sql != NULL; sql++)
		if (session == NULL ||
		    !session_execute(session, deadline, *sql, why))
			return false;
	position = backup_session_value(session,
	    moment_left_ms(deadline, moment_now()), "select pg_switch_xlog()",
	    why);
	if (position == NULL)
		return false;
	ret_last->bytes = lsn_of(position).bytes - 1;
	return true;
}

struct archiving {
	struct instance instance;
	int64_t after_s;
	struct lsn last;
};

static enum driver_verdict
look_at_clock(void *context, struct why *why)
{
	const struct archiving *archiving = context;

	why_set(why, "its clock has not reached that time yet");
	return time(NULL) > archiving->after_s ? DRIVER_DONE : DRIVER_WAIT;
}

/*
 * Looks for the server's own .done file. The archive itself is no proof,
 * because it may have a file of that name from before a restore.
 */
static enum driver_verdict
look_for_file(void *context, struct why *why)
{
	const struct archiving *archiving = context;
	char name[WAL_ARCHIVE_NAME_MAX];
	g_autofree char *done =
	    g_strdup_printf("pg_xlog/archive_status/%s.done",
		wal_archive_name(archiving->last, name));

	why_set(why,
	    "it has not archived the WAL file %s in time: see gaussha check",
	    name);
	return owner_file_exists(&archiving->instance, done) ? DRIVER_DONE
							     : DRIVER_WAIT;
}

static bool
serve_last_wal(const void *arguments, struct json *data, struct why *why)
{
	static struct archiving archiving;
	static struct cib cib;
	const struct last_wal_request *request = arguments;
	const struct cib_database *resource =
	    cib_query_database(request->database, &cib, why);
	struct moment deadline;

	if (resource == NULL ||
	    !cib_open_instance(resource, &archiving.instance, why))
		return false;
	if (request->wait_s < 0 || request->wait_s > WAIT_MAX_S ||
	    strlen(request->mark) >= RESTORE_POINT_MAX ||
	    request->mark[strspn(request->mark, MARK_LETTERS)] != '\0')
		return why_fail(why, "the request is invalid");
	archiving.after_s = request->after_s;
	if (driver_repeat(look_at_clock, &archiving, POLL_MS, SKEW_MS, why) !=
	    DRIVER_DONE)
		return false;
	deadline = moment_after(moment_now(), request->wait_s * 1000);
	envelope_add_members(data, &reply_table,
	    &(struct last_wal_reply){ request->mark[0] != '\0' });
	return close_file(&archiving.instance, request->mark, deadline,
		   &archiving.last, why) &&
	       driver_repeat(look_for_file, &archiving, POLL_MS,
		   moment_left_ms(deadline, moment_now()), why) == DRIVER_DONE;
}

const struct envelope_command restore_last_wal_command = {
	.name = "archive-last-wal",
	.timeout_s = WAIT_MAX_S + 60,
	.arguments = &(const struct json_table)JSON_TABLE(
	    last_wal_request, request_rows),
	.data = &reply_table,
	.serve = serve_last_wal,
};

/*
 * An earlier recovery may have looked for the file that the primary archives
 * now. NFS forgets that it was missing when the directory is opened.
 */
bool
restore_last_wal_archive(const struct restore *restore, struct why *why)
{
	const struct last_wal_request request = { restore->resource.name,
		restore->order.time.tv_sec, restore->order.timeout_s,
		restore->order.point };
	bool ok;

	if (restore->primary[0] == '\0')
		return why_fail(why, "there is no primary");
	/* The output of a command that restores nothing may be parsed. */
	if (restore->order.is_plain)
		progress_begin(
		    _("waiting for the primary to archive its last WAL"));
	else
		progress_begin_logged(
		    "waiting for %s to archive its last WAL", restore->primary);
	ok = backup_nodes_ask(backup_nodes_find(restore->primary, why),
		 &restore_last_wal_command, &request, why) != NULL;
	progress_end();
	if (ok)
		g_strfreev(backup_directory_names(
		    &restore->present, restore->source.place.archive));
	return ok;
}

static bool
copy_file(const struct restore *restore, const char *name, struct why *why)
{
	g_autofree char *from =
	    g_build_filename(restore->present.datadir, "pg_xlog", name, NULL);
	g_autofree char *to =
	    g_build_filename(restore->restored.datadir, "pg_xlog", name, NULL);

	return backup_system_run(
		   &restore->present, why, "cp", "--", from, to, NULL) &&
	       backup_system_run(
		   &restore->present, why, "sync", "--", to, NULL);
}

/* The recovery reads a file in pg_xlog if the archive lacks it. */
bool
restore_last_wal_copy(const struct restore *restore, struct why *why)
{
	struct lsn begin =
	    wal_archive_file_begin(restore->source.backup.stop_lsn);
	g_auto(ArchivedWal) archive = { 0 };
	char name[WAL_ARCHIVE_NAME_MAX];

	/*
	 * Data from before the last restore has the WAL of an abandoned
	 * history, which must not be replayed.
	 */
	if (restore->facts.is_in_place ||
	    restore->mark.time_s < restore->resource.restored_s)
		return true;
	(void)wal_archived_read_from(
	    &restore->present, restore->source.place.archive, begin, &archive);
	for (;; begin.bytes += WAL_ARCHIVE_FILE_BYTES) {
		const struct archived_file *file =
		    wal_history_choose(&archive, 0, begin);

		if (file != NULL && !file->is_damaged)
			continue;
		if (!wal_archive_has_file(&restore->present, begin))
			return true;
		if (!copy_file(restore, wal_archive_name(begin, name), why))
			return false;
	}
}
