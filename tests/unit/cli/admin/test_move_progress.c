/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/move_progress.h"

#include <stdio.h>

#include "cli/cluster/status_lookup.h"
#include "cli/follow.h"
#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"

static struct move_progress move;

static const struct status_database *
database(const char *text)
{
	struct why why;

	return status_lookup_database(keeper_read(text), "", &why);
}

static bool
says(const char *text, enum move_step step, const char *sentence)
{
	struct why why = { "" };
	bool is_new = move_progress_update(&move, database(text), &why);
	bool ok = is_new == (sentence[0] != '\0') && move.step == step &&
		  strcmp(why.text, sentence) == 0;

	if (!ok)
		printf("step %d: %s\n", move.step, why.text);
	return ok;
}

static const char *
stopped(void)
{
	return keeper_spoilt(
	    keeper_says, "\"role\":\"Primary\"", "\"role\":\"Standby\"");
}

/* The record after a grant, its rules still those of both. */
static const char *
granted(const char *text, const char *id, const char *name)
{
	char record[128];

	snprintf(record, sizeof(record),
	    "\"record\":{\"term\":8,\"held\":false,\"primary\":{\"id\":%s,"
	    "\"name\":\"%s\",\"data\":\"%s-data\"},\"rules\":[{},",
	    id, name, name);
	return keeper_spoilt(text,
	    "\"record\":{\"term\":7,\"held\":false,\"primary\":{\"id\":1,"
	    "\"name\":\"n1\",\"data\":\"n1-data\"},\"rules\":[",
	    record);
}

static const char *
promoted(void)
{
	return keeper_spoilt(granted(stopped(), "2", "n2"),
	    "\"application_name\":\"n2\",\"zone\":\"\",\"role\":\"Standby\"",
	    "\"application_name\":\"n2\",\"zone\":\"\",\"role\":\"Primary\"");
}

static const char *
settled(void)
{
	return keeper_spoilt(
	    keeper_spoilt(promoted(), "\"rules\":[{},", "\"rules\":["),
	    "\"owner\":{\"id\":1,\"name\":\"n1\"",
	    "\"owner\":{\"id\":2,\"name\":\"n2\"");
}

/* n3 of the rule streams from n2. */
static const char *
followed(const char *text)
{
	return keeper_spoilt(text, "\"standbys\":[]",
	    "\"standbys\":[{\"name\":\"n3\",\"state\":\"Streaming\","
	    "\"sync\":\"Quorum\"}]");
}

static void
each_step_is_told_once(void)
{
	move = move_progress_begin(database(keeper_says), "n2");
	CHECK(says(keeper_says, MOVE_ASKED, ""));
	CHECK(says(stopped(), MOVE_NO_PRIMARY, "n1 is no longer the primary"));
	CHECK(says(stopped(), MOVE_NO_PRIMARY, ""));
	CHECK(says(granted(stopped(), "2", "n2"), MOVE_GRANTED,
	    "n2 is being promoted (term 8)"));
	CHECK(says(promoted(), MOVE_PRIMARY,
	    "n2 is the primary, and is setting up synchronous replication"));
	CHECK(says(promoted(), MOVE_PRIMARY, ""));
	CHECK(says(settled(), MOVE_NAMED,
	    "n2 is the primary, commits wait until its standbys are back"));
	CHECK(says(followed(settled()), MOVE_DONE, "n2 acknowledges commits"));
}

static void
its_own_keeper_knows_earlier_that_it_is_writable(void)
{
	move = move_progress_begin(database(keeper_says), "");
	CHECK(says(
	    keeper_spoilt(followed(promoted()), "\"writable\":false,\"term\":0",
		"\"writable\":true,\"term\":8"),
	    MOVE_DONE, "n2 acknowledges commits"));
}

static void
another_than_was_wished_is_a_failure(void)
{
	move = move_progress_begin(database(keeper_says), "n3");
	CHECK(
	    says(keeper_spoilt(settled(), "\"view\":", "\"wish\":{},\"view\":"),
		MOVE_ASKED, ""));
	CHECK(says(
	    settled(), MOVE_FAILED, "n2 is the primary instead, by term 8"));
}

