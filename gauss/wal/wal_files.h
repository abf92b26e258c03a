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

#define WAL_PAGE_BYTES         8192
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

/* What the keeper knows of the archive; backup/wal_archived.h has the rest. */

/*
 * The beginning of the name of the file with which gaussha backup setup marks
 * the archive. The database's system identifier follows.
 */
#define WAL_ARCHIVED_MARK STORAGE_PREFIX_DATABASE

/* Finds DIRECTORY in an archive_command or restore_command that has the word
 * "DIRECTORY/%f". Returns false if there is no such absolute path. Pure. */
bool wal_archived_directory(const char *command, char ret_directory[PATH_MAX]);

/*
 * Writes the note of a promotion, unless it exists. Run it as the owner.
 * Returns 0 or -errno.
 */
int wal_archived_note_promotion(
    const char *directory, time_t time, uint64_t term, struct lsn fork);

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
