/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/record/history.h"

#include <string.h>

#include "gauss/sessions/replay_readers.h"
#include "keeper/promotion/loss_limit.h"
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

	loss_cause_write(&loss, entry.cause);
	CHECK(history_name_readers(&entry, "n2", &reader, 1));
	CHECK(!history_name_readers(&entry, "n3", &reader, 1));
	CHECK_STR(
	    strchr(entry.cause, ';'), "; n2 ended session 140000000000001");
	CHECK(loss_cause_read(entry.cause, &read) && IS_EQ(read.bytes, 1000));
}

CHECK_CASES(two_standbys_amend_one_entry, a_long_cause_stays_whole)
