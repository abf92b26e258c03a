/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/repeat_log.h"

#include <stdarg.h>
#include <string.h>

#include "lib/log.h"
#include "tests/unit/check.h"

static struct repeat_log repeats;
static char logged[256];
static unsigned nlogged;
static void (*minute_ends)(void *context);

/* In place of the program's own. */
void
log_warning(const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(logged, sizeof(logged), format, arguments);
	va_end(arguments);
	nlogged++;
}

void
loop_set(struct loop_timer *timer, int64_t in_ms, void (*come)(void *context),
    void *context)
{
	(void)timer;
	(void)context;
	CHECK_EQ(in_ms, 60000);
	minute_ends = come;
}

void
loop_unset(struct loop_timer *timer)
{
	(void)timer;
}

static void
a_flood_makes_two_lines_a_minute(void)
{
	for (unsigned i = 0; i < 1000; i++)
		repeat_log_add(&repeats, "warning %u", i);
	CHECK(IS_EQ(nlogged, 1) && IS_STR(logged, "warning 0"));
	minute_ends(&repeats);
	CHECK_EQ(nlogged, 2);
	CHECK_STR(
	    logged, "999 more within a minute, the last one: warning 999");
	repeat_log_add(&repeats, "another");
	CHECK_EQ(nlogged, 2);
	minute_ends(&repeats);
	CHECK_EQ(nlogged, 3);
	minute_ends(&repeats);
	CHECK_EQ(nlogged, 3);
	repeat_log_add(&repeats, "later");
	CHECK(IS_EQ(nlogged, 4) && IS_STR(logged, "later"));
}

CHECK_CASES(a_flood_makes_two_lines_a_minute)
