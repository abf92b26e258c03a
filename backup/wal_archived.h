/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_archived.h - lists the directory into which WAL is archived, and tells
 * its histories apart.
 *
 * A restore begins a new history, and so does a promotion that may have lost
 * commits. openGauss has no timelines, so the new primary uses the same file
 * names again, and gaussha-archive keeps the former files as NAME.TIME. An
 * empty file, the "note", records the start of each history. A history is named
 * by the time of the note that ends it, or by 0 for the present one.
 */
#ifndef BACKUP_WAL_ARCHIVED_H
#define BACKUP_WAL_ARCHIVED_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

#include "gauss/wal/wal_files.h"

#define WAL_ARCHIVED_NAME_MAX 48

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
	struct archived_file *files; /* ordered by begin and time */
	size_t ndisplaced;
	/* The files NAME.TIME, ordered by begin and time. */
	struct archived_file *displaced;
};

struct archived_gap {
	uint64_t nmissing; /* 0: there is no gap */
	/* The first missing or damaged file, and the first after the gap. */
	char first[WAL_ARCHIVE_NAME_MAX], next[WAL_ARCHIVE_NAME_MAX];
	time_t time; /* a backup that began later needs none of these files */
	/* When the file before the gap arrived, if after the next one; or 0. */
	time_t narrowed_s;
};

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

/* Returns the index of the first file that does not precede `begin`. */
size_t wal_archived_find(
    const struct archived_file *files, size_t n, struct lsn begin);

/* Returns where the next WAL file of any history begins, or 0. */
struct lsn wal_archived_next(
    const struct archived_wal *archive, struct lsn after);

/*
 * Returns the gap from the position `wanted` to this file, which belongs to the
 * gap if it is damaged.
 */
struct archived_gap wal_archived_gap_before(
    const struct archived_file *file, struct lsn wanted);

/* Finds the newest gap in the sequence of archived WAL files. */
void wal_archived_find_gap(
    const struct archived_wal *archive, struct archived_gap *ret_gap);

/*
 * Returns when the first history after this time began, or 0. last_restore_s is
 * the last restore's time or 0, because the archive may lack its note.
 */
time_t wal_archived_next_history(
    const struct archived_wal *archive, time_t last_restore_s, time_t time);

/*
 * Counts the archived WAL files that follow the one with the position `end`,
 * and were archived before the time `until`. A file does not count if it was
 * archived earlier than the last file before `end`, because it then belongs to
 * a history that a restore has abandoned.
 */
size_t wal_archived_count_beyond(
    const struct archived_wal *archive, struct lsn end, time_t until);

/* Parses the name of a note. Returns false for any other name. */
bool wal_history_parse_note(const char *name, struct archived_file *ret_note);

/*
 * Returns the note with which the history of this time began. Its time is 0 for
 * the first history.
 */
struct archived_file wal_history_start(
    const struct archived_wal *archive, time_t time_s);

/*
 * Returns the version of the WAL file at `begin` in the history that ended at
 * before_s, or NULL if that history lacks it. The version may be damaged.
 */
const struct archived_file *wal_history_choose(
    const struct archived_wal *archive, time_t before_s, struct lsn begin);

/* Returns that history's first file after the position, or NULL. */
const struct archived_file *wal_history_next(
    const struct archived_wal *archive, time_t before_s, struct lsn after);

/*
 * When gaussha-archive replaces a file, it keeps the old, "displaced" one as
 * NAME.TIME. That is expected after a failover, where the new file has a higher
 * term, and if a restore happened between the two files. Otherwise a copy of
 * the database has written to the same archive, which GaussHA versions before
 * 0.8.0 allowed, and either file may come from that copy.
 */

/*
 * A summary of one version of an archived WAL file. Initialize it with zeros.
 */
struct wal_version {
	time_t archived_s;
	/* Valid pages; 0 if the file is not openGauss's WAL. */
	unsigned npages;
	uint64_t address; /* WAL position of the first page */
	/*
	 * The highest term (openGauss's counter of failovers) in the file's WAL
	 * records.
	 */
	uint32_t term;
	uint32_t hash; /* hash of the records */
};

/* Adds the file's next page. Returns false once the file's valid WAL has ended.
 * Pure. */
bool wal_version_add_page(
    struct wal_version *version, const unsigned char page[WAL_PAGE_BYTES]);

/* The files that a recovery has replayed. */
struct wal_replayed {
	const char *directory;
	const struct archived_wal *archive;
	const char *first, *last; /* file names */
	/* The recovery used the archive as it was before the restore at this
	 * time; 0 means the current archive. */
	time_t before_s;
};

#define WAL_DISPLACED_NAME_MAX 48

/*
 * Returns true if one of the replayed WAL files has replaced another version in
 * the archive, although no failover or restore explains that. ret_name is then
 * the replaced file, NAME.TIME. Reads with the owner's rights.
 */
bool wal_displaced_find(const struct instance *owner,
    const struct wal_replayed *replayed, char ret_name[WAL_DISPLACED_NAME_MAX]);

#endif
