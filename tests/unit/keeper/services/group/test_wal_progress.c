/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/wal_progress.h"

#include "tests/unit/check.h"

#define MB (UINT64_C(1) << 20)

static struct replay_progress progress;
static bool is_held;

/* Returns the delay. */
static int64_t
note(int64_t s, uint64_t end_mb, uint64_t replayed_mb)
{
	const struct replay_sample sample = { { replayed_mb * MB },
		{ end_mb * MB }, is_held };

	wal_replay_note(
	    &progress, &sample, (struct moment){ .ms = 1000000 + s * 1000 });
	return progress.delay_ms;
}

/* The speed of a quiet primary is not that of the replay. */
static void
a_standby_that_keeps_up_needs_no_time(void)
{
	for (unsigned s = 0; s < 10; s++)
		CHECK_EQ(note(s, 101 + s, 100 + s), 0);
	CHECK_EQ(note(10, 500, 110), 0);
}

static void
the_time_for_a_backlog_comes_from_the_measured_speed(void)
{
	note(0, 200, 100);
	CHECK_EQ(note(1, 200, 120), 0);
	CHECK_EQ(note(2, 200, 140), 3000);
	CHECK_EQ(note(3, 0, 160), 2000); /* its stream has ended */
	CHECK(progress.advances);
	CHECK_EQ(note(5, 200, 200), 1000);
	CHECK(!progress.advances);
	CHECK_EQ(note(9, 200, 200), 0);
}

static void
a_replay_in_jumps_has_its_average_speed(void)
{
	for (unsigned s = 0; s <= 100; s++)
		note(s, 300, 100 + s / 5 * 5);
	CHECK_EQ((progress.delay_ms + 500) / 1000, 100);
}

static void
the_estimate_follows_a_change_of_speed(void)
{
	for (unsigned s = 0; s < 600; s++)
		note(s, 2540, 1 + 4 * s);
	for (unsigned s = 0; s <= 40; s++)
		note(600 + s, 2540, 2400 + s);
	CHECK_GT(progress.delay_ms, 70000);
}

static void
a_replay_that_stands_still_has_no_end(void)
{
	note(0, 200, 100);
	note(2, 200, 110);
	CHECK_EQ(note(32, 200, 110), REPLAY_UNKNOWN_MS);
	CHECK(!progress.advances);
}

static void
a_held_replay_is_late_only_with_a_large_backlog(void)
{
	is_held = true;
	note(0, 101, 100);
	CHECK_EQ(note(60, 110, 100), 0);
	CHECK_EQ(note(70, 200, 100), REPLAY_UNKNOWN_MS);
	is_held = false;
	CHECK_EQ(note(72, 200, 120), 8000);
}

static void
a_restarted_standby_advances_to_an_unknown_end(void)
{
	note(0, 0, 100);
	CHECK_EQ(note(2, 0, 110), REPLAY_UNKNOWN_MS);
	CHECK(progress.advances);
}

/* A rebuild begins at an earlier position. */
static void
a_position_that_goes_back_is_no_speed(void)
{
	note(0, 200, 100);
	CHECK_EQ(note(3, 200, 50), 0);
	CHECK(!progress.advances);
	CHECK_EQ(wal_replay_backlog(&progress), 150 * MB);
}

CHECK_CASES(a_standby_that_keeps_up_needs_no_time,
    the_time_for_a_backlog_comes_from_the_measured_speed,
    a_replay_in_jumps_has_its_average_speed,
    the_estimate_follows_a_change_of_speed,
    a_replay_that_stands_still_has_no_end,
    a_held_replay_is_late_only_with_a_large_backlog,
    a_restarted_standby_advances_to_an_unknown_end,
    a_position_that_goes_back_is_no_speed)
