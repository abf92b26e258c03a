/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/link_message.h"

#include <string.h>

#include "protocol/messages.h"
#include "tests/unit/check.h"

static const uint8_t key[SHA256_BYTES] = { 7 };

static struct link_message
sample(unsigned nnodes)
{
	struct link_message message = { .sender = 4242,
		.served_s = 86400,
		.is_answer = true,
		.nnodes = nnodes,
		.lease = {
		    .question = { 11, 12, 13, 4400 }, .nreplies = nnodes } };

	for (unsigned i = 0; i < nnodes; i++) {
		message.nodes[i] = 4242 + i;
		message.heartbeats[i] = (struct heartbeat){ .epoch = 77 + i,
			.number = 1000 * i,
			.has_corosync = true,
			.has_primary = i == 2,
			.has_lost_token = i == 1,
			.is_unfit = i == 3,
			.reports_fitness = i != 4,
			.deaf = i,
			.hears = 0xffffffff,
			.outside = 4,
			.awaited = i == 0 ? 0 : UINT32_C(1) << i };
		message.lease.replies[i] =
		    (struct lease_reply){ 4242 + i, 21, 22 + i };
	}
	return message;
}

static void
what_is_said_is_heard(void)
{
	struct link_message said = sample(CONFIG_NODES_MAX), heard;
	uint8_t bytes[LINK_MESSAGE_BYTES_MAX];
	size_t n = MESSAGE_SIGN(
	    bytes, LINK_MESSAGE_BYTES_MAX, key, PACKET_LINK, &said);

	CHECK_GT(n, 0);
	CHECK(MESSAGE_VERIFY(bytes, n, key, PACKET_LINK, &heard));
	CHECK(IS_EQ(heard.sender, 4242) && IS_EQ(heard.served_s, 86400) &&
	      heard.is_answer && IS_EQ(heard.nnodes, CONFIG_NODES_MAX));
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++) {
		const struct heartbeat *a = &heard.heartbeats[i];
		const struct heartbeat *b = &said.heartbeats[i];

		CHECK_EQ(heard.nodes[i], said.nodes[i]);
		CHECK(IS_EQ(a->epoch, b->epoch) && IS_EQ(a->number, b->number));
		CHECK(a->has_corosync && IS_EQ(a->has_primary, i == 2) &&
		      IS_EQ(a->has_lost_token, i == 1) &&
		      IS_EQ(a->is_unfit, i == 3) &&
		      IS_EQ(a->reports_fitness, i != 4));
		CHECK(IS_EQ(a->deaf, b->deaf) && IS_EQ(a->hears, b->hears) &&
		      IS_EQ(a->outside, b->outside) &&
		      IS_EQ(a->awaited, b->awaited));
		CHECK(IS_EQ(heard.lease.replies[i].node, 4242 + i) &&
		      IS_EQ(heard.lease.replies[i].epoch, 21) &&
		      IS_EQ(heard.lease.replies[i].number, 22 + i));
	}
	CHECK_EQ(heard.lease.nreplies, CONFIG_NODES_MAX);
	CHECK(IS_EQ(heard.lease.question.group, 11) &&
	      IS_EQ(heard.lease.question.epoch, 12) &&
	      IS_EQ(heard.lease.question.number, 13) &&
	      IS_EQ(heard.lease.question.lease_ms, 4400));
}

static void
strangers_are_not_believed(void)
{
	struct link_message said = sample(3), heard;
	uint8_t bytes[LINK_MESSAGE_BYTES_MAX];
	static const uint8_t other[SHA256_BYTES] = { 8 };
	size_t n = MESSAGE_SIGN(
	    bytes, LINK_MESSAGE_BYTES_MAX, key, PACKET_LINK, &said);

	CHECK(!MESSAGE_VERIFY(bytes, n, other, PACKET_LINK, &heard));
	CHECK(!MESSAGE_VERIFY(bytes, n - 1, key, PACKET_LINK, &heard));
	CHECK(!MESSAGE_VERIFY(bytes, 0, key, PACKET_LINK, &heard));
	for (size_t i = 0; i < n; i++) {
		bytes[i] ^= 1;
		CHECK(!MESSAGE_VERIFY(bytes, n, key, PACKET_LINK, &heard));
		bytes[i] ^= 1;
	}
}

static struct freshness freshness;

static struct moment
at(int64_t ms)
{
	return (struct moment){ 1000000 + ms };
}

static bool
is_proven(uint64_t question, uint64_t answer)
{
	const struct freshness_numbers numbers = { question, answer };

	return link_message_is_fresh(&freshness, &numbers);
}

static void
only_a_reply_to_a_late_question_is_fresh(void)
{
	freshness = (struct freshness){ 0 };
	CHECK(link_nonce_is_due(&freshness, at(0)));
	link_nonce_renew(&freshness, 71, at(0));
	CHECK(!link_nonce_is_due(&freshness, at(900)));
	CHECK(!is_proven(0, 0) && !is_proven(5, 0) && !is_proven(5, 70));
	CHECK(is_proven(5, 71) && is_proven(0, 71));
	CHECK(link_nonce_is_due(&freshness, at(1000)));
	link_nonce_renew(&freshness, 72, at(1000));
	CHECK(is_proven(5, 71) && is_proven(5, 72));
	link_nonce_renew(&freshness, 73, at(2000));
	CHECK(!is_proven(5, 71));
}

CHECK_CASES(what_is_said_is_heard, strangers_are_not_believed,
    only_a_reply_to_a_late_question_is_fresh)
