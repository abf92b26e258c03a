/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Refusals that begin before a candidate requests them. */
#include "tests/unit/simulated/script.h"

static unsigned
count_refusing(void)
{
	return (unsigned)(cast.standbys[0]->server.following ==
			  FOLLOWING_NOBODY) +
	       (unsigned)(cast.standbys[1]->server.following ==
			  FOLLOWING_NOBODY);
}

static void
delay_pacemaker(int64_t ms)
{
	EACH_NODE (node)
		node->resource.joins_at = world.now + ms;
}

/* The demotion has ended long before the promotion begins. */
static void
demote_and_promote_late(void)
{
	delay_pacemaker(8000);
	world_watch_log("to waiting for refusals");
	CHECK(AWAIT(cast.primary->resource.action == ACTION_NONE));
	actions_begin(cast.primary, ACTION_STOP_ADDRESS);
	CHECK(AWAIT(cast.primary->resource.action == ACTION_NONE));
	actions_begin(cast.primary, ACTION_DEMOTE);
	CHECK(AWAIT(count_refusing() == 2));
	CHECK(STAYS(count_refusing() == 2, 5000));
	CHECK(server_answers(cast.primary) && !server_is_primary(cast.primary));
	CHECK_EQ(world_logged(), 0);
}

static void
kill_and_promote_late(void)
{
	server_kill(cast.primary);
	demote_and_promote_late();
}

static void
refusals_begin_at_the_end_of_the_primary_and_outlast_its_demotion(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, kill_and_promote_late);
	script_run(&config, demote_and_promote_late);
	config.tolerance_s = 30;
	script_run(&config, kill_and_promote_late);
}

static void
kill_without_candidate(void)
{
	delay_pacemaker(20000);
	server_kill(cast.primary);
	CHECK(!STAYS(count_refusing() < 2, 1000));
	CHECK(!STAYS(count_refusing() > 0, 15000));
}

static void
refusals_end_if_no_candidate_requests_them(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, kill_without_candidate);
}

static void
restart_in_place(void)
{
	world_watch_log("to waiting for refusals");
	server_kill(cast.primary);
	CHECK(AWAIT(count_refusing() > 0 || world_logged() > 0));
	CHECK(world_first_logger() == cast.primary);
	CHECK(AWAIT(script_serves(cast.primary)));
}

static void
standbys_do_not_refuse_early_for_a_restart_in_place(void)
{
	struct sim_config config = world_usual_config();

	config.revive_s = 30;
	script_run(&config, restart_in_place);
}

static void
kill_in_pause(void)
{
	CHECK(script_set_pause(cast.primary, true));
	delay_pacemaker(3000);
	server_kill(cast.primary);
	CHECK(STAYS(count_refusing() == 0, 3000));
	CHECK(script_set_pause(cast.primary, false));
}

static void
standbys_do_not_refuse_early_in_a_pause(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, kill_in_pause);
}

static void
stop_standby_during_refusal(void)
{
	struct node *standby = cast.standbys[0];
	const struct upstream *upstream =
	    &standby->keeper.databases.all[0].upstream;

	standby->server.replay_step = 0;
	standby->server.slow_until = NEVER;
	world_pass(100);
	server_kill(cast.primary);
	CHECK(AWAIT(upstream->nattempted != 0));
	actions_begin(standby, ACTION_STOP);
	CHECK(AWAIT(!standby->resource.is_started));
	standby->server.slow_until = 0;
	CHECK(AWAIT(judge_is_whole()));
	CHECK_EQ(upstream->nattempted, 0);
}

static void
a_refusal_ends_when_its_standby_is_stopped(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, stop_standby_during_refusal);
}

/* The new keeper joins a view before it has found the server. */
static void
restart_keeper_of_primary(void)
{
	node_restart_keeper(cast.primary, 200);
	cast.primary->finds_server_at = world.now + 1200;
	CHECK(STAYS(count_refusing() == 0, 5000));
	CHECK(script_primary_lives());
	kill_without_candidate();
}

static void
a_new_keeper_of_the_primary_cuts_no_stream(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, restart_keeper_of_primary);
}

CHECK_CASES(a_new_keeper_of_the_primary_cuts_no_stream,
    a_refusal_ends_when_its_standby_is_stopped,
    refusals_begin_at_the_end_of_the_primary_and_outlast_its_demotion,
    refusals_end_if_no_candidate_requests_them,
    standbys_do_not_refuse_early_for_a_restart_in_place,
    standbys_do_not_refuse_early_in_a_pause)
