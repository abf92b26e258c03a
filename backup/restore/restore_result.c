/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_result.h"

#include <fnmatch.h>
#include <libgen.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "backup/backup_host.h"
#include "backup/restore/restore_replay.h"
#include "backup/restore/restore_steps.h"
#include "cli/terminal/output.h"
#include "cli/times.h"
#include "lib/text.h"

#define ADDED   " # by gaussha restore\n"
#define NEVER   "recovery_target_time = '9999-01-01 00:00:00+00'" ADDED
#define MILLION INT64_C(1000000)

time_t
restore_target_parse_time(const char *text)
{
	static const char *const clocks[] = { " %H:%M:%S", "T%H:%M:%S",
		" %H:%M", "T%H:%M", "" };
	struct tm tm = { .tm_isdst = -1 };
	const char *clock = strptime(text, " %Y-%m-%d", &tm), *rest = NULL;
	struct tm zone = { 0 };
	time_t time;

	for (size_t i = 0; clock != NULL && rest == NULL; i++)
		rest = strptime(clock, clocks[i], &tm);
	if (rest == NULL)
		return 0;
	rest += strspn(rest, ".0123456789");
	rest += strspn(rest, " ");
	/* The zone is "+08", "-03:30", "+0530" or a name of UTC. */
	if (strncasecmp(rest, "UTC", 3) == 0 ||
	    strncasecmp(rest, "GMT", 3) == 0 ||
	    strptime(rest, "%z", &zone) != NULL)
		time = timegm(&tm) - zone.tm_gmtoff;
	else
		time = mktime(&tm);
	return time < 0 ? 0 : time;
}

static void
remove_added(char *text)
{
	char *mark;

	while ((mark = strstr(text, ADDED)) != NULL) {
		const char *next = mark + strlen(ADDED);

		while (mark > text && mark[-1] != '\n')
			mark--;
		memmove(mark, next, strlen(next) + 1);
	}
}

/* The server would interpret a time without an offset in a zone of its own. */
static int64_t
parse_exact(const struct restore_target *target, const char *text)
{
	const char *clock = strchr(text, ':');
	struct timespec time;

	if (clock == NULL || strpbrk(clock, "+-ZU") == NULL ||
	    (strncmp(target->command, "cp ", 3) != 0 &&
		fnmatch("/*bin/cp *", target->command, 0) != 0) ||
	    !times_parse(
		text, (struct timespec){ target->time, 0 }, &time, NULL) ||
	    time.tv_sec != target->time)
		return 0;
	return time.tv_sec * MILLION + time.tv_nsec / 1000;
}

void
restore_target_parse(char *text, struct restore_target *ret_target)
{
	enum { TIME, LSN, XID, NAME, INCLUSIVE, COMMAND, COUNT };
	struct conf_setting settings[COUNT] = {
		[TIME] = { .name = "recovery_target_time" },
		[LSN] = { .name = "recovery_target_lsn" },
		[XID] = { .name = "recovery_target_xid" },
		[NAME] = { .name = "recovery_target_name" },
		[INCLUSIVE] = { .name = "recovery_target_inclusive" },
		[COMMAND] = { .name = "restore_command" },
	};

	remove_added(text);
	conf_file_parse(text, settings, COUNT);
	memset(ret_target, 0, sizeof(*ret_target));
	strcpy(ret_target->command, settings[COMMAND].value);
	ret_target->time = restore_target_parse_time(settings[TIME].value);
	if (!settings[LSN].found && !settings[XID].found &&
	    !settings[NAME].found)
		ret_target->exact_us =
		    parse_exact(ret_target, settings[TIME].value);
	if (ret_target->exact_us > 0 &&
	    conf_value_is_off(settings[INCLUSIVE].value))
		ret_target->exact_us--;
	for (unsigned i = TIME; i <= NAME && ret_target->text[0] == '\0'; i++)
		if (settings[i].found)
			TEXT_FORMAT(ret_target->text, "%.32s '%.100s'",
			    settings[i].name, settings[i].value);
}

/* openGauss runs the command without a shell, so gaussha-archive gets the
 * administrator's command as its arguments. */
static bool
add_command(const struct restore_target *target, time_t restore_s, bool is_cut,
    char *text, size_t size)
{
	char directory[PATH_MAX], command[PATH_MAX + 2 * CONF_VALUE_MAX];
	char helper[] = DB_WORKER_PROGRAM; /* gaussha-archive is beside it */

	if ((restore_s == 0 && !is_cut) ||
	    !wal_archived_directory(target->command, directory))
		return true;
	if (is_cut)
		TEXT_FORMAT(command, "%s/gaussha-archive --listed %s/%%f %%p",
		    dirname(helper), directory);
	else
		TEXT_FORMAT(command,
		    "%s/gaussha-archive --before %lld %s/%%f %%p %s",
		    dirname(helper), (long long)restore_s, directory,
		    target->command);
	(void)text_append(text, size, "restore_command = '");
	for (const char *at = command; *at != '\0'; at++)
		(void)text_append(
		    text, size, "%.*s%c", *at == '\'' || *at == '\\', at, *at);
	return text_append(text, size, "'" ADDED);
}

