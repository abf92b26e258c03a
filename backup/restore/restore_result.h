/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_result.h - finds out how far a recovery has come, from the files that
 * the recovery leaves and from the archive. A repeated command therefore finds
 * the same result.
 */
#ifndef BACKUP_RESTORE_RESTORE_RESULT_H
#define BACKUP_RESTORE_RESTORE_RESULT_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>
#include <time.h>

#include "backup/restore/decide_restore.h"
#include "gauss/settings/conf_file.h"
#include "gauss/wal/wal_files.h"

struct instance;
struct restore;

/*
 * recovery.conf says how far the administrator wants a backup recovered.
 * gaussha restore adds lines to it.
 */

struct restore_target {
	/* "recovery_target_time '...'", or "" for the end of the archive. */
	char text[160];
	time_t time; /* 0 unless the target is a time that can be parsed */
	char command[CONF_VALUE_MAX]; /* restore_command */
	/*
	 * The last microsecond to restore, since 1970. It is 0 unless the only
	 * target is a time with an offset, and restore_command is cp.
	 */
	int64_t exact_us;
};

/* Removes the lines of restore_target_add() from the text, and parses the
 * rest. */
void restore_target_parse(char *text, struct restore_target *ret_target);

/*
 * Appends the settings of gaussha restore to "text", a recovery.conf in a
 * buffer of "size" bytes. If restore_s is not 0, the recovery reads the archive
 * as it was before the restore at that time. If is_cut is set, it replays all
 * the WAL of restore_replay.h instead. Returns false if the lines do not fit.
 */
bool restore_target_add(const struct restore_target *target, time_t restore_s,
    bool is_cut, char *text, size_t size);

/* Parses "2026-01-31 12:00:00.5+08", of which the end may be missing. Without
 * an offset it is local time. Returns 0 for any other text. */
time_t restore_target_parse_time(const char *text);

#define RESTORE_RESULT_LOG "gaussha-recovery.log"

/* What the recovering server has logged. */
struct recovery_log {
	bool has_stopped; /* at the recovery target */
	/*
	 * The target time, and the time of the commit at which the recovery
	 * stopped; 0 if the log has no such time.
	 */
	time_t target_s, stop_s;
	struct lsn last_record; /* where the replay has ended; 0: not yet */
	/* The time of the last replayed commit, or "". */
	char last_commit[48];
	char error[256]; /* the last FATAL or PANIC message, or "" */
	enum { LOG_OTHER, LOG_NO_MEMORY, LOG_DAMAGED_PAGE } cause; /* of it */
	/*
	 * The first and the last WAL file that the server has fetched from the
	 * archive.
	 */
	char first_wal[WAL_ARCHIVE_NAME_MAX], last_wal[WAL_ARCHIVE_NAME_MAX];
	/*
	 * has_begun: the server has begun its recovery. was_stopped: it has
	 * received a shutdown request.
	 */
	bool has_begun, was_stopped;
	off_t size; /* how many bytes of the log have been parsed */
};

struct restore_result {
	struct restore_target target;
	struct recovery_log log;
	struct reach_facts facts;
	bool is_cut;        /* see restore_replay.h */
	unsigned nprepared; /* transactions that remain prepared */
	struct why damage;  /* see restore_verify_read_note() */
};

void restore_result_parse_line(const char *line, struct recovery_log *log);

/*
 * Updates *log, which begins as zeros, with the lines that the server has
 * logged since the last call. A missing log counts as empty.
 */
void restore_result_read_log(
    const struct instance *instance, struct recovery_log *log);

/* Call this after the recovery. */
bool restore_result_observe(const struct restore *restore,
    struct restore_result *ret_result, struct why *why);

/* Prints the target and the last replayed commit. */
void restore_result_print(const struct restore_result *result);

#endif
