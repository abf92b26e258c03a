/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * report_logs.h - adds the entries of the time span from log files to a report.
 */
#ifndef CLI_REPORT_REPORT_LOGS_H
#define CLI_REPORT_REPORT_LOGS_H

#include <stdbool.h>

struct instance;
struct report_part;

struct report_logs {
	const char *prefix; /* of the names in the report */
	const char *directory;
	const char *patterns[3]; /* of names; ends with NULL */
	/* Only lines with one of these words; ends with NULL. NULL: all. */
	const char *const *words;
	/* The files are read with this owner's rights. NULL: as root. */
	const struct instance *owner;
	/* Every user can create files there: only root's own count. */
	bool is_public;
};

/* Adds the newest entries first, up to REPORT_PART_SOURCE_MAX. Returns how many
 * files match the patterns. */
unsigned report_logs_add(
    struct report_part *part, const struct report_logs *logs);

#endif
