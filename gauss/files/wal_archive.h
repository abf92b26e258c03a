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

struct wal_archive {
	struct lsn from;   /* all WAL before this position is archived */
	uint32_t nwaiting; /* files */
	uint32_t late_s;   /* how long the first of them has been waiting */
};

/* end: the end of the server's WAL, read before this call. Returns false if the
 * directory cannot be read. Run it as the owner. */
bool wal_archive_observe(const struct instance *instance, struct lsn end,
    struct wal_archive *ret_archive);

/* Has the server archive all complete files between from and end, and none
 * before them. Run it as the owner. */
bool wal_archive_resume(const struct instance *instance, struct lsn from,
    struct lsn end, struct why *why);

#endif
