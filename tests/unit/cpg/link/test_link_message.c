/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/link_message.h"

#include <string.h>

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
		message.words[i] = (struct hearing_word){ .life = 77 + i,
			.number = 1000 * i,
			.has_corosync = true,
			.has_primary = i == 2,
			.is_troubled = i == 1,
			.is_unfit = i == 3,
			.tells_fitness = i != 4,
			.deaf = i,
			.hears = 0xffffffff,
			.outside = 4 };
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
	size_t n = link_message_put(&said, key, bytes);

	CHECK(n > 0);
	CHECK(link_message_get(bytes, n, key, &heard));
	CHECK(heard.sender == 4242 && heard.served_s == 86400 &&
	      heard.is_answer && heard.nnodes == CONFIG_NODES_MAX);
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++) {
		const struct hearing_word *a = &heard.words[i];
		const struct hearing_word *b = &said.words[i];

		CHECK(heard.nodes[i] == said.nodes[i]);
		CHECK(a->life == b->life && a->number == b->number);
		CHECK(a->has_corosync && a->has_primary == (i == 2) &&
		      a->is_troubled == (i == 1) && a->is_unfit == (i == 3) &&
		      a->tells_fitness == (i != 4));
		CHECK(a->deaf == b->deaf && a->hears == b->hears &&
		      a->outside == b->outside);
		CHECK(heard.lease.replies[i].node == 4242 + i &&
		      heard.lease.replies[i].life == 21 &&
		      heard.lease.replies[i].number == 22 + i);
	}
	CHECK(heard.lease.nreplies == CONFIG_NODES_MAX);
	CHECK(heard.lease.question.group == 11 &&
	      heard.lease.question.life == 12 &&
	      heard.lease.question.number == 13 &&
	      heard.lease.question.lease_ms == 4400);
}

static void
strangers_are_not_believed(void)
{
	struct link_message said = sample(3), heard;
	uint8_t bytes[LINK_MESSAGE_BYTES_MAX];
	static const uint8_t other[SHA256_BYTES] = { 8 };
	size_t n = link_message_put(&said, key, bytes);

	CHECK(!link_message_get(bytes, n, other, &heard));
	CHECK(!link_message_get(bytes, n - 1, key, &heard));
	CHECK(!link_message_get(bytes, 0, key, &heard));
	for (size_t i = 0; i < n; i++) {
		bytes[i] ^= 1;
		CHECK(!link_message_get(bytes, n, key, &heard));
		bytes[i] ^= 1;
	}
}

CHECK_MAIN(what_is_said_is_heard, strangers_are_not_believed)
