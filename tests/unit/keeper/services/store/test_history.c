/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/history.h"

#include <string.h>

#include "gauss/sessions/replay_readers.h"
#include "keeper/core/promotion/loss_limit.h"
#include "keeper/core/record/decide_view.h"
#include "keeper/services/database/database_send.h"
#include "keeper/services/store/store.h"
#include "lib/wire.h"
#include "protocol/files.h"
#include "protocol/messages.h"
#include "tests/unit/check.h"

static const struct reader reader = {
	.id = 140000000000001, .user = "bi", .application = "gs_dump"
};

static void
two_standbys_amend_one_entry(void)
{
	static struct history history;
	struct promotion_entry plain = { .term = 2, .cause = "n1 died" };
	struct promotion_entry one = plain, other = plain;

	CHECK(history_add(&history, &plain));
	CHECK(history_name_readers(&one, "n2.example.org", &reader, 1));
	CHECK(history_name_readers(&other, "n3", &reader, 3));
	CHECK(history_amend(&history, &one));
	CHECK(!history_amend(&history, &other));
	other = history.entries[0];
	CHECK(!history_name_readers(&other, "n2.example.org", &reader, 1));
	CHECK(history_name_readers(&other, "n3", &reader, 3));
	CHECK(history_amend(&history, &other));
	CHECK(!history_amend(&history, &plain));
	CHECK_STR(history.entries[0].cause,
	    "n1 died; n2 ended session 140000000000001 (bi, gs_dump); n3 ended session 140000000000001 (bi, gs_dump) +2");
}

static void
a_long_cause_stays_whole(void)
{
	struct promotion_entry entry = { 0 };
	struct loss loss = { 1000, 2000 }, read;

	history_write_loss(&loss, entry.cause);
	CHECK(history_name_readers(&entry, "n2", &reader, 1));
	CHECK(!history_name_readers(&entry, "n3", &reader, 1));
	CHECK_STR(
	    strchr(entry.cause, ';'), "; n2 ended session 140000000000001");
	CHECK(history_read_loss(entry.cause, &read) && IS_EQ(read.bytes, 1000));
}

static struct promotion_entry
sent(const struct promotion_entry *entry, size_t *ret_size)
{
	unsigned char buf[1024];
	struct promotion_entry got = { 0 };
	struct wire_packet packet;

	*ret_size =
	    MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_PROMOTION, entry);
	CHECK_EQ(wire_open(buf, *ret_size, &packet), WIRE_GOOD);
	CHECK(MESSAGE_GET(&packet, PACKET_PROMOTION, &got));
	return got;
}

static void
a_risk_does_not_depend_on_the_wording(void)
{
	struct promotion_entry entry = { .cause = "gaussha promote, by root",
		.details.risks = HISTORY_WAS_FORCED };
	size_t plain, longer;

	CHECK_EQ(sent(&entry, &plain).details.risks, HISTORY_WAS_FORCED);
	entry.cause[0] = 'G';
	CHECK_EQ(sent(&entry, &longer).details.risks, HISTORY_WAS_FORCED);
	CHECK_GT(longer, plain);
	entry.cause[0] = 'g';
	entry.details.risks = 0;
	CHECK_EQ(sent(&entry, &longer).details.risks, 0);
}

static void
the_details_are_stored_only_if_the_causes_do_not_imply_them(void)
{
	static struct history history, read;
	static unsigned char buf[STORE_BYTES_MAX];
	struct promotion_entry entry = { .cause = "n1 died" };
	size_t plain, n;

	memset(entry.from, 'a', sizeof(entry.from) - 1);
	memset(entry.to, 'b', sizeof(entry.to) - 1);
	memset(entry.cause, 'c', sizeof(entry.cause) - 1);
	for (entry.term = 1; entry.term <= HISTORY_MAX; entry.term++)
		CHECK(history_add(&history, &entry));
	plain = FILES_PUT(buf, sizeof(buf), "db", STORED_HISTORY, &history);
	for (unsigned i = 1; i < HISTORY_MAX; i++)
		strcpy(history.entries[i].details.passed_over.node, entry.to);
	history.entries[2].details.risks = HISTORY_RAN_ALONE;
	n = FILES_PUT(buf, sizeof(buf), "db", STORED_HISTORY, &history);
	CHECK_GT(n, plain);
	CHECK(FILES_GET(buf, n, "db", STORED_HISTORY, &read));
	CHECK_STR(read.entries[0].details.passed_over.node, "");
	CHECK_STR(read.entries[1].details.passed_over.node, entry.to);
	CHECK_EQ(read.entries[2].details.risks, HISTORY_RAN_ALONE);
}

static const struct partition_group none = { .nnodes = 0 };
static const struct partition_group one = { .nnodes = 1, .nodes = { 1 } };
static const struct partition_group two = { .nnodes = 2, .nodes = { 2, 3 } };
static const struct partition_group all = { .nnodes = 3, .nodes = { 1, 2, 3 } };

static void
the_first_remaining_node_sends_the_history(void)
{
	CHECK(decide_history_sender(1, &all, &all));
	CHECK(!decide_history_sender(2, &all, &all));
	CHECK(decide_history_sender(2, &all, &two));
	CHECK(!decide_history_sender(3, &all, &two));
}

/* n1 came back, was the first of the group, and nobody told it what came about
 * while it was away. */
static void
a_joining_node_gets_the_history_even_with_the_lowest_id(void)
{
	CHECK(decide_history_sender(2, &two, &all));
	CHECK(!decide_history_sender(3, &two, &all));
}

static void
joining_nodes_and_nodes_that_start_together_send_the_history(void)
{
	CHECK(decide_history_sender(1, &one, &all));
	CHECK(decide_history_sender(1, &none, &all));
	CHECK(decide_history_sender(3, &none, &all));
}

static void
a_lone_node_sends_no_history(void)
{
	CHECK(!decide_history_sender(1, &all, &one));
	CHECK(!decide_history_sender(1, &all, &none));
}

CHECK_CASES(two_standbys_amend_one_entry, a_long_cause_stays_whole,
    a_risk_does_not_depend_on_the_wording,
    the_details_are_stored_only_if_the_causes_do_not_imply_them,
    the_first_remaining_node_sends_the_history,
    a_joining_node_gets_the_history_even_with_the_lowest_id,
    joining_nodes_and_nodes_that_start_together_send_the_history,
    a_lone_node_sends_no_history)
