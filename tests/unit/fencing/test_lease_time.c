/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fencing/lease_time.h"

#include "tests/unit/check.h"

static void
the_lease_outlasts_what_corosync_takes(void)
{
	CHECK_EQ(lease_time_ms(1000, 1200, 1000), 5400);
	CHECK_EQ(lease_time_ms(3000, 3600, 30000), 41200);
	CHECK_EQ(lease_time_ms(1000, 1200, 0), 4400);
}

static void
a_pair_detects_a_reset_within_the_lease(void)
{
	CHECK_EQ(lease_time_reset_s(1000, 1200, 2000), 3);
	CHECK_EQ(lease_time_reset_s(3000, 3600, 2000), 5);
	CHECK_EQ(lease_time_reset_s(1000, 1200, 1000), 3);
}

static void
the_requested_timeout_is_never_longer_than_the_lease_allows(void)
{
	for (uint32_t token = 100; token < 10000; token += 100) {
		uint32_t consensus = token * 6 / 5;

		CHECK_EQ(lease_time_reset_s(token, consensus, 0),
		    lease_time_watchdog_s(lease_time_ms(token, consensus, 0)));
		for (uint32_t sync = 500; sync <= 30000; sync += 500)
			CHECK_LE(lease_time_reset_s(token, consensus, sync),
			    lease_time_watchdog_s(
				lease_time_ms(token, consensus, sync)));
	}
}

CHECK_CASES(the_lease_outlasts_what_corosync_takes,
    a_pair_detects_a_reset_within_the_lease,
    the_requested_timeout_is_never_longer_than_the_lease_allows)