static void
the_old_primary_again_is_a_failure(void)
{
	move = move_progress_begin(database(keeper_says), "");
	CHECK(says(keeper_spoilt(granted(keeper_says, "1", "n1"),
		       "\"rules\":[{},", "\"rules\":["),
	    MOVE_FAILED, "n1 is the primary again, by term 8"));
}

static void
what_the_keepers_give_up_is_a_failure(void)
{
	move = move_progress_begin(database(keeper_says), "n2");
	CHECK(says(keeper_says, MOVE_ASKED, ""));
	CHECK(says(
	    keeper_spoilt(keeper_says, "\"view\":", "\"wish\":{},\"view\":"),
	    MOVE_ASKED, ""));
	CHECK(says(keeper_says, MOVE_FAILED,
	    "the keepers gave up: n2 did not become the primary in time"));
	move = move_progress_begin(database(keeper_says), "");
	move.was_attempted = true;
	CHECK(says(keeper_says, MOVE_FAILED,
	    "the keepers gave up: no other node became the primary in time"));
	move = move_progress_begin(database(keeper_says), "n2");
	move.was_attempted = true;
	CHECK(says(followed(settled()), MOVE_DONE, "n2 acknowledges commits"));
}

static void
a_success_that_others_hear_of_later_is_not_given_up(void)
{
	move = move_progress_begin(database(keeper_says), "n2");
	CHECK(says(
	    keeper_spoilt(keeper_says, "\"view\":", "\"wish\":{},\"view\":"),
	    MOVE_ASKED, ""));
	CHECK(says(granted(stopped(), "2", "n2"), MOVE_GRANTED,
	    "n2 is being promoted (term 8)"));
	CHECK(says(followed(settled()), MOVE_DONE, "n2 acknowledges commits"));
}

static void
without_a_primary_there_is_nobody_to_hand_over(void)
{
	move = move_progress_begin(database(stopped()), "n2");
	CHECK(IS_EQ(move.from[0], '\0') && IS_EQ(move.term, 7));
	CHECK(says(stopped(), MOVE_NO_PRIMARY, ""));
	CHECK(says(followed(settled()), MOVE_DONE, "n2 acknowledges commits"));
	(void)keeper_read(NULL);
}

static bool
awaits(const char *text, const char *words)
{
	const struct status_database *status = database(text);
	struct why why;

	(void)move_progress_update(&move, status, &why);
	move_progress_awaited(&move, status, &why);
	return HAS_STR(why.text, words);
}

static void
each_step_names_what_it_waits_for(void)
{
	move = move_progress_begin(database(keeper_says), "n2");
	CHECK(awaits(keeper_says, "for n1 to write a checkpoint"));
	CHECK(
	    awaits(keeper_spoilt(keeper_says, "\"answered\":true,\"data\":\"n1",
		       "\"answered\":false,\"data\":\"n1"),
		"for n1 to shut down"));
	CHECK(awaits(stopped(), "for a promotion: n2 would"));
	move.is_forced = true;
	CHECK(awaits(stopped(), "for the keepers to promote n2"));
	CHECK(awaits(granted(stopped(), "2", "n2"), "for n2 to replay"));
	CHECK(awaits(settled(), "for the standbys to follow n2"));
}

static void
a_wait_is_printed_only_after_a_silence(void)
{
	struct moment begun = moment_after(moment_now(), -6000);

	CHECK(!follow_is_silent(moment_now()));
	CHECK(follow_is_silent(begun));
	follow_print_progress(begun, &(struct why){ "waiting" });
	CHECK(!follow_is_silent(begun));
}

CHECK_CASES(each_step_names_what_it_waits_for,
    a_wait_is_printed_only_after_a_silence, each_step_is_told_once,
    its_own_keeper_knows_earlier_that_it_is_writable,
    another_than_was_wished_is_a_failure, the_old_primary_again_is_a_failure,
    what_the_keepers_give_up_is_a_failure,
    a_success_that_others_hear_of_later_is_not_given_up,
    without_a_primary_there_is_nobody_to_hand_over)
