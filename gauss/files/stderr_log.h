/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * stderr_log.h - the file for a server's stderr if it has no logging_collector.
 */
#ifndef GAUSS_FILES_STDERR_LOG_H
#define GAUSS_FILES_STDERR_LOG_H

#include <limits.h>
#include <stdbool.h>

struct instance;

#define STDERR_LOG_NAME     "gaussdb-stderr.log"
#define STDERR_LOG_PATH_MAX (PATH_MAX + sizeof(STDERR_LOG_NAME) + 1)

/* Returns true if postgresql.conf sets logging_collector to on. The default is
 * off; only the sample file enables it. */
bool stderr_log_is_collected(const struct instance *instance);

/*
 * Returns a file in log_directory to which the owner can append, and creates it
 * if needed. Returns "/dev/null" on failure, because the server must start
 * nevertheless.
 */
void stderr_log_open(
    const struct instance *instance, char ret_path[STDERR_LOG_PATH_MAX]);

#endif
