/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/pooler.h"

#include "cli/admin/pooler_code.h"
#include "lib/text.h"
#include "tests/unit/check.h"

#define VERDICT(...)                                                           \
	decide_pooler_guard(&(struct pooler_guard_facts){ __VA_ARGS__ })

static void
a_guard_takes_over_from_a_silent_command(void)
{
	CHECK_EQ(
	    VERDICT(.has_begun = true, .silent_ms = 2999), POOLER_GUARD_WAIT);
	CHECK_EQ(VERDICT(.has_begun = true, .silent_ms = 3000),
	    POOLER_GUARD_RESUME_IF_SERVED);
	CHECK_EQ(VERDICT(.has_begun = true, .silent_ms = 60000),
	    POOLER_GUARD_RESUME);
	CHECK_EQ(
	    VERDICT(.has_begun = true, .silent_ms = 900000), POOLER_GUARD_EXIT);
}

static void
a_guard_ends_no_other_pause(void)
{
	CHECK_EQ(VERDICT(.silent_ms = 60000), POOLER_GUARD_WAIT);
	CHECK_EQ(VERDICT(.silent_ms = 900000), POOLER_GUARD_EXIT);
	CHECK_EQ(
	    VERDICT(.has_begun = true, .is_resumed = true, .silent_ms = 60000),
	    POOLER_GUARD_EXIT);
}

static void
an_incomplete_or_oversized_order_is_refused(void)
{
	char text[POOLER_ORDER_MAX] = "group 1\ndatabase db\n";
	struct pooler_order order;

	CHECK(!pooler_order_parse(text, &order));
	CHECK(!pooler_order_parse("group 1\npooler host=a\n", &order));
	CHECK(!pooler_order_parse("group 1\ndatabase db\npooler ho", &order));
	for (unsigned i = 0; i < POOLERS_MAX; i++)
		CHECK(TEXT_APPEND(text, "pooler host=%0250u\n", i));
	CHECK(pooler_order_parse(text, &order));
	CHECK_EQ(order.npoolers, POOLERS_MAX);
	CHECK(TEXT_APPEND(text, "pooler host=a\n"));
	CHECK(!pooler_order_parse(text, &order));
}

CHECK_CASES(a_guard_takes_over_from_a_silent_command,
    a_guard_ends_no_other_pause, an_incomplete_or_oversized_order_is_refused)
