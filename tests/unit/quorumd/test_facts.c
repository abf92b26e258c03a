/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/facts.h"

#include <string.h>

#include "tests/unit/check.h"

static struct facts facts;
static struct vote_facts filled;

static struct moment
at(int64_t ms)
{
	return (struct moment){ 1000000 + ms };
}

/* Nodes 10 and 20; this is 20, alone, and its keeper knows of both. */
static void
begin(void)
{
	memset(&facts, 0, sizeof(facts));
	facts.config.nnodes = 2;
	facts.config.self = 20;
	facts.config.nodes[0].id = 10;
	facts.config.nodes[1].id = 20;
	facts.setting.needed = 1;
	facts.setting.decision_ms = 500;
	facts.has_corosync = true;
	facts.ring = (struct ring){ 20, 44 };
	facts.members = 2;
	facts.has_keeper_state = true;
	facts.asked = at(0);
	facts.answered = at(20);
	facts.qdevice = (struct qdevice){ .ring = { 20, 44 },
		.view = 7,
		.nmembers = 2,
		.members = { 10, 20 },
		.is_complete = true,
		.lease_ms = 6000,
		.nechoes = 1,
		.echoes = { { 10, 0, 1000, 500 } } };
}

static void
fill(int64_t ms)
{
	facts_fill(&facts, at(ms), &filled);
}

static void
nodes_become_places(void)
{
	begin();
	fill(100);
	CHECK(IS_EQ(filled.nnodes, 2) && IS_EQ(filled.self, 1) &&
	      IS_EQ(filled.ring, 2));
	CHECK(IS_EQ(filled.keeper.members, 3) && filled.keeper.is_known);
	CHECK(filled.error == NULL);
}

static void
echoes_are_taken_on_the_safe_side(void)
{
	begin();
	fill(100);
	CHECK_EQ(filled.keeper.heard.ms, at(-1000).ms);
	CHECK_EQ(filled.keeper.sent.ms, at(20 - 500).ms);
	/* Of whom nothing is said, anything may be so. */
	facts.qdevice.nechoes = 0;
	fill(100);
	CHECK_EQ(filled.keeper.heard.ms, at(100 - 6000).ms);
	CHECK_EQ(filled.keeper.sent.ms, at(100).ms);
}

static void
they_are_fenced_when_each_missing_one_was(void)
{
	begin();
	fill(100);
	CHECK(!filled.keeper.are_fenced);
	facts.qdevice.fenced = 1;
	fill(100);
	CHECK(filled.keeper.are_fenced);
	facts.members = 3;
	fill(100);
	CHECK(!filled.keeper.are_fenced);
}

static void
what_an_administrator_said_counts_for_this_life(void)
{
	begin();
	facts.epoch = 5;
	facts.qdevice.occasion =
	    (struct qdevice_occasion){ 5, { 20, 44 }, 7, 3 };
	facts.qdevice.noff = 1;
	facts.qdevice.off[0] = 10;
	fill(100);
	CHECK(IS_EQ(filled.off.nodes, 1) && IS_EQ(filled.off.view, 7));
	CHECK_EQ(filled.off.turn, 3);
	CHECK(ring_equal(filled.off.ring, filled.ring_id));
	facts.epoch = 6;
	fill(100);
	CHECK_EQ(filled.off.nodes, 0);
}

static void
a_word_of_another_ring_is_none(void)
{
	begin();
	facts.qdevice.ring.seq = 40;
	fill(100);
	CHECK(!filled.keeper.is_known);
	begin();
	fill(5000);
	CHECK(!filled.keeper.is_known);
	begin();
	facts.has_keeper_state = false;
	fill(100);
	CHECK(!filled.keeper.is_known);
}

static void
a_member_is_there_when_it_spoke_of_this_ring(void)
{
	struct peer_liveness_peer *peer = &facts.liveness.peers[0];

	begin();
	facts.members = 3;
	peer->has_message = true;
	peer->message_at = at(0);
	peer->message.ring = facts.ring;
	peer->message.has_gateway = true;
	peer->message.members.n = 1;
	peer->message.members.ids[0] = 20;
	fill(100);
	CHECK(filled.reports[0].is_there && filled.reports[0].has_gateway);
	CHECK_EQ(filled.reports[0].members, 2);
	fill(PEER_LIVENESS_MESSAGE_MS);
	CHECK(!filled.reports[0].is_there);
	peer->message.ring.seq = 40;
	fill(100);
	CHECK(!filled.reports[0].is_there);
}

