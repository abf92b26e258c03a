/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * repeat_log.h - logs warnings that others can cause without end: at most two
 * lines a minute, the first warning, and the number of the others with the last
 * one.
 */
#ifndef LIB_REPEAT_LOG_H
#define LIB_REPEAT_LOG_H

#include <stdbool.h>

#include "lib/loop.h"

/* For warnings of one kind. Must be zeroed before the first use. */
struct repeat_log {
	struct loop_timer timer;
	bool is_recent; /* one was logged less than a minute ago */
	unsigned n;     /* not logged yet */
	char last[256];
};

void repeat_log_add(struct repeat_log *repeats, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

void repeat_log_stop(struct repeat_log *repeats);

#endif
