/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/decide_left_out.h"

#include "tests/unit/check.h"

static struct left_out_facts
turned(struct left_out_facts facts)
{
	return (struct left_out_facts){ .is_fresh = facts.is_fresh,
		.has_it = facts.has_us,
		.has_us = facts.has_it,
		.self = facts.other,
		.other = facts.self,
		.served_s = facts.other_served_s,
		.other_served_s = facts.served_s };
}

static void
who_was_taken_out_stands_aside(void)
{
	struct left_out_facts facts = { .is_fresh = true,
		.has_it = true,
		.self = 1,
		.other = 3,
		.other_served_s = 5 };

	CHECK(decide_left_out(&facts));
	facts = turned(facts);
	CHECK(!decide_left_out(&facts));
}

static void
who_has_served_all_the_time_goes_on(void)
{
	struct left_out_facts facts = { .is_fresh = true,
		.has_it = true,
		.self = 1,
		.other = 3,
		.served_s = 3600,
		.other_served_s = 60 };

	CHECK(!decide_left_out(&facts));
	facts = turned(facts);
	CHECK(decide_left_out(&facts));
}

static void
a_list_that_is_being_changed_does_no_harm(void)
{
	struct left_out_facts facts = { .is_fresh = true,
		.has_it = true,
		.has_us = true,
		.other_served_s = 1000 };

	CHECK(!decide_left_out(&facts));
	CHECK(!decide_left_out_at_once(&facts));
}

static void
what_serves_ends_at_once_where_another_has_served_for_longer(void)
{
	struct left_out_facts facts = { .is_fresh = true,
		.has_us = true,
		.self = 3,
		.other = 1,
		.served_s = 3,
		.other_served_s = 3600 };

	CHECK(decide_left_out_at_once(&facts));
	facts.served_s = 3599;
	CHECK(!decide_left_out_at_once(&facts));
}

static void
a_word_that_may_be_old_ends_nothing(void)
{
	struct left_out_facts facts = {
		.has_it = true, .self = 3, .other = 1, .other_served_s = 3600
	};

	CHECK(!decide_left_out(&facts) && !decide_left_out_at_once(&facts));
	facts.is_fresh = true;
	CHECK(decide_left_out(&facts) && decide_left_out_at_once(&facts));
}

/* Whatever each has measured, and however much later. */
static void
never_do_both_go_on_and_seldom_does_none(void)
{
	unsigned none = 0, all = 0;

	for (unsigned lists = 0; lists < 3; lists++)
		for (unsigned a = 0; a < 60; a++)
			for (unsigned b = 0; b < 60; b++)
				for (unsigned late = 0; late < 3; late++) {
					struct left_out_facts one = {
						.is_fresh = true,
						.has_it = lists == 1,
						.has_us = lists == 2,
						.self = 1,
						.other = 2,
						.served_s = a,
						.other_served_s = b
					};
					struct left_out_facts other =
					    turned(one);
					bool is_one, is_other;

					other.served_s += late / 2;
					other.other_served_s += late % 2;
					is_one = decide_left_out(&one);
					is_other = decide_left_out(&other);
					CHECK(is_one || is_other);
					none += is_one && is_other;
					all++;
				}
	CHECK_LT(none * 20, all);
}

CHECK_CASES(who_was_taken_out_stands_aside, who_has_served_all_the_time_goes_on,
    a_list_that_is_being_changed_does_no_harm,
    what_serves_ends_at_once_where_another_has_served_for_longer,
    a_word_that_may_be_old_ends_nothing,
    never_do_both_go_on_and_seldom_does_none)
