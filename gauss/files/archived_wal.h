/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * archived_wal.h - the content of the directory into which WAL is archived.
 *
 * openGauss has no timelines, so the primary after a restore uses the same file
 * names again. gaussha-archive keeps the former files, and notes the time of
 * each restore in the name of an empty file.
 */
#ifndef GAUSS_FILES_ARCHIVED_WAL_H
#define GAUSS_FILES_ARCHIVED_WAL_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <time.h>

#include "gauss/files/wal_archive.h"

struct instance;

struct archived_file {
	struct lsn begin; /* 0 for the note of a restore */
	time_t time;      /* when it was archived, or of that restore */
};

struct archived_wal {
	size_t n;
	struct archived_file *files; /* ordered by begin */
};

struct archived_gap {
	uint64_t nmissing; /* 0: there is no gap */
	/* The first missing file, and the first after the gap. */
	char first[WAL_ARCHIVE_NAME_MAX], next[WAL_ARCHIVE_NAME_MAX];
};

/* Finds DIRECTORY in an archive_command or restore_command that has the word
 * "DIRECTORY/%f". Returns false if there is no such absolute path. Pure. */
bool archived_wal_directory(const char *command, char ret_directory[PATH_MAX]);

/* Lists the directory with the owner's rights. Returns false if that fails; the
 * list is then empty. Call archived_wal_done() in either case. */
bool archived_wal_read(const struct instance *instance, const char *directory,
    struct archived_wal *ret_archive);

void archived_wal_done(struct archived_wal *archive);

/* The functions below are pure. */

bool archived_wal_is_empty(const struct archived_wal *archive);

/* Finds the newest gap. */
void archived_wal_find_gap(
    const struct archived_wal *archive, struct archived_gap *ret_gap);

/* Returns the time of the first restore after this time, or 0. */
time_t archived_wal_restore_after(
    const struct archived_wal *archive, time_t time);

/* Counts the files beyond end that were archived before the time until. Those
 * that are older than the file before end are of an abandoned history, and do
 * not count. */
size_t archived_wal_count_beyond(
    const struct archived_wal *archive, struct lsn end, time_t until);

#endif
