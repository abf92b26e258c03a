/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_steps.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/backup_host.h"
#include "backup/restore/restore_datadir.h"
#include "backup/restore/restore_result.h"
#include "cli/remote/cluster_lock.h"
#include "cli/remote/unfinished.h"
#include "gauss/files/data_files.h"
#include "gauss/files/kept_copy.h"
#include "gauss/programs/owner_process.h"
#include "gauss/programs/process.h"
#include "gauss/wal/wal_records.h"

#define MEASURE_MS 100000

static void
measure_in_child(const struct instance *instance, const void *argument,
    struct moment deadline, void *ret_room)
{
	(void)argument, (void)deadline;
	data_files_measure_room(instance, ret_room);
}

static bool
measure(const struct instance *instance, struct data_room *ret_room,
    struct why *why)
{
	return owner_call(instance, measure_in_child, NULL,
		   moment_in(MEASURE_MS), ret_room, sizeof(*ret_room)) ||
	       why_fail(why, "the files in %.300s cannot be measured",
		   instance->datadir);
}

/* The data directory may be missing. */
static void
measure_parent(const struct instance *present, struct restore_survey *survey)
{
	AS_OWNER_OR(present, return );
	g_autofree char *parent = g_path_get_dirname(present->datadir);
	struct backup_disk disk;
	struct stat own;

	if (!backup_disk_measure(present, parent, &disk, NULL))
		return;
	if (faccessat(AT_FDCWD, parent, R_OK | W_OK, AT_EACCESS) == 0)
		survey->beside_mb = (int64_t)disk.free_mb;
	if (stat(present->datadir, &own) == 0)
		survey->is_parent_apart = own.st_dev != disk.device;
	else
		survey->free_mb = (int64_t)disk.free_mb;
}

static bool
note_record(const struct wal_record *record, void *context)
{
	struct restore_survey *survey = context;

	if (!record->is_intact)
		return false;
	survey->wal_end = (int64_t)record->end.bytes;
	if (record->kind == WAL_COMMIT || record->kind == WAL_PREPARE)
		survey->commits_end = survey->wal_end;
	return true;
}

/* Reads pg_xlog from the file with this position on. */
static void
read_wal_in_child(const struct instance *instance, const void *position,
    struct moment deadline, void *ret_survey)
{
	struct lsn begin =
	    wal_archive_file_begin(*(const struct lsn *)position);
	char name[WAL_ARCHIVE_NAME_MAX];
	struct restore_survey *survey = ret_survey;
	struct wal_reader reader = { 0 };

	(void)deadline;
	survey->commits_end = (int64_t)begin.bytes;
	for (;; begin.bytes += WAL_ARCHIVE_FILE_BYTES) {
		SCOPED_FD fd =
		    small_file_open_regular(OWNER_PATH(instance, "pg_xlog"),
			wal_archive_name(begin, name));

		if (fd < 0 || !wal_records_add_file(
				  &reader, fd, begin, note_record, survey))
			return;
	}
}

/* Returns false if pg_control, or a stopped server's WAL, is unreadable. */
static bool
survey_wal(const struct instance *present, struct restore_survey *survey)
{
	const struct moment deadline = moment_in(MEASURE_MS);
	struct restore_survey found;
	struct control control;

	if (!shutdown_control_read(present, deadline, &control, NULL))
		return false;
	survey->commits_end = (int64_t)control.checkpoint.bytes;
	if (process_runs_server(present))
		return true;
	if (!owner_call(present, read_wal_in_child, &control.checkpoint,
		deadline, &found, sizeof(found)) ||
	    found.wal_end <= survey->commits_end)
		return false;
	survey->commits_end = found.commits_end;
	survey->wal_end = found.wal_end;
	return true;
}

/*
 * Describes this node's data directory. It counts as having data even without
 * PG_VERSION, because such damaged data may be all that is left.
 */
