/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/roster.h"

#include "tests/unit/check.h"

#define NOW_S 1000

/* By node id. */
static struct introduction nodes[5];

static void
install(uint32_t node, uint32_t installation)
{
	nodes[node] = (struct introduction){
		.roster = { .node = node, .installation = installation }
	};
}

/* The members have an active view. Each digit is a node's id. */
static void
meet(const char *members, const char *listed)
{
	struct roster_view view = { .now_s = NOW_S };
	struct roster sent[4];

	for (; *listed != '\0'; listed++)
		view.listed[view.nlisted++] = (uint32_t)(*listed - '0');
	for (; *members != '\0'; members++, view.nmembers++) {
		sent[view.nmembers] = nodes[*members - '0'].roster;
		view.members[view.nmembers] = &sent[view.nmembers];
	}
	for (unsigned i = 0; i < view.nmembers; i++) {
		struct roster *roster = &nodes[view.members[i]->node].roster;

		for (unsigned j = 0; j < view.nlisted; j++)
			(void)roster_list(roster, view.listed[j], false);
		(void)roster_update(roster, &view);
		CHECK(!roster_update(roster, &view));
	}
}

static void
begin(void)
{
	for (uint32_t node = 1; node <= 3; node++)
		install(node, 10 * node);
	meet("123", "123");
}

static bool
prevails(unsigned winner, unsigned loser)
{
	return IS_EQ(decide_roster_meeting(&nodes[winner], &nodes[loser]),
		   ROSTER_OTHER_VOID) &&
	       IS_EQ(decide_roster_meeting(&nodes[loser], &nodes[winner]),
		   ROSTER_OWN_VOID);
}

static void
a_cluster_gets_its_identity_with_the_last_upgrade(void)
{
	install(1, 10);
	install(2, 20);
	install(3, 0);
	meet("123", "123");
	meet("12", "123");
	CHECK_EQ(nodes[1].roster.cluster, 0);
	install(3, 30);
	nodes[3].roster.is_inherited = true;
	CHECK_EQ(decide_roster_meeting(&nodes[3], &nodes[1]), ROSTER_AGREE);
	meet("123", "123");
	CHECK(IS_NE(nodes[1].roster.cluster, 0) &&
	      IS_EQ(nodes[3].roster.cluster, nodes[1].roster.cluster));
	CHECK_EQ(nodes[1].roster.nretired, 0);
}

static void
a_removal_reaches_nodes_that_join_later(void)
{
	begin();
	meet("1", "1");
	install(2, 21);
	meet("12", "12");
	CHECK_EQ(roster_find_retired(&nodes[2].roster, 3, 30)->when_s, NOW_S);
	CHECK(prevails(1, 3) && prevails(2, 3));
}

static void
a_node_that_was_off_learns_of_a_reinstallation(void)
{
	begin();
	nodes[4] = nodes[2];
	install(2, 21);
	CHECK_EQ(decide_roster_meeting(&nodes[1], &nodes[2]), ROSTER_AGREE);
	meet("12", "123");
	CHECK_EQ(decide_roster_meeting(&nodes[3], &nodes[2]), ROSTER_AGREE);
	meet("13", "123");
	CHECK_EQ(roster_seat_of(&nodes[3].roster, 2).installation, 21);
	CHECK(prevails(3, 4));
}

static void
the_side_with_a_primary_keeps_its_records(void)
{
	begin();
	meet("1", "1");
	nodes[2].is_served = true;
	CHECK(prevails(2, 1));
}

static void
an_added_server_gives_up_what_it_brings(void)
{
	begin();
	install(4, 40);
	nodes[4].roster.cluster = 99;
	CHECK_EQ(decide_roster_meeting(&nodes[1], &nodes[4]), ROSTER_UNDECIDED);
	CHECK(roster_list(&nodes[1].roster, 4, true) && prevails(1, 4));
	install(4, 40);
	CHECK_EQ(decide_roster_meeting(&nodes[1], &nodes[4]), ROSTER_AGREE);
	nodes[4].roster.is_inherited = true;
	CHECK(prevails(1, 4));
}

static void
many_reinstallations_displace_no_removal(void)
{
	begin();
	meet("12", "12");
	for (uint32_t i = 0; i < 2 * ROSTER_RETIRED_MAX; i++) {
		install(2, 100 + i);
		meet("12", "12");
	}
	meet("1", "1");
	CHECK(prevails(1, 2) && prevails(1, 3));
}

CHECK_CASES(a_cluster_gets_its_identity_with_the_last_upgrade,
    a_removal_reaches_nodes_that_join_later,
    a_node_that_was_off_learns_of_a_reinstallation,
    the_side_with_a_primary_keeps_its_records,
    an_added_server_gives_up_what_it_brings,
    many_reinstallations_displace_no_removal)
