/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * times.h - parses the times that users type, and prints times and ages.
 */
#ifndef CLI_TIMES_H
#define CLI_TIMES_H

#include <stdbool.h>
#include <time.h>

struct why;

#define TIMES_TEXT_MAX 48

/*
 * Accepts "2026-01-31 12:00:00.5+08", also with slashes, a T, or without the
 * seconds; "12:00" for today; "yesterday 12:00"; "10 minutes ago"; and "now".
 * The zone may be a name, such as Asia/Shanghai. A time without one is local.
 * Returns false and sets *why for any other text, and for an ambiguous time.
 * The result may be in the future.
 */
bool times_parse(const char *text, struct timespec now,
    struct timespec *ret_time, struct why *why);

/* Returns true for a time that is relative to the present, such as "10 minutes
 * ago". */
bool times_is_relative(const char *text);

/*
 * Writes the local time zone as a value of TZ that means the same on another
 * node: its name, or else its rule, such as "CST-8". Writes "" if it is
 * unknown.
 */
void times_local_zone(char *ret_zone, size_t size);

/*
 * Returns the last moment until now at which a daily job was due in this zone,
 * or in the local one for "". When the clocks are changed, a time that comes
 * twice counts the first time, and a skipped one counts in the former offset.
 */
time_t times_last_daily(time_t now, unsigned minute, const char *zone);

/* These return ret_text: "2026-01-31 12:00:00.5+08" in the local zone, or in
 * UTC. openGauss and times_parse() accept both. */
const char *times_text(struct timespec time, char ret_text[TIMES_TEXT_MAX]);
const char *times_utc(struct timespec time, char ret_text[TIMES_TEXT_MAX]);

/* Like times_text(), for a time in whole seconds. */
const char *times_seconds(time_t time, char ret_text[TIMES_TEXT_MAX]);

/* Returns ret_text: "40 s", "5 min", "3 h 10 min" or "2 d 4 h". */
const char *times_age(time_t seconds, char ret_text[TIMES_TEXT_MAX]);

#endif
