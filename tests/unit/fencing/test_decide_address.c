/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fencing/decide_address.h"

#include <string.h>

#include "tests/unit/check.h"

static struct address_other others[2];

/* Two others that are with us, and have nothing. */
static struct address_facts
free_address(void)
{
	others[0] = (struct address_other){ .name = "n2", .is_member = true };
	others[1] = (struct address_other){ .name = "n3", .is_member = true };
	return (struct address_facts){
		.is_active = true,
		.has_lease = true,
		.all_reported = true,
		.nothers = 2,
		.others = others,
	};
}

static enum address_verdict
decide(const struct address_facts *facts)
{
	const struct address_other *other;

	return decide_address(facts, &other);
}

static void
what_nobody_has_is_free(void)
{
	struct address_facts facts = free_address();

	CHECK_EQ(decide(&facts), ADDRESS_FREE);
	facts.nothers = 0;
	CHECK_EQ(decide(&facts), ADDRESS_FREE);
}

static void
without_a_view_or_a_lease_or_everybody_s_word_it_is_not_taken(void)
{
	struct address_facts facts = free_address();

	facts.is_active = false;
	CHECK_EQ(decide(&facts), ADDRESS_NO_VIEW);
	facts = free_address();
	facts.has_lease = false;
	CHECK_EQ(decide(&facts), ADDRESS_NO_LEASE);
	facts = free_address();
	facts.all_reported = false;
	CHECK_EQ(decide(&facts), ADDRESS_NOT_REPORTED);
}

/* Its end forgets what the node holds. */
static void
while_addresses_are_taken_away_here_none_is_taken(void)
{
	struct address_facts facts = free_address();

	facts.is_dropping = true;
	CHECK_EQ(decide(&facts), ADDRESS_DROPPING);
	facts.has_lease = false;
	CHECK_EQ(decide(&facts), ADDRESS_NO_LEASE);
}

static void
a_node_that_was_fenced_takes_none(void)
{
	struct address_facts facts = free_address();

	facts.is_fenced = true;
	CHECK_EQ(decide(&facts), ADDRESS_FENCED_HERE);
}

static void
a_member_that_says_it_has_it_is_waited_for_whatever_its_lease(void)
{
	struct address_facts facts = free_address();
	const struct address_other *other;

	others[1].holds = true;
	CHECK_EQ(decide_address(&facts, &other), ADDRESS_ELSEWHERE);
	CHECK(IS_PTR(other, &others[1]));
	others[1].is_fenced = true;
	CHECK_EQ(decide(&facts), ADDRESS_ELSEWHERE);
}

static void
a_member_with_a_lease_that_has_it_not_is_not_waited_for(void)
{
	struct address_facts facts = free_address();

	others[0].left_ms = 4000;
	CHECK_EQ(decide(&facts), ADDRESS_FREE);
}

static void
who_is_gone_may_have_it_while_it_may_have_a_lease(void)
{
	struct address_facts facts = free_address();
	const struct address_other *other;

	others[0].is_member = false;
	others[0].left_ms = 1;
	CHECK_EQ(decide_address(&facts, &other), ADDRESS_AWAITS_LEASE);
	CHECK(IS_PTR(other, &others[0]));
	others[0].left_ms = 0;
	others[0].holds = true; /* said before it was gone */
	CHECK_EQ(decide(&facts), ADDRESS_FREE);
	others[0].left_ms = 1;
	others[0].is_fenced = true;
	CHECK_EQ(decide(&facts), ADDRESS_FREE);
}

static void
it_is_vacated_by_a_fencing_of_the_node_that_had_it(void)
{
	struct address_facts facts = free_address();

	others[0] =
	    (struct address_other){ .name = "n2", .holds = true, .left_ms = 0 };
	CHECK_EQ(decide(&facts), ADDRESS_FREE);
	CHECK(!decide_address_is_vacated(&facts));
	others[0].is_fenced = true;
	CHECK(decide_address_is_vacated(&facts));
	others[0].holds = false;
	CHECK(!decide_address_is_vacated(&facts));
	others[0].holds = true;
	facts.has_lease = false;
	CHECK(!decide_address_is_vacated(&facts));
}

