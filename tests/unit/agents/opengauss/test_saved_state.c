/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/saved_state.h"

#include <string.h>

#include "protocol/params.h"
#include "tests/unit/check.h"

static struct saved_state_file
parsed(const char *text)
{
	struct saved_state_file file = { .fd = -1 };
	char copy[4096];

	snprintf(copy, sizeof(copy), "%s", text);
	saved_state_parse(copy, &file);
	return file;
}

static void
what_is_written_is_read_again(void)
{
	struct saved_state_file file = { .fd = -1,
		.helper = 4711,
		.helper_begun = 123456789012ull,
		.memory = { .slow = 3,
		    .last_role = ROLE_PRIMARY,
		    .rebuilding = true,
		    .builds = 2,
		    .score_withdrawn = true,
		    .keeper_late = true,
		    .hangs = 4,
		    .misplaced = 6,
		    .restarts = 7,
		    .restarts_begun_s = 31536000,
		    .zone = "az1",
		    .zone_read_s = 5 } };
	char text[4096];
	struct saved_state_file again;

	saved_state_format(&file, text, sizeof(text));
	again = parsed(text);
	CHECK(IS_EQ(again.memory.slow, 3) && IS_EQ(again.memory.builds, 2));
	CHECK_EQ(again.memory.last_role, ROLE_PRIMARY);
	CHECK(again.memory.rebuilding && again.memory.score_withdrawn);
	CHECK(again.memory.keeper_late && IS_EQ(again.memory.hangs, 4));
	CHECK(IS_EQ(again.memory.restarts, 7) &&
	      IS_EQ(again.memory.misplaced, 6));
	CHECK_EQ(again.memory.restarts_begun_s, 31536000);
	CHECK_STR(again.memory.zone, "az1");
	CHECK_EQ(again.memory.zone_read_s, 5);
	CHECK(IS_EQ(again.helper, 4711) &&
	      IS_EQ(again.helper_begun, 123456789012ull));
}

static void
nothing_is_remembered_of_nonsense(void)
{
	struct saved_state_file file =
	    parsed("slow -1\nbuilds 99999999999\n"
		   "rebuilding yes\nhelper 1 5\n"
		   "helper x\nscore_withdrawn 2\nslow\n"
		   "\n \nrole Emperor\n");

	CHECK(IS_EQ(file.memory.slow, 0) && IS_EQ(file.memory.builds, 0));
	CHECK(!file.memory.rebuilding && IS_EQ(file.helper, 0));
	CHECK(!file.memory.score_withdrawn);
	CHECK_EQ(file.memory.last_role, ROLE_UNKNOWN);
}

struct restart_facts {
	struct opengauss_params params;
	struct memory memory;
	unsigned now_s;
};

static struct restart_facts
ten_in_three_minutes(void)
{
	return (
	    struct restart_facts){ .params = { .on_primary_failure = "restart",
				       .restart_limit = 10,
				       .restart_window = 180 },
		.now_s = 5000 };
}

static void
a_primary_is_restarted_only_where_that_is_wanted(void)
{
	struct restart_facts facts = ten_in_three_minutes();

	CHECK(decide_restart(&facts.params, &facts.memory, facts.now_s));
	facts.params.on_primary_failure = "failover";
	CHECK(!decide_restart(&facts.params, &facts.memory, facts.now_s));
}

static void
after_so_many_another_takes_over_until_the_window_is_over(void)
{
	struct restart_facts facts = ten_in_three_minutes();

	for (unsigned i = 0; i < 10; i++) {
		CHECK(
		    decide_restart(&facts.params, &facts.memory, facts.now_s));
		decide_restart_count(&facts.params, &facts.memory, facts.now_s);
		facts.now_s += 17;
	}
	CHECK(!decide_restart(&facts.params, &facts.memory, facts.now_s));
	facts.now_s = 5000 + 179;
	CHECK(!decide_restart(&facts.params, &facts.memory, facts.now_s));
	facts.now_s = 5000 + 180;
	CHECK(decide_restart(&facts.params, &facts.memory, facts.now_s));
	decide_restart_count(&facts.params, &facts.memory, facts.now_s);
	CHECK(IS_EQ(facts.memory.restarts, 1) &&
	      IS_EQ(facts.memory.restarts_begun_s, 5180));
}

static void
a_limit_of_none_is_failover(void)
{
	struct restart_facts facts = ten_in_three_minutes();

	facts.params.restart_limit = 0;
	CHECK(!decide_restart(&facts.params, &facts.memory, facts.now_s));
}

static void
a_clock_that_was_set_back_by_a_boot_begins_a_window(void)
{
	struct restart_facts facts = ten_in_three_minutes();

	facts.memory.restarts = 10;
	facts.memory.restarts_begun_s = 9000;
	CHECK(decide_restart(&facts.params, &facts.memory, facts.now_s));
}

/* Whatever comes when, never more than limit in any window that was begun. */
static void
over_many_sequences_the_bound_holds(void)
{
	for (unsigned seed = 1; seed < 2000; seed++) {
		struct restart_facts facts = ten_in_three_minutes();
		unsigned state = seed;

		for (unsigned i = 0; i < 60; i++) {
			state = state * 1103515245u + 12345u;
			facts.now_s += (state >> 16) % 40;
			if (!decide_restart(
				&facts.params, &facts.memory, facts.now_s))
				continue;
			decide_restart_count(
			    &facts.params, &facts.memory, facts.now_s);
			CHECK_LE(
			    facts.memory.restarts, facts.params.restart_limit);
			CHECK_LT(facts.now_s - facts.memory.restarts_begun_s,
			    facts.params.restart_window);
		}
	}
}

CHECK_CASES(what_is_written_is_read_again, nothing_is_remembered_of_nonsense,
    a_primary_is_restarted_only_where_that_is_wanted,
    after_so_many_another_takes_over_until_the_window_is_over,
    a_limit_of_none_is_failover,
    a_clock_that_was_set_back_by_a_boot_begins_a_window,
    over_many_sequences_the_bound_holds)
