/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * archive.h - checks an archive of openGauss before it is unpacked.
 */
#ifndef CLI_SETUP_ARCHIVE_H
#define CLI_SETUP_ARCHIVE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct why;

/*
 * archive_kind() finds how an archive is compressed.  tar itself does so only
 * for a file that it opens, not for its standard input.  Pure.
 */

#define ARCHIVE_KIND_BYTES 6

/* Returns tar's option for an archive that begins with these bytes, or "" if it
 * is not compressed. */
const char *archive_kind(const char *bytes, size_t n);

/*
 * archive_listing_read() parses the output of "tar -tv" for an archive of
 * openGauss. Pure.
 */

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

/*
 * Finds the processor that a program was built for. Pure.
 *
 * Returns the processor's name as "uname -m" prints it, for a program that
 * begins with these bytes. Returns NULL for a script, and for a processor that
 * openGauss is not published for.
 */
const char *archive_program_machine(const char *bytes, size_t n);

struct archive {
	/* A descriptor of the checked content, positioned at its beginning.
	 * Only root can change that content. */
	int fd;
	const char *unzip; /* tar's option for its compression, or "" */
	/* The archive in it that has the server, or "". */
	char inner[ARCHIVE_MEMBER_MAX];
	bool inner_is_gzip; /* otherwise bzip2 */
	bool has_scripts;   /* those for an upgrade of the catalog */
};

/*
 * Copies the archive, and reads the copy as an unprivileged user. Returns false
 * and sets *why if everybody can write to it, or if it is damaged, has another
 * checksum than sha256 (unless that is ""), has no server or one for another
 * processor, or does not fit on the disk with this directory.
 */
bool archive_check(const char *path, const char *sha256, const char *directory,
    struct archive *ret_archive, struct why *why);

/* Returns false and sets *why if the disk with this directory lacks space for
 * so many bytes. */
bool archive_fits(const char *directory, uint64_t bytes, struct why *why);

#endif
