/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/symptoms/result_watch.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "gauss/decide_overwrite.h"
#include "keeper/keeper.h"
#include "keeper/services/group/port_results.h"
#include "lib/text.h"
#include "protocol/files.h"
#include "protocol/findings.h"

#define JUDGE_MS 1000
/*
 * The server's log is read when streaming, archiving or logins have failed for
 * this long, and then at this interval.
 */
#define READ_MS  10000
#define READER_S 5
/*
 * The search in the server's log begins this long before the failure was first
 * seen, because the server may have logged the cause earlier.
 */
#define EARLIER_S 15

/*
 * Reads the file in which the agent's monitor explains why this node does not
 * stream. Skips it for a stopped database, because no monitor updates it.
 */
static void
read_note(struct database *database)
{
	const struct keeper *keeper = database->keeper;
	const struct standby_results *own =
	    decide_results_of(&database->result_watch.results, database->self);
	char name[NAME_MAX], bytes[MONITOR_NOTE_BYTES_MAX];
	ssize_t n = 0;

	files_name(STORED_NOTE, database->name, name);
	if (database->is_registered && own != NULL &&
	    (own->stream.is_now || own->stream.ms > 0))
		n = keeper->io->small_file_read_head(
		    keeper->run_directory, name, bytes, sizeof(bytes));
	(void)FILES_GET(bytes, n < 0 ? 0 : (size_t)n, NULL, STORED_NOTE,
	    &database->result_watch.note);
}

static bool
read_log(const void *subject)
{
	const struct database *database = subject;
	const struct result_watch *watch = &database->result_watch;

	(void)alarm(READER_S);
	log_excerpt_read(&database->observer.worker.instance, watch->asked,
	    watch->within_s, watch->page);
	return true;
}

/*
 * Stores the log line that the child has found. Keeps the earlier line if it
 * found none, because only the end of the log is searched, and a busy log soon
 * moves on.
 */
static void
on_log_read(void *context)
{
	struct result_watch *watch = context;

	if (watch->reader.is_done && watch->asked == watch->subject &&
	    watch->page[0] != '\0')
		TEXT_FORMAT(
		    watch->line, "%.*s", LOG_EXCERPT_MAX - 1, watch->page);
}

/* Returns what to search for in the server's log: the stream, the archive or
 * logins, whichever is failing. Sets *ret_ms to the time for which it has been
 * failing. */
static enum log_subject
find_subject(const struct database *database, int64_t *ret_ms)
{
	const struct results *results = &database->result_watch.results;
	const struct standby_results *own =
	    decide_results_of(results, database->self);

	if (!report_is_primary(&database->own)) {
		*ret_ms = own == NULL ? 0 : own->stream.ms;
		return *ret_ms >= READ_MS ? LOG_SUBJECT_STREAM
					  : LOG_SUBJECT_NONE;
	}
	*ret_ms = results->archive.ms;
	if (decide_is_overdue(&results->archive, READ_MS))
		return LOG_SUBJECT_ARCHIVE;
	*ret_ms = results->logins.ms;
	return decide_is_overdue(&results->logins, READ_MS) ? LOG_SUBJECT_LOGIN
							    : LOG_SUBJECT_NONE;
}

static void
watch_log(struct database *database, struct moment now)
{
	const struct keeper_io *io = database->keeper->io;
	struct result_watch *watch = &database->result_watch;
	int64_t missing_ms;
	enum log_subject subject = find_subject(database, &missing_ms);

	if (subject != watch->subject)
		watch->line[0] = '\0';
	watch->subject = subject;
	if (subject == LOG_SUBJECT_NONE || !database->observer.has_worker ||
	    background_task_is_under_way(&watch->reader) ||
	    moment_is_recent(watch->read_at, READ_MS, now))
		return;
	watch->page = io->background_task_share(watch->page, LOG_EXCERPT_MAX);
	if (watch->page == NULL)
		return;
	watch->read_at = now;
	watch->asked = subject;
	watch->within_s = missing_ms / 1000 + EARLIER_S;
	io->background_task_begin(
	    &watch->reader, read_log, database, on_log_read, watch);
}