bool
restore_target_add(const struct restore_target *target, time_t restore_s,
    bool is_cut, char *text, size_t size)
{
	size_t n = strlen(text);

	return (n == 0 || text[n - 1] == '\n' ||
		   text_append(text, size, "\n")) &&
	       text_append(text, size, "%s",
		   "pause_at_recovery_target = false" ADDED) &&
	       (!is_cut || text_append(text, size, NEVER)) &&
	       add_command(target, restore_s, is_cut, text, size);
}

#define DONE       "recovery.done"
#define CONTROL_MS 30000

static void
parse_error(const char *line, struct recovery_log *log)
{
	const char *error = strstr(line, "FATAL: ");

	if (error == NULL)
		error = strstr(line, "PANIC: ");
	/*
	 * Ignore the FATAL message with which the server refuses each
	 * connection during its start.
	 */
	if (error == NULL || strstr(error, "the database system is") != NULL)
		return;
	TEXT_FORMAT(log->error, "%.*s", (int)strcspn(error, "\n"), error);
	if (strstr(error, "out of memory") != NULL ||
	    strstr(error, "memory is temporarily") != NULL)
		log->cause = LOG_NO_MEMORY;
	else if (strstr(error, "invalid page in block") != NULL)
		log->cause = LOG_DAMAGED_PAGE;
	else
		log->cause = LOG_OTHER;
}

static void
parse_progress(const char *line, struct recovery_log *log)
{
	const char *file = text_after(line, "restored log file \"");

	if (file != NULL &&
	    strspn(file, "0123456789ABCDEF") == WAL_ARCHIVE_NAME_MAX - 1) {
		memcpy(log->last_wal, file, WAL_ARCHIVE_NAME_MAX - 1);
		if (log->first_wal[0] == '\0' ||
		    strcmp(log->last_wal, log->first_wal) < 0)
			strcpy(log->first_wal, log->last_wal);
	}
	log->has_begun |=
	    strstr(line, "starting point-in-time recovery") != NULL;
	log->was_stopped |= strstr(line, " shutdown request") != NULL &&
			    strstr(line, "received ") != NULL;
}

void
restore_result_parse_line(const char *line, struct recovery_log *log)
{
	const char *target =
	    text_after(line, "starting point-in-time recovery to ");
	const char *stop = text_after(line, "recovery stopping");
	const char *last =
	    text_after(line, "last completed transaction was at log time ");
	const char *done = text_after(line, "redo done at ");
	char position[LSN_TEXT_MAX];

	parse_error(line, log);
	parse_progress(line, log);
	if (target != NULL) {
		log->target_s = restore_target_parse_time(target);
		log->last_record.bytes = 0;
	}
	/* A later start replays only what the recovered server has written. */
	if (done != NULL && log->last_record.bytes == 0 &&
	    sscanf(done, "%17[0-9A-F/]", position) == 1)
		log->last_record = lsn_of(position);
	log->has_stopped |= stop != NULL;
	if (stop != NULL && (stop = text_after(stop, ", time ")) != NULL)
		log->stop_s = restore_target_parse_time(stop);
	if (last != NULL)
		TEXT_FORMAT(log->last_commit, "%.*s",
		    (int)strspn(last, "0123456789-+:. "), last);
}

void
restore_result_read_log(
    const struct instance *instance, struct recovery_log *log)
{
	AS_OWNER_OR(instance, return );
	g_autoptr(BackupStream) file =
	    backup_file_open(instance->datadir, RESTORE_RESULT_LOG);
	char line[4096];

	if (file == NULL)
		return;
	(void)fseeko(file, log->size, SEEK_SET);
	/* A last line without a newline is parsed again by the next call. */
	while (fgets(line, sizeof(line), file) != NULL) {
		restore_result_parse_line(line, log);
		if (!feof(file))
			log->size = ftello(file);
	}
}

/*
 * Looks for displaced files among the replayed ones and, without a target, for
 * WAL beyond the end of the recovery. Files newer than recovery.done do not
 * count: it was written when the recovery began, and the primary may have
 * archived more since. An archive that cannot be read counts as empty.
 */
