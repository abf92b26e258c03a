/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/decide_outside.h"

#include "tests/unit/check.h"

#define BIT(i) (UINT32_C(1) << (i))
#define ALL(n) (BIT(n) - 1)

static struct outside_facts
whole(unsigned nnodes)
{
	struct outside_facts facts = { .nnodes = nnodes, .alive = ALL(nnodes) };

	for (unsigned i = 0; i < nnodes; i++) {
		facts.votes[i] = 1;
		facts.hears[i] = ALL(nnodes) & ~BIT(i);
	}
	return facts;
}

/* Node `to` hears `from` no more. */
static void
cut(struct outside_facts *facts, unsigned from, unsigned to)
{
	facts->deaf[to] |= BIT(from);
	facts->hears[to] &= ~BIT(from);
}

static void
nobody_is_outside_where_all_hear_each_other(void)
{
	struct outside_facts facts = whole(3);

	CHECK_EQ(decide_outside(&facts), 0);
	facts.has_lost_token = true;
	CHECK_EQ(decide_outside(&facts), 0);
}

static void
the_primary_and_a_majority_stay(void)
{
	for (unsigned primary = 0; primary < 3; primary++)
		for (unsigned from = 0; from < 3; from++)
			for (unsigned to = 0; to < 3; to++) {
				struct outside_facts facts = whole(3);
				uint32_t outside;

				if (from == to)
					continue;
				facts.primaries = BIT(primary);
				facts.has_lost_token = true;
				cut(&facts, from, to);
				outside = decide_outside(&facts);
				CHECK(IS_EQ(outside, BIT(from)) ||
				      IS_EQ(outside, BIT(to)));
				CHECK_EQ(outside & BIT(primary), 0);
			}
}

/* Seen in chaos: the standby that was left had a full disk. */
static void
of_two_standbys_the_one_that_could_acknowledge_stays(void)
{
	struct outside_facts facts = whole(3);

	facts.primaries = BIT(0);
	facts.has_lost_token = true;
	cut(&facts, 1, 2);
	for (unsigned unfit = 1; unfit < 3; unfit++) {
		facts.unfit = BIT(unfit);
		CHECK_EQ(decide_outside(&facts), BIT(unfit));
	}
	/* The primary counts for more. */
	facts.unfit = BIT(0);
	CHECK_EQ(decide_outside(&facts) & BIT(0), 0);
}

static void
an_awaited_node_displaces_another_unless_there_is_a_primary(void)
{
	struct outside_facts facts = whole(3);

	cut(&facts, 0, 2);
	facts.outside = facts.unfit = BIT(0);
	CHECK_EQ(decide_outside(&facts), BIT(0));
	facts.awaited = BIT(0);
	CHECK_EQ(decide_outside(&facts), BIT(2));
	facts.primaries = BIT(2);
	facts.has_lost_token = true;
	CHECK_EQ(decide_outside(&facts), BIT(0));
}

static void
the_awaited_node_is_taken_from_the_heartbeats(void)
{
	static struct link_watch watch;
	const struct moment now = { 1000000 };
	struct outside_facts facts;

	heartbeats_begin(&watch.heartbeats, 3, 1, 1, now);
	for (unsigned i = 0; i < 3; i++)
		watch.heartbeats.nodes[i] = (struct heartbeat_node){ .at = now,
			.heartbeat = { .epoch = 1,
			    .has_corosync = true,
			    .awaited = i == 2,
			    .sizes.is_reported = true } };
	outside_facts_gather(&watch, now, &facts);
	CHECK_EQ(facts.awaited, BIT(0));
}

static void
a_ring_that_holds_is_left_alone(void)
{
	struct outside_facts facts = whole(9);

	cut(&facts, 1, 5);
	CHECK_EQ(decide_outside(&facts), 0);
}

static void
a_ring_that_is_about_to_break_is_not_waited_for(void)
{
	struct outside_facts facts = whole(9);

	cut(&facts, 3, 4);
	CHECK(IS_EQ(decide_outside(&facts), BIT(3)) ||
	      IS_EQ(decide_outside(&facts), BIT(4)));
	facts = whole(9);
	cut(&facts, 0, 8);
	CHECK_NE(decide_outside(&facts), 0);
	/* 3 is away: 2 and 4 are neighbours. */
	facts = whole(9);
	facts.alive &= ~BIT(3);
	cut(&facts, 4, 2);
	CHECK_NE(decide_outside(&facts), 0);
}

static void
who_is_outside_comes_back_when_it_and_all_others_hear_each_other(void)
{
	struct outside_facts facts = whole(3);

	facts.outside = BIT(2);
	facts.hears[2] = BIT(1); /* 0: not known yet */
	CHECK_EQ(decide_outside(&facts), BIT(2));
	facts.hears[2] |= BIT(0);
	CHECK_EQ(decide_outside(&facts), 0);
}

static void
who_is_away_stays_outside(void)
{
	struct outside_facts facts = whole(3);

	facts.outside = BIT(2);
	facts.alive = BIT(0) | BIT(1);
	CHECK_EQ(decide_outside(&facts), BIT(2));
}

static void
who_was_outside_is_taken_when_it_is_needed(void)
{
	struct outside_facts facts = whole(3);

	/* 0 and 2 do not hear each other; then 0 dies. */
	facts.outside = BIT(2);
	facts.alive = BIT(1) | BIT(2);
	facts.hears[2] = BIT(1);
	CHECK_EQ(decide_outside(&facts), 0);
}

