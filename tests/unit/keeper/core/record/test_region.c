/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/record/region.h"

#include <string.h>

#include "keeper/core/promotion/decide_promotion.h"
#include "keeper/core/region/region_state.h"
#include "keeper/features/region/region_link.h"
#include "keeper/services/group/region_notice.h"
#include "lib/id_list.h"
#include "lib/wire.h"
#include "protocol/messages.h"
#include "tests/unit/check.h"
#include "tests/unit/reporting_peer.h"

static const struct region offer = { REGION_FOLLOWS, 3, 7, 200004,
	{ UINT64_C(1) << 40 } };
static const struct member heir = { 7, { 99 } };

static bool
is_offer(const struct region *region)
{
	return IS_EQ(region->stance, offer.stance) &&
	       IS_EQ(region->turn, offer.turn) &&
	       IS_EQ(region->offer_term, offer.offer_term) &&
	       IS_EQ(region->offer_lsn.bytes, offer.offer_lsn.bytes);
}

static void
the_state_survives_the_format_of_earlier_releases(void)
{
	static struct record record, stored;
	static unsigned char buf[1024];
	struct wire_out out = wire_begin(buf, sizeof(buf), 1, "db");
	struct wire_packet packet;
	struct region found;

	CHECK_EQ(region_of(&record).stance, REGION_LEADS);
	region_follow(&record, &offer);
	fields_put(&out, message_record_fields, &record);
	CHECK_EQ(wire_open(buf, wire_end(&out), &packet), WIRE_GOOD);
	fields_get(&packet.in, message_record_fields, &stored);
	CHECK(wire_is_read(&packet.in));
	found = region_of(&stored);
	CHECK(is_offer(&found) && IS_EQ(found.leader, offer.leader));
}

static void
a_keeper_that_knows_no_regions_promotes_no_node(void)
{
	static struct record record;
	static struct promotion_facts facts = {
		.record = &record, .node = 7, .ncandidates = 1, .ndatabases = 1
	};

	facts.candidates[0] = (struct candidate){ .data = heir,
		.refusing = true,
		.position = { 200004, { UINT64_C(1) << 41 } } };
	region_follow(&record, &offer);
	CHECK_EQ(decide_promotion(&facts).veto, PROMOTION_OWNER_ONLY);
	region_lead(&record, 6, &heir);
	CHECK_EQ(record.term, UINT64_C(6) * REGION_TERMS);
	CHECK_EQ(decide_promotion(&facts).veto, PROMOTION_SAFE);
	/* Only the heir is known to have the other region's commits. */
	facts.node = facts.candidates[0].data.node = 8;
	CHECK_EQ(decide_promotion(&facts).veto, PROMOTION_TOO_FEW);
}

static void
a_notice_is_read_as_it_was_written(void)
{
	struct region_notice notice = { "north", offer, .is_paused = true,
		.is_unconfirmed = true, .nnodes = 3, .head = "n'1",
		.position = { 5, { 6 } }, .nnames = 2,
		.names = { 1, UINT32_MAX } },
			     read;
	char text[WHY_MAX];

	region_notice_put(&notice, text);
	CHECK(region_notice_get(text, &read));
	CHECK(is_offer(&read.region) && IS_EQ(read.names[1], UINT32_MAX));
	CHECK(read.is_paused && !read.is_leaving && !read.is_taking_over);
	CHECK(read.is_unconfirmed);
	CHECK(
	    IS_EQ(read.position.term, 5) && IS_EQ(read.position.lsn.bytes, 6));
	CHECK(IS_STR(read.head, "unnamed") && IS_EQ(read.head_host[0], '\0'));
	CHECK(region_notice_get(
	    "1 a 0 0 0 0 0 0 2 1 . . 0 0 0 0 later words", &read));
	CHECK(!region_notice_get("1 a 0 0 0 0 0 0 2 1 . . 0 0 0 1", &read));
	CHECK(!region_notice_get("1 a 4 0 0 0 0 0 2 1 . . 0 0 0 0", &read));
	CHECK(!region_notice_get("1 a 0 -1 0 0 0 0 2 1 . . 0 0 0 0", &read));
	CHECK(!region_notice_get("2 a 0 0 0 0 0 0 2 1 . . 0 0 0 0", &read));
	CHECK_EQ(region_notice_hash("DN_1"), region_notice_hash("dn_1"));
}

