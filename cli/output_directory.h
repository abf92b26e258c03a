/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * output_directory.h - opens the directory of a file that root writes for
 * another user
 *
 * That user may own the directory or one above it, and could replace it with a
 * link to a directory of the system.  A link is followed only in a directory
 * where nobody but root and the caller can create one.
 */
#ifndef CLI_OUTPUT_DIRECTORY_H
#define CLI_OUTPUT_DIRECTORY_H

/* Returns a descriptor for openat(), or -1 and errno: ELOOP for a link that is
 * not followed. */
int output_directory_open(const char *path_of_file);

/* Returns the part of the path behind the last slash. */
const char *output_directory_name(const char *path_of_file);

#endif
