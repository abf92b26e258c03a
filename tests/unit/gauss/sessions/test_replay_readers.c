/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/replay_readers.h"

#include <string.h>

#include "gauss/sessions/session.h"
#include "tests/unit/check.h"

static struct replay_stall stall;
static struct server_state state;
static struct lsn replayed;
static struct moment now;
static unsigned nqueries;

/* The standby streams, and has received a little more than it has replayed. */
static void
begin(void)
{
	memset(&stall, 0, sizeof(stall));
	state = (struct server_state){ .receiving = true, .lsn = { 200 } };
	replayed.bytes = 100;
	now.ms = 100000;
	nqueries = 0;
}

static bool
is_blocked_within(int64_t ms, enum replay_activity activity, bool is_needed)
{
	for (; ms > 0; ms -= 10) {
		now.ms += 10;
		if (!decide_stall_note(
			&stall, &state, replayed, is_needed, now))
			continue;
		nqueries++;
		if (decide_stall_is_blocked(&stall, activity, is_needed, now))
			return true;
	}
	return false;
}

static enum stall_remedy
remedy_after(int64_t ms, int64_t began_us)
{
	struct readers suspects = { 1, { { .id = 7, .began_us = began_us } } };

	now.ms += ms;
	(void)decide_stall_note(&stall, &state, replayed, true, now);
	return decide_stall_remedy(&stall, &suspects, now);
}

static void
replay_that_advances_or_is_complete_costs_no_query(void)
{
	begin();
	for (; replayed.bytes < 120; replayed.bytes++)
		CHECK(!is_blocked_within(500, REPLAY_CONFLICTS, true));
	state.replayed_all = true;
	CHECK(!is_blocked_within(60000, REPLAY_CONFLICTS, true));
	CHECK_EQ(nqueries, 0);
}

static void
a_known_conflict_gets_no_second_grace(void)
{
	begin();
	CHECK(!is_blocked_within(900, REPLAY_CONFLICTS, false));
	CHECK(is_blocked_within(200, REPLAY_CONFLICTS, false));
	CHECK(is_blocked_within(200, REPLAY_CONFLICTS, true));
}

static void
slow_replay_is_no_fault_of_readers(void)
{
	begin();
	CHECK(!is_blocked_within(60000, REPLAY_WORKS, true));
	CHECK(!is_blocked_within(3000, REPLAY_SLEEPS, true));
}

static void
an_incomplete_last_record_ends_no_reader(void)
{
	begin();
	(void)is_blocked_within(10000, REPLAY_SLEEPS, false);
	CHECK(!is_blocked_within(1000, REPLAY_SLEEPS, true));
	state.receiving = false;
	CHECK(!is_blocked_within(3000, REPLAY_SLEEPS, true));
	CHECK(is_blocked_within(2000, REPLAY_SLEEPS, true));
}

static void
sleep_before_complete_records_is_a_buffer_pin(void)
{
	begin();
	CHECK(!is_blocked_within(2000, REPLAY_SLEEPS, false));
	state.lsn.bytes++;
	CHECK(is_blocked_within(1000, REPLAY_SLEEPS, false));
	state.receiving = false;
	CHECK(is_blocked_within(1300, REPLAY_SLEEPS, true));
}

static void
parallel_redo_gets_time_for_a_long_record(void)
{
	begin();
	CHECK(!is_blocked_within(2000, REPLAY_MAY_SLEEP, false));
	state.lsn.bytes++;
	CHECK(!is_blocked_within(6000, REPLAY_MAY_SLEEP, false));
	state.receiving = false;
	CHECK(!is_blocked_within(6000, REPLAY_MAY_SLEEP, true));
	replayed.bytes++;
	CHECK(!is_blocked_within(14000, REPLAY_MAY_SLEEP, true));
	CHECK(is_blocked_within(1300, REPLAY_MAY_SLEEP, true));
	replayed.bytes++;
	CHECK(is_blocked_within(1300, REPLAY_CONFLICTS, true));
}

static void
a_standby_without_a_primary_is_not_blocked(void)
{
	begin();
	state.receiving = false;
	CHECK(!is_blocked_within(60000, REPLAY_SLEEPS, false));
	CHECK(!is_blocked_within(3000, REPLAY_SLEEPS, true));
}

static void
readers_are_ended_singly_and_then_together(void)
{
	begin();
	for (int64_t began = 1; began <= 4; began++) {
		CHECK_EQ(remedy_after(500, began), STALL_END_VICTIM);
		CHECK_EQ(stall.victim.began_us, began);
		CHECK_EQ(remedy_after(1000, began), STALL_DISCONNECT);
		for (int look = 0; look < 10; look++)
			CHECK_EQ(remedy_after(30, began + 1), STALL_WAIT);
	}
	CHECK_EQ(remedy_after(500, 5), STALL_END_ALL);
	CHECK_EQ(remedy_after(30, 6), STALL_END_ALL);
	CHECK_EQ(remedy_after(60000, 7), STALL_END_VICTIM);
}

/* The worker lost its session for a second, as on openGauss 5.0.3. */
static void
replay_is_woken_before_a_further_reader_is_ended(void)
{
	begin();
	CHECK_EQ(remedy_after(500, 1), STALL_END_VICTIM);
	CHECK_EQ(remedy_after(150, 2), STALL_WAIT);
	CHECK_EQ(remedy_after(1100, 2), STALL_WAIT);
	CHECK_EQ(remedy_after(150, 2), STALL_WAIT);
	CHECK_EQ(remedy_after(150, 2), STALL_WAIT);
	CHECK_EQ(remedy_after(150, 2), STALL_END_VICTIM);
}

CHECK_CASES(replay_is_woken_before_a_further_reader_is_ended,
    replay_that_advances_or_is_complete_costs_no_query,
    a_known_conflict_gets_no_second_grace, slow_replay_is_no_fault_of_readers,
    an_incomplete_last_record_ends_no_reader,
    sleep_before_complete_records_is_a_buffer_pin,
    parallel_redo_gets_time_for_a_long_record,
    a_standby_without_a_primary_is_not_blocked,
    readers_are_ended_singly_and_then_together)
