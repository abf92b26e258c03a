/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * time_span.h - parses the time span of gaussha report.
 */
#ifndef CLI_REPORT_TIME_SPAN_H
#define CLI_REPORT_TIME_SPAN_H

#include <stdbool.h>
#include <time.h>

struct why;

struct time_span {
	time_t from, to; /* both included */
};

/*
 * since: "30m", "2h" or "7d". from and to: "2026-12-25 18:30", also with
 * seconds or without the time; "18:30" for today; "@" and seconds since 1970.
 * Each is NULL if not given. By default the span is the day before its end.
 */
bool time_span_parse(const char *since, const char *from, const char *to,
    time_t now, struct time_span *ret_span, struct why *why);

#define TIME_SPAN_TEXT_MAX 40

/* Returns ret_text: "2026-12-25 18:30:00 +0800". */
const char *time_span_text(time_t when, char ret_text[TIME_SPAN_TEXT_MAX]);

#endif