static void
without_a_majority_nobody_is_put_out(void)
{
	struct outside_facts facts = whole(2);

	facts.has_lost_token = true;
	cut(&facts, 0, 1);
	CHECK_EQ(decide_outside(&facts), 0);
	facts = whole(4);
	facts.has_lost_token = true;
	/* Two and two. */
	cut(&facts, 0, 2);
	cut(&facts, 0, 3);
	cut(&facts, 1, 2);
	cut(&facts, 1, 3);
	CHECK_EQ(decide_outside(&facts), 0);
}

static void
votes_count_and_not_nodes(void)
{
	struct outside_facts facts = whole(3);

	facts.has_lost_token = true;
	facts.votes[2] = 3;
	cut(&facts, 0, 2);
	CHECK_EQ(decide_outside(&facts), BIT(0));
}

static bool
is_linked(const struct outside_facts *facts, unsigned a, unsigned b)
{
	return a == b || ((facts->deaf[a] >> b & 1) == 0 &&
			     (facts->deaf[b] >> a & 1) == 0);
}

static unsigned
count(uint32_t nodes)
{
	unsigned n = 0;

	for (; nodes != 0; nodes &= nodes - 1)
		n++;
	return n;
}

static bool
all_hear_each_other(const struct outside_facts *facts, uint32_t nodes)
{
	for (unsigned a = 0; a < facts->nnodes; a++)
		for (unsigned b = 0; b < a; b++)
			if ((nodes >> a & nodes >> b & 1) != 0 &&
			    !is_linked(facts, a, b))
				return false;
	return true;
}

/* Does any majority hear each other, and one with node 0, the primary? */
static bool
has_group(const struct outside_facts *facts, uint32_t with)
{
	for (uint32_t nodes = 1; nodes <= ALL(facts->nnodes); nodes++)
		if ((nodes & with) == with &&
		    2 * count(nodes) > facts->nnodes &&
		    all_hear_each_other(facts, nodes))
			return true;
	return false;
}

/* Five nodes; each of ten bits breaks one link. */
static struct outside_facts
broken_network(uint32_t broken)
{
	struct outside_facts facts = whole(5);
	unsigned link = 0;

	facts.has_lost_token = true;
	for (unsigned a = 0; a < 5; a++)
		for (unsigned b = 0; b < a; b++, link++)
			if ((broken >> link & 1) != 0)
				cut(&facts, a, b);
	return facts;
}

static void
in_every_broken_network_a_ring_is_left_if_there_can_be_one(void)
{
	for (uint32_t broken = 0; broken < BIT(10); broken++) {
		struct outside_facts facts = broken_network(broken);
		uint32_t inside;

		facts.primaries = BIT(0);
		inside = ALL(5) & ~decide_outside(&facts);
		if (!has_group(&facts, 0)) {
			CHECK_EQ(inside, ALL(5));
			continue;
		}
		CHECK_GT(2 * count(inside), 5);
		CHECK(all_hear_each_other(&facts, inside));
		CHECK_EQ(inside & 1, (uint32_t)has_group(&facts, BIT(0)));
		/* It stays so when it is looked at again, also in a calm
		 * ring. */
		facts.outside = ALL(5) & ~inside;
		CHECK_EQ(decide_outside(&facts), facts.outside);
		facts.has_lost_token = false;
		CHECK_EQ(decide_outside(&facts), facts.outside);
	}
}

/* The ring has become stable before node 0 is awaited.  It changes at most
 * once, and not again when that node is promoted or no longer awaited. */
static void
in_every_broken_network_an_awaited_node_is_let_in_if_it_can_be(void)
{
	for (uint32_t broken = 0; broken < BIT(10); broken++) {
		struct outside_facts facts = broken_network(broken);

		if (!has_group(&facts, 0))
			continue;
		facts.outside = decide_outside(&facts);
		facts.has_lost_token = false;
		facts.awaited = facts.unfit = BIT(0);
		facts.outside = decide_outside(&facts);
		CHECK_GT(2 * count(ALL(5) & ~facts.outside), 5);
		CHECK(all_hear_each_other(&facts, ALL(5) & ~facts.outside));
		CHECK_EQ(
		    ~facts.outside & 1, (uint32_t)has_group(&facts, BIT(0)));
		facts.has_lost_token = true;
		CHECK_EQ(decide_outside(&facts), facts.outside);
		facts.awaited = facts.unfit = 0;
		facts.primaries = BIT(0);
		CHECK_EQ(decide_outside(&facts), facts.outside);
	}
}

CHECK_CASES(nobody_is_outside_where_all_hear_each_other,
    the_primary_and_a_majority_stay,
    of_two_standbys_the_one_that_could_acknowledge_stays,
    an_awaited_node_displaces_another_unless_there_is_a_primary,
    the_awaited_node_is_taken_from_the_heartbeats,
    a_ring_that_holds_is_left_alone,
    a_ring_that_is_about_to_break_is_not_waited_for,
    who_is_outside_comes_back_when_it_and_all_others_hear_each_other,
    who_is_away_stays_outside, who_was_outside_is_taken_when_it_is_needed,
    without_a_majority_nobody_is_put_out, votes_count_and_not_nodes,
    in_every_broken_network_a_ring_is_left_if_there_can_be_one,
    in_every_broken_network_an_awaited_node_is_let_in_if_it_can_be)
