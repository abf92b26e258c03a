/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/unit/check.h"

#include "lib/moment.h"

static const struct moment early = { 1000 }, late = { 1500 };

static void
time_does_not_run_backwards(void)
{
	struct moment before = moment_now();

	CHECK_GT(before.ms, 0);
	CHECK_GE(moment_between_ms(before, moment_now()), 0);
}

static void
a_moment_moves_both_ways(void)
{
	CHECK_EQ(moment_after(early, 500).ms, late.ms);
	CHECK_EQ(moment_after(late, -500).ms, early.ms);
}

static void
the_earlier_of_two_is_found_in_any_order(void)
{
	CHECK_EQ(moment_earlier(early, late).ms, early.ms);
	CHECK_EQ(moment_earlier(late, early).ms, early.ms);
}

static void
what_has_passed_leaves_no_time(void)
{
	CHECK_EQ(moment_left_ms(late, early), 500);
	CHECK_EQ(moment_left_ms(early, early), 0);
	CHECK_EQ(moment_left_ms(early, late), 0);
}

static void
the_way_back_is_negative(void)
{
	CHECK_EQ(moment_between_ms(early, late), 500);
	CHECK_EQ(moment_between_ms(late, early), -500);
}

static void
a_condition_is_timed_from_its_last_beginning(void)
{
	struct moment since = { 0 };

	CHECK_EQ(moment_lasted_ms(&since, true, early), 0);
	CHECK_EQ(moment_lasted_ms(&since, true, late), 500);
	CHECK_EQ(moment_lasted_ms(&since, false, late), 0);
	CHECK_EQ(moment_lasted_ms(&since, true, late), 0);
}

static void
a_timer_is_recent_until_it_is_due(void)
{
	CHECK(moment_is_set(early));
	CHECK(moment_is_recent(early, 501, late) &&
	      !moment_is_due(early, 501, late));
	CHECK(!moment_is_recent(early, 500, late) &&
	      moment_is_due(early, 500, late));
}

static void
an_unset_timer_is_neither_recent_nor_due(void)
{
	CHECK(!moment_is_set(MOMENT_UNSET));
	CHECK(!moment_is_recent(MOMENT_UNSET, INT64_MAX, early));
	CHECK(!moment_is_due(MOMENT_UNSET, 0, early));
}

static void
seconds_count_before_nanoseconds(void)
{
	const struct timespec first = { 1, 9 }, second = { 2, 0 },
			      third = { 2, 1 };

	CHECK(moment_time_is_later(second, first));
	CHECK(!moment_time_is_later(first, second));
	CHECK(moment_time_is_later(third, second));
	CHECK(!moment_time_is_later(second, second));
}

CHECK_CASES(seconds_count_before_nanoseconds, a_timer_is_recent_until_it_is_due,
    an_unset_timer_is_neither_recent_nor_due,
    a_condition_is_timed_from_its_last_beginning, time_does_not_run_backwards,
    a_moment_moves_both_ways, the_earlier_of_two_is_found_in_any_order,
    what_has_passed_leaves_no_time, the_way_back_is_negative)
