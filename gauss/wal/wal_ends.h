/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_ends.h - finds the last commit before each break in the archived WAL.
 *
 * A recovery has provably reached a time only if it meets a later commit. The
 * time at which a file was archived proves nothing: the archiver may have been
 * seconds or hours behind.
 */
#ifndef GAUSS_WAL_WAL_ENDS_H
#define GAUSS_WAL_WAL_ENDS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include "gauss/wal/wal_displaced.h"

/* The commits and rollbacks in one WAL file. Starts as all zeros, except for
 * before_s. */
struct wal_commits {
	time_t before_s; /* only earlier ones count; 0: all do */
	time_t reach_s;  /* the last whole second before the last one, or 0 */
	bool has_later;  /* than before_s */
	unsigned npages; /* 0 if it is no WAL */
	uint64_t address;
	/* The record that the next page continues. */
	uint32_t left_bytes, head_bytes;
	bool lacks_head; /* it begins in the file before */
	unsigned char head[64];
};

/* Adds the file's next page. Returns false if that is the end of its WAL. Pure.
 */
bool wal_commits_add_page(
    struct wal_commits *commits, const unsigned char page[WAL_PAGE_BYTES]);

#define WAL_END_UNKNOWN INT64_MAX

/* Files that follow each other without a gap. */
struct wal_end {
	/* In the archive as it was before this restore; 0: as it is. */
	time_t before_s;
	struct lsn first, last; /* where these two files begin */
	bool has_gap;           /* that history has later files */
	time_t reach_s; /* as in struct wal_commits, or WAL_END_UNKNOWN */
};

struct wal_ends {
	size_t n;
	struct wal_end *ends;
};

struct wal_ends_request {
	const char *directory;
	const struct archived_wal *archive;
	time_t last_restore_s; /* the archive may not have its note; 0: none */
	/* Also reads the newest files, although the archive may go on. */
	bool wants_present;
};

/* Reads with the owner's rights. Returns false if that fails. Call
 * wal_ends_done() in either case. */
bool wal_ends_read(const struct instance *owner,
    const struct wal_ends_request *request, struct wal_ends *ret_ends);

void wal_ends_done(struct wal_ends *ends);

#endif