static void
the_lag_never_claims_a_commit_that_has_not_arrived(void)
{
	static struct region_lag lag;
	struct moment now = { 1000000 };

	CHECK(IS_EQ(region_lag_ms(&lag, now), -1) &&
	      IS_EQ(region_lag_bytes(&lag), -1));
	for (unsigned second = 1; second <= 1000; second++)
		region_lag_on_primary(&lag,
		    &(struct position){ 1, { second * UINT64_C(10) } },
		    (struct moment){ second * INT64_C(1000) });
	region_lag_on_leader(&lag, &(struct position){ 1, { 9950 } });
	CHECK(IS_GE(region_lag_ms(&lag, now), 5000) &&
	      IS_LE(region_lag_ms(&lag, now), 8000));
	CHECK_EQ(region_lag_bytes(&lag), 50);
	region_lag_on_leader(&lag, &(struct position){ 1, { 9000 } });
	CHECK_EQ(region_lag_ms(&lag, now), -1);
	region_lag_on_leader(&lag, &(struct position){ 1, { 10000 } });
	CHECK(IS_EQ(region_lag_ms(&lag, now), 0) &&
	      IS_EQ(region_lag_bytes(&lag), 0));
}

static void
the_leader_has_the_most_wal_unless_it_is_the_last_choice(void)
{
	const struct region_node nodes[] = {
		{ 1, .is_last = true, .position = { 2, { 90 } } },
		{ 2, .position = { 1, { 80 } } },
		{ 3, .position = { 2, { 70 } } },
		{ 4, .must_be_built = true, .position = { 2, { 99 } } },
		{ 5, .position = { 2, { 70 } } },
	};

	CHECK_EQ(decide_region_leader(nodes, 5, 0), 3);
	CHECK_EQ(decide_region_leader(nodes, 5, 4), 3);
	CHECK_EQ(decide_region_leader(nodes, 5, 2), 3);
	CHECK_EQ(decide_region_leader(nodes, 5, 5), 5);
	CHECK_EQ(decide_region_leader(nodes, 1, 0), 1);
	CHECK_EQ(decide_region_leader(nodes, 0, 1), 0);
}

static void
a_cascade_that_is_only_ahead_becomes_the_leader(void)
{
	const struct region_node nodes[] = {
		{ 1, .position = { 2, { 70 } } },
		{ 2, .must_be_built = true, .may_be_ahead = true,
		    .position = { 2, { 80 } } },
		{ 3, .is_last = true, .position = { 2, { 90 } } },
	};

	CHECK_EQ(decide_region_leader(nodes, 2, 1), 2);
	CHECK_EQ(decide_region_leader(nodes + 1, 2, 2), 3);
}

struct node_data {
	uint32_t node;
	bool answers, must_be_built;
};

static struct region_reserve
reserve_of(const struct node_data nodes[], unsigned n, uint32_t leader)
{
	static struct peers peers;
	const struct moment at = { 1 };

	peers.npeers = 0;
	for (uint32_t node = 1; node <= 5; node++) {
		const struct node_data *data = FIND_NODE(nodes, n, node);
		struct report *report;

		if (data == NULL)
			continue;
		report = reporting_peer(&peers, node, at);
		report->running = report->answered = data->answers;
		report->wants_build = data->must_be_built;
	}
	return decide_region_reserve(&peers, leader, at);
}

