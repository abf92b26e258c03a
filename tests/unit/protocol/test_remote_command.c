/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/remote_command.h"

#include "cpg/silent_keeper.h"
#include "lib/why.h"
#include "lib/wire.h"
#include "protocol/messages.h"
#include "tests/unit/check.h"

static unsigned char buf[128];
static struct wire_packet packet;

static void
a_call_is_only_a_sign_of_life_for_older_keepers(void)
{
	const struct remote_call sent = {
		.id = UINT32_MAX, .node = 3, .command = 7
	};
	size_t n = MESSAGE_PUT(buf, sizeof(buf), NULL, PACKET_COMMAND, &sent);
	struct remote_call got;
	uint32_t node;

	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	CHECK(MESSAGE_GET(&packet, PACKET_COMMAND, &got) &&
	      IS_MEM(&got, &sent, sizeof(got)));
	CHECK(MESSAGE_GET(&packet, PACKET_HERE, &node));
	packet.kind = message_rows[PACKET_MUTE].format.kind;
	CHECK(!MESSAGE_GET(&packet, PACKET_COMMAND, &got));
}

static void
a_plain_sign_of_life_is_no_call(void)
{
	size_t n =
	    MESSAGE_PUT(buf, sizeof(buf), NULL, PACKET_HERE, &(uint32_t){ 3 });
	struct remote_call got;

	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	CHECK(!MESSAGE_GET(&packet, PACKET_COMMAND, &got));
}

static void
a_command_of_a_later_release_is_refused(void)
{
	struct why why;

	CHECK_EQ(remote_command_run(1000, "", 0, &why), -1);
	CHECK_HAS(why.text, "does not have this command");
}

static void
the_number_of_an_envelope_has_its_timeout(void)
{
	CHECK_EQ(remote_command_timeout_ms(REMOTE_COMMAND_ENVELOPE + 8), 8000);
	CHECK_EQ(remote_command_timeout_ms(2 * REMOTE_COMMAND_ENVELOPE + 8), 0);
}

CHECK_CASES(the_number_of_an_envelope_has_its_timeout,
    a_call_is_only_a_sign_of_life_for_older_keepers,
    a_plain_sign_of_life_is_no_call, a_command_of_a_later_release_is_refused)
