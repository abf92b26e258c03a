/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * log_line.h - parses the lines of a server's log. Pure.
 *
 * log_line_prefix may contain the names of a user, a database and an
 * application. A client chooses them without a password, and the server does
 * not escape them. So a label such as "PANIC:" counts only where the configured
 * prefix ends, and a line that can be read in two ways is ignored.
 */
#ifndef GAUSS_LOG_LOG_LINE_H
#define GAUSS_LOG_LOG_LINE_H

#include <stdbool.h>
#include <stdint.h>

enum log_level {
	LOG_LEVEL_RAW, /* the output of a program, such as the archive_command
			*/
	LOG_LEVEL_DETAIL,    /* also any line that is not understood */
	LOG_LEVEL_STATEMENT, /* the preceding message is about a statement */
	LOG_LEVEL_LOG,
	LOG_LEVEL_WARNING,
	LOG_LEVEL_ERROR,
	LOG_LEVEL_FATAL,
	LOG_LEVEL_PANIC,
};

struct log_line {
	const char *text;    /* the whole line */
	const char *label;   /* the line without its prefix */
	const char *message; /* without the label and a SQLSTATE */
	enum log_level level;
	bool is_of_session; /* it concerns a client's connection */
	/*
	 * The timestamp in seconds, or 0; only differences between lines are
	 * meaningful.
	 */
	int64_t time_s;
};

/* Reads a log line by line. Copy the structure to look ahead. */
struct log_reader {
	const char *prefix;
	/* openGauss adds a query id and a module to the prefix. */
	bool has_modules;
	const char *rest, *end;
	bool is_after_fragment;
	int64_t last_s; /* the last timestamp in the text */
};

/*
 * Prepares to read the log in `text`, and replaces its newlines with NUL.
 * prefix is the value of log_line_prefix.
 */
void log_line_begin(
    struct log_reader *ret_reader, char *text, const char *prefix);

/*
 * Reads the next line, but skips the continuation lines of a message. Returns
 * false at the end of the text.
 */
bool log_line_next(struct log_reader *reader, struct log_line *ret_line);

/* Parses one line in the reader's format. */
struct log_line log_line_parse(
    const struct log_reader *reader, const char *text);

/* openGauss logs the stderr of the archive_command without its last newline
 * (gs_popen_security), so the next message continues that line. Returns the
 * start of such a message, or NULL. */
const char *log_line_find_joined(const char *text);

#endif
