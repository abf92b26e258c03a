/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/state_query.h"

#include <string.h>

#include "gauss/sessions/session.h"
#include "tests/unit/check.h"

static struct server_state
read_row(const char *const columns[STATE_QUERY_COLUMNS])
{
	struct server_state state;

	memset(&state, 0x55, sizeof(state));
	state_query_read(columns, &state);
	return state;
}

static int
is_at(struct lsn lsn, const char *text)
{
	char buf[LSN_TEXT_MAX];

	return IS_STR(lsn_text(lsn, buf), text);
}

static void
a_primary_is_where_it_writes(void)
{
	/* It still tells how far it had replayed when it was promoted. */
	static const char *const row[STATE_QUERY_COLUMNS] = { "Primary",
		"Normal", "Normal", "2", "7", "0/5001EA0", "0/6000000", NULL,
		NULL, NULL };
	struct server_state state = read_row(row);

	CHECK_EQ(state.role, ROLE_PRIMARY);
	CHECK_EQ(state.db_state, DB_STATE_NORMAL);
	CHECK(IS_EQ(state.connections, 2) && IS_EQ(state.term, 7));
	CHECK(is_at(state.lsn, "0/6000000"));
	CHECK(!state.receiving && IS_EQ(state.upstream[0], '\0'));
}

static void
a_standby_that_streams_is_where_it_has_flushed(void)
{
	static const char *const row[STATE_QUERY_COLUMNS] = { "Standby",
		"Normal", "Normal", "1", "3", "0/5000000", NULL, "0/6000000",
		"10.0.0.2:41390<--10.0.0.1:15401", "false" };
	struct server_state state = read_row(row);

	CHECK(state.receiving && IS_STR(state.upstream, "10.0.0.1"));
	CHECK(is_at(state.lsn, "0/6000000"));
	CHECK(!state.replayed_all);
}

static void
a_standby_that_has_replayed_what_it_flushed_has_replayed_all(void)
{
	static const char *const row[STATE_QUERY_COLUMNS] = { "Standby",
		"Normal", "Normal", "1", "3", "0/6000000", NULL, "0/6000000",
		"a:1<--b:2", "false" };

	CHECK(read_row(row).replayed_all);
}

static void
without_a_stream_the_server_s_word_makes_the_position_final(void)
{
	const char *row[STATE_QUERY_COLUMNS] = { "Standby", "Need repair",
		"Disconnected", "1", "3", "0/5001EA0", NULL, NULL, NULL, "true",
		"0/5002000" };
	struct server_state state = read_row(row);

	CHECK(!state.receiving && state.replayed_all);
	CHECK_EQ(state.detail, DETAIL_DISCONNECTED);
	CHECK(is_at(state.lsn, "0/5001EA0"));
	row[9] = "false";
	CHECK(!read_row(row).replayed_all);
	CHECK(is_at(read_row(row).lsn, "0/5002000"));
	row[10] = "0/5000000"; /* the start of a new stream */
	CHECK(is_at(read_row(row).lsn, "0/5001EA0"));
	row[9] = row[10] = NULL;
	CHECK(!read_row(row).replayed_all);
}

static void
nothing_said_is_nothing_known(void)
{
	static const char *const row[STATE_QUERY_COLUMNS] = { NULL };
	struct server_state state = read_row(row);

	CHECK(IS_EQ(state.role, ROLE_UNKNOWN) && IS_EQ(state.term, 0));
	CHECK(IS_EQ(state.lsn.bytes, 0) && IS_EQ(state.connections, 0));
	CHECK(!state.receiving && !state.replayed_all);
}

static void
a_server_may_be_asked_without_its_redo(void)
{
	CHECK_HAS(state_query_sql(true), "read_disable_conn_file");
	CHECK_LACKS(state_query_sql(false), "receive_location");
	CHECK_LACKS(state_query_sql(false), "read_disable_conn_file");
	/* Absent from 5.0 and 5.1. */
	CHECK_LACKS(state_query_sql(true), "gs_get_recv_locations");
}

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

CHECK_CASES(a_primary_is_where_it_writes,
    a_standby_that_streams_is_where_it_has_flushed,
    a_standby_that_has_replayed_what_it_flushed_has_replayed_all,
    without_a_stream_the_server_s_word_makes_the_position_final,
    nothing_said_is_nothing_known, a_server_may_be_asked_without_its_redo,
    a_standby_is_seen_as_its_primary_sees_it, what_is_not_told_is_not_known,
    a_build_and_a_stream_without_a_name_are_no_standbys)
