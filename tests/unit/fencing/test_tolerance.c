/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fencing/tolerance.h"

#include "tests/unit/check.h"

static void
every_tolerance_is_found_in_its_timers(void)
{
	for (unsigned s = TOLERANCE_MIN_S; s <= TOLERANCE_MAX_S; s++) {
		struct tolerance_timers timers = tolerance_timers(s);

		CHECK_EQ(tolerance_of(timers.token_ms, timers.consensus_ms), s);
		CHECK_LE(timers.token_ms * 6 / 5, timers.consensus_ms);
	}
}

/* Sites have these values in corosync.conf. */
static void
stored_timers_keep_their_meaning(void)
{
	CHECK_EQ(tolerance_of(1000, 1410), 2);
	CHECK_EQ(tolerance_of(2400, 3010), 5);
	CHECK_EQ(tolerance_of(3000, 27410), 30);
}

static void
a_token_set_by_hand_has_no_tolerance_and_keeps_its_lease(void)
{
	struct tolerance_cluster pair = { 1000, 1200, 2000, true, true };
	struct lease_times times = tolerance_lease(&pair);

	for (uint32_t token = 0; token <= 120000; token += 10)
		CHECK_EQ(tolerance_of(token, token * 6 / 5), 0);
	CHECK_EQ(tolerance_of(UINT32_MAX, UINT32_MAX), 0);
	CHECK_EQ(times.lease_ms, 6400);
	CHECK_EQ(times.wait_ms, 7400);
	CHECK_EQ(times.pair_ms, 0);
	CHECK_EQ(times.reset_s, 3);
}

static void
four_nodes_keep_a_lease_that_outlasts_two_rounds_of_consensus(void)
{
	struct tolerance_cluster four = { 3000, 27410, 2000, true, false };
	struct lease_times times = tolerance_lease(&four);

	CHECK_LE(3000 + 2 * 27410 + 2000, times.lease_ms - times.kill_ms);
	CHECK_EQ(times.pair_ms, 0);
	CHECK_EQ(times.reset_s, 31);
}

CHECK_CASES(every_tolerance_is_found_in_its_timers,
    stored_timers_keep_their_meaning,
    a_token_set_by_hand_has_no_tolerance_and_keeps_its_lease,
    four_nodes_keep_a_lease_that_outlasts_two_rounds_of_consensus)
