/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * archive_listing.h - reads the output of "tar -tv" for an archive of
 * openGauss. Pure.
 */
#ifndef CLI_SETUP_ARCHIVE_LISTING_H
#define CLI_SETUP_ARCHIVE_LISTING_H

#include <stdbool.h>
#include <stdint.h>

#define ARCHIVE_MEMBER_MAX 256
#define ARCHIVE_PROGRAM    "bin/gs_initdb"
#define ARCHIVE_SCRIPTS    "upgrade_sql.tar.gz"

struct archive_listing {
	bool has_server;  /* ARCHIVE_PROGRAM, at the top */
	bool has_dot;     /* its name begins with "./" */
	bool has_scripts; /* ARCHIVE_SCRIPTS, in any directory */
	/* The archive of the server in an archive of all components or of Lite,
	 * or "". */
	char inner[ARCHIVE_MEMBER_MAX];
	bool inner_is_gzip; /* otherwise bzip2 */
	uint64_t bytes;     /* size of all files */
};

void archive_listing_read(
    const char *text, struct archive_listing *ret_listing);

#endif
