/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_files.h - a server's WAL files, in pg_xlog and in the archive.
 */
#ifndef GAUSS_WAL_WAL_FILES_H
#define GAUSS_WAL_WAL_FILES_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include "gauss/lsn.h"
#include "protocol/files.h"

struct instance;
struct why;

/*
 * struct wal_archive shows which WAL files a server has still to archive.
 *
 * The server records this in pg_xlog/archive_status: NAME.ready waits,
 * NAME.done is archived. A standby records each file that it receives as
 * archived, although only the primary archives. So after a promotion the files
 * that the former primary had not archived must be marked again.
 */

#define WAL_ARCHIVE_FILE_BYTES (UINT64_C(16) * 1024 * 1024)
/*
 * A value for wal_archive.from if it is unknown how much WAL is archived. It is
 * before all WAL, so any file may be missing in the archive.
 */
#define WAL_ARCHIVE_UNKNOWN 1

struct wal_archive {
	struct lsn from;   /* all WAL before this position is archived */
	uint32_t nwaiting; /* number of WAL files that wait to be archived */
	uint32_t late_s;   /* how long the oldest such file has been waiting */
};

/* Returns the start of the WAL file that contains this position. Pure. */
struct lsn wal_archive_file_begin(struct lsn position);

#define WAL_ARCHIVE_NAME_MAX 25

/*
 * Returns ret_name, the name of the WAL file that contains this position. The
 * timeline is always 1, because openGauss never changes it. Pure.
 */
const char *wal_archive_name(
    struct lsn position, char ret_name[WAL_ARCHIVE_NAME_MAX]);

/* Parses the name of a WAL file, followed by this suffix. Pure. */
bool wal_archive_parse_name(
    const char *name, const char *suffix, struct lsn *ret_begin);

/* Finds the files that wait to be archived. end is the end of the server's WAL,
 * read before this call. Returns false if the directory cannot be read. Run it
 * as the owner. */
bool wal_archive_observe(const struct instance *instance, struct lsn end,
    struct wal_archive *ret_archive);

/* Returns the start of the unbroken sequence of files in pg_xlog that leads up
 * to end. Older files may be recycled ones that a rebuild has left. Run it as
 * the owner. */
struct lsn wal_archive_oldest(const struct instance *instance, struct lsn end);

/* Returns true if pg_xlog has the file that starts at begin, with valid WAL. */
bool wal_archive_has_file(const struct instance *instance, struct lsn begin);

/* Makes the server archive all complete files between from and end, and no
 * earlier ones. Run it as the owner. */
bool wal_archive_resume(const struct instance *instance, struct lsn from,
    struct lsn end, struct why *why);

/*
 * struct archived_wal lists the content of the directory into which WAL is
 * archived.
 *
 * openGauss has no timelines, so the primary of a new history uses the same
 * file names again, and gaussha-archive keeps the former files as NAME.TIME. An
 * empty file, the "note", records the start of each history: wal_history.h.
 */

#define WAL_ARCHIVED_NAME_MAX 48
/*
 * The beginning of the name of the file with which gaussha backup setup marks
 * the archive. The database's system identifier follows.
 */
#define WAL_ARCHIVED_MARK STORAGE_PREFIX_DATABASE

/* A WAL file or a note. */
struct archived_file {
	struct lsn begin; /* 0 for a note */
	time_t time;      /* when the file was archived, or the history began */
	time_t target;    /* a restore's target time; 0: unknown */
	/*
	 * For a note: the latest time before it at which a file was archived
	 * that has since been renamed to NAME.TIME, or 0.
	 */
	time_t displaced;
	/*
	 * For a note: the promotion's term, or 0 for a restore. For a WAL file:
	 * the term of its records, or 0 if that is unknown.
	 */
	uint64_t term;
	struct lsn fork; /* the end of the promoted server's WAL */
	/* The file has the wrong size, or not the WAL that its name says. */
	bool is_damaged;
	char name[WAL_ARCHIVED_NAME_MAX];
};

struct archived_wal {
	size_t n;
	struct archived_file *files; /* ordered by begin */
	size_t ndisplaced;
	/* The files NAME.TIME, ordered by begin and time. */
	struct archived_file *displaced;
};

struct archived_gap {
	uint64_t nmissing; /* 0: there is no gap */
	/* The first missing or damaged file, and the first after the gap. */
	char first[WAL_ARCHIVE_NAME_MAX], next[WAL_ARCHIVE_NAME_MAX];
	time_t time; /* a backup that began later needs none of these files */
};

/* Finds DIRECTORY in an archive_command or restore_command that has the word
 * "DIRECTORY/%f". Returns false if there is no such absolute path. Pure. */
bool wal_archived_directory(const char *command, char ret_directory[PATH_MAX]);

/* As wal_archived_directory(), but archive_dest, if set, overrides
 * archive_command. */
bool wal_archived_destination(
    const char *dest, const char *command, char ret_directory[PATH_MAX]);

/* Lists the directory with the owner's rights. Returns false if that fails; the
 * list is then empty. Call wal_archived_done() in either case. */
bool wal_archived_read(const struct instance *instance, const char *directory,
    struct archived_wal *ret_archive);

/*
 * As wal_archived_read(), but examines only the WAL files from this position
 * on. The earlier ones are listed as sound, and without a time.
 */
bool wal_archived_read_from(const struct instance *instance,
    const char *directory, struct lsn from, struct archived_wal *ret_archive);

void wal_archived_done(struct archived_wal *archive);

/*
 * Records the target time of a restore, in the name of an empty file in the
 * archive. Returns 0 or -errno.
 */
int wal_archived_note_target(const struct instance *instance,
    const char *directory, time_t restore_s, time_t target_s);

/* The functions below are pure. */

bool wal_archived_is_empty(const struct archived_wal *archive);

/*
 * Returns the gap from the position `wanted` to this file, which belongs to the
 * gap if it is damaged.
 */
struct archived_gap wal_archived_gap_before(
    const struct archived_file *file, struct lsn wanted);

/* Finds the newest gap in the sequence of archived WAL files. */
void wal_archived_find_gap(
    const struct archived_wal *archive, struct archived_gap *ret_gap);

/* Returns the time of the first note after this time, or 0. */
time_t wal_archived_restore_after(
    const struct archived_wal *archive, time_t time);

/*
 * Counts the archived WAL files that follow the one with the position `end`,
 * and were archived before the time `until`. A file does not count if it was
 * archived earlier than the last file before `end`, because it then belongs to
 * a history that a restore has abandoned.
 */
size_t wal_archived_count_beyond(
    const struct archived_wal *archive, struct lsn end, time_t until);

/*
 * struct wal_usage shows how much WAL a server keeps, and how much room is left
 * for it.
 *
 * While a standby of replconninfo does not stream, its primary keeps all WAL up
 * to max_size_for_xlog_prune. openGauss's default for that is 2 TB, which is
 * more than most disks have: then the primary stops because its disk is full.
 */

/* Added to wal_keep_segments while WAL waits for the archive. */
#define WAL_HOLD_FILES 1000000

struct wal_usage {
	uint32_t mb;       /* size of the WAL files in pg_xlog; 0: unknown */
	uint32_t free_mb;  /* free space on the disk of pg_xlog */
	uint32_t limit_kb; /* max_size_for_xlog_prune; 0: unknown */
};

/* Fills in all members except limit_kb. */
void wal_usage_observe(
    const struct instance *instance, struct wal_usage *ret_kept);

#endif
