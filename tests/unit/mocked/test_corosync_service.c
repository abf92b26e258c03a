/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/corosync_service.h"

#include <stdarg.h>
#include <string.h>

#include "lib/log.h"
#include "tests/unit/check.h"

static unsigned nlogged;

/* In place of the program's own. */
void
log_warning(const char *format, ...)
{
	(void)format;
	nlogged++;
}

static struct moment
at(int64_t s)
{
	return (struct moment){ 1000000 + s * 1000 };
}

static const struct why *
stopped(void)
{
	static struct why why;

	(void)why_fail_as(&why, WHY_STOPPED, COROSYNC_STOPPED);
	return &why;
}

static void
another_reason_is_logged_but_not_a_flood_of_them(void)
{
	static struct absence_log absence;
	struct why reason;

	corosync_log_absence(&absence, &(struct why){ "lost" }, at(0));
	corosync_log_absence(&absence, stopped(), at(1));
	CHECK_EQ(nlogged, 1);
	corosync_log_absence(&absence, &(struct why){ "taken" }, at(2));
	corosync_log_absence(&absence, &(struct why){ "taken" }, at(3));
	CHECK_EQ(nlogged, 2);
	for (unsigned i = 0; i < 50; i++) {
		why_set(&reason, "taken by %u", i);
		corosync_log_absence(&absence, &reason, at(4));
	}
	CHECK_EQ(nlogged, 3);
	corosync_log_absence(&absence, &(struct why){ "later" }, at(60));
	CHECK_EQ(nlogged, 4);
}

static void
that_it_is_stopped_is_logged_if_nothing_was(void)
{
	static struct absence_log absence;

	nlogged = 0;
	corosync_log_absence(&absence, stopped(), at(0));
	corosync_log_absence(&absence, stopped(), at(100));
	CHECK_EQ(nlogged, 1);
}

CHECK_CASES(another_reason_is_logged_but_not_a_flood_of_them,
    that_it_is_stopped_is_logged_if_nothing_was)
