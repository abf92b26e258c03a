/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/address_conflict.h"

#include <string.h>

#include "lib/wire.h"
#include "tests/unit/check.h"

static unsigned char buf[256];

static bool
comes_through(const struct address_conflict_message *message)
{
	struct address_conflict_message read;
	struct wire_packet packet;
	size_t n = address_conflict_code_put(buf, sizeof(buf), message);

	return IS_GT(n, 0) && IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD) &&
	       address_conflict_code_get(&packet, &read) &&
	       IS_EQ(read.is_question, message->is_question) &&
	       IS_STR(read.address, message->address);
}

static void
a_question_and_an_answer_come_through(void)
{
	CHECK(comes_through(
	    &(struct address_conflict_message){ true, "10.99.0.100" }));
	CHECK(comes_through(
	    &(struct address_conflict_message){ false, "fd99::100" }));
}

static void
what_is_about_no_address_makes_no_sense(void)
{
	struct address_conflict_message message = { .is_question = true }, read;
	struct wire_packet packet;
	size_t n = address_conflict_code_put(buf, sizeof(buf), &message);

	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	CHECK(!address_conflict_code_get(&packet, &read));
	packet.kind++;
	CHECK(!address_conflict_code_get(&packet, &read));
}

CHECK_CASES(a_question_and_an_answer_come_through,
    what_is_about_no_address_makes_no_sense)
