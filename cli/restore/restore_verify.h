/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_verify.h - reads every table and index of a recovered backup.
 */
#ifndef CLI_RESTORE_RESTORE_VERIFY_H
#define CLI_RESTORE_RESTORE_VERIFY_H

#include <stdbool.h>

struct instance;
struct why;

struct verify_counts {
	unsigned ndatabases, ntables;
};

/*
 * Reads all tables and indexes through the server that runs in "recovered",
 * which must log to RESTORE_RESULT_LOG. Returns false and sets *why at the
 * first table that cannot be read.
 */
bool restore_verify(const struct instance *recovered,
    struct verify_counts *ret_counts, struct why *why);

#endif