/* The missing node seems to answer ARP and pings, as any host of its network
 * can have it. */
static bool
hears_a_forged_answer(const char *life)
{
	begin();
	facts.config.nrows = 2;
	facts.config.rows[0] = (struct config_row){ "address", "10.0.0.1" };
	strcpy(facts.config.rows[1].name, "life");
	strcpy(facts.config.rows[1].value, life);
	setting_read(&facts.config, &facts.setting);
	facts.liveness.peers[0].messages_came = true;
	peer_liveness_on_sign(&facts.liveness, 0, PEER_LIVENESS_ARP, at(0));
	peer_liveness_on_sign(&facts.liveness, 0, PEER_LIVENESS_ECHO, at(0));
	fill(100);
	return IS_NE(filled.hears, 0);
}

static void
a_forged_answer_is_no_life_where_only_signed_ones_count(void)
{
	CHECK(hears_a_forged_answer("any"));
	CHECK(!hears_a_forged_answer("signed"));
	peer_liveness_on_sign(&facts.liveness, 0, PEER_LIVENESS_DIRECT, at(0));
	fill(100);
	CHECK_EQ(filled.hears, 1);
}

static void
a_yield_counts_only_for_this_view(void)
{
	begin();
	facts.liveness.peers[0].yields = 6;
	fill(100);
	CHECK_EQ(filled.yielded, 0);
	facts.liveness.peers[0].yields = 7;
	fill(100);
	CHECK_EQ(filled.yielded, 1);
	facts.liveness.peers[0].yields = 8;
	fill(100);
	CHECK_EQ(filled.yielded, 0);
}

static void
a_power_switch_gets_more_time_only_by_the_other_nodes_promise(void)
{
	int64_t heard_ms;

	begin();
	facts.qdevice.has_switch = 1;
	fill(100);
	heard_ms = filled.keeper.heard.ms;
	CHECK(IS_EQ(heard_ms, at(-1000).ms) && IS_EQ(filled.switch_ms, 15000));
	facts.liveness.peers[0].message.uses_switch = true;
	fill(100);
	CHECK_EQ(filled.keeper.heard.ms, heard_ms + 15000);
	facts.setting.is_single = true;
	fill(100);
	CHECK_EQ(filled.keeper.heard.ms, heard_ms);
	CHECK_EQ(filled.switch_ms, 15000);
	facts.liveness.peers[0].message.uses_switch = false;
	fill(100);
	CHECK_EQ(filled.switch_ms, 0);
}

static void
enough_gateways_must_answer(void)
{
	begin();
	fill(100);
	CHECK(!filled.has_gateway);
	facts.ngateways = 1;
	fill(100);
	CHECK(filled.has_gateway);
	facts.setting.needed = 0;
	fill(100);
	CHECK(!filled.has_gateway);
}

static void
the_relays_state_has_a_word(void)
{
	begin();
	facts.members = 3;
	facts.setting.relays = true;
	CHECK_EQ(facts_relay(&facts, at(0)), QDEVICE_RELAY_NONE);
	peer_liveness_on_sign(&facts.liveness, 0, PEER_LIVENESS_RELAYED, at(0));
	CHECK_EQ(facts_relay(&facts, at(0)), QDEVICE_RELAY_ONE_WAY);
	facts.members = 2;
	CHECK_EQ(facts_relay(&facts, at(0)), QDEVICE_RELAY_NOT_TRIED);
	facts.setting.relays = false;
	CHECK_EQ(facts_relay(&facts, at(0)), QDEVICE_RELAY_OFF);
}

CHECK_CASES(a_power_switch_gets_more_time_only_by_the_other_nodes_promise,
    a_forged_answer_is_no_life_where_only_signed_ones_count,
    nodes_become_places, echoes_are_taken_on_the_safe_side,
    they_are_fenced_when_each_missing_one_was, a_word_of_another_ring_is_none,
    what_an_administrator_said_counts_for_this_life,
    a_member_is_there_when_it_spoke_of_this_ring,
    a_yield_counts_only_for_this_view, enough_gateways_must_answer,
    the_relays_state_has_a_word)
