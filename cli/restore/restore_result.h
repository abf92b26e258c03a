/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_result.h - finds out how far a recovery has come, from the files that
 * it leaves and from the archive. So a repeated command finds the same result.
 */
#ifndef CLI_RESTORE_RESTORE_RESULT_H
#define CLI_RESTORE_RESTORE_RESULT_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>
#include <time.h>

#include "cli/restore/decide_restore.h"
#include "gauss/settings/conf_file.h"
#include "gauss/wal/wal_files.h"

struct instance;
struct restore;
struct why;

/*
 * recovery.conf says how far the administrator wants a backup recovered.
 * gaussha restore adds lines to it.
 */

struct restore_target {
	/* "recovery_target_time '...'", or "" for the end of the archive. */
	char text[160];
	time_t time; /* 0 unless the target is a time that can be parsed */
	char command[CONF_VALUE_MAX]; /* restore_command */
};

/* Removes the lines of restore_target_add() from the text, and parses the
 * rest. */
void restore_target_parse(char *text, struct restore_target *ret_target);

/*
 * Appends settings to the text, which has this size. If restore_s is not 0, the
 * recovery gets the archive as it was before the restore at that time. Returns
 * false if the lines do not fit.
 */
bool restore_target_add(const struct restore_target *target, time_t restore_s,
    char *text, size_t size);

/* Parses "2026-01-31 12:00:00.5+08", of which the end may be missing. Without
 * an offset it is local time. Returns 0 for any other text. */
time_t restore_target_parse_time(const char *text);

#define RESTORE_RESULT_LOG "gaussha-recovery.log"

/* What the server has logged. */
struct recovery_log {
	bool has_stopped; /* at the recovery target */
	/* The target, and the commit at which the recovery stopped; 0 if they
	 * are not known as times. */
	time_t target_s, stop_s;
	char last_commit[48]; /* the time of the last replayed one, or "" */
	char error[256];      /* the last fatal one, or "" */
	/* The first and the last file that it has taken from the archive. */
	char first_wal[WAL_ARCHIVE_NAME_MAX], last_wal[WAL_ARCHIVE_NAME_MAX];
	char damage[256]; /* the first that ANALYZE VERIFY has found, or "" */
	/* It has begun to read its WAL; another process has told it to stop. */
	bool has_begun, was_stopped;
	off_t size; /* of the lines that were parsed */
};

struct restore_result {
	struct restore_target target;
	struct recovery_log log;
	struct reach_facts facts;
};

void restore_result_parse_line(const char *line, struct recovery_log *log);

/* A missing log is empty. */
void restore_result_read_log(
    const struct instance *instance, struct recovery_log *ret_log);

/* Adds the lines that were written since the last call. */
void restore_result_follow_log(
    const struct instance *instance, struct recovery_log *log);

/* Returns the time of the first restore after this time, or 0. The archive that
 * the target names has these times, and the cluster knows the last one. */
time_t restore_result_next_restore(const struct restore *restore,
    const struct restore_target *target, time_t time);

/* Call this after the recovery. */
bool restore_result_observe(const struct restore *restore,
    struct restore_result *ret_result, struct why *why);

/* Prints the target and the last replayed commit. */
void restore_result_print(const struct restore_result *result);

#endif
