/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_log.h - finds the reason for a failure in the server's own log.
 *
 * gs_ctl receives the server's messages only until the server has opened its
 * log. Later messages, such as a failed recovery or a full disk, appear only in
 * that log.
 */
#ifndef GAUSS_LOG_SERVER_LOG_H
#define GAUSS_LOG_SERVER_LOG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include "gauss/settings/conf_file.h"
#include "lib/why.h"

struct instance;

enum start_cause {
	/* The cause of the failed start is unknown, so it may be a setting. */
	START_CAUSE_UNKNOWN,
	START_CAUSE_DAMAGE, /* the data is damaged; a rebuild repairs it */
	START_CAUSE_FILES, /* a disk is full or fails, or a directory is missing
			    */
	START_CAUSE_PORT,  /* another process has the server's port */
};

/* Why a server has failed at its start. */
struct start_failure {
	enum start_cause cause;
	struct why message;
};

/*
 * Copies the last FATAL or PANIC message from the newest file in log_directory,
 * as one line without its prefix, truncated to size. Appends a preceding "could
 * not ... file" error, and the log's path. Returns false if no file was written
 * after `since`, or if all messages concern clients' sessions.
 */
bool server_log_last_error(const struct instance *instance,
    const struct timespec *since, char *ret_message, size_t size);

/* Reads the end of the newest log file; an incomplete first line is replaced by
 * blanks. Returns false if no file was written after `since`. */
bool server_log_read_tail(const struct instance *instance, time_t since,
    char *ret_text, size_t size, time_t *ret_written);

/* Reads log_line_prefix from the settings. */
void server_log_read_prefix(
    const struct instance *instance, char ret_prefix[CONF_VALUE_MAX]);

/* Finds the message for server_log_last_error() in a text whose lines have this
 * log_line_prefix. within_s counts back from the last time in the text. */
bool server_log_find_error(char *text, const char *prefix, int64_t within_s,
    char *ret_message, size_t size);

/* Classifies the server's message about a failed start. */
enum start_cause decide_log_cause(const char *message);

#endif
