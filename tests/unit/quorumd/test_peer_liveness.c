/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/peer_liveness.h"

#include "tests/unit/check.h"

static struct peer_liveness liveness;

static struct moment
at(int64_t ms)
{
	return (struct moment){ 1000000 + ms };
}

static struct peer_message
word(uint64_t counter)
{
	return (struct peer_message){ .sender = 2,
		.epoch = 5,
		.counter = counter,
		.way = PEER_MESSAGE_DIRECT };
}

static void
who_was_not_listened_for_is_not_silent(void)
{
	liveness = (struct peer_liveness){ .since = { 0 } };
	peer_liveness_begin(&liveness, at(0));
	CHECK(
	    peer_liveness_lives(&liveness, 1, at(PEER_LIVENESS_WINDOW_MS - 1)));
	CHECK(!peer_liveness_lives(&liveness, 1, at(PEER_LIVENESS_WINDOW_MS)));
	/* After a sleep again. */
	peer_liveness_begin(&liveness, at(5000));
	CHECK(peer_liveness_lives(&liveness, 1, at(5001)));
}

static void
every_sign_is_one_of_life_for_a_while(void)
{
	for (enum peer_liveness_sign sign = PEER_LIVENESS_DIRECT;
	     sign < PEER_LIVENESS_SIGNS; sign++) {
		liveness = (struct peer_liveness){ .since = { 0 } };
		CHECK(!peer_liveness_lives(&liveness, 1, at(0)));
		peer_liveness_on_sign(&liveness, 1, sign, at(0));
		CHECK(peer_liveness_lives(
		    &liveness, 1, at(PEER_LIVENESS_WINDOW_MS - 1)));
		CHECK(!peer_liveness_lives(
		    &liveness, 1, at(PEER_LIVENESS_WINDOW_MS)));
		CHECK(!peer_liveness_lives(&liveness, 0, at(0)));
	}
}

static void
a_forged_answer_is_no_signed_life(void)
{
	liveness = (struct peer_liveness){ .since = { 0 } };
	peer_liveness_on_sign(&liveness, 1, PEER_LIVENESS_ARP, at(0));
	peer_liveness_on_sign(&liveness, 1, PEER_LIVENESS_ECHO, at(0));
	/* Its words never came: they would not come now either. */
	CHECK(peer_liveness_speaks(&liveness, 1, at(1)));
	liveness.peers[1].messages_came = true;
	CHECK(peer_liveness_lives(&liveness, 1, at(1)));
	CHECK(!peer_liveness_speaks(&liveness, 1, at(1)));
	peer_liveness_on_sign(&liveness, 1, PEER_LIVENESS_DIRECT, at(0));
	CHECK(peer_liveness_speaks(&liveness, 1, at(1)));
	CHECK(!peer_liveness_speaks(&liveness, 1, at(PEER_LIVENESS_WINDOW_MS)));
}

static void
a_word_that_comes_again_is_no_life(void)
{
	struct peer_message said = word(1);

	liveness = (struct peer_liveness){ .since = { 0 } };
	CHECK(peer_liveness_on_message(&liveness, 1, &said, false, at(0)));
	CHECK(!peer_liveness_on_message(&liveness, 1, &said, false, at(2000)));
	CHECK(!peer_liveness_lives(&liveness, 1, at(2000)));
}

static void
a_yield_counts_while_its_sender_is_missing(void)
{
	struct peer_message said = word(1);

	liveness = (struct peer_liveness){ .since = { 0 } };
	said.yields = 7;
	(void)peer_liveness_on_message(&liveness, 1, &said, false, at(0));
	CHECK_EQ(liveness.peers[1].yields, 0);
	said.counter = 2;
	(void)peer_liveness_on_message(&liveness, 1, &said, true, at(0));
	CHECK_EQ(liveness.peers[1].yields, 7);
	/* What it gave up it does not take back by saying less. */
	said.counter = 3;
	said.yields = 0;
	(void)peer_liveness_on_message(&liveness, 1, &said, true, at(0));
	CHECK_EQ(liveness.peers[1].yields, 7);
	peer_liveness_meet(&liveness, 1);
	CHECK_EQ(liveness.peers[1].yields, 0);
}

