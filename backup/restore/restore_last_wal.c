/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_last_wal.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "backup/restore/restore_observe.h"
#include "backup/restore/restore_unpack.h"
#include "cli/remote/remote.h"
#include "cli/terminal/progress.h"
#include "gauss/files/small_file.h"
#include "gauss/owner.h"
#include "gauss/sessions/session.h"
#include "gauss/wal/wal_history.h"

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
	/*
	 * The primary has created the requested restore point. GaussHA 0.7.0
	 * ignores that part of the request.
	 */
	bool is_marked;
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

static bool
write_mark(struct session *session, struct moment deadline, const char *mark,
    struct why *why)
{
	char sql[RESTORE_POINT_MAX + 64];

	snprintf(
	    sql, sizeof(sql), "select pg_create_restore_point('%s')", mark);
	return mark[0] == '\0' || session_execute(session, deadline, sql, why);
}

static bool
note_position(void *context, const char *const columns[])
{
	return columns[0] != NULL && lsn_parse(columns[0], context);
}

/*
 * Writes a commit record and switches to a new WAL file. A transaction with an
 * id writes that record even if it changes nothing. *ret_last is set to a
 * position in the closed file.
 */
static bool
close_file(const struct instance *instance, const char *mark,
    struct moment deadline, struct lsn *ret_last, struct why *why)
{
	enum session_failure failure;
	struct session *session =
	    session_open(instance, deadline, &failure, why);
	const bool ok =
	    session != NULL &&
	    /* No timeout, because openGauss adds a checkpoint to the WAL
	       switch. */
	    session_execute(
		session, deadline, "set statement_timeout = 0", why) &&
	    session_execute(
		session, deadline, "set synchronous_commit = local", why) &&
	    session_execute(session, deadline, "select txid_current()", why) &&
	    write_mark(session, deadline, mark, why) &&
	    session_ask(session, deadline, "select pg_switch_xlog()", 1,
		note_position, ret_last, why);

	session_close(session);
	ret_last->bytes--;
	return ok;
}

/*
 * Waits for the server's own .done file of this WAL file. The archive itself is
 * no proof, because it may have a file of that name from before a restore.
 */
static bool
await_archived(const struct instance *instance, struct lsn last,
    struct moment deadline, struct why *why)
{
	char name[WAL_ARCHIVE_NAME_MAX], mark[WAL_ARCHIVE_NAME_MAX + 32];

	snprintf(mark, sizeof(mark), "pg_xlog/archive_status/%s.done",
	    wal_archive_name(last, name));
	while (!owner_file_exists(instance, mark)) {
		if (moment_left_ms(deadline, moment_now()) == 0)
			return why_fail(why,
			    "it has not archived the WAL file %s in time: see gaussha check",
			    name);
		(void)poll(NULL, 0, POLL_MS);
	}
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
	struct lsn last = { 0 };
	struct moment deadline;

	if (resource == NULL || !cib_open_instance(resource, &instance, why))
		return false;
	if (request->wait_s < 0 || request->wait_s > WAIT_MAX_S ||
	    strlen(request->mark) >= RESTORE_POINT_MAX ||
	    request->mark[strspn(request->mark, MARK_LETTERS)] != '\0')
		return why_fail(why, "the request is invalid");
	for (int ms = 0; time(NULL) <= request->after_s; ms += POLL_MS) {
		if (ms >= SKEW_MS)
			return why_fail(
			    why, "its clock has not reached that time yet");
		(void)poll(NULL, 0, POLL_MS);
	}
	deadline = moment_after(moment_now(), request->wait_s * 1000);
	envelope_add_members(data, &reply_table,
	    &(struct last_wal_reply){ request->mark[0] != '\0' });
	return close_file(&instance, request->mark, deadline, &last, why) &&
	       await_archived(&instance, last, deadline, why);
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
 * An earlier recovery has looked for the file that the primary has archived
 * now, and NFS may still remember that it was missing.
 */
static void
refresh_archive(const struct restore *restore)
{
	struct owner_euid saved;

	if (!owner_euid_switch(&restore->present, &saved))
		return;
	small_file_refresh(restore->source.place.archive);
	owner_euid_restore(&saved);
}

bool
restore_last_wal_archive(const struct restore *restore, struct why *why)
{
	static struct remote_nodes nodes;
	static struct settings corosync;
	const struct last_wal_request request = { restore->resource.name,
		restore->order.time.tv_sec, restore->order.timeout_s,
		restore->order.point };
	const struct last_wal_reply *reply;
	struct remote_node *node;
	bool ok;

	(void)settings_read(&corosync);
	remote_list(&corosync, &nodes);
	node = remote_find(&nodes, restore->primary);
	if (restore->primary[0] == '\0' || node == NULL)
		return why_fail(why, "there is no primary");
	progress_begin_logged(
	    "waiting for %s to archive its last WAL", node->name);
	ok = remote_ask(node, &restore_last_wal_command, &request);
	progress_end();
	if (!ok)
		return why_fail(why, "%s: %.400s", node->name, node->why.text);
	refresh_archive(restore);
	reply = node->data;
	return request.mark[0] == '\0' || (reply != NULL && reply->is_marked) ||
	       why_fail(why,
		   "the primary %s has an older release of GaussHA, which cannot mark its WAL",
		   node->name);
}

static bool
copy_file(const struct restore *restore, const char *name, struct why *why)
{
	char from[PATH_MAX + 64], to[PATH_MAX + 64];
	const char *const copy[] = { "cp", "--", from, to, NULL };
	const char *const flush[] = { "sync", "--", to, NULL };

	snprintf(from, sizeof(from), "%s/pg_xlog/%s", restore->present.datadir,
	    name);
	snprintf(
	    to, sizeof(to), "%s/pg_xlog/%s", restore->restored.datadir, name);
	return restore_unpack_as_owner(restore, copy, why) &&
	       restore_unpack_as_owner(restore, flush, why);
}

static bool
copy_unarchived(const struct restore *restore,
    const struct archived_wal *archive, struct lsn begin, struct why *why)
{
	char name[WAL_ARCHIVE_NAME_MAX];

	for (;; begin.bytes += WAL_ARCHIVE_FILE_BYTES) {
		const struct archived_file *file =
		    wal_history_choose(archive, 0, begin);

		if (file != NULL && !file->is_damaged)
			continue;
		if (!wal_archive_has_file(&restore->present, begin))
			return true;
		if (!copy_file(restore, wal_archive_name(begin, name), why))
			return false;
	}
}

/* The recovery reads a file in pg_xlog if the archive lacks it. */
bool
restore_last_wal_copy(const struct restore *restore, struct why *why)
{
	const struct lsn begin =
	    wal_archive_file_begin(restore->source.backup.stop_lsn);
	struct archived_wal archive;
	bool ok;

	/*
	 * Data from before the last restore has the WAL of an abandoned
	 * history, which must not be replayed.
	 */
	if (restore->facts.is_in_place ||
	    restore->mark.time_s < restore->resource.restored_s)
		return true;
	(void)wal_archived_read_from(
	    &restore->present, restore->source.place.archive, begin, &archive);
	ok = copy_unarchived(restore, &archive, begin, why);
	wal_archived_done(&archive);
	return ok;
}
