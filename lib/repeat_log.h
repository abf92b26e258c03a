/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * repeat_log.h - rate-limits warnings that an outsider can trigger endlessly.
 * The first warning is logged at once. After that, one line a minute gives the
 * number of further warnings and the text of the last one.
 */
#ifndef LIB_REPEAT_LOG_H
#define LIB_REPEAT_LOG_H

#include <stdbool.h>

#include "lib/loop.h"

/*
 * The state for rate-limiting one kind of warning. It must be zeroed before the
 * first use.
 */
struct repeat_log {
	struct loop_timer timer;
	bool is_recent; /* a warning was logged in the last minute */
	unsigned n;     /* warnings not logged yet */
	char last[256];
};

void repeat_log_add(struct repeat_log *repeats, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

void repeat_log_stop(struct repeat_log *repeats);

#endif
