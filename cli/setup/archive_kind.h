/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * archive_kind.h - finds how an archive is compressed.  tar itself does so only
 * for a file that it opens, not for its standard input.  Pure.
 */
#ifndef CLI_SETUP_ARCHIVE_KIND_H
#define CLI_SETUP_ARCHIVE_KIND_H

#include <stddef.h>

#define ARCHIVE_KIND_BYTES 6

/* Returns tar's option for an archive that begins with these bytes, or "" if it
 * is not compressed. */
const char *archive_kind(const char *bytes, size_t n);

#endif
