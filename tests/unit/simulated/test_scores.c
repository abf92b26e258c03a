/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Pacemaker's scores and the keepers' findings agree with what can happen. */
#include "tests/unit/simulated/script.h"

static bool
is_given_a_score(const struct node *node)
{
	return node->keeper.databases.all[0].node_attributes.score.score !=
	       SCORE_NONE;
}

/* The standby's other attributes change with each loss of its stream. */
static void
boot_standby_with_flapping_stream(void)
{
	struct node *standby = cast.standbys[0];

	node_power_off(standby, 5000);
	CHECK(AWAIT(server_answers(standby) && is_given_a_score(standby)));
	for (int i = 0; i < 2; i++) {
		CHECK_EQ(is_given_a_score(standby), true);
		world_pass(500);
		standby->server.source = NULL;
		standby->server.connects_at = world.now + 600;
		world_pass(600);
	}
	CHECK_GE(standby->resource.score, 0);
}

static void
changes_of_other_attributes_do_not_postpone_a_first_score(void)
{
	struct sim_config config = world_pair_config();

	config.sync_least = 1;
	script_run(&config, boot_standby_with_flapping_stream);
}

static void
lose_primary_after_commits_have_waited(void)
{
	struct node *watcher = cast.standbys[0];

	world.unscheduled = world.members;
	EACH_IN (standby, world.members)
		standby->server.lags_until = world.now + 25000;
	world_pass(25000);
	CHECK(judge_finding(watcher, FINDING_WRITES_WAIT) != NULL);
	server_kill(cast.primary);
	world_pass(11000);
	CHECK(judge_finding(watcher, FINDING_NO_PRIMARY) != NULL);
	world.unscheduled = 0;
}

static void
a_promotion_is_overdue_sooner_if_commits_have_waited_before(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, lose_primary_after_commits_have_waited);
}

static void
crash_attribute_manager_twice(void)
{
	struct node *standby = cast.standbys[0];

	world_pass(5000);
	pacemaker_crash_attrd(standby);
	world_pass(400);
	pacemaker_crash_attrd(standby);
	world_pass(2000);
	CHECK_GE(standby->resource.score, 0);
}

static void
a_score_returns_after_two_quick_crashes_of_the_attribute_manager(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, crash_attribute_manager_twice);
}

static int64_t primary_off_ms;

/* The judge notices a score that the remaining standby keeps. */
static void
lose_primary_and_standby(void)
{
	unsigned named = cast.primary->server.groups[0].nodes;
	struct node *behind = world_first_in(named);
	struct node *needed = world_first_in(named & ~behind->bit);

	world_pass(5000);
	behind->server.lags_until = world.now + 1000;
	world_pass(200);
	node_power_off(cast.primary, primary_off_ms);
	world_pass(1500);
	needed->server.listen_delay_ms = 6000;
	server_kill(needed);
	CHECK(AWAIT(needed->resource.action == ACTION_START));
	world_pass(1000);
	CHECK_EQ(behind->resource.score, SCORE_NEVER);
}

static void
a_standby_keeps_no_score_while_a_needed_refusal_is_missing(void)
{
	struct sim_config config = world_usual_config();

	config.nnodes = 5;
	config.tolerance_s = 5;
	for (primary_off_ms = 4000; primary_off_ms <= 20000;
	     primary_off_ms *= 5)
		script_run(&config, lose_primary_and_standby);
}

/* The request outlives its target by two minutes. */
static void
lose_forced_target(void)
{
	struct node *other = cast.standbys[1];

	node_power_off(other, 5000);
	CHECK(AWAIT(server_answers(other) && is_given_a_score(other)));
	world.unscheduled = world.members;
	CHECK(loss_force(cast.standbys[0]));
	server_kill(cast.standbys[0]);
	CHECK(AWAIT(other->keeper.databases.all[0].switchover.node != 0));
	CHECK(other->resource.score < 0);
	world_pass(25000);
	CHECK(script_primary_lives() && other->resource.score >= 0);
	world_pass(SWITCHOVER_FORCED_MS - 25000);
	world.unscheduled = 0;
}

static void
a_request_for_a_lost_node_withholds_no_other_score_for_long(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, lose_forced_target);
}

/* S6 limits the time for which the start may delay the promotion. */
static void
start_slowly_before_forced_promotion(void)
{
	struct node *heir = cast.standbys[0], *other = cast.standbys[1];

	world.unscheduled = world.members;
	server_kill(cast.primary);
	script_cut_power(other->bit);
	CHECK(AWAIT(script_have_view(heir->bit | cast.primary->bit)));
	CHECK(loss_force(heir));
	world_pass(REPORTED_MS);
	script_cut_power(cast.primary->bit);
	node_boot_in(other, 0);
	CHECK(AWAIT(script_have_view(heir->bit | other->bit)));
	CHECK_EQ(other->keeper.databases.all[0].switchover.node, 0);
	other->server.listen_delay_ms = 8000;
	world.unscheduled = 0;
	CHECK(AWAIT(script_serves(heir)));
	node_boot_in(cast.primary, 0);
}

static void
a_node_that_has_missed_a_request_ends_its_start_early_for_it(void)
{
	struct sim_config config = script_unfenced_config();

	config.sync_standbys = config.sync_least = 0;
	script_run(&config, start_slowly_before_forced_promotion);
}

CHECK_CASES(a_node_that_has_missed_a_request_ends_its_start_early_for_it,
    a_request_for_a_lost_node_withholds_no_other_score_for_long,
    a_score_returns_after_two_quick_crashes_of_the_attribute_manager,
    changes_of_other_attributes_do_not_postpone_a_first_score,
    a_promotion_is_overdue_sooner_if_commits_have_waited_before,
    a_standby_keeps_no_score_while_a_needed_refusal_is_missing)
