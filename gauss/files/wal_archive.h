/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_archive.h - which WAL files a server has still to archive.
 *
 * The server records this in pg_xlog/archive_status: NAME.ready waits,
 * NAME.done is archived. A standby records each file that it receives as
 * archived, although only the primary archives. So after a promotion the files
 * that the former primary had not archived must be marked again.
 */
#ifndef GAUSS_FILES_WAL_ARCHIVE_H
#define GAUSS_FILES_WAL_ARCHIVE_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/lsn.h"

struct instance;
struct why;

#define WAL_ARCHIVE_FILE_BYTES (UINT64_C(16) * 1024 * 1024)
/* A position before all WAL: any file may be missing in the archive. */
#define WAL_ARCHIVE_UNKNOWN 1

struct wal_archive {
	struct lsn from;   /* all WAL before this position is archived */
	uint32_t nwaiting; /* files */
	uint32_t late_s;   /* how long the first of them has been waiting */
};

/* Returns where the file with this position begins. Pure. */
struct lsn wal_archive_file_begin(struct lsn position);

#define WAL_ARCHIVE_NAME_MAX 25

/* Returns ret_name, the name of the file with this position. openGauss stays in
 * its first timeline. Pure. */
const char *wal_archive_name(
    struct lsn position, char ret_name[WAL_ARCHIVE_NAME_MAX]);

/* Parses the name of a WAL file, followed by this suffix. Pure. */
bool wal_archive_parse_name(
    const char *name, const char *suffix, struct lsn *ret_begin);

/* end: the end of the server's WAL, read before this call. Returns false if the
 * directory cannot be read. Run it as the owner. */
bool wal_archive_observe(const struct instance *instance, struct lsn end,
    struct wal_archive *ret_archive);

/* Returns where the files begin that lead up to end without a break. Older
 * ones may be recycled files that a rebuild has left. Run it as the owner. */
struct lsn wal_archive_oldest(const struct instance *instance, struct lsn end);

/* Has the server archive all complete files between from and end, and none
 * before them. Run it as the owner. */
bool wal_archive_resume(const struct instance *instance, struct lsn from,
    struct lsn end, struct why *why);

#endif
