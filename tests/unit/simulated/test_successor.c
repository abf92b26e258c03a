/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The status, a switchover and the scores name the same successor. */
#include "keeper/core/promotion/decide_successor.h"
#include "keeper/keeper.h"
#include "lib/text.h"
#include "tests/unit/simulated/script.h"

static void
run(void (*script)(void))
{
	struct sim_config config = world_usual_config();

	script_run(&config, script);
}

static bool
is_successor(const struct node *node, const struct node *other)
{
	return node->resource.score == SCORE_READY &&
	       other->resource.score < SCORE_READY;
}

static const struct passed_over *
last_passed_over(const struct node *node)
{
	const struct history *history = &node->keeper.databases.all[0].history;

	return &history->entries[history->n - 1].details.passed_over;
}

static void
switch_to_any(void)
{
	struct request request = { .kind = REQUEST_SWITCHOVER };

	CHECK_STR(script_refusal(cast.primary, request), "");
}

static void
switch_among_equals(void)
{
	CHECK(STAYS(script_serves(cast.primary), REPORTED_MS));
	CHECK(AWAIT(is_successor(cast.standbys[0], cast.standbys[1]) &&
		    cast.standbys[1]->resource.score > SCORE_NEXT));
	switch_to_any();
	CHECK(AWAIT(script_serves(cast.standbys[0])));
	CHECK(STAYS(
	    last_passed_over(cast.primary)->node[0] == '\0', REPORTED_MS));
}

static void
one_of_two_equal_standbys_has_the_highest_score(void)
{
	run(switch_among_equals);
}

static void
switch_beside_a_silent_stream(void)
{
	struct node *cut = cast.standbys[0], *other = cast.standbys[1];
	struct request request = { .kind = REQUEST_SWITCHOVER };

	CHECK(AWAIT(is_successor(cut, other)));
	cut->server.lags_until = NEVER;
	CHECK(AWAIT(is_successor(other, cut)));
	CHECK(cut->server.source != NULL);
	TEXT_COPY(request.node, cut->name);
	CHECK_HAS(script_refusal(cast.primary, request),
	    "does not stream from the primary");
	switch_to_any();
	CHECK(AWAIT(script_serves(other)));
	cut->server.lags_until = 0;
}

static void
an_open_stream_without_wal_makes_no_successor(void)
{
	run(switch_beside_a_silent_stream);
}

static void
crash_before_the_successor_has_the_last_wal(void)
{
	struct node *announced = cast.standbys[0], *other = cast.standbys[1];

	CHECK(STAYS(script_serves(cast.primary), REPORTED_MS));
	CHECK(AWAIT(is_successor(announced, other)));
	announced->server.lags_until = NEVER;
	world_pass(400);
	server_kill(cast.primary);
	CHECK(AWAIT(judge_primary() == other));
	announced->server.lags_until = 0;
	CHECK(AWAIT(script_serves(other)));
	CHECK(AWAIT(last_passed_over(announced)->node[0] != '\0'));
	CHECK_STR(last_passed_over(announced)->node, announced->name);
	CHECK_EQ(last_passed_over(announced)->reason, PASSED_BEHIND);
}

static void
the_history_says_why_another_node_was_promoted(void)
{
	run(crash_before_the_successor_has_the_last_wal);
}

CHECK_CASES(the_history_says_why_another_node_was_promoted,
    one_of_two_equal_standbys_has_the_highest_score,
    an_open_stream_without_wal_makes_no_successor)
