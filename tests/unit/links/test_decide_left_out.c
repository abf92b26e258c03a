/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/decide_left_out.h"

#include <string.h>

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

static struct service_time service;
static const struct moment begun = { 5000 };

static struct moment
after(int64_t seconds)
{
	return moment_after(begun, seconds * 1000);
}

/* The nodes 1 to n, and those that are left of them. */
static void
list(unsigned first, unsigned last, struct moment now)
{
	static struct config config;

	memset(&config, 0, sizeof(config));
	for (unsigned id = first; id <= last; id++)
		config.nodes[config.nnodes++].id = id;
	link_service_set_nodes(&service, &config, now);
}

static void
begin(unsigned nnodes)
{
	memset(&service, 0, sizeof(service));
	list(1, nnodes, begun);
	link_service_note_primary(&service, 1, begun);
	link_service_note_primary(&service, 1, after(50));
}

static void
a_failover_is_no_break(void)
{
	begin(3);
	CHECK_EQ(link_service_seconds(&service, after(100)), 100);
	CHECK_EQ(link_service_seconds(&service, after(111)), 0);
	link_service_note_primary(&service, 1, after(120));
	CHECK_EQ(link_service_seconds(&service, after(125)), 5);
}

static void
a_majority_goes_on_and_what_is_left_of_the_rest_begins(void)
{
	begin(3);
	list(1, 2, after(60));
	CHECK_EQ(link_service_seconds(&service, after(61)), 61);
	begin(3);
	list(3, 3, after(60));
	link_service_note_primary(&service, 1, after(61));
	CHECK_EQ(link_service_seconds(&service, after(63)), 3);
	begin(4);
	list(3, 4, after(60));
	CHECK_EQ(link_service_seconds(&service, after(62)), 2);
	/* Others that come later change nothing. */
	list(3, 5, after(70));
	CHECK_EQ(link_service_seconds(&service, after(72)), 12);
}

static void
a_keeper_that_was_started_anew_learns_it_from_the_others(void)
{
	begin(3);
	link_service_learn(&service, 3600, after(50));
	CHECK_EQ(link_service_seconds(&service, after(55)), 3605);
	link_service_learn(&service, 3604, after(55));
	CHECK_EQ(link_service_seconds(&service, after(55)), 3605);
	/* Without a primary there is nothing that lasts. */
	memset(&service, 0, sizeof(service));
	link_service_learn(&service, 3600, after(50));
	CHECK_EQ(link_service_seconds(&service, after(50)), 0);
}

/* Node 1 has removed node 2, and its new list has served for a second. */
static const struct left_out_facts removed = { .is_fresh = true,
	.has_it = true,
	.self = 2,
	.other = 1,
	.other_served_s = 1 };

static unsigned
seconds_against(const struct left_out_facts *facts, struct moment now)
{
	return link_service_seconds_against(
	    &service, facts, link_service_seconds(&service, now));
}

static void
a_node_does_not_displace_its_last_primary_that_has_removed_it(void)
{
	struct left_out_facts facts = removed;

	begin(2);
	facts.served_s = seconds_against(&facts, after(51));
	CHECK(decide_left_out(&facts) && !decide_left_out_at_once(&facts));
	facts = turned(facts);
	CHECK(!decide_left_out(&facts));
}

static void
the_time_counts_against_a_primary_that_was_replaced_or_not_the_only_one(void)
{
	begin(3);
	link_service_note_primary(&service, 3, after(51));
	CHECK_EQ(seconds_against(&removed, after(52)), 52);
	link_service_note_primary(&service, 0, after(52));
	CHECK_EQ(seconds_against(&removed, after(53)), 53);
}

static void
the_time_counts_against_a_primary_that_was_itself_removed(void)
{
	struct left_out_facts facts = removed;

	begin(3);
	facts.has_it = false;
	for (unsigned has_us = 0; has_us < 2; has_us++) {
		facts.has_us = has_us;
		CHECK_EQ(seconds_against(&facts, after(51)), 51);
	}
}

static void
a_removal_holds_against_service_that_began_later(void)
{
	struct left_out_facts survivor = { .is_fresh = true,
		.has_us = true,
		.served_s = decide_left_out_claim(
		    0, decide_left_out_age(1000, 1600), 0),
		.other_served_s = 500 };

	CHECK(!decide_left_out(&survivor));
	survivor.other_served_s = 700;
	CHECK(decide_left_out(&survivor));
	survivor.is_other_left_out = true;
	CHECK(!decide_left_out(&survivor));
	CHECK_EQ(decide_left_out_claim(5, 600, 60), 5);
	CHECK_EQ(decide_left_out_age(1700000000, 1699999990), 1);
	CHECK_GT(decide_left_out_age(1700000000, 60), 100000000);
}

static void
a_removed_node_displaces_no_standby_of_its_primary(void)
{
	const struct service_time time = { .primary = 1 };
	struct left_out_facts facts = {
		.has_it = true, .other = 2, .other_served_s = 3
	};

	CHECK_EQ(link_service_seconds_against(&time, &facts, 600), 600);
	CHECK_EQ(link_service_seconds_against(&time, &facts, 0), 0);
	facts.has_our_primary = true;
	CHECK_EQ(link_service_seconds_against(&time, &facts, 600), 3);
	CHECK_EQ(link_service_seconds_against(&time, &facts, 0), 0);
}

static void
an_idle_stranger_loses_whatever_its_id(void)
{
	struct left_out_facts facts = { .is_fresh = true,
		.self = 3,
		.other = 1,
		.served_s = 9,
		.has_other_no_removal = true };

	CHECK(!decide_left_out(&facts));
	facts = turned(facts);
	facts.is_only_self_removed = true;
	CHECK(decide_left_out(&facts));
}

CHECK_CASES(an_idle_stranger_loses_whatever_its_id,
    a_removed_node_displaces_no_standby_of_its_primary,
    a_removal_holds_against_service_that_began_later,
    who_was_taken_out_stands_aside, who_has_served_all_the_time_goes_on,
    a_list_that_is_being_changed_does_no_harm,
    what_serves_ends_at_once_where_another_has_served_for_longer,
    a_word_that_may_be_old_ends_nothing,
    never_do_both_go_on_and_seldom_does_none, a_failover_is_no_break,
    a_majority_goes_on_and_what_is_left_of_the_rest_begins,
    a_keeper_that_was_started_anew_learns_it_from_the_others,
    a_node_does_not_displace_its_last_primary_that_has_removed_it,
    the_time_counts_against_a_primary_that_was_replaced_or_not_the_only_one,
    the_time_counts_against_a_primary_that_was_itself_removed)