static void
the_relay_is_known_by_relayed_words(void)
{
	struct peer_message said = word(1);

	liveness = (struct peer_liveness){ .since = { 0 } };
	(void)peer_liveness_on_message(&liveness, 1, &said, false, at(0));
	CHECK(!peer_liveness_hears_relay(&liveness, 1, at(0)));
	said = word(2);
	said.way = PEER_MESSAGE_RELAYED;
	said.relayed.n = 1;
	said.relayed.ids[0] = 1;
	(void)peer_liveness_on_message(&liveness, 1, &said, false, at(0));
	CHECK(peer_liveness_hears_relay(&liveness, 1, at(0)));
	CHECK(peer_liveness_is_relayed(&liveness, 1, 1, at(0)));
	CHECK(!peer_liveness_is_relayed(&liveness, 1, 9, at(0)));
	CHECK(!peer_liveness_hears_relay(
	    &liveness, 1, at(PEER_LIVENESS_RELAY_MS)));
}

static void
a_relay_that_stopped_while_words_come_directly_works_no_more(void)
{
	struct peer_message said = word(1);

	liveness = (struct peer_liveness){ .since = { 0 } };
	said.way = PEER_MESSAGE_RELAYED;
	(void)peer_liveness_on_message(&liveness, 1, &said, false, at(0));
	said = word(2);
	(void)peer_liveness_on_message(
	    &liveness, 1, &said, false, at(PEER_LIVENESS_BEHIND_MS - 1));
	CHECK(peer_liveness_hears_relay(
	    &liveness, 1, at(PEER_LIVENESS_BEHIND_MS)));
	said = word(3);
	(void)peer_liveness_on_message(
	    &liveness, 1, &said, false, at(PEER_LIVENESS_BEHIND_MS));
	CHECK(!peer_liveness_hears_relay(
	    &liveness, 1, at(PEER_LIVENESS_BEHIND_MS)));
	/* Who died was silent on both ways at once. */
	said = word(4);
	said.way = PEER_MESSAGE_RELAYED;
	(void)peer_liveness_on_message(
	    &liveness, 1, &said, false, at(PEER_LIVENESS_BEHIND_MS));
	CHECK(peer_liveness_hears_relay(&liveness, 1,
	    at(PEER_LIVENESS_BEHIND_MS + PEER_LIVENESS_RELAY_MS - 1)));
}

static struct mac_watch watch;

/* From a host whose hardware address ends so. */
static bool
hear(unsigned place, uint8_t last, bool is_missing, int64_t ms)
{
	const uint8_t mac[QDEVICE_MAC] = { 2, 0, 0, 0, 0, last };

	return peer_mac_record(
	    &watch, place, mac, is_missing, (struct moment){ 1000000 + ms });
}

static unsigned
find(uint32_t missing, int64_t ms)
{
	return peer_mac_find_foreign(
	    &watch, missing, (struct moment){ 1000000 + ms });
}

static void
another_host_that_answers_for_a_missing_node_is_named(void)
{
	watch = (struct mac_watch){ 0 };
	CHECK(!hear(1, 7, false, 0) && IS_EQ(find(2, 0), CONFIG_NODES_MAX));
	CHECK(!hear(1, 7, true, 100) && IS_EQ(find(2, 100), CONFIG_NODES_MAX));
	CHECK(hear(1, 8, true, 200) && IS_EQ(find(2, 200), 1));
	CHECK(!hear(1, 8, true, 300) && hear(1, 9, true, 300));
	CHECK_EQ(watch.nodes[1].foreign[5], 9);
	CHECK_EQ(find(1, 300), CONFIG_NODES_MAX);
	CHECK_EQ(find(2, 300 + MAC_WATCH_MS), CONFIG_NODES_MAX);
}

static void
a_node_that_was_never_heard_may_have_any_address(void)
{
	watch = (struct mac_watch){ 0 };
	CHECK(!hear(1, 8, true, 0) && IS_EQ(find(2, 0), CONFIG_NODES_MAX));
}

static void
a_node_may_have_several_interfaces(void)
{
	watch = (struct mac_watch){ 0 };
	for (uint8_t last = 1; last <= MAC_WATCH_OWN_MAX + 1; last++)
		CHECK(!hear(1, last, false, 0));
	for (uint8_t last = 2; last <= MAC_WATCH_OWN_MAX + 1; last++)
		CHECK(!hear(1, last, true, 100));
	/* The one heard longest ago is forgotten. */
	CHECK(hear(1, 1, true, 100));
}

CHECK_CASES(who_was_not_listened_for_is_not_silent,
    every_sign_is_one_of_life_for_a_while, a_forged_answer_is_no_signed_life,
    a_word_that_comes_again_is_no_life,
    a_yield_counts_while_its_sender_is_missing,
    the_relay_is_known_by_relayed_words,
    a_relay_that_stopped_while_words_come_directly_works_no_more,
    another_host_that_answers_for_a_missing_node_is_named,
    a_node_that_was_never_heard_may_have_any_address,
    a_node_may_have_several_interfaces)
