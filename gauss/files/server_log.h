/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_log.h - finds the reason for a failure in the server's own log.
 *
 * gs_ctl receives the server's messages only until the server has opened its
 * log. Later messages, such as a failed recovery or a full disk, are only
 * there.
 */
#ifndef GAUSS_FILES_SERVER_LOG_H
#define GAUSS_FILES_SERVER_LOG_H

#include <stdbool.h>
#include <stddef.h>
#include <time.h>

struct instance;

/*
 * Copies the last FATAL or PANIC message from the newest file in log_directory,
 * one line without its prefix, truncated to size. Adds the last error of a file
 * before it, and the log's path. Returns false if no file was
 * written after `since`, or if all messages concern single connections.
 */
bool server_log_last_error(const struct instance *instance,
    const struct timespec *since, char *ret_message, size_t size);

/* Reads the end of the newest file, in which a cut line is blanked. Returns
 * false if no file was written after `since`. */
bool server_log_read_tail(const struct instance *instance, time_t since,
    char *ret_text, size_t size, time_t *ret_written);

/* The parser of server_log_last_error(), exported for the tests. */
bool server_log_find_error(char *text, char *ret_message, size_t size);

/* Returns true if the reason for a failed start lies in the data, so that a
 * rebuild repairs it. */
bool decide_log_shows_damage(const char *message);

#endif
