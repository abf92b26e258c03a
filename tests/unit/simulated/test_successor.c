/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The status, a switchover and the scores name the same successor. */
#include <string.h>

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
	request.switchover.node = cut->name;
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
become_idle(void)
{
	CHECK(AWAIT(is_successor(cast.standbys[0], cast.standbys[1])));
	cast.primary->server.is_idle = true;
	world_pass(REPORTED_MS);
}

/* The request goes to a standby's keeper, which must ask the primary's. */
static struct answer
answer_to(enum request_kind kind, const char *to)
{
	struct request request = { .kind = kind };
	struct answer answer;

	request.switchover.node = to;
	(void)faults_command(cast.standbys[1], &request, &answer);
	return answer;
}

static void
switch_while_idle(void)
{
	int64_t begun;

	become_idle();
	CHECK_STR(answer_to(REQUEST_SWITCHOVER_TRIAL, "").around.primary,
	    cast.standbys[0]->name);
	CHECK(STAYS(judge_primary() == cast.primary, REPORTED_MS));
	begun = world.now;
	CHECK_EQ(answer_to(REQUEST_SWITCHOVER, "").kind, ANSWER_DONE);
	CHECK_LE(world.now - begun, 250);
	CHECK(AWAIT(script_serves(cast.standbys[0])));
	cast.primary->server.is_idle = false;
}

static void
the_test_of_a_healthy_stream_takes_a_moment(void)
{
	run(switch_while_idle);
}

static enum request_kind idle_request;

static void
name_a_cut_standby_while_idle(void)
{
	struct node *cut = cast.standbys[0];
	struct answer answer;

	become_idle();
	cut->server.lags_until = NEVER;
	answer = answer_to(idle_request, cut->name);
	CHECK_EQ(answer.kind,
	    idle_request == REQUEST_SWITCHOVER ? ANSWER_REFUSED : ANSWER_DONE);
	CHECK_HAS(answer.why.text, "does not stream from the primary");
	CHECK_STR(answer.around.primary, "");
	CHECK(STAYS(script_primary_lives(), REPORTED_MS));
	cut->server.lags_until = 0;
	cast.primary->server.is_idle = false;
}

static void
a_switchover_and_its_trial_refuse_a_cut_standby_of_an_idle_primary(void)
{
	idle_request = REQUEST_SWITCHOVER;
	run(name_a_cut_standby_while_idle);
	idle_request = REQUEST_SWITCHOVER_TRIAL;
	run(name_a_cut_standby_while_idle);
}

static void
switch_beside_a_cut_standby_while_idle(void)
{
	struct node *cut = cast.standbys[0], *other = cast.standbys[1];
	struct why expected;

	become_idle();
	cut->server.lags_until = NEVER;
	why_set(&expected,
	    "%s is to be the primary, because %s does not stream", other->name,
	    cut->name);
	CHECK_HAS(answer_to(REQUEST_SWITCHOVER, "").why.text, expected.text);
	CHECK(AWAIT(script_serves(other)));
	cut->server.lags_until = 0;
	cast.primary->server.is_idle = false;
}

static void
an_idle_primary_hands_over_to_the_standby_that_gets_its_wal(void)
{
	run(switch_beside_a_cut_standby_while_idle);
}

static void
filter_the_port_while_idle(void)
{
	struct node *cut = cast.standbys[0], *other = cast.standbys[1];
	uint64_t end;

	become_idle();
	end = cast.primary->server.wal.end;
	CHECK(STAYS(cast.primary->server.wal.end == end, 15000));
	cut->fails_probes = true;
	CHECK(STAYS(is_successor(cut, other), 20000));
	cut->server.lags_until = NEVER;
	CHECK(!STAYS(!is_successor(other, cut), 12000));
	cut->fails_probes = false;
	cut->server.lags_until = 0;
	cast.primary->server.is_idle = false;
}

static void
a_failed_probe_makes_an_idle_primary_test_the_stream(void)
{
	run(filter_the_port_while_idle);
}

static bool
is_announced(const char *words)
{
	struct request request = { .kind = REQUEST_STATUS };
	struct answer answer;

	return node_request(cast.primary, &request, &answer) &&
	       strstr(node_reply(), words) != NULL;
}

static void
pause_promotions(void)
{
	CHECK(script_set_pause(cast.primary, true));
	CHECK(AWAIT(is_announced("failover_unsafe")));
	CHECK(is_announced("gaussha resume   #"));
	CHECK(script_set_pause(cast.primary, false));
}

static void
the_remedy_for_a_pause_is_to_resume(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, pause_promotions);
}

static void
filter_all_streams_while_idle(void)
{
	become_idle();
	CHECK(is_announced("would take over"));
	for (unsigned i = 0; i < 2; i++) {
		cast.standbys[i]->fails_probes = true;
		cast.standbys[i]->server.lags_until = NEVER;
	}
	CHECK(!STAYS(is_announced("would take over"), 12000));
	CHECK(is_announced("but it does not stream from the primary"));
	CHECK(is_announced("failover_unsafe"));
	for (unsigned i = 0; i < 2; i++) {
		cast.standbys[i]->fails_probes = false;
		cast.standbys[i]->server.lags_until = 0;
	}
	CHECK(AWAIT(is_announced("would take over")));
	cast.primary->server.is_idle = false;
}

static void
without_a_stream_that_works_no_successor_is_announced(void)
{
	run(filter_all_streams_while_idle);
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

CHECK_CASES(the_remedy_for_a_pause_is_to_resume,
    the_test_of_a_healthy_stream_takes_a_moment,
    a_switchover_and_its_trial_refuse_a_cut_standby_of_an_idle_primary,
    an_idle_primary_hands_over_to_the_standby_that_gets_its_wal,
    a_failed_probe_makes_an_idle_primary_test_the_stream,
    without_a_stream_that_works_no_successor_is_announced,
    the_history_says_why_another_node_was_promoted,
    one_of_two_equal_standbys_has_the_highest_score,
    an_open_stream_without_wal_makes_no_successor)
