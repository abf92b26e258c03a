/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/decide_device.h"

#include <string.h>

#include "tests/unit/check.h"

static struct facts facts;
static struct peer_liveness_peer *const other = &facts.liveness.peers[0];
static const struct moment signalled = { 1000000 };

/* This is node 20, whose corosync has ended. Node 10 has both in its view. */
static void
begin(void)
{
	memset(&facts, 0, sizeof(facts));
	facts.config.nnodes = 2;
	facts.config.self = 20;
	other->has_message = true;
	other->message.has_corosync = other->message.has_keeper = true;
	other->message.members.n = 2;
	other->message.members.ids[0] = 10;
	other->message.members.ids[1] = 20;
}

/* The other node's last message has just arrived. */
static bool
exits_after(int64_t ms)
{
	other->message_at = moment_after(signalled, ms);
	return decide_exit(&facts, signalled, other->message_at);
}

static void
it_stays_until_its_yield_is_accepted(void)
{
	begin();
	CHECK(!exits_after(3000));
	other->message.has_keeper = false;
	other->message.members.n = 0;
	CHECK(!exits_after(3000));
	other->message.yielded.n = 1;
	other->message.yielded.ids[0] = 30;
	CHECK(!exits_after(3000));
	other->message.yielded.ids[0] = 20;
	CHECK(exits_after(0));
}

static void
the_wait_is_bounded(void)
{
	begin();
	CHECK(!exits_after(EXIT_LATEST_MS - 1));
	CHECK(exits_after(EXIT_LATEST_MS));
	facts.has_corosync = true;
	CHECK(!exits_after(EXIT_NOTICE_MS - 1));
	CHECK(exits_after(EXIT_NOTICE_MS));
}

static void
it_does_not_wait_for_a_node_that_needs_no_yield(void)
{
	begin();
	other->message.has_corosync = false;
	CHECK(exits_after(0));
	begin();
	other->message.members.n = 1;
	CHECK(exits_after(0));
	begin();
	other->message_at = moment_after(signalled, -PEER_LIVENESS_MESSAGE_MS);
	CHECK(decide_exit(&facts, signalled, signalled));
}

static const struct register_facts at_rest = { .linked = 7,
	.members = 7,
	.settled_ms = REGISTER_SETTLED_MS,
	.waited_ms = REGISTER_SETTLED_MS };

static void
who_is_in_one_ring_with_all_registers(void)
{
	struct register_facts device = at_rest;

	CHECK(decide_register(&device));
	device.linked = 1;
	CHECK(decide_register(&device));
}

static void
nobody_registers_while_a_ring_is_being_formed(void)
{
	struct register_facts device = at_rest;

	device.settled_ms--;
	CHECK(!decide_register(&device));
	device = at_rest;
	device.members = 1;
	CHECK(!decide_register(&device));
}

static void
who_was_registered_is_at_once_again(void)
{
	struct register_facts device = { .is_registered = true };

	CHECK(decide_register(&device));
}

static void
who_never_joins_is_not_waited_for(void)
{
	struct register_facts device = at_rest;

	device.members = 1;
	device.waited_ms = REGISTER_WAIT_MS - 1;
	CHECK(!decide_register(&device));
	device.waited_ms = REGISTER_WAIT_MS;
	CHECK(decide_register(&device));
}

static void
only_the_node_itself_counts(void)
{
	struct peer_message message = {
		.sender = 10, .epoch = 5, .way = PEER_MESSAGE_DIRECT
	};
	struct ip *own = facts.config.nodes[0].addresses, elsewhere;

	begin();
	facts.config.nodes[0] =
	    (struct config_node){ .id = 10, .naddresses = 1 };
	CHECK(ip_parse("10.0.0.1", own) && ip_parse("10.0.0.9", &elsewhere));
	facts.qdevice.nechoes = 1;
	facts.qdevice.echoes[0] =
	    (struct qdevice_echo){ .node = 10, .installation = 7 };
	CHECK(decide_peer_counts(&facts, &message, own));
	message.installation = 7;
	CHECK(decide_peer_counts(&facts, &message, own));
	CHECK(!decide_peer_counts(&facts, &message, &elsewhere));
	message.way = PEER_MESSAGE_RELAYED;
	CHECK(!decide_peer_counts(&facts, &message, &elsewhere));
	other->message.epoch = 5;
	CHECK(decide_peer_counts(&facts, &message, &elsewhere));
	message.installation = 6;
	CHECK(!decide_peer_counts(&facts, &message, own));
	other->member_epoch = 5;
	CHECK(decide_peer_counts(&facts, &message, own));
}

CHECK_CASES(only_the_node_itself_counts, it_stays_until_its_yield_is_accepted,
    the_wait_is_bounded, it_does_not_wait_for_a_node_that_needs_no_yield,
    who_is_in_one_ring_with_all_registers,
    nobody_registers_while_a_ring_is_being_formed,
    who_was_registered_is_at_once_again, who_never_joins_is_not_waited_for)