static bool
survey_present(const struct restore *restore, struct restore_survey *survey,
    struct why *why)
{
	const struct instance *present = &restore->present;
	char copy[KEPT_DIRECTORY_MAX];
	struct data_room room;

	if (!measure(present, &room, why))
		return false;
	survey->has_data = owner_file_exists(present, "base") &&
			   !instance_is_half_built(present);
	survey->has_latest = restore->facts.has_latest;
	survey->is_damaged =
	    survey->has_data &&
	    (!survey_wal(present, survey) || restore->is_damaged);
	survey->can_rename = kept_directory_can_move(present, NULL);
	survey->data_mb = room.mb;
	survey->wal_mb = room.wal_mb;
	survey->free_mb = room.free_mb;
	survey->is_own_disk_short = room.is_own_disk_short != 0;
	survey->is_other_disk_short = room.is_other_disk_short != 0;
	measure_parent(present, survey);
	survey->is_superseded =
	    restore->mark.time_s < restore->resource.restored_s;
	kept_directory_name(
	    present->datadir, restore->resource.restored_s, copy);
	survey->has_copy = owner_file_exists(present, copy);
	return true;
}

/*
 * Returns true if this node seems to have begun the requested restore. A
 * half-unpacked directory counts for any time, because its target time is
 * written last.
 */
static bool
has_begun(const struct restore *restore)
{
	static struct restore_mark mark;
	const struct restore_facts *facts = &restore->facts;
	const struct instance *restored = &restore->restored;

	if (facts->is_inside)
		return facts->is_given_up && facts->is_disabled;
	if (facts->is_own)
		return facts->is_unpacked ||
		       (facts->exists &&
			   !owner_file_exists(restored, DATA_FILE_TARGET));
	return facts->exists &&
	       (strcmp(unfinished_node_of(
			   "restore", strrchr(restored->datadir, '/') + 1),
		    restore->node) == 0 ||
		   owner_file_exists(restored, RESTORE_RESULT_LOG) ||
		   (restore_mark_read(restored, &mark) &&
		       mark.time_s >= restore->resource.restored_s &&
		       strcmp(mark.origin, restore->origin) == 0));
}

static bool
observe_plainly(const char *database, struct restore *restore, struct why *why)
{
	const struct restore_order order = { .database = database,
		.backups = "",
		.directory = "",
		.has_time = true,
		.is_plain = true };

	return restore_observe(&order, restore, why);
}

/*
 * Reports this node's sizes and free space. It replies even if the directory
 * that the user has named is unusable on this node.
 */
static bool
serve_survey(const void *arguments, struct json *data, struct why *why)
{
	static struct restore restore;
	struct restore_survey survey = { 0 };
	const struct restore_facts *facts = &restore.facts;
	struct data_room room = { 0 };
	struct restore_order order;
	bool has_order;

	if (!restore_order_of_request(arguments, &order, why))
		return false;
	has_order = restore_observe(&order, &restore, why);
	if ((!has_order && !observe_plainly(order.database, &restore, why)) ||
	    !survey_present(&restore, &survey, why) ||
	    (has_order && facts->exists &&
		!measure(&restore.restored, &room, why)))
		return false;
	if (has_order) {
		survey.has_directory = facts->exists;
		survey.has_begun = has_begun(&restore);
		survey.is_in_place = facts->is_in_place;
		survey.is_copied_in = facts->is_copied_in;
		survey.has_replaced = decide_restore_has_replaced(facts);
		survey.is_origin =
		    strcmp(restore.mark.origin, restore.origin) == 0;
		survey.restored_mb = room.mb;
	}
	envelope_add_members(data, &restore_survey_table, &survey);
	return true;
}

const struct envelope_command restore_nodes_survey_command = {
	.name = "restore-survey",
	.timeout_s = 3 * MEASURE_MS / 1000 + 30,
	.arguments = &restore_order_table,
	.data = &restore_survey_table,
	.serve = serve_survey,
};

