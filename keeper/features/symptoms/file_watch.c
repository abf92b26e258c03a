/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/symptoms/file_watch.h"

#include <string.h>
#include <sys/param.h>
#include <sys/resource.h>

#include "gauss/programs/owner_process.h"
#include "gauss/sessions/lost_files.h"
#include "keeper/keeper.h"
#include "keeper/services/database/database_report.h"
#include "lib/text.h"
#include "protocol/findings.h"

#define EXAMINE_MS 300000
/* The pause between two examinations is PAUSE_FACTOR times the duration of the
 * last one, within these limits. */
#define PAUSE_FACTOR   100
#define PAUSE_LEAST_MS 8000
#define PAUSE_MOST_MS  600000
/*
 * WANTED_PAUSE_MS is the pause between examinations while another node waits to
 * rebuild from this one. ASKED_MS is how long an agent's request for a source
 * stays in this node's report.
 */
#define WANTED_PAUSE_MS 200
#define ASKED_MS        500
/*
 * How far back the server's log is searched for the error of a failed rebuild.
 * The other node's agent requests that error just after the failure.
 */
#define COPY_ERROR_S 15

static void
examine_as_owner(const struct instance *instance, const void *argument,
    struct moment deadline, void *ret_result)
{
	const struct file_watch *watch = argument;
	struct examined_files *result = ret_result;

	/* Drop the high priority that is inherited from the keeper. */
	(void)setpriority(PRIO_PROCESS, 0, 0);
	result->data.lost = watch->result.data.lost;
	result->data.is_loss_confirmed = watch->result.data.is_loss_confirmed;
	data_files_walk(instance, &result->data);
	lost_files_find(instance, deadline, &result->data);
	if (watch->is_wanted)
		log_excerpt_read(instance, LOG_SUBJECT_COPY, COPY_ERROR_S,
		    result->copy_error);
}

static bool
examine_in_child(const void *subject)
{
	const struct database *database = subject;
	const struct file_watch *watch = &database->file_watch;

	return owner_call(&database->observer.worker.instance, examine_as_owner,
	    watch, moment_in(EXAMINE_MS), watch->page, sizeof(*watch->page));
}

static void
on_examined(void *context)
{
	struct database *database = context;
	struct file_watch *watch = &database->file_watch;
	unsigned number = (watch->result.number + 1) & UINT8_MAX;

	watch->ended_at = keeper_now(database->keeper);
	watch->took_ms = moment_between_ms(watch->begun_at, watch->ended_at);
	if (!watch->examiner.is_done)
		return;
	watch->result = *watch->page;
	watch->result.number = number;
	watch->result.copy_error[LOG_EXCERPT_MAX - 1] = '\0';
	data_files_sanitize(&watch->result.data);
	if (watch->is_wanted)
		database_report(database, watch->ended_at);
}

static int64_t
pause_ms(const struct file_watch *watch, bool is_wanted)
{
	int64_t ms = MIN(watch->took_ms * PAUSE_FACTOR, PAUSE_MOST_MS);

	return is_wanted ? WANTED_PAUSE_MS : MAX(ms, PAUSE_LEAST_MS);
}

void
file_watch_tick(struct database *database, struct moment now)
{
	const struct keeper_io *io = database->keeper->io;
	struct file_watch *watch = &database->file_watch;
	bool is_wanted = PEERS_ANY(report, &database->peers, now,
	    report->wanted_source == database->self);

	if (!database->observer.has_worker || !database->own.running ||
	    database->own.building) {
		watch->ended_at = MOMENT_UNSET;
		return;
	}
	if (background_task_is_under_way(&watch->examiner) ||
	    moment_is_recent(
		watch->ended_at, pause_ms(watch, is_wanted), now) ||
	    !KEEPER_IO_SHARE(io, watch->page))
		return;
	watch->is_wanted = is_wanted;
	watch->begun_at = now;
	io->background_task_begin(&watch->examiner, examine_in_child, database,
	    on_examined, database);
}

/*
 * Adds the last examination of this node's data files to the report. Leaves out
 * a result from before the server's last stop, because the files may have been
 * replaced meanwhile.
 */
void
file_watch_report(const struct database *database, struct report *report)
{
	const struct file_watch *watch = &database->file_watch;

	report->examines_files = true;
	report->files.number = watch->result.number;
	if (moment_is_set(watch->ended_at))
		report->files = watch->result;
	if (moment_is_recent(
		watch->asked_at, ASKED_MS, keeper_now(database->keeper)))
		report->wanted_source = watch->asked_for;
}

enum answer_kind
file_watch_describe_source(struct database *database, bool is_last,
    struct moment now, struct copy_source *ret_source)
{
	struct file_watch *watch = &database->file_watch;
	const struct standby_task *task = &database->standby_task;
	uint32_t named = task->kind == REQUEST_TASK_REBUILD ? task->source : 0;
	const struct report *source;

	if (is_last)
		named = watch->asked_for;
	if (named != 0)
		source = peers_find(&database->peers, named, now);
	else if (region_state_leads(database))
		source = peers_primary(&database->peers, now);
	else if (region_state_role(database) == ROLE_CASCADE_STANDBY)
		source = region_state_head(database, now);
	else
		return ANSWER_REFUSED;
	if (source == NULL)
		return ANSWER_WAITING;
	memset(ret_source, 0, sizeof(*ret_source));
	TEXT_COPY(ret_source->name, source->name);
	TEXT_COPY(ret_source->host, source->ha_host);
	ret_source->examines_files = source->examines_files;
	ret_source->defect = source->defect;
	ret_source->files = source->files;
	watch->asked_at = now;
	watch->asked_for = source->node;
	if (database->own.wanted_source != source->node)
		database_report(database, now);
	return ANSWER_DONE;
}

static void
raise_lost(const struct report *report, struct findings *findings)
{
	const struct bad_file *lost = &report->files.data.lost;
	struct finding *finding = findings_raise_on(findings, FINDING_FILE_LOST,
	    report->name, "the server on %s cannot read its file %s: %s",
	    report->name, lost->name, strerror((int)lost->error));

	if (report_is_primary(report))
		findings_set_remedy(finding,
		    "gaussha switchover, then gaussha rebuild %s; if no standby has the file, see symptoms.md in the manual",
		    report->name);
	else
		findings_set_remedy(finding,
		    "gaussha rebuild %s   # then check its disk", report->name);
}

void
file_watch_add_findings(const struct database *database, struct moment now,
    struct findings *findings)
{
	PEERS_EACH_REPORTING (report, &database->peers, now) {
		const struct data_files *files = &report->files.data;
		const struct bad_file *file = &files->unreadable;

		if (files->is_loss_confirmed &&
		    strcmp(files->lost.name, file->name) != 0)
			raise_lost(report, findings);
		if (file->name[0] != '\0')
			findings_set_remedy(
			    findings_raise_on(findings, FINDING_FILE_UNREADABLE,
				report->name,
				"the database's user cannot read %s in the data directory of %s, so copies and backups of that node fail: %s",
				file->name, report->name,
				strerror((int)file->error)),
			    "on %s, give the file to that user with chown and chmod, or move it away if it is no part of the database",
			    report->name);
	}
}