void
result_watch_tick(struct database *database, struct moment now)
{
	if (moment_is_recent(
		database->result_watch.results.judged_at, JUDGE_MS, now))
		return;
	decide_results(&database->result_watch.results, database, now);
	read_note(database);
	watch_log(database, now);
}

void
result_watch_report(
    const struct database *database, struct symptoms *ret_symptoms)
{
	const struct result_watch *watch = &database->result_watch;

	ret_symptoms->note = watch->note;
	if (watch->line[0] != '\0') {
		ret_symptoms->log_subject = watch->subject;
		strcpy(ret_symptoms->log_line, watch->line);
	}
	if (!observer_sees_primary(database))
		return;
	ret_symptoms->login = database->observer.login;
	ret_symptoms->commit_ms = database->commit_watch.pace.slow_ms;
}

/*
 * The findings about overdue results.
 */
struct duration {
	char text[80];
};

static struct duration
duration_of(int64_t ms)
{
	struct duration duration;

	if (ms < 120000)
		TEXT_FORMAT(duration.text, "%" PRId64 " s", ms / 1000);
	else
		TEXT_FORMAT(duration.text, "%" PRId64 " min", ms / 60000);
	return duration;
}

/* Describes the present outage. Adds the earlier ones only if the finding is
 * due because of them. */
static struct duration
outage_of(const struct absence *absence, int64_t limit_ms)
{
	struct duration duration = duration_of(absence->last_ms);

	if (absence->last_ms < limit_ms)
		TEXT_APPEND(duration.text, " (%.24s with earlier outages)",
		    duration_of(absence->ms).text);
	return duration;
}

static bool
has_log_line(const struct report *report, enum log_subject subject)
{
	return report->symptoms.log_subject == subject &&
	       report->symptoms.log_line[0] != '\0';
}

static void
add_log_line(
    const struct report *report, enum log_subject subject, struct why *cause)
{
	if (has_log_line(report, subject))
		why_set(cause, "%.200s; its log has: %s", cause->text,
		    report->symptoms.log_line);
}

/* Findings about the standbys. */

static bool
is_down_by_defect(const struct report *report)
{
	return !report->running && !report_must_be_built(report) &&
	       report->defect.kind != DEFECT_NONE &&
	       report->defect.kind != DEFECT_DEVICE;
}

bool
result_findings_have_defect(
    const struct database *database, const struct report *report)
{
	const struct standby_results *standby =
	    decide_results_of(&database->result_watch.results, report->node);

	return standby != NULL &&
	       decide_is_overdue(&standby->stream, RESULT_MS) &&
	       is_down_by_defect(report);
}

static void
explain_repair(
    const struct report *report, struct why *ret_cause, struct why *ret_remedy)
{
	const char *obstacle = report->symptoms.note.obstacle;

	why_set(ret_remedy,
	    "correct that; gaussha rebuild %s begins a new copy at once",
	    report->name);
	if (obstacle[0] != '\0')
		why_set(ret_cause, "%s", obstacle);
	else if (report->held != CONTENT_UNSEEN)
		why_set(ret_cause, "it is not rebuilt, because its data %s",
		    decide_overwrite_text((enum content)report->held));
	else if (report->percent >= 0)
		why_set(ret_cause, "its copy stands at %d %%", report->percent);
	else
		why_set(ret_cause, "it must be rebuilt, and no copy runs");
	/* If the agent is holding back the rebuild, advise saving the data
	 * first, because gaussha rebuild would overwrite it. */
	if (report->held != CONTENT_UNSEEN)
		why_set(ret_remedy,
		    "copy its data with cp -aL if you need it, then run gaussha rebuild %s",
		    report->name);
}

static void
describe_stream(const struct report *report, struct why *ret_cause)
{
	const char *obstacle = report->symptoms.note.obstacle;

	if (!report->answered && obstacle[0] != '\0')
		why_set(ret_cause, "%s", obstacle);
	else if (!report->running)
		why_set(ret_cause, "its server does not run");
	else if (!report->answered)
		why_set(ret_cause, "its server runs, but does not answer");
	else if (report->receiving)
		why_set(ret_cause, "its stream is open, but brings no WAL");
	else if (!report->replayed_all)
		why_set(ret_cause, "it has no stream, and WAL to replay");
	else
		why_set(ret_cause, "its server runs, but has no stream");
}

