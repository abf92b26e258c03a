/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * archive.h - checks an archive of openGauss before it is unpacked.
 */
#ifndef CLI_SETUP_ARCHIVE_H
#define CLI_SETUP_ARCHIVE_H

#include <stdbool.h>

#include "cli/setup/archive_listing.h"

struct why;

struct archive {
	int fd;            /* the file that was checked, at its beginning */
	const char *unzip; /* tar's option for its compression, or "" */
	/* The archive in it that has the server, or "". */
	char inner[ARCHIVE_MEMBER_MAX];
	bool inner_is_gzip; /* otherwise bzip2 */
	bool has_scripts;   /* those for an upgrade of the catalog */
};

/*
 * Reads the whole archive, as an unprivileged user. Returns false and sets *why
 * if everybody can write to it, or if it is damaged, has another checksum than
 * sha256 (unless that is ""), has no server or one for another processor, or
 * does not fit on the disk with this directory.
 */
bool archive_check(const char *path, const char *sha256, const char *directory,
    struct archive *ret_archive, struct why *why);

/* Returns false and sets *why if the disk with this directory lacks room for so
 * many bytes. */
bool archive_fits(const char *directory, uint64_t bytes, struct why *why);

#endif
