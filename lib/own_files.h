/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * own_files.h - GaussHA's own directories, and the state files in them.
 */
#ifndef LIB_OWN_FILES_H
#define LIB_OWN_FILES_H

#include <stddef.h>

/*
 * A missing directory is created again, with a fixed mode that does not depend
 * on the caller's umask.
 */

#define OWN_DIRECTORY_RUN   "/run/gaussha" /* emptied by a reboot */
#define OWN_DIRECTORY_STATE "/var/lib/gaussha"

/* Creates the directory if it is missing. Returns 0 or -errno. */
int own_directory_make(const char *path);

/* As own_directory_make(), and opens it. Returns a descriptor or -errno. */
int own_directory_open(const char *path);

/*
 * A reserved file is a small file that can be replaced atomically even if the
 * disk is full.
 *
 * Next to the file "name" there is a spare file "name.new" with allocated
 * blocks. A write overwrites the spare in place and exchanges the two names, so
 * that the old file is the spare for the next write.
 *
 * A file must have only one writer at a time, and no reader during two
 * consecutive writes.
 */

/*
 * own_file_replace() can write a file up to this size even if the disk is full.
 */
#define RESERVED_FILE_BYTES 4096

/*
 * Replaces directory/name. The new content is on disk when this returns 0. On
 * failure returns -errno, and the old file is unchanged. The mode is 0600. A
 * missing directory of GaussHA is created again.
 */
int own_file_replace(
    const char *directory, const char *name, const void *bytes, size_t size);

/*
 * Allocates "name.new" in advance, so that a later own_file_replace() needs no
 * free space.
 */
void own_file_reserve(const char *directory, const char *name);

#endif
