/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/symptoms/result_watch.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "keeper/keeper.h"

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

static void
judge_results(struct database *database, struct moment now)
{
	const struct partition_verdict *verdict = &database->view.verdict;
	struct result_facts facts = { .peers = &database->peers,
		.nlisted = verdict->nvoters,
		.ndatabases = database->registration.ndatabases,
		.follows_region = !region_state_leads(database),
		.lacks_standbys =
		    moment_is_set(database->start_retry.clients_wait_since) };

	for (unsigned i = 0; i < verdict->nvoters; i++)
		facts.listed[i] = verdict->voters[i].node;
	decide_results(&database->result_watch.results, &facts, now);
}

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

	snprintf(name, sizeof(name), MONITOR_NOTE_FILE, database->name);
	if (database->is_registered && own != NULL &&
	    (own->stream.is_now || own->stream.ms > 0))
		n = keeper->io->small_file_read_head(
		    keeper->run_directory, name, bytes, sizeof(bytes));
	monitor_note_get(
	    bytes, n < 0 ? 0 : (size_t)n, &database->result_watch.note);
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
		snprintf(watch->line, sizeof(watch->line), "%.*s",
		    LOG_EXCERPT_MAX - 1, watch->page);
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
	watch->reader.may_be_left = true;
	io->background_task_begin(
	    &watch->reader, read_log, database, on_log_read, watch);
}

void
result_watch_tick(struct database *database, struct moment now)
{
	if (moment_is_recent(
		database->result_watch.results.judged_at, JUDGE_MS, now))
		return;
	judge_results(database, now);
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
