/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/repeat_log.h"

#include <stdarg.h>
#include <stdio.h>

#include "lib/log.h"

#define PAUSE_MS 60000

static void
report(void *context)
{
	struct repeat_log *repeats = context;

	repeats->is_recent = repeats->n > 0;
	if (repeats->n == 0)
		return;
	log_warning("%u more within a minute, the last one: %s", repeats->n,
	    repeats->last);
	repeats->n = 0;
	loop_set(&repeats->timer, PAUSE_MS, report, repeats);
}

void
repeat_log_add(struct repeat_log *repeats, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(repeats->last, sizeof(repeats->last), format, arguments);
	va_end(arguments);
	if (repeats->is_recent) {
		repeats->n++;
		return;
	}
	repeats->is_recent = true;
	log_warning("%s", repeats->last);
	loop_set(&repeats->timer, PAUSE_MS, report, repeats);
}

void
repeat_log_stop(struct repeat_log *repeats)
{
	loop_unset(&repeats->timer);
}
