/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/probackup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backup/backup_host.h"
#include "backup/restore/restore_steps.h"
#include "gauss/programs/owner_process.h"
#include "lib/run.h"
#include "lib/translate.h"

/*
 * These words are from gs_probackup's messages about a failed validation, and
 * about the file with the pages' positions, which only the unpacking reads.
 */
#define DAMAGE                                                                                            \
	" is (corrupt|orphan|not valid)| has status: |Cannot get file list|validation failed|Invalid CRC" \
	"|header file|[Hh]eader map|metadata decompression"

/* All idle processors but one, and at least half of all. */
unsigned
decide_probackup_threads(unsigned nprocessors, double load)
{
	return (unsigned)CLAMP(MAX(nprocessors / 2.0, nprocessors - load - 0.5),
	    2, PROBACKUP_THREADS_MAX);
}

unsigned
probackup_threads(void)
{
	double load = 0;

	(void)getloadavg(&load, 1);
	return decide_probackup_threads(g_get_num_processors(), load);
}

/* openGauss 5.0 has only zlib. */
const char *
probackup_compression(const struct instance *owner)
{
	const char *argv[] = { "gs_probackup", "help", "backup", NULL };
	struct run tool;

	return probackup_run(owner, argv, BACKUP_QUERY_MS, &tool,
		   &(struct probackup_report){ 0 }, NULL) &&
		       strstr(tool.output, "'zstd'") != NULL
		   ? "--compress-algorithm=zstd"
		   : "--compress";
}

/*
 * openGauss 5 prints: INFO: Progress: (3/9). Process file "base/1/2"
 * openGauss 6 prints: Progress: [==  ] 33% (3/9, done_files/total_files).
 * backup file
 */
bool
probackup_position_parse(
    const char *line, struct probackup_position *ret_position)
{
	static const struct {
		const char *words, *activity;
	} steps[] = {
		{ "). Process file", "copying" },
		{ "). backup file", "copying" },
		{ "). Sync ", "flushing" },
		{ "). Validate file", "validating" },
		{ "). Restore file", "unpacking" },
	};
	const char *at = strstr(line, "Progress: ");

	at = at != NULL ? strchr(at, '(') : NULL;
	if (at == NULL || sscanf(at, "(%9u/%9u", &ret_position->file,
			      &ret_position->nfiles) != 2)
		return false;
	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++)
		if (strcasestr(at, steps[i].words) != NULL) {
			ret_position->activity = steps[i].activity;
			return true;
		}
	return false;
}

void
probackup_read_line(void *context, const char *line)
{
	struct probackup_report *report = context;
	const char *crc = strstr(line, "Invalid CRC of backup file");
	const char *error = crc != NULL ? crc : text_after(line, "ERROR: ");
	const char *id = strstr(line, ", backup ID: ");
	const char *parent = strstr(line, "Parent backup: ");
	struct probackup_position position;
	char text[96];

	if (probackup_position_parse(line, &position)) {
		snprintf(text, sizeof(text),
		    _("gs_probackup is %s file %u of %u"), position.activity,
		    position.file, position.nfiles);
		progress_update(text, 0);
	}
	/* On a standby it now waits up to a minute for a later WAL record. */
	if (report->primary != NULL &&
	    strstr(line, "files are transferred") != NULL)
		restore_last_wal_commit(report->primary, report->database);
	if (id != NULL && report->id[0] == '\0')
		(void)sscanf(id, ", backup ID: %15[0-9A-Z]", report->id);
	if (parent != NULL)
		(void)sscanf(
		    parent, "Parent backup: %15[0-9A-Z]", report->parent);
	if (error != NULL && report->error[0] == '\0') {
		TEXT_FORMAT(report->error, "%s%.360s",
		    crc != NULL ? "it is corrupt: " : "", error);
		report->is_damaged =
		    g_regex_match_simple(DAMAGE, error, G_REGEX_RAW, 0);
	}
	if (strstr(line, "No space left on device") != NULL ||
	    strstr(line, "Disk quota exceeded") != NULL)
		report->is_disk_full = true;
}

void
probackup_set_status(const char *directory, const char *status)
{
	static const char good[] = "\nstatus = OK\n";
	static char text[PROBACKUP_CONTROL_MAX];
	const char *at =
	    small_file_read(directory, "backup.control", text, sizeof(text)) > 0
		? strstr(text, good)
		: NULL;

	if (at == NULL)
		return;
	g_autofree char *changed = g_strdup_printf("%.*s\nstatus = %s\n%s",
	    (int)(at - text), text, status, at + strlen(good));
	(void)small_file_write(
	    directory, "backup.control", changed, strlen(changed));
}

bool
probackup_run(const struct instance *owner, const char *argv[],
    int64_t timeout_ms, struct run *ret_tool, struct probackup_report *report,
    struct why *why)
{
	char program[OWNER_RUN_PROGRAM_MAX];
	const char *name = argv[0];
	bool ok;

	owner_run_prepare(owner, argv, moment_after(moment_now(), timeout_ms),
	    program, ret_tool);
	/*
	 * gs_probackup reads a backup's start time with the present offset of
	 * the local zone, so after a change of the clocks it misses the backup.
	 */
	g_auto(GStrv) env = g_environ_setenv(
	    g_strdupv((char **)ret_tool->env), "TZ", "UTC0", true);

	ret_tool->env = (const char *const *)env;
	ret_tool->keeps_end = true;
	ret_tool->on_line = probackup_read_line;
	ret_tool->context = report;
	ok = run(ret_tool, why);
	ret_tool->env = NULL;
	argv[0] = name; /* it had the full path, and the caller may free it */
	return ok;
}
