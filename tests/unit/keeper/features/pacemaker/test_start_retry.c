/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/pacemaker/start_retry.h"

#include "tests/unit/check.h"

static bool
retries(int64_t took_ms, int64_t failed_ms, int64_t waited_ms)
{
	return decide_start_retry(
	    &(struct start_retry_facts){ .took_ms = took_ms,
		.failed_ms = failed_ms,
		.waited_ms = waited_ms });
}

static void
a_failover_and_a_reload_are_not_disturbed(void)
{
	struct start_retry_facts facts = { .failed_ms = 4000,
		.waited_ms = 4000,
		.has_other_candidate = true };

	CHECK(!decide_start_retry(&facts));
	facts.has_primary = true;
	CHECK(decide_start_retry(&facts));
	facts.may_be_reloaded = true;
	CHECK(!decide_start_retry(&facts));
	facts.has_primary = facts.has_other_candidate = false;
	CHECK(decide_start_retry(&facts));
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
	struct start_delay_facts facts = { .is_leading = true,
		.has_other_candidate = true };

	CHECK(!decide_start_delays_failover(&facts));
	facts.do_clients_wait = true;
	CHECK(decide_start_delays_failover(&facts));
	facts.do_clients_wait = facts.is_leading = false;
	CHECK(decide_start_delays_failover(&facts));
	facts.has_other_candidate = false;
	CHECK(!decide_start_delays_failover(&facts));
}

static void
beside_a_primary_a_start_delays_only_its_replacement(void)
{
	struct start_delay_facts facts = { .has_primary = true,
		.do_clients_wait = true,
		.has_other_candidate = true };

	CHECK(!decide_start_delays_failover(&facts));
	facts.is_switching_away = true;
	CHECK(decide_start_delays_failover(&facts));
	facts.is_switching_away = false;
	facts.is_primary_replaced = true;
	CHECK(decide_start_delays_failover(&facts));
}

CHECK_CASES(a_start_delays_only_a_failover_that_can_happen_without_it,
    beside_a_primary_a_start_delays_only_its_replacement,
    a_failover_and_a_reload_are_not_disturbed,
    a_start_is_repeated_after_a_pause_while_clients_wait,
    a_slow_start_is_not_repeated, after_two_minutes_the_failure_stays_visible)
