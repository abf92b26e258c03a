/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/decide_balancer.h"

#include <stddef.h>

#include "tests/unit/check.h"

static const struct balancer_facts primary = { .keeper_answers = true,
	.answers = true,
	.is_primary = true,
	.has_lease = true };
static const struct balancer_facts standby = { .keeper_answers = true,
	.answers = true,
	.has_lease = true,
	.is_synchronous = true,
	.knows_lag = true,
	.lag = 4096 };

static const struct balancer_limits no_limits;

static int
status(const char *path, const struct balancer_facts *facts)
{
	return decide_balancer(path, &no_limits, facts);
}

static void
writes_go_to_the_primary_that_holds_the_lease(void)
{
	struct balancer_facts facts = primary;

	CHECK_EQ(status("/primary", &primary), 200);
	CHECK_EQ(status("/", &primary), 200);
	CHECK_EQ(status("/read-write", &primary), 200);
	CHECK_EQ(status("/primary", &standby), 503);
	facts.has_lease = false;
	CHECK_EQ(status("/primary", &facts), 503);
	CHECK_EQ(status("/read-only", &facts), 503);
	facts = primary;
	facts.answers = false;
	CHECK_EQ(status("/primary", &facts), 503);
	CHECK_EQ(status("/health", &facts), 503);
	CHECK_EQ(status("/liveness", &facts), 200);
}

static void
reads_go_to_standbys_that_are_near_enough(void)
{
	struct balancer_facts facts = standby;
	struct balancer_limits limits = { .has_lag = true, .lag = 4096 };

	CHECK_EQ(status("/replica", &standby), 200);
	CHECK_EQ(status("/replica", &primary), 503);
	CHECK_EQ(decide_balancer("/replica", &limits, &standby), 200);
	limits.lag--;
	CHECK_EQ(decide_balancer("/replica", &limits, &standby), 503);
	CHECK_EQ(decide_balancer("/read-only", &limits, &primary), 200);
	facts.knows_lag = false;
	CHECK_EQ(decide_balancer("/replica", &limits, &facts), 503);
	CHECK_EQ(status("/replica", &facts), 200);
}

static void
a_client_that_names_a_position_reads_what_it_wrote(void)
{
	struct balancer_limits limits = { .lsn = { 0x3000148 } };
	struct balancer_facts facts = standby;

	CHECK_EQ(decide_balancer("/replica", &limits, &facts), 503);
	facts.replayed.bytes = 0x3000147;
	CHECK_EQ(decide_balancer("/replica", &limits, &facts), 503);
	CHECK_EQ(decide_balancer("/read-only", &limits, &facts), 503);
	facts.replayed.bytes++;
	CHECK_EQ(decide_balancer("/replica", &limits, &facts), 200);
	CHECK_EQ(decide_balancer("/read-only", &limits, &primary), 200);
}

static void
no_reads_go_to_a_rebuilt_standby_before_it_is_consistent(void)
{
	struct balancer_facts facts = standby;

	facts.is_inconsistent = true;
	CHECK_EQ(status("/replica", &facts), 503);
	CHECK_EQ(status("/read-only", &facts), 503);
	CHECK_EQ(status("/sync", &facts), 503);
	CHECK_EQ(status("/health", &facts), 200);
}

static void
synchronous_standbys_can_be_asked_for(void)
{
	struct balancer_facts facts = standby;

	CHECK_EQ(status("/sync", &standby), 200);
	CHECK_EQ(status("/async", &standby), 503);
	CHECK_EQ(status("/read-only-sync", &primary), 200);
	facts.is_synchronous = false;
	CHECK_EQ(status("/sync", &facts), 503);
	CHECK_EQ(status("/async", &facts), 200);
	CHECK_EQ(status("/read-only-sync", &facts), 503);
}

static void
without_a_keeper_nothing_is_promised(void)
{
	struct balancer_facts none = { 0 };

	CHECK_EQ(status("/primary", &none), 503);
	CHECK_EQ(status("/replica", &none), 503);
	CHECK_EQ(status("/liveness", &none), 503);
	CHECK_EQ(status("/restart", &primary), 404);
}

CHECK_CASES(writes_go_to_the_primary_that_holds_the_lease,
    reads_go_to_standbys_that_are_near_enough,
    a_client_that_names_a_position_reads_what_it_wrote,
    no_reads_go_to_a_rebuilt_standby_before_it_is_consistent,
    synchronous_standbys_can_be_asked_for, without_a_keeper_nothing_is_promised)
