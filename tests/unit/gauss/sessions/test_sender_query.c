/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/state_query.h"

#include <string.h>

#include "gauss/sessions/session.h"
#include "tests/unit/check.h"

static void
a_standby_is_seen_as_its_primary_sees_it(void)
{
	static const char *const row[] = { "WalSender to Standby[node1]",
		"10.0.0.2", "Streaming", "Quorum", "0/3", "0/2", "0/1" };
	struct sender sender;

	CHECK(state_query_read_sender(row, &sender));
	CHECK_STR(sender.name, "node1");
	CHECK_STR(sender.address, "10.0.0.2");
	CHECK_STR(sender.state, "Streaming");
	CHECK_STR(sender.sync_state, "Quorum");
	CHECK(IS_EQ(sender.sent.bytes, 3) && IS_EQ(sender.flushed.bytes, 2));
	CHECK_EQ(sender.replayed.bytes, 1);
}

static void
what_is_not_told_is_not_known(void)
{
	static const char *const row[] = { "node1", NULL, NULL, NULL, NULL,
		NULL, NULL };
	struct sender sender;

	CHECK(state_query_read_sender(row, &sender));
	CHECK(IS_EQ(sender.address[0], '\0') && IS_EQ(sender.state[0], '\0'));
	CHECK_EQ(sender.flushed.bytes, 0);
}

static void
a_build_and_a_stream_without_a_name_are_no_standbys(void)
{
	const char *row[] = { "WalSender to Build[gs_ctl]", NULL, NULL, NULL,
		NULL, NULL, NULL };
	struct sender sender;

	CHECK(!state_query_read_sender(row, &sender));
	row[0] = NULL;
	CHECK(!state_query_read_sender(row, &sender));
}

CHECK_CASES(a_standby_is_seen_as_its_primary_sees_it,
    what_is_not_told_is_not_known,
    a_build_and_a_stream_without_a_name_are_no_standbys)
