/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * log_excerpt.h - selects the line of a server's log that best explains a
 * problem, and makes it safe to show in the status.
 *
 * Members of haclient can read the status, but may not read the log. So no SQL
 * statement and no message about one is selected, and quoted values and
 * passwords are masked.
 */
#ifndef GAUSS_LOG_LOG_EXCERPT_H
#define GAUSS_LOG_LOG_EXCERPT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct instance;

#define LOG_EXCERPT_MAX 240

/*
 * The problem for which a log line is selected. These values are sent to other
 * nodes, so they must not change.
 */
enum log_subject {
	LOG_SUBJECT_NONE,
	/* A problem with a standby's start, replay or WAL stream. */
	LOG_SUBJECT_STREAM,
	LOG_SUBJECT_LOGIN,
	LOG_SUBJECT_ARCHIVE,
	/* A problem with a base backup that this server sends. */
	LOG_SUBJECT_COPY,
};

/* Searches the last within_s seconds of the log, and sets "" if no line fits.
 * The log's disk may hang, so call it in a child process. */
void log_excerpt_read(const struct instance *instance, enum log_subject subject,
    int64_t within_s, char ret_line[LOG_EXCERPT_MAX]);

/*
 * Selects the message in `text` that best explains a problem with `subject`,
 * and returns it without the line's prefix, or NULL. within_s counts back from
 * the last timestamp in the text, because the log may have another time zone.
 * prefix is the value of log_line_prefix. Replaces the newlines in `text` with
 * NUL. Pure.
 */
const char *log_excerpt_select(
    char *text, const char *prefix, enum log_subject subject, int64_t within_s);

/* Copies a message without values that may be secret, and without control
 * characters. Pure. */
void log_excerpt_mask(const char *message, char *ret_line, size_t size);

#endif
