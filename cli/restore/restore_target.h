/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_target.h - the text of recovery.conf: how far the administrator wants
 * a backup recovered, and the lines that gaussha restore adds.
 */
#ifndef CLI_RESTORE_RESTORE_TARGET_H
#define CLI_RESTORE_RESTORE_TARGET_H

#include <stdbool.h>
#include <stddef.h>
#include <time.h>

#include "gauss/files/conf_file.h"

struct restore_target {
	/* "recovery_target_time '...'", or "" for the end of the archive. */
	char text[160];
	time_t time; /* 0 unless the target is a time that can be parsed */
	char command[CONF_VALUE_MAX]; /* restore_command */
};

/* Removes the lines of restore_target_add() from the text, and parses the
 * rest. */
void restore_target_take(char *text, struct restore_target *ret_target);

/*
 * Appends settings to the text, which has this size. If restore_s is not 0, the
 * recovery gets the archive as it was before the restore at that time. Returns
 * false if the lines do not fit.
 */
bool restore_target_add(const struct restore_target *target, time_t restore_s,
    char *text, size_t size);

/* Parses "2026-01-31 12:00:00.5+08", of which the end may be missing. Without
 * an offset it is local time. Returns 0 for any other text. */
time_t restore_target_parse_time(const char *text);

#endif
