/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/declaration.h"

#include "protocol/messages.h"
#include "tests/unit/check.h"

static struct facts facts;
static struct peer_liveness_peer *const peer = &facts.liveness.peers[1];

static struct moment
at(int64_t ms)
{
	return (struct moment){ 1000000 + ms };
}

static void
hear(enum peer_liveness_sign sign, int64_t ms)
{
	peer_liveness_on_sign(&facts.liveness, 1, sign, at(ms));
}

/* Node 2 has fallen silent at the time 0, behind a gateway that both declare.
 */
static void
begin(void)
{
	facts = (struct facts){
		.config = { .self = 1,
		    .nnodes = 2,
		    .nodes = { { .id = 1 }, { .id = 2 } } },
		.setting = { .ngateways = 1, .is_single = true },
		.members = 1,
		.qdevice = { .nmembers = 2, .members = { 1, 2 } },
		.answers_since = at(-60000),
	};
	peer->has_message = true;
	peer->message = (struct peer_message){ .declares = true,
		.knows_declaration = true,
		.relies = true,
		.relayed = { 1, { 1 } } };
	hear(PEER_LIVENESS_DIRECT, 0);
	hear(PEER_LIVENESS_RELAYED, 0);
}

static bool
is(enum qdevice_declaration state, enum vote_gateway gateway)
{
	return IS_EQ(declaration_state(&facts), state) &&
	       IS_EQ(declaration_gateway(&facts), gateway);
}

static void
all_nodes_must_declare_one_gateway(void)
{
	begin();
	CHECK(is(QDEVICE_DECLARED, VOTE_GATEWAY_SINGLE));
	peer->message.knows_declaration = false;
	CHECK(is(QDEVICE_DECLARED_HERE, VOTE_GATEWAY_ANY));
	facts.setting.ngateways = 3;
	CHECK(is(QDEVICE_DECLARED_SEVERAL, VOTE_GATEWAY_ANY));
	facts.setting.is_single = false;
	CHECK(is(QDEVICE_DECLARED_ELSEWHERE, VOTE_GATEWAY_ANY));
	peer->message.declares = false;
	CHECK(is(QDEVICE_UNDECLARED, VOTE_GATEWAY_ANY));
}

static void
the_relay_must_have_worked_both_ways_until_the_end(void)
{
	begin();
	peer->message.relayed.n = 0;
	CHECK(is(QDEVICE_DECLARED_NO_RELAY, VOTE_GATEWAY_ANY));
	begin();
	hear(PEER_LIVENESS_ECHO, 300);
	CHECK(is(QDEVICE_DECLARED, VOTE_GATEWAY_SINGLE));
	hear(PEER_LIVENESS_ECHO, 400);
	CHECK(is(QDEVICE_DECLARED_NO_RELAY, VOTE_GATEWAY_ANY));
}

static void
a_pause_or_another_address_makes_the_gateway_suspect(void)
{
	begin();
	facts.answers_since = MOMENT_UNSET;
	CHECK(is(QDEVICE_DECLARED_PAUSED, VOTE_GATEWAY_SUSPECT));
	facts.answers_since = at(1000);
	CHECK(is(QDEVICE_DECLARED_PAUSED, VOTE_GATEWAY_SUSPECT));
	begin();
	facts.mac_changed = at(-5000);
	CHECK(is(QDEVICE_DECLARED, VOTE_GATEWAY_SINGLE));
	facts.mac_changed = at(0);
	CHECK(is(QDEVICE_DECLARED_PAUSED, VOTE_GATEWAY_SUSPECT));
}

static void
a_pause_binds_a_node_while_the_other_may_rely_on_the_gateway(void)
{
	begin();
	facts.answers_since = at(1000);
	facts.setting.is_single = false;
	CHECK(is(QDEVICE_DECLARED_ELSEWHERE, VOTE_GATEWAY_SUSPECT));
	hear(PEER_LIVENESS_DIRECT, 2000);
	CHECK(is(QDEVICE_DECLARED_ELSEWHERE, VOTE_GATEWAY_SUSPECT));
	peer->message.relies = false;
	CHECK(is(QDEVICE_DECLARED_ELSEWHERE, VOTE_GATEWAY_ANY));
	facts.answers_since = at(3000);
	peer->message.declares = false;
	CHECK(is(QDEVICE_UNDECLARED, VOTE_GATEWAY_ANY));
}

static void
the_announcement_reaches_the_other_node(void)
{
	const uint8_t key[SHA256_BYTES] = { 1 };
	uint8_t bytes[PEER_MESSAGE_BYTES_MAX];
	struct peer_message sent = { .sender = 1,
		.epoch = 1,
		.way = PEER_MESSAGE_DIRECT,
		.is_entitled = true },
			    got;

	begin();
	declaration_announce(&facts, &sent);
	CHECK(MESSAGE_VERIFY(bytes,
	    MESSAGE_SIGN(
		bytes, PEER_MESSAGE_BYTES_MAX, key, PACKET_VOTE, &sent),
	    key, PACKET_VOTE, &got));
	CHECK(got.is_entitled && got.declares && got.knows_declaration &&
	      got.relies);
	peer->message.declares = false;
	declaration_announce(&facts, &sent);
	CHECK(sent.declares && !sent.knows_declaration && !sent.relies);
}

CHECK_CASES(all_nodes_must_declare_one_gateway,
    the_relay_must_have_worked_both_ways_until_the_end,
    a_pause_or_another_address_makes_the_gateway_suspect,
    a_pause_binds_a_node_while_the_other_may_rely_on_the_gateway,
    the_announcement_reaches_the_other_node)
