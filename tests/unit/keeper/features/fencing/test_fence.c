/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/fencing/fence.h"

#include <string.h>

#include "keeper/core/lease/node_lease.h"
#include "lib/wire.h"
#include "protocol/messages.h"
#include "tests/unit/check.h"

static const struct fence_message an_order = {
	.is_order = true,
	.target = 0x01020304,
	.is_insistent = true,
	.action = FENCE_OFF,
};

static bool
passes(const struct fence_message *message, struct fence_message *ret_message)
{
	unsigned char buf[128];
	struct wire_packet packet;
	size_t n = MESSAGE_PUT(buf, sizeof(buf), NULL, PACKET_FENCE, message);

	return IS_GT(n, 0) && IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD) &&
	       MESSAGE_GET(&packet, PACKET_FENCE, ret_message);
}

static void
an_order_and_every_word_come_out_as_they_went_in(void)
{
	struct fence_message out;

	CHECK(passes(&an_order, &out));
	CHECK(out.is_order && IS_EQ(out.target, an_order.target) &&
	      out.is_insistent && IS_EQ(out.action, FENCE_OFF) &&
	      IS_EQ(out.reply, FENCE_SAYS_NOTHING));
	for (int word = FENCE_SAYS_NOTHING; word <= FENCE_SAYS_HARMLESS;
	     word++) {
		struct fence_message in = { .reply =
						(enum fence_response)word };

		CHECK(passes(&in, &out));
		CHECK(!out.is_order && IS_EQ(out.reply, in.reply));
	}
}

static void
what_is_cut_or_of_another_kind_is_none(void)
{
	unsigned char buf[128];
	struct wire_packet packet;
	struct fence_message out = { .target = 9 };
	size_t n = MESSAGE_PUT(buf, sizeof(buf), NULL, PACKET_FENCE, &an_order);

	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	packet.in.size--;
	CHECK(!MESSAGE_GET(&packet, PACKET_FENCE, &out));
	packet.in.size++;
	packet.kind = message_rows[PACKET_BEAT].format.kind;
	CHECK(!MESSAGE_GET(&packet, PACKET_FENCE, &out));
	CHECK_EQ(out.target, 0);
}

/* A word or a fate that a later version may have. */
static void
what_nobody_knows_is_no_order(void)
{
	struct fence_message out;
	unsigned char buf[128];

	for (unsigned action = 0; action < 256; action++)
		for (unsigned word = 0; word < 256; word += 51) {
			struct wire_out packet_out =
			    wire_begin(buf, sizeof(buf),
				message_rows[PACKET_FENCE].format.kind, "-");
			struct wire_packet packet;
			size_t n;

			wire_put(&packet_out, 1, 1);
			wire_put(&packet_out, 2, 4);
			wire_put(&packet_out, 0, 1);
			wire_put(&packet_out, action, 1);
			wire_put(&packet_out, word, 1);
			n = wire_end(&packet_out);
			CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
			CHECK_EQ(MESSAGE_GET(&packet, PACKET_FENCE, &out),
			    action <= FENCE_ISOLATE &&
				word <= FENCE_SAYS_HARMLESS);
		}
}

static void
nothing_is_put_into_a_short_buffer(void)
{
	unsigned char buf[WIRE_HEADER + 4];

	CHECK_EQ(
	    MESSAGE_PUT(buf, sizeof(buf), NULL, PACKET_FENCE, &an_order), 0);
}

CHECK_CASES(an_order_and_every_word_come_out_as_they_went_in,
    what_is_cut_or_of_another_kind_is_none, what_nobody_knows_is_no_order,
    nothing_is_put_into_a_short_buffer)
