/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/elsewhere.h"

#include "tests/unit/check.h"

#define NOW 1800000000

static bool
elsewhere(int64_t other_ago_s, int64_t another_ago_s)
{
	struct elsewhere_node nodes[] = {
		{ .is_self = true, .failed_s = NOW },
		{ .failed_s = other_ago_s < 0 ? 0 : NOW - other_ago_s },
		{ .failed_s = another_ago_s < 0 ? 0 : NOW - another_ago_s },
	};

	return decide_elsewhere(nodes, 3, NOW);
}

static void
a_node_that_has_not_failed_lately_may_have_it(void)
{
	CHECK(elsewhere(-1, -1));
	CHECK(elsewhere(5, -1));
	CHECK(elsewhere(5, ELSEWHERE_S));
}

static void
when_all_others_have_failed_it_stays(void)
{
	CHECK(!elsewhere(5, 9));
	CHECK(!elsewhere(0, ELSEWHERE_S - 1));
}

static void
a_mark_from_the_future_is_not_believed(void)
{
	struct elsewhere_node nodes[] = { { .is_self = true },
		{ .failed_s = NOW + 60 } };

	CHECK(decide_elsewhere(nodes, 2, NOW));
}

static void
a_single_node_is_told_the_plain_reason(void)
{
	struct elsewhere_node alone = { .is_self = true, .failed_s = NOW };

	CHECK(decide_elsewhere(&alone, 1, NOW));
}

CHECK_CASES(a_node_that_has_not_failed_lately_may_have_it,
    when_all_others_have_failed_it_stays,
    a_mark_from_the_future_is_not_believed,
    a_single_node_is_told_the_plain_reason)