static void
an_empty_node_is_copied_before_the_last_data_is_overwritten(void)
{
	const struct node_data nodes[] = { { 1, true, true },
		{ 5, false, false }, { 3, false, true }, { 2, false, true },
		{ 4, true, false } };

	CHECK(reserve_of(nodes, 1, 1).is_last);
	CHECK(reserve_of(nodes, 2, 1).is_last);
	CHECK_EQ(reserve_of(nodes, 2, 1).substitute, 0);
	CHECK_EQ(reserve_of(nodes, 4, 1).substitute, 3);
	CHECK(!reserve_of(nodes, 5, 1).is_last);
	CHECK_EQ(reserve_of(nodes, 5, 1).substitute, 0);
	CHECK_EQ(reserve_of(nodes + 1, 3, 3).substitute, 0);
	CHECK_EQ(reserve_of(nodes + 1, 4, 4).substitute, 0);
}

static void
every_takeover_and_no_switch_makes_a_node_keep_its_data(void)
{
	for (unsigned i = 0; i < 8; i++) {
		uint64_t turn = i / 2, term = turn * REGION_TERMS + 5;
		struct position end = { term, { 9 } };
		/* Only in turn 0 can either side lead. */
		struct region_facts facts = { .side =
						  turn == 0 ? i % 2 : turn % 2,
			.own = { REGION_LEADS, turn },
			.is_reporting = true,
			.other = { REGION_FOLLOWS, turn },
			.head = end };
		struct region offered = decide_region_offer(&facts, &end);

		CHECK(IS_GT(offered.turn, turn) &&
		      decide_region_has_inherited(
			  term, offered.turn, offered.turn));
		CHECK(!decide_region_has_inherited(term,
		    decide_region_forced_turn(&facts, term), offered.turn));
		facts.other_is_paused = true;
		CHECK_EQ(
		    decide_region_offer(&facts, &end).stance, REGION_LEADS);
	}
}

static void
wal_of_a_neighbouring_turn_is_kept_unless_the_switch_was_seen(void)
{
	CHECK(decide_region_has_inherited(300001, 3, 0));
	CHECK(decide_region_has_inherited(300001, 4, 4));
	CHECK(!decide_region_has_inherited(300001, 4, 0));
	CHECK(!decide_region_has_inherited(300001, 5, 5));
	CHECK(!decide_region_has_inherited(400001, 3, 3));
}

/* North took over first, in turn 4, and boots while south serves in turn 3. */
static void
after_two_takeovers_the_region_that_serves_goes_on(void)
{
	struct region_facts north = { .own = { REGION_LEADS, 4 },
		.is_reporting = true,
		.is_since_return = true,
		.other = { REGION_LEADS, 3 },
		.has_head = true };
	struct region_facts south = { .side = 1,
		.own = north.other,
		.is_confirmed = true,
		.has_primary = true,
		.is_reporting = true,
		.other = north.own,
		.other_is_unconfirmed = true };

	CHECK(!decide_region_confirms(&north) && !decide_region_renews(&north));
	CHECK_HAS(decide_region_takeover(&north), "follow here");
	CHECK_EQ(decide_region_next(&south).stance, REGION_LEADS);
	CHECK(decide_region_follow(&south) != NULL);
	CHECK(decide_region_renews(&south));
	north.other.turn = decide_region_forced_turn(&south, 300001);
	CHECK_EQ(decide_region_next(&north).stance, REGION_HELD);
	CHECK(decide_region_follow(&north) == NULL);
	/* A failover continues, but a long outage needs an administrator. */
	south.has_primary = false;
	CHECK_EQ(decide_region_next(&south).stance, REGION_LEADS);
	CHECK(!decide_region_doubts(&south) && !decide_region_renews(&south));
	south.is_stalled = true;
	CHECK(decide_region_doubts(&south));
	/* If both serve, the higher turn stays. */
	south.has_primary = south.has_head = true;
	CHECK_EQ(decide_region_next(&south).stance, REGION_HELD);
	CHECK(!decide_region_renews(&south));
}