static void
explain_standby(const struct peers *peers, const struct report *report,
    struct moment now, struct why *ret_cause, struct why *ret_remedy)
{
	const struct report *primary = peers_primary(peers, now);

	if (report_must_be_built(report)) {
		explain_repair(report, ret_cause, ret_remedy);
	} else if (is_down_by_defect(report)) {
		decide_defect_why(&report->defect, report->name, ret_cause);
		why_set(ret_remedy, "%s",
		    decide_defect_remedy(report->defect.kind));
	} else if (primary != NULL && report->answered && !report->cascaded &&
		   port_results_is_failure(port_results_get(
		       peers, report, primary->node, PORT_REPLICATION))) {
		why_set(ret_cause,
		    "it does not reach the replication port %u of %s",
		    primary->ha_port, primary->name);
		why_set(ret_remedy,
		    "check the firewalls and the MTU between %s and %s",
		    report->name, primary->name);
	} else {
		describe_stream(report, ret_cause);
		add_log_line(report, LOG_SUBJECT_STREAM, ret_cause);
		/* A server that answers would itself report that it needs a
		 * rebuild. Otherwise a copy, which needs the same link, does
		 * not help. */
		if (report->answered)
			why_set(ret_remedy,
			    "read the server's log on %s, and check the firewalls and the MTU on its way to the primary",
			    report->name);
		else
			why_set(ret_remedy,
			    "read the server's log on %s; if its data is damaged, gaussha rebuild %s replaces it",
			    report->name, report->name);
	}
}

static void
find_on_standby(const struct database *database,
    const struct standby_results *standby, const struct report *report,
    struct moment now, struct findings *findings)
{
	struct duration lasted = outage_of(&standby->stream, RESULT_MS);
	const char *name = report->name;
	struct why cause, remedy;
	struct finding *finding;

	explain_standby(&database->peers, report, now, &cause, &remedy);
	if (decide_is_overdue(&standby->repair, RESULT_REPAIR_MS)) {
		finding = findings_raise_on(findings, FINDING_REPAIR_STUCK,
		    name, "the rebuild of %s has not advanced for %s: %s", name,
		    outage_of(&standby->repair, RESULT_REPAIR_MS).text,
		    cause.text);
	} else if (report->building && report->held == CONTENT_UNSEEN &&
		   report->symptoms.note.obstacle[0] == '\0') {
		finding = findings_raise_on(findings, FINDING_STANDBY_REBUILDS,
		    name, "%s has not streamed for %s: it is being rebuilt",
		    name, lasted.text);
		why_set(&remedy, "wait; gaussha status shows the progress");
	} else if (!report->has_database && !is_down_by_defect(report)) {
		finding = findings_raise_on(findings, FINDING_DATABASE_DOWN,
		    name,
		    "%s has not streamed for %s: Pacemaker does not run its database",
		    name, lasted.text);
		why_set(&remedy, "crm_mon -1   # shows why");
	} else {
		finding = findings_raise_on(findings, FINDING_STANDBY_NO_STREAM,
		    name, "%s has not streamed for %s: %s", name, lasted.text,
		    cause.text);
	}
	findings_set_remedy(finding, "%s", remedy.text);
}

static void
find_on_standbys(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct results *results = &database->result_watch.results;

	for (unsigned i = 0; i < results->nstandbys; i++) {
		const struct standby_results *standby = &results->standbys[i];
		const struct report *report =
		    peers_find(&database->peers, standby->node, now);
		const char *name =
		    connection_name_of(database->keeper, standby->node);

		/* Check the latest reports too, because the verdict of
		 * decide_results() may be a second old. */
		if (!decide_is_overdue(&standby->stream, RESULT_MS) ||
		    decide_has_wal(&database->peers, standby->node, now))
			continue;
		if (report != NULL) {
			find_on_standby(
			    database, standby, report, now, findings);
			continue;
		}
		if (name[0] == '\0')
			name = peers_name(&database->peers, standby->node);
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_NODE_OFFLINE, name,
			"%s has not streamed for %s: it is offline, or its keeper does not respond",
			name, outage_of(&standby->stream, RESULT_MS).text),
		    "on %s: pcs cluster start; systemctl status gausshad",
		    name);
	}
}

