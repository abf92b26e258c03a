/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * report_file.h - the file that gaussha report writes, and the temporary
 * directory in which its content is collected. Only root can read either.
 */
#ifndef CLI_REPORT_REPORT_FILE_H
#define CLI_REPORT_REPORT_FILE_H

#include <limits.h>
#include <stdbool.h>

struct why;

struct report_file {
	char path[PATH_MAX]; /* of the result */
	int directory;       /* of path */
	char stage[64];      /* the temporary directory */
	char name[64];       /* of the archive's top directory */
	char content[128];   /* stage/name, for the caller to fill */
};

/* output: "" for a new file in /var/tmp, or in /run if that is full. On success
 * the caller must call report_file_close(). */
bool report_file_open(
    const char *output, struct report_file *ret_file, struct why *why);

/* Packs the content, and replaces the file atomically. */
bool report_file_write(const struct report_file *file, struct why *why);

/* Removes the temporary directory. */
void report_file_close(const struct report_file *file);

#endif