static void
a_switch_needs_a_standby_in_the_other_region(void)
{
	struct region_facts facts = { .has_primary = true,
		.is_reporting = true,
		.other = { REGION_FOLLOWS },
		.has_head = true };

	CHECK(decide_region_switch(&facts) == NULL);
	facts.other_lacks_standby = true;
	CHECK(decide_region_switch(&facts) != NULL);
}

static void
a_notice_from_before_the_return_confirms_nothing(void)
{
	struct region_facts facts = { .is_reporting = true,
		.other = { REGION_FOLLOWS } };

	CHECK(!decide_region_confirms(&facts));
	facts.is_since_return = true;
	CHECK(decide_region_confirms(&facts));
}

static void
a_turn_far_ahead_changes_nothing(void)
{
	const uint64_t turns[] = { 8 + 101, 5000, REGION_TURN_MAX };
	struct region_facts facts = { .own = { REGION_LEADS, 8 },
		.is_reporting = true,
		.is_since_return = true,
		.other = offer };

	for (unsigned i = 0; i < 3; i++) {
		facts.other.turn = turns[i];
		facts.own.stance = REGION_LEADS;
		facts.other.stance = REGION_LEADS;
		CHECK_EQ(decide_region_next(&facts).stance, REGION_LEADS);
		CHECK(!decide_region_confirms(&facts));
		facts.own.stance = REGION_FOLLOWS;
		CHECK_EQ(decide_region_next(&facts).turn, 8);
		facts.other.stance = REGION_FOLLOWS;
		CHECK_EQ(decide_region_gate(&facts), REGION_GATE_CLOSED);
		CHECK(decide_region_takeover(&facts) == NULL);
		CHECK_EQ(decide_region_forced_turn(&facts, 0), 12);
	}
	facts.own.stance = REGION_LEADS;
	facts.other.turn = 8 + 100;
	CHECK_EQ(decide_region_next(&facts).stance, REGION_HELD);
}

/* A new cluster replaces a region that was lost after many turns. */
static void
a_command_follows_a_turn_far_ahead_unless_few_would_remain(void)
{
	struct region_facts facts = { .is_reporting = true,
		.other = { REGION_LEADS, 5000 },
		.has_head = true };

	CHECK(decide_region_follow(&facts) == NULL);
	facts.other.turn = REGION_TURN_MAX;
	CHECK(decide_region_follow(&facts) != NULL);
	facts.own.turn = REGION_TURN_MAX - 4;
	CHECK(decide_region_follow(&facts) == NULL);
}

static void
own_commits_of_the_other_regions_turn_are_from_a_separation(void)
{
	struct region own = { .stance = REGION_LEADS, .turn = 1 };

	CHECK(decide_region_has_led(&own, REGION_TERMS + 2));
	CHECK(!decide_region_has_led(&own, 2));
	own.stance = REGION_FOLLOWS;
	CHECK(decide_region_has_led(&own, 2));
	own.turn = 2;
	CHECK(!decide_region_has_led(&own, 2));
}

CHECK_CASES(a_cascade_that_is_only_ahead_becomes_the_leader,
    own_commits_of_the_other_regions_turn_are_from_a_separation,
    the_state_survives_the_format_of_earlier_releases,
    a_keeper_that_knows_no_regions_promotes_no_node,
    a_notice_is_read_as_it_was_written,
    the_lag_never_claims_a_commit_that_has_not_arrived,
    the_leader_has_the_most_wal_unless_it_is_the_last_choice,
    an_empty_node_is_copied_before_the_last_data_is_overwritten,
    every_takeover_and_no_switch_makes_a_node_keep_its_data,
    wal_of_a_neighbouring_turn_is_kept_unless_the_switch_was_seen,
    after_two_takeovers_the_region_that_serves_goes_on,
    a_switch_needs_a_standby_in_the_other_region,
    a_notice_from_before_the_return_confirms_nothing,
    a_turn_far_ahead_changes_nothing,
    a_command_follows_a_turn_far_ahead_unless_few_would_remain)
