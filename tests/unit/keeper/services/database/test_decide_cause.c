/* SPDX-License-Identifier: GPL-2.0-or-later */
/* tests/unit/simulated/test_causes.c has the causes of whole failovers. */
#include "keeper/services/database/decide_cause.h"

#include <string.h>

#include "keeper/features/history/cause_watch.h"
#include "protocol/files.h"
#include "tests/unit/check.h"

static const struct ending serving = { ENDING_NONE, 4 };

static void
the_first_trouble_of_a_primary_counts_until_it_serves_again(void)
{
	struct ending ending = decide_ending(
	    serving, &(struct ending_facts){ .lacks_corosync = true });

	ending =
	    decide_ending(ending, &(struct ending_facts){ .has_died = true });
	CHECK_EQ(ending.kind, ENDING_COROSYNC);
	CHECK_EQ(decide_ending_at_start(ending, true).kind, ENDING_COROSYNC);
	ending =
	    decide_ending(ending, &(struct ending_facts){ .serves_term = 5 });
	CHECK_EQ(ending.kind, ENDING_NONE);
	CHECK_EQ(ending.term, 5);
}

static void
a_restart_of_the_keeper_is_no_power_cut(void)
{
	CHECK_EQ(decide_ending_at_start(serving, false).kind, ENDING_KEEPER);
	CHECK_EQ(decide_ending_at_start(serving, true).kind, ENDING_RESET);
	CHECK_EQ(decide_ending_at_start((struct ending){ 0 }, true).kind,
	    ENDING_UNKNOWN);
}

static const char *
cause_of(struct cause_facts facts)
{
	static char cause[HISTORY_CAUSE_MAX];

	facts.name = "n1";
	return decide_cause(&facts, cause) ? cause : "";
}

static void
a_stop_of_all_nodes_is_told_from_a_move(void)
{
	struct cause_facts facts = { .is_member = true,
		.has_seen_primary = true,
		.ending = ENDING_STOPPED,
		.others = ENDING_NONE };

	CHECK_STR(cause_of(facts), "");
	facts.others = ENDING_STOPPED;
	CHECK_STR(cause_of(facts), "the database was stopped on all nodes");
}

static void
a_primary_of_an_earlier_release_gets_the_cause_that_the_others_know(void)
{
	CHECK_STR(
	    cause_of((struct cause_facts){
		.is_member = true, .has_seen_primary = true, .died = true }),
	    "the database of n1 died");
	CHECK_STR(cause_of((struct cause_facts){ .is_member = true,
		      .has_seen_primary = true,
		      .departure = DEPARTURE_NODE }),
	    "n1 was not in the cluster");
	CHECK_STR(cause_of((struct cause_facts){
		      .is_member = true, .others = ENDING_RESET }),
	    "the nodes lost power or were reset");
}

static void
a_defect_explains_a_hang(void)
{
	CHECK_STR(cause_of((struct cause_facts){ .is_member = true,
		      .ending = ENDING_HUNG,
		      .died = true,
		      .defect = "the disk hangs" }),
	    "n1 could not serve: the disk hangs");
}

static void
only_the_absence_after_the_own_term_is_explained_and_only_once(void)
{
	static const struct promotion_entry entries[] = {
		{ .term = 4, .cause = "the first promotion" },
		{ .term = 6,
		    .from = "n1",
		    .cause = "n1 was not in the cluster" },
		{ .term = 9,
		    .from = "n1",
		    .cause = "n1 was not in the cluster" }
	};
	static struct history history;
	struct ending ending = { ENDING_CUT_OFF, 4 };
	struct promotion_entry entry;

	for (unsigned i = 0; i < 3; i++)
		CHECK(history_add(&history, &entries[i]));
	CHECK(!decide_cause_addition(&history, "n2", ending, &entry));
	CHECK(!decide_cause_addition(&history, "n1", serving, &entry));
	CHECK(!decide_cause_addition(
	    &history, "n1", (struct ending){ ENDING_RESET, 7 }, &entry));
	CHECK(decide_cause_addition(&history, "n1", ending, &entry));
	CHECK(history_amend(&history, &entry));
	CHECK_STR(history.entries[1].cause,
	    "n1 was not in the cluster; its network was cut");
	ending.kind = ENDING_RESET;
	CHECK(!decide_cause_addition(&history, "n1", ending, &entry));
}

static void
a_damaged_file_has_no_ending(void)
{
	unsigned char buf[32];
	struct ending ending = { ENDING_HUNG, 8 };
	size_t n = FILES_PUT(buf, sizeof(buf), NULL, STORED_ENDING, &ending);

	CHECK(FILES_GET(buf, n, NULL, STORED_ENDING, &ending) &&
	      IS_EQ(ending.term, 8));
	CHECK(!FILES_GET(buf, n - 1, NULL, STORED_ENDING, &ending));
	CHECK_EQ(ending.kind, ENDING_UNKNOWN);
	buf[0] = ENDING_KINDS;
	CHECK(!FILES_GET(buf, n, NULL, STORED_ENDING, &ending));
	CHECK_EQ(ending.kind, ENDING_UNKNOWN);
}

CHECK_CASES(the_first_trouble_of_a_primary_counts_until_it_serves_again,
    a_restart_of_the_keeper_is_no_power_cut,
    a_stop_of_all_nodes_is_told_from_a_move,
    a_primary_of_an_earlier_release_gets_the_cause_that_the_others_know,
    a_defect_explains_a_hang,
    only_the_absence_after_the_own_term_is_explained_and_only_once,
    a_damaged_file_has_no_ending)
