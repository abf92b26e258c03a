/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/record/electors_update.h"

#include <string.h>

#include "tests/unit/check.h"

#define ALL_NINE UINT32_C(0x1ff)

/* Until nothing changes; every step is by one node. */
static uint32_t
settle(uint32_t listed, uint32_t electors, uint32_t here)
{
	struct electors_facts facts = { .listed = listed,
		.electors = electors,
		.here = here,
		.stays = here,
		.lost = listed & ~here };

	for (unsigned i = 0; i < 20; i++) {
		uint32_t next = decide_electors(&facts);
		uint32_t change = next ^ facts.electors;

		CHECK_EQ(change & (change - 1), 0);
		CHECK(IS_EQ(change, 0) ||
		      IS_GT(2 * __builtin_popcount(next & here),
			  __builtin_popcount(next)));
		if (change == 0)
			return next;
		facts.electors = next;
	}
	CHECK(false);
	return 0;
}

static bool
has_majority(uint32_t electors, uint32_t here)
{
	return IS_GT(2 * __builtin_popcount(electors & here),
	    __builtin_popcount(electors));
}

static void
of_nine_two_may_be_left(void)
{
	uint32_t here = ALL_NINE, electors = ALL_NINE;

	for (unsigned lost = 0; lost < 7; lost++) {
		here &= here - 1;
		CHECK(has_majority(electors, here));
		electors = settle(ALL_NINE, electors, here);
	}
	CHECK(
	    IS_EQ(__builtin_popcount(here), 2) && has_majority(electors, here));
	CHECK_EQ(__builtin_popcount(electors), 3);
	CHECK_EQ(settle(ALL_NINE, electors, ALL_NINE), ALL_NINE);
}

/* Any order of losses and returns, as long as there is a majority each time. */
static void
an_odd_number_is_aimed_at(void)
{
	uint32_t electors = 0x1f, here = 0x1f, random = 12345;

	for (unsigned i = 0; i < 10000; i++) {
		uint32_t next;

		random = random * 1103515245 + 12345;
		next = here ^ 1u << (random >> 16) % 5;
		if (!has_majority(electors, next))
			continue;
		here = next;
		electors = settle(0x1f, electors, here);
		CHECK_EQ(__builtin_popcount(electors) % 2, 1);
		CHECK_LE(
		    __builtin_popcount(electors), __builtin_popcount(here) + 1);
	}
}

static void
three_stay_three(void)
{
	CHECK_EQ(settle(7, 7, 3), 7);
	CHECK_EQ(settle(7, 7, 7), 7);
}

static void
of_four_three_are_counted_when_one_is_lost(void)
{
	CHECK_EQ(settle(0xf, 0xf, 0x7), 0x7);
	CHECK_EQ(settle(0xf, 0x7, 0xf), 0xf);
}

static void
who_came_or_went_just_now_changes_nothing(void)
{
	struct electors_facts facts = {
		.listed = 0x1f, .electors = 0x1f, .here = 0x7, .stays = 0x7
	};

	CHECK_EQ(decide_electors(&facts), 0x1f);
	facts.electors = 0x7;
	facts.here = 0x1f;
	CHECK_EQ(decide_electors(&facts), 0x7);
}

static struct partition_verdict
verdict_of(unsigned listed, unsigned here)
{
	struct partition_verdict verdict = { .quorate = true,
		.quorum = listed / 2 + 1,
		.device_votes = 1,
		.expected = listed,
		.present = here,
		.nvoters = listed };

	for (unsigned i = 0; i < listed; i++)
		verdict.voters[i] = (struct voter){ i + 1, 1, i < here };
	return verdict;
}

static void
their_votes_alone_count(void)
{
	struct electors electors = { 3, false, { 1, 2, 3 } },
			gone = { 1, false, { 9 } };
	struct electors nobody = { 0, false, { 0 } };
	struct partition_verdict verdict = verdict_of(5, 3);

	CHECK(!electors_weigh(&nobody, &verdict) && IS_EQ(verdict.quorum, 3));
	CHECK(!electors_weigh(&gone, &verdict) && IS_EQ(verdict.quorum, 3));
	CHECK(electors_weigh(&electors, &verdict) && IS_EQ(verdict.quorum, 2));
	CHECK(IS_EQ(verdict.voters[2].votes, 1) &&
	      IS_EQ(verdict.voters[3].votes, 0));
	CHECK_EQ(verdict.device_votes, 0);
}

static void
with_a_quorum_device_corosync_s_votes_count_again(void)
{
	struct electors whole = { 4, true, { 1, 2, 3, 4 } };
	struct partition_verdict verdict = verdict_of(4, 2);

	CHECK(!electors_weigh(&whole, &verdict) &&
	      IS_EQ(verdict.device_votes, 1));
	CHECK_EQ(decide_electors_expected(&whole, &verdict), 0);
}

/* An administrator has taken n3 out of corosync.conf. */
static void
who_is_not_listed_counts_no_more(void)
{
	struct electors electors = { 3, false, { 1, 2, 3 } };
	struct partition_verdict verdict = verdict_of(2, 2);

	CHECK(electors_weigh(&electors, &verdict) && IS_EQ(verdict.quorum, 2));
}

static void
a_node_alone_is_named_before_others_are_listed(void)
{
	struct electors electors = { 3, false, { 1, 2, 3 } };
	struct electors nobody = { 0, false, { 0 } };
	struct partition_verdict verdict = verdict_of(1, 1);

	CHECK(decide_electors_must_name(&nobody, &verdict));
	CHECK(decide_electors_must_name(&electors, &verdict));
	electors.n = 1;
	CHECK(!decide_electors_must_name(&electors, &verdict));
	verdict.has_device = true;
	CHECK(!decide_electors_must_name(&nobody, &verdict));
	verdict = verdict_of(3, 3);
	CHECK(!decide_electors_must_name(&nobody, &verdict));
}

static void
corosync_expects_no_more_than_there_are(void)
{
	struct electors electors = { 3, false, { 1, 2, 3 } };
	struct electors nobody = { 0, false, { 0 } };
	struct partition_verdict verdict = verdict_of(5, 2);

	CHECK_EQ(decide_electors_expected(&electors, &verdict), 3);
	CHECK_EQ(decide_electors_expected(&nobody, &verdict), 0);
	verdict.expected = 3;
	CHECK_EQ(decide_electors_expected(&electors, &verdict), 0);
	verdict = verdict_of(5, 4);
	CHECK_EQ(decide_electors_expected(&electors, &verdict), 4);
}

CHECK_CASES(of_nine_two_may_be_left, an_odd_number_is_aimed_at,
    three_stay_three, of_four_three_are_counted_when_one_is_lost,
    who_came_or_went_just_now_changes_nothing, their_votes_alone_count,
    with_a_quorum_device_corosync_s_votes_count_again,
    who_is_not_listed_counts_no_more,
    a_node_alone_is_named_before_others_are_listed,
    corosync_expects_no_more_than_there_are)