bool
restore_nodes_survey(
    const struct restore *restore, struct restore_plan *plan, struct why *why)
{
	const struct restore_order request = restore_request_of(restore);
	struct remote_nodes *nodes = backup_nodes();

	progress_begin("measuring the data and the room of all nodes");
	remote_ask_all(nodes, &restore_nodes_survey_command, &request);
	progress_end();
	plan->n = 0;
	EACH_REMOTE (node, nodes) {
		struct restore_member *member = &plan->members[plan->n++];

		*member = (struct restore_member){
			.has_replied = node->has_succeeded && node->data != NULL
		};
		TEXT_COPY(member->name, node->name);
		if (member->has_replied)
			member->survey =
			    *(const struct restore_survey *)node->data;
	}
	*why = nodes->self.why;
	return plan->members[0].has_replied;
}

static int64_t
find_proven_end(const struct restore *restore)
{
	static struct restore present;
	g_auto(ArchivedWal) archive = { 0 };
	struct archived_file last = { 0 };
	struct restore_source source;

	present = *restore;
	present.order.now_s = time(NULL);
	present.order.time = (struct timespec){ .tv_sec = present.order.now_s };
	if (!restore_source_find(&present, &source, &(struct why){ "" }) ||
	    source.backup.proof.verdict != BACKUP_PROVEN)
		return 0;
	(void)wal_archived_read(
	    &restore->present, source.place.archive, &archive);
	/* Files with higher names may belong to a history that was abandoned.
	 */
	for (size_t i = 0; i < archive.n; i++)
		if (archive.files[i].begin.bytes != 0 &&
		    archive.files[i].time >= last.time)
			last = archive.files[i];
	return (int64_t)(last.begin.bytes + WAL_ARCHIVE_FILE_BYTES);
}

bool
restore_nodes_plan(
    const struct restore *restore, struct restore_plan *plan, struct why *why)
{
	plan->proven_end = 0;
	if (decide_restore_plan(plan, why))
		return true;
	if (plan->needs_proven)
		plan->proven_end = find_proven_end(restore);
	return decide_restore_plan(plan, why);
}

/*
 * Copies this node's data from before the last restore. That data does not
 * change meanwhile: the agent never starts it, and overwrites it only on
 * request.
 */
static bool
serve_keep(const void *arguments, struct json *data, struct why *why)
{
	static struct restore restore;
	const struct restore_order *request = arguments;
	char copy[KEPT_DIRECTORY_MAX];

	(void)data;
	if (!cluster_lock_take("restore", LOCK_NODE, why) ||
	    !observe_plainly(request->database, &restore, why))
		return false;
	if (restore.mark.time_s >= restore.resource.restored_s ||
	    process_runs_server(&restore.present))
		return why_fail(why, "its data is in use");
	kept_directory_name(
	    restore.present.datadir, restore.resource.restored_s, copy);
	return restore_datadir_copy(&restore.present, copy, why);
}

const struct envelope_command restore_nodes_keep_command = {
	.name = "restore-keep",
	.timeout_s = RESTORE_PART_S,
	.arguments = &restore_order_table,
	.serve = serve_keep,
};

static bool
serve_part(const void *arguments, struct json *data, struct why *why)
{
	struct restore_outcome outcome;

	if (!restore_part_run(arguments, &outcome, why))
		return false;
	envelope_add_members(data, &restore_outcome_table, &outcome);
	return true;
}

const struct envelope_command restore_part_command = {
	.name = "restore-part",
	.timeout_s = RESTORE_PART_S,
	.arguments = &restore_order_table,
	.data = &restore_outcome_table,
	.serve = serve_part,
};

const struct restore_outcome *
restore_part_ask(
    const struct restore_order *request, const char *name, struct why *why)
{
	SCOPED_PROGRESS(
	    request->is_confirmed
		? _("waiting for %s to replace its data and become the primary")
		: _("waiting for %s to recover the backup"),
	    name);
	return backup_nodes_ask(name, &restore_part_command, request, why);
}