/* Findings about the primary. */

static void
explain_login(
    const struct report *primary, struct why *ret_cause, struct why *ret_remedy)
{
	const struct login_result *login = &primary->symptoms.login;

	why_set(ret_remedy, "read the server's log on %s", primary->name);
	if (login->state == LOGIN_REFUSED) {
		why_set(ret_cause, "%s", login->refusal);
	} else if (login->state == LOGIN_FULL) {
		why_set(ret_cause, "all of its max_connections are in use");
		why_set(ret_remedy,
		    "end idle sessions, or run gaussha set max_connections=NUMBER --apply");
	} else if (login->state == LOGIN_LOCKED) {
		why_set(ret_cause, "a login waits for a lock on a catalog");
		why_set(ret_remedy,
		    "end the session that holds the lock; pg_locks on %s shows it",
		    primary->name);
	} else {
		why_set(ret_cause, "a login gets no reply");
		add_log_line(primary, LOG_SUBJECT_LOGIN, ret_cause);
	}
}

static void
find_failing_logins(const struct absence *logins, const struct report *primary,
    struct findings *findings)
{
	struct why cause, remedy;

	if (!decide_is_overdue(logins, RESULT_MS) ||
	    primary->symptoms.login.state == LOGIN_WORKS)
		return;
	explain_login(primary, &cause, &remedy);
	findings_set_remedy(
	    findings_raise_on(findings, FINDING_LOGINS_FAIL, primary->name,
		"new clients have not been able to log in on %s for %s: %s",
		primary->name, outage_of(logins, RESULT_MS).text, cause.text),
	    "%s", remedy.text);
}

static void
find_slow_commits(const struct absence *commits, const struct report *primary,
    struct findings *findings)
{
	if (!decide_is_overdue(commits, RESULT_COMMIT_MS) ||
	    primary->symptoms.commit_ms == 0)
		return;
	findings_set_remedy(
	    findings_raise_on(findings, FINDING_COMMITS_SLOW, primary->name,
		"commits on %s have been slow for %s: the synchronous standbys need at least %.1f s to confirm one",
		primary->name, outage_of(commits, RESULT_COMMIT_MS).text,
		(double)primary->symptoms.commit_ms / 1000),
	    "check the disks and the load of the synchronous standbys, and the links to them for delay and loss");
}

/* A primary that cannot archive keeps all its WAL until the disk is full. */
static void
find_late_archive(const struct absence *progress, const struct report *primary,
    struct findings *findings)
{
	const struct wal_archive *archive = &primary->survey.archive;
	struct why sentence;

	if (archive->late_s < RESULT_ARCHIVE_S &&
	    !(decide_is_overdue(progress, RESULT_MS) && archive->nwaiting > 0 &&
		has_log_line(primary, LOG_SUBJECT_ARCHIVE)))
		return;
	why_set(&sentence,
	    "%s does not archive its WAL: %u files wait, the first for %s",
	    primary->name, archive->nwaiting,
	    duration_of((int64_t)archive->late_s * 1000).text);
	add_log_line(primary, LOG_SUBJECT_ARCHIVE, &sentence);
	findings_set_remedy(findings_raise_on(findings, FINDING_ARCHIVE_LATE,
				primary->name, "%s", sentence.text),
	    "repair the archive's target on %s, or else correct archive_command with gaussha set; the server retries within about a minute",
	    primary->name);
}

void
result_findings_add(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct results *results = &database->result_watch.results;
	const struct report *primary = peers_primary(&database->peers, now);

	find_on_standbys(database, now, findings);
	if (primary == NULL)
		return;
	find_failing_logins(&results->logins, primary, findings);
	find_slow_commits(&results->commits, primary, findings);
	find_late_archive(&results->archive, primary, findings);
}
