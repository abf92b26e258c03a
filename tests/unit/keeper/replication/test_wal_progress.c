/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/wal_progress.h"

#include "keeper/report.h"
#include "tests/unit/check.h"

#define MB (UINT64_C(1) << 20)

static struct replay_progress progress;

static void
note(int64_t ms, uint64_t flushed, uint64_t replayed)
{
	const struct report_sender standby = { .flushed = { flushed },
		.replayed = { replayed } };

	wal_replay_note(
	    &progress, &standby, (struct moment){ .ms = 1000000 + ms });
}

static void
a_standby_that_keeps_up_needs_no_time(void)
{
	progress = (struct replay_progress){ 0 };
	note(0, 100 * MB, 100 * MB);
	note(1000, 101 * MB, 101 * MB);
	CHECK_EQ(wal_replay_left_ms(&progress), 0);
	/* The speed of a quiet primary is not that of the replay. */
	CHECK_EQ(progress.speed, 0);
}

static void
the_time_for_a_backlog_comes_from_the_measured_speed(void)
{
	progress = (struct replay_progress){ 0 };
	note(0, 200 * MB, 100 * MB);
	CHECK_EQ(wal_replay_left_ms(&progress), REPLAY_PROGRESS_UNKNOWN);
	note(1000, 200 * MB, 120 * MB);
	CHECK_EQ(wal_replay_left_ms(&progress), 4000);
	note(1100, 200 * MB, 121 * MB);
	CHECK_EQ(progress.replayed.bytes, 120 * MB);
	note(2000, 200 * MB, 140 * MB);
	CHECK_EQ(wal_replay_left_ms(&progress), 3000);
}

static void
a_replay_that_stands_still_has_no_end(void)
{
	progress = (struct replay_progress){ 0 };
	note(0, 200 * MB, 100 * MB);
	note(1000, 200 * MB, 100 * MB);
	CHECK_EQ(wal_replay_left_ms(&progress), REPLAY_PROGRESS_UNKNOWN);
}

/* A rebuild begins at an earlier position. */
static void
a_position_that_goes_back_is_no_speed(void)
{
	progress = (struct replay_progress){ 0 };
	note(0, 200 * MB, 100 * MB);
	note(1000, 200 * MB, 50 * MB);
	CHECK(IS_EQ(progress.speed, 0) && IS_EQ(progress.backlog, 150 * MB));
}

CHECK_CASES(a_standby_that_keeps_up_needs_no_time,
    the_time_for_a_backlog_comes_from_the_measured_speed,
    a_replay_that_stands_still_has_no_end,
    a_position_that_goes_back_is_no_speed)
