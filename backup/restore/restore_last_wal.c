/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_steps.h"

#include <string.h>
#include <time.h>

#include "backup/backup_host.h"
#include "lib/await.h"

#define POLL_MS   200
#define COMMIT_MS 10
/*
 * How long the primary waits for its clock to pass the target time, because
 * that clock may be behind the requesting node's.
 */
#define SKEW_MS    10000
#define WAIT_MAX_S 3600

#define MARK_LETTERS "abcdefghijklmnopqrstuvwxyz0123456789_"

/*
 * Writes a commit record and switches to a new WAL file. A transaction with an
 * id writes that record even if it changes nothing. The statements have no
 * timeout, because openGauss adds a checkpoint to the switch. *ret_last is set
 * to a position in the closed file.
 */
static bool
close_file(const struct instance *instance,
    const struct last_wal_request *request, struct moment deadline,
    struct lsn *ret_last, struct why *why)
{
	const char *mark = request->mark;
	g_autoptr(BackupSession) session = backup_session_open(instance, why);
	g_autofree char *point =
	    g_strdup_printf("select pg_create_restore_point('%s')", mark);
	const char *const statements[] = { "set statement_timeout = 0",
		"set synchronous_commit = local", "select txid_current()",
		mark[0] != '\0' ? point : NULL, NULL };
	struct session_value mode, position;

	for (const char *const *sql = statements; *sql != NULL; sql++)
		if (session == NULL ||
		    !session_execute(session, deadline, *sql, why))
			return false;
	while (request->only_commits)
		if (!await_again(deadline, COMMIT_MS) ||
		    !session_execute(
			session, deadline, "select txid_current()", NULL))
			return true;
	if (!session_ask_value(
		session, deadline, "show archive_mode", &mode, why))
		return false;
	if (strcmp(mode.text, "off") == 0)
		return why_fail(
		    why, "it archives no WAL, because archive_mode is off");
	if (!session_ask_value(
		session, deadline, "select pg_switch_xlog()", &position, why))
		return false;
	ret_last->bytes = lsn_of(position.text).bytes - 1;
	return true;
}

/*
 * Waits for the server's own .done file. The archive itself is no proof,
 * because it may have a file of that name from before a restore.
 */
static bool
await_archived(const struct instance *instance, struct lsn position,
    struct moment deadline, struct why *why)
{
	char name[WAL_ARCHIVE_NAME_MAX];
	const char *done = PATH_OF(
	    "pg_xlog/archive_status/%s.done", wal_archive_name(position, name));

	while (!owner_file_exists(instance, done))
		if (!await_again(deadline, POLL_MS))
			return why_fail(why,
			    "it has not archived the WAL file %s in time: see gaussha check",
			    name);
	return true;
}

static bool
serve_last_wal(const void *arguments, struct json *data, struct why *why)
{
	static struct instance instance;
	static struct cib cib;
	const struct last_wal_request *request = arguments;
	const struct cib_database *resource =
	    cib_query_database(request->database, &cib, why);
	struct moment deadline;
	struct lsn last;

	if (resource == NULL || !cib_open_instance(resource, &instance, why))
		return false;
	if (request->wait_s < 0 || request->wait_s > WAIT_MAX_S ||
	    strlen(request->mark) >= RESTORE_POINT_MAX ||
	    request->mark[strspn(request->mark, MARK_LETTERS)] != '\0')
		return why_fail(why, "the request is invalid");
	deadline = moment_after(moment_now(), SKEW_MS);
	while (time(NULL) <= request->after_s)
		if (!await_again(deadline, POLL_MS))
			return why_fail(
			    why, "its clock has not reached that time yet");
	deadline = moment_after(moment_now(), request->wait_s * 1000);
	envelope_add_members(data, &last_wal_reply_table,
	    &(struct last_wal_reply){ request->mark[0] != '\0' });
	return close_file(&instance, request, deadline, &last, why) &&
	       (request->only_commits ||
		   await_archived(&instance, last, deadline, why));
}

const struct envelope_command restore_last_wal_command = {
	.name = "archive-last-wal",
	.timeout_s = WAIT_MAX_S + 60,
	.arguments = &last_wal_request_table,
	.data = &last_wal_reply_table,
	.serve = serve_last_wal,
};

void
restore_last_wal_commit(const char *primary, const char *database)
{
	struct envelope_command brief = restore_last_wal_command;

	brief.timeout_s = 10;
	(void)backup_nodes_ask(primary, &brief,
	    &(struct last_wal_request){ database, 0, 2, "", true },
	    &(struct why){ "" });
}

/*
 * An earlier recovery may have looked for the file that the primary archives
 * now. NFS forgets that it was missing when the directory is opened.
 */
bool
restore_last_wal_archive(const struct restore *restore, struct why *why)
{
	const struct last_wal_request request = { restore->resource.name,
		restore->order.time.tv_sec, restore->order.timeout_s,
		restore->order.point, false };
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
	ok = backup_nodes_ask(restore->primary, &restore_last_wal_command,
		 &request, why) != NULL;
	progress_end();
	AS_OWNER_OR(&restore->present, return ok);
	if (ok)
		small_file_refresh(restore->source.place.archive);
	return ok;
}

/* The recovery reads a file in pg_xlog if the archive lacks it. */
bool
restore_last_wal_copy(const struct restore *restore, struct why *why)
{
	const struct instance *present = &restore->present;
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
	    present, restore->source.place.archive, begin, &archive);
	for (;; begin.bytes += WAL_ARCHIVE_FILE_BYTES) {
		const struct archived_file *file =
		    wal_history_choose(&archive, 0, begin);

		if (file != NULL && !file->is_damaged)
			continue;
		if (!wal_archive_has_file(present, begin))
			return true;
		const char *below =
		    PATH_OF("pg_xlog/%s", wal_archive_name(begin, name));
		const char *to = OWNER_PATH(&restore->restored, below);

		if (!backup_system_run(present,
			TEXT_LIST("cp", "--", OWNER_PATH(present, below), to),
			why) ||
		    !backup_system_run(
			present, TEXT_LIST("sync", "--", to), why))
			return false;
	}
}
