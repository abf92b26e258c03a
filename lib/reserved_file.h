/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * reserved_file.h - atomically replaces a small file even if the disk is full.
 *
 * Next to the file "name" there is a spare file "name.new" with allocated
 * blocks. A write overwrites the spare in place and exchanges the two names, so
 * that the old file is the spare for the next write. Releases up to 0.4.8
 * delete or truncate "name.new" before they write, and never read it.
 *
 * A file must have only one writer at a time, and no reader during two
 * consecutive writes.
 */
#ifndef LIB_RESERVED_FILE_H
#define LIB_RESERVED_FILE_H

#include <stddef.h>

/* Files up to this size can be written without free space. */
#define RESERVED_FILE_BYTES 4096

/*
 * Replaces directory/name. The new content is on disk when this returns 0. On
 * failure returns -errno, and the old file is unchanged. The mode is 0600. A
 * missing directory of GaussHA is created again.
 */
int reserved_file_write(
    const char *directory, const char *name, const void *bytes, size_t size);

/* Allocates the spare file in advance. */
void reserved_file_prepare(const char *directory, const char *name);

#endif
