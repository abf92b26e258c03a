/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/part_code.h"

#include <string.h>

#include "lib/wire.h"
#include "protocol/messages.h"
#include "tests/unit/check.h"

static struct part_message sent, got;

static bool
arrives(void)
{
	static unsigned char buf[MESSAGE_BYTES_MAX];
	size_t n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_PART, &sent);
	struct wire_packet packet;

	return IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD) &&
	       MESSAGE_GET(&packet, PACKET_PART, &got);
}

static void
the_largest_piece_fits_but_none_beyond_its_file(void)
{
	sent = (struct part_message){ .kind = PART_CODE_PIECE,
		.offset = 7,
		.nbytes = PART_CODE_PIECE_MAX,
		.size = 7 + PART_CODE_PIECE_MAX };
	memset(sent.bytes, 0xfe, sizeof(sent.bytes));
	CHECK(arrives() && IS_EQ(got.offset, 7) &&
	      IS_MEM(got.bytes, sent.bytes, sizeof(got.bytes)));
	sent.size--;
	CHECK(!arrives());
}

static void
a_request_has_its_span(void)
{
	sent = (struct part_message){ .kind = PART_CODE_COLLECT,
		.id = 1,
		.from_s = 2,
		.to_s = UINT32_MAX };
	CHECK(arrives() && IS_EQ(got.id, 1) && IS_EQ(got.from_s, 2) &&
	      IS_EQ(got.to_s, UINT32_MAX));
}

CHECK_CASES(
    the_largest_piece_fits_but_none_beyond_its_file, a_request_has_its_span)
