/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/pacemaker/start_retry.h"

#include "tests/unit/check.h"
#include "tests/unit/keeper/features/known_database.h"

static bool
retries(int64_t took_ms, int64_t failed_ms, int64_t waited_ms)
{
	know_database();
	set_has_primary(false);
	database->start_retry = (struct start_retry){ .took_ms = took_ms,
		.failed_at = ago(failed_ms),
		.clients_wait_since = ago(waited_ms) };
	return decide_start_retry(database, false, now);
}

static void
a_failover_is_not_disturbed(void)
{
	CHECK(retries(0, 4000, 4000));
	CHECK(!decide_start_retry(database, true, now));
	set_has_primary(true);
	CHECK(decide_start_retry(database, true, now));
	set_has_primary(false);
	CHECK(decide_start_retry(database, false, now));
}

static void
a_start_is_repeated_after_a_pause_while_clients_wait(void)
{
	CHECK(retries(1000, 4000, 4000));
	CHECK(!retries(1000, 3999, 30000));
	CHECK(!retries(1000, 30000, 0) && !retries(1000, 30000, 3999));
}

static void
a_slow_start_is_not_repeated(void)
{
	CHECK(retries(4999, 4000, 4000) && !retries(5000, 4000, 4000));
}

static void
after_two_minutes_the_failure_stays_visible(void)
{
	CHECK(retries(1000, 4000, 119999) && !retries(1000, 4000, 120000));
}

static void
a_start_delays_only_a_failover_that_can_happen_without_it(void)
{
	know_database();
	set_has_primary(false);
	record->paused = true; /* so no start could end the clients' wait */
	CHECK(!decide_start_delays_failover(database, true, now));
	record->paused = false;
	CHECK(decide_start_delays_failover(database, true, now));
	region_follow(record, &(struct region){ .stance = REGION_FOLLOWS });
	CHECK(decide_start_delays_failover(database, true, now));
	CHECK(!decide_start_delays_failover(database, false, now));
}

static void
beside_a_primary_a_start_delays_only_its_replacement(void)
{
	know_database();
	report_of(2)->receiving = report_of(3)->receiving = false;
	CHECK(!decide_start_delays_failover(database, true, now));
	database->switchover.node = 3;
	CHECK(decide_start_delays_failover(database, true, now));
	database->switchover.node = 0;
	record->primary.node = 3;
	CHECK(decide_start_delays_failover(database, true, now));
}

CHECK_CASES(a_start_delays_only_a_failover_that_can_happen_without_it,
    beside_a_primary_a_start_delays_only_its_replacement,
    a_failover_is_not_disturbed,
    a_start_is_repeated_after_a_pause_while_clients_wait,
    a_slow_start_is_not_repeated, after_two_minutes_the_failure_stays_visible)
