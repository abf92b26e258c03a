/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_displaced.h - finds an archived WAL file that two servers have written.
 *
 * gaussha-archive keeps a file that it replaces as NAME.TIME. A failover
 * explains that if the new file has a higher term, and a restore does if it
 * came between the two files. Otherwise a copy of the database has archived
 * there, which releases before 0.8.0 allowed, and either file may be the
 * copy's.
 */
#ifndef GAUSS_WAL_WAL_DISPLACED_H
#define GAUSS_WAL_WAL_DISPLACED_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

#include "gauss/wal/wal_files.h"

#define WAL_PAGE_BYTES 8192

/* One version of a WAL file. Starts as all zeros. */
struct wal_version {
	time_t archived_s;
	unsigned npages;  /* 0 if it is no WAL of openGauss */
	uint64_t address; /* of its first page */
	uint32_t term;    /* the highest in its records */
	uint32_t hash;    /* of its records */
};

/* Adds the file's next page. Returns false if that is behind the end of its
 * WAL. Pure. */
bool wal_version_add_page(
    struct wal_version *version, const unsigned char page[WAL_PAGE_BYTES]);

/* restore_s: the first restore since wal_displaced_since(former), or 0. Pure,
 * as is that function. */
bool decide_wal_displaced_is_explained(const struct wal_version *former,
    const struct wal_version *later, time_t restore_s);

time_t wal_displaced_since(const struct wal_version *former);

/* The files that a recovery has replayed. */
struct wal_replayed {
	const char *directory;
	const struct archived_wal *archive;
	const char *first, *last; /* names */
	/* It took the files as they were before this restore; 0: as they are.
	 */
	time_t before_s;
};

#define WAL_DISPLACED_NAME_MAX 48

/* Returns true and the name NAME.TIME if a replayed file has displaced one
 * without an explanation. Reads with the owner's rights. */
bool wal_displaced_find(const struct instance *owner,
    const struct wal_replayed *replayed, char ret_name[WAL_DISPLACED_NAME_MAX]);

#endif