static bool
observe_archive(const struct restore *restore, struct restore_result *result,
    struct why *why)
{
	const struct instance *restored = &restore->restored;
	struct reach_facts *facts = &result->facts;
	g_auto(ArchivedWal) archive = { 0 };
	char directory[PATH_MAX];
	struct control control;
	struct stat st = { 0 };
	const bool has_archive =
	    wal_archived_directory(result->target.command, directory);

	if (has_archive)
		(void)wal_archived_read(restored, directory, &archive);
	if (result->log.target_s != 0)
		facts->next_restore_s = wal_archived_next_history(&archive,
		    restore->resource.restored_s, result->log.target_s);
	if (!has_archive)
		return true;
	(void)wal_displaced_find(restored,
	    &(struct wal_replayed){ directory, &archive, result->log.first_wal,
		result->log.last_wal, facts->next_restore_s },
	    facts->displaced);
	if (facts->has_target)
		return true;
	if (!shutdown_control_read(restored,
		moment_after(moment_now(), CONTROL_MS), &control, why))
		return false;
	(void)owner_file_stat(restored, DONE, &st);
	facts->is_archive_empty = wal_archived_is_empty(&archive);
	facts->nbeyond = wal_archived_count_beyond(
	    &archive, control.checkpoint, st.st_mtime);
	return true;
}

/*
 * The server had no target, so its log only shows whether it has replayed all
 * its WAL. It did not fetch the last file from the archive.
 */
static void
take_cut(const struct wal_cut *cut, struct restore_result *result)
{
	const struct timespec commit = { cut->point.commit_us / MILLION,
		cut->point.commit_us % MILLION * 1000 };
	struct recovery_log *log = &result->log;

	log->target_s = result->target.time;
	log->has_stopped = false;
	if (lsn_cmp(log->last_record, cut->point.last) != 0)
		return;
	log->has_stopped = cut->next_us != 0;
	log->stop_s = cut->next_us / MILLION;
	log->last_commit[0] = '\0';
	if (cut->point.commit_us != 0)
		(void)times_text(commit, log->last_commit);
	(void)wal_archive_name(
	    (struct lsn){ cut->point.end.bytes - 1 }, log->last_wal);
	if (log->first_wal[0] == '\0')
		strcpy(log->first_wal, log->last_wal);
	result->facts.is_clock_doubtful = cut->is_doubtful;
	result->facts.nleft_out = cut->nleft_out;
}

bool
restore_result_observe(const struct restore *restore,
    struct restore_result *ret_result, struct why *why)
{
	static char text[CONF_FILE_MAX];
	const struct instance *instance = &restore->restored;
	struct reach_facts *facts = &ret_result->facts;
	ssize_t n = owner_file_read(instance, DONE, text, sizeof(text));
	struct wal_cut cut;

	memset(ret_result, 0, sizeof(*ret_result));
	restore_result_read_log(instance, &ret_result->log);
	(void)restore_verify_read_note(instance, &ret_result->damage);
	/*
	 * Without the log of gaussha restore, recovery.done is from an earlier
	 * recovery.
	 */
	if (n == -ENOENT || !owner_file_exists(instance, RESTORE_RESULT_LOG))
		return true;
	if (n < 0)
		return why_fail(why, DONE " in %.300s cannot be read: %s",
		    instance->datadir, strerror((int)-n));
	restore_target_parse(text, &ret_result->target);
	ret_result->is_cut =
	    restore_replay_read(instance, &ret_result->target, &cut);
	if (ret_result->is_cut)
		take_cut(&cut, ret_result);
	facts->has_conf = true;
	facts->has_target = ret_result->target.text[0] != '\0';
	facts->has_stopped = ret_result->log.has_stopped;
	facts->stop_s = ret_result->log.stop_s;
	ret_result->nprepared = restore_replay_count_prepared(instance);
	return observe_archive(restore, ret_result, why);
}

void
restore_result_print(const struct restore_result *result)
{
	const char *target = result->target.text;
	const char *last = result->log.last_commit;

	if (!result->facts.has_conf)
		target =
		    _("the end of its own WAL, since it has no recovery.conf");
	else if (!result->facts.has_target)
		target =
		    _("the end of the archive, since recovery.conf has none");
	output_line_format(stdout, "The target: %s", target);
	if (last[0] == '\0')
		output_line_format(
		    stdout, "The last commit that was replayed: none");
	else
		output_line_format(
		    stdout, "The last commit that was replayed: %s", last);
	if (result->facts.has_stopped && !result->is_cut)
		output_line_format(stdout,
		    "warning: openGauss has chosen the end of this replay, which may include later two-phase commits and changes of MOT tables: check the rows");
	if (result->nprepared > 0)
		output_line_format(stdout,
		    "Transactions that remain prepared: %u. Readers of their rows wait until you commit or roll them back: see pg_prepared_xacts.",
		    result->nprepared);
}
