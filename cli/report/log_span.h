/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * log_span.h - finds the entries of a time span in a text log. Times are those
 * of the local zone, as "2026-12-25 18:24:41" or "Dec 25 18:24:41".
 */
#ifndef CLI_REPORT_LOG_SPAN_H
#define CLI_REPORT_LOG_SPAN_H

#include <stdbool.h>
#include <stddef.h>

#include "cli/report/time_span.h"

bool log_span_has_time(const char *line, size_t n);

struct log_span {
	size_t begin, end; /* offsets in the text */
	bool is_cut;       /* older entries of the span exceed the limit */
};

/*
 * Returns the newest entries of the span that fit into limit bytes. A text
 * without any time counts as a whole. written: when the log last changed, which
 * gives the year to lines that have none.
 */
struct log_span log_span_find(const char *text, size_t n, struct time_span span,
    time_t written, size_t limit);

#endif