static void
it_is_vacated_by_a_node_that_has_just_given_it_up(void)
{
	struct address_facts facts = free_address();

	CHECK(!decide_address_is_vacated(&facts));
	facts.was_ours = true;
	CHECK(decide_address_is_vacated(&facts));
	others[0].is_member = true;
	others[0].holds = true;
	CHECK(!decide_address_is_vacated(&facts));
}

static void
every_verdict_has_a_sentence_that_names_the_node(void)
{
	struct address_facts facts = free_address();
	struct why why;

	(void)facts;
	for (int verdict = ADDRESS_FENCED_HERE; verdict <= ADDRESS_FREE;
	     verdict++) {
		why.text[0] = '\0';
		decide_address_why(
		    (enum address_verdict)verdict, &others[0], &why);
		CHECK_GT(strlen(why.text), 10);
		if (verdict == ADDRESS_ELSEWHERE ||
		    verdict == ADDRESS_AWAITS_LEASE)
			CHECK_HAS(why.text, "n2");
	}
}

/* Whatever is known: free only with a lease of this node's, and when nobody
 * says that it has it, and nobody who is away may still have a lease. */
static void
it_is_never_free_while_another_can_have_it(void)
{
	for (unsigned bits = 0; bits < 2048; bits++) {
		struct address_facts facts = free_address();
		bool elsewhere = false;

		facts.is_fenced = bits & 1;
		facts.is_active = bits & 2;
		facts.has_lease = bits & 4;
		facts.all_reported = bits & 8;
		facts.is_dropping = bits & 1024;
		for (unsigned i = 0; i < 2; i++) {
			unsigned of = bits >> (4 + 3 * i);

			others[i].is_member = of & 1;
			others[i].holds = of & 2;
			others[i].left_ms = of & 4 ? 100 : 0;
			elsewhere |= others[i].is_member
					 ? others[i].holds
					 : others[i].left_ms > 0;
		}
		CHECK_EQ(decide(&facts) == ADDRESS_FREE,
		    !facts.is_fenced && facts.is_active && facts.has_lease &&
			facts.all_reported && !facts.is_dropping && !elsewhere);
	}
}

static void
a_pause_keeps_only_the_address_of_its_database(void)
{
	struct address_database all[] = { { "shop", true, true },
		{ "stock", false, true } };

	CHECK(decide_address_stays("shop", all, 2));
	CHECK(!decide_address_stays("stock", all, 2));
	CHECK(!decide_address_stays("", all, 2));
	CHECK(!decide_address_stays("", all, 0));
	all[1].is_primary_here = false;
	CHECK(decide_address_stays("", all, 2));
	CHECK(!decide_address_stays("stock", all, 2));
	all[0].is_paused = all[0].is_primary_here = false;
	CHECK(!decide_address_stays("", all, 2));
}

CHECK_CASES(a_pause_keeps_only_the_address_of_its_database,
    what_nobody_has_is_free,
    without_a_view_or_a_lease_or_everybody_s_word_it_is_not_taken,
    while_addresses_are_taken_away_here_none_is_taken,
    a_node_that_was_fenced_takes_none,
    a_member_that_says_it_has_it_is_waited_for_whatever_its_lease,
    a_member_with_a_lease_that_has_it_not_is_not_waited_for,
    who_is_gone_may_have_it_while_it_may_have_a_lease,
    it_is_vacated_by_a_fencing_of_the_node_that_had_it,
    it_is_vacated_by_a_node_that_has_just_given_it_up,
    every_verdict_has_a_sentence_that_names_the_node,
    it_is_never_free_while_another_can_have_it)
