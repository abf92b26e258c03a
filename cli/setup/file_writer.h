/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * file_writer.h - finds out whether another user can change a file that root is
 * about to rely on.
 */
#ifndef CLI_SETUP_FILE_WRITER_H
#define CLI_SETUP_FILE_WRITER_H

#include <stdbool.h>
#include <sys/types.h>

struct why;

/* Returns true and sets *ret_how if a user other than root and trusted can
 * change the file, or replace it by way of a directory above it. */
bool file_writer_find(const char *path, uid_t trusted, struct why *ret_how);

#endif
