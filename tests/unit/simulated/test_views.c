/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Keepers keep one record while some of them die, hang or are cut off. */
#include "tests/unit/simulated/script.h"

static void
run(void (*script)(void))
{
	struct sim_config config = script_unfenced_config();

	script_run(&config, script);
}

static bool
is_paused(const struct node *node)
{
	return script_record(node) != NULL && script_record(node)->paused;
}

static bool
have_one_record(const struct node *one, const struct node *other)
{
	return script_record(one) != NULL && script_record(other) != NULL &&
	       record_equal(script_record(one), script_record(other));
}

static void
kill_keeper(void)
{
	struct node *node = cast.standbys[0];
	const struct view *view = &node->keeper.databases.all[0].view;
	struct record before = *script_record(node);

	node_kill_keeper(node, 0);
	/* Only its disk can supply the record. */
	node->side = 1;
	CHECK(AWAIT(node->keeper_runs && node->keeper.databases.n > 0));
	CHECK(record_equal(view_last_record(view), &before));
	node->side = 0;
	CHECK(AWAIT(script_have_view(node->cluster)) &&
	      IS_GT(script_record(node)->view, before.view));
	CHECK(AWAIT(have_one_record(node, cast.primary)));
}

static void
a_killed_keeper_returns_with_its_record(void)
{
	run(kill_keeper);
}

static void
cut_off_standby(void)
{
	struct node *lonely = cast.standbys[0];
	struct request pause = { .kind = REQUEST_PAUSE, .is_paused = true };

	lonely->side = 1;
	CHECK(AWAIT(script_have_view(lonely->cluster & ~lonely->bit)));
	CHECK(AWAIT(script_record(lonely) == NULL));
	CHECK_HAS(script_refusal(lonely, pause), "no majority");
	CHECK(script_set_pause(cast.primary, true));
	CHECK(AWAIT(is_paused(cast.standbys[1])));
	lonely->side = 0;
	CHECK(AWAIT(script_have_view(lonely->cluster)) && is_paused(lonely));
	CHECK(script_set_pause(lonely, false));
	CHECK(AWAIT(have_one_record(lonely, cast.primary)));
}

static void
a_minority_decides_nothing_and_learns_what_it_has_missed(void)
{
	run(cut_off_standby);
}

static const char *
build_veto(struct node *node)
{
	struct request request = { .kind = REQUEST_REGION,
		.region.action = REQUEST_REGION_ROLE };
	static struct answer answer;

	(void)faults_command(node, &request, &answer);
	CHECK(!answer.around.may_build);
	return answer.around.build_veto.text;
}

static void
ask_for_build_without_record(void)
{
	struct node *node = cast.standbys[0];
	struct view *view = &node->keeper.databases.all[0].view;

	view->updating = true;
	CHECK_HAS(build_veto(node), "storing a change");
	view->updating = false;
	node->side = 1;
	CHECK(AWAIT(!view_is_active(view)));
	CHECK_HAS(build_veto(node), "no majority");
	node->side = 0;
	CHECK(AWAIT(script_have_view(node->cluster)));
}

static void
a_rebuild_that_waits_for_the_record_has_the_true_reason(void)
{
	run(ask_for_build_without_record);
}

static void
hang_keeper(void)
{
	struct node *silent = cast.standbys[0];
	unsigned others = silent->cluster & ~silent->bit;

	silent->hangs_until = NEVER;
	CHECK(AWAIT(script_have_view(others)));
	CHECK(STAYS(script_have_view(others), 1000));
	CHECK(script_set_pause(cast.primary, true));
	CHECK(AWAIT(is_paused(cast.standbys[1])));
	script_wake_keeper(silent);
	CHECK(AWAIT(script_have_view(silent->cluster) && is_paused(silent)));
	CHECK(script_set_pause(silent, false));
	CHECK(AWAIT(have_one_record(silent, cast.primary)));
}

static void
a_silent_keeper_is_left_out_until_it_responds(void)
{
	run(hang_keeper);
}

/* The retry of the disk is due while the greeting of a hung keeper is missing.
 */
static void
retry_disk_during_greetings(void)
{
	struct node *failing = cast.standbys[0], *other = cast.standbys[1];
	const struct database *database = &failing->keeper.databases.all[0];

	failing->disk_fails_until = NEVER;
	node_restart_keeper(other, 0);
	CHECK(AWAIT(
	    database->view.is_volatile && script_have_view(world.members)));
	world_pass(3000);
	here = failing;
	world_pass(4400 - moment_between_ms(database->view_run.writing_since,
			      sim_moment_now()));
	cast.primary->hangs_until = world.now + 1100;
	node_restart_keeper(other, 0);
	failing->disk_hangs_until = world.now + 1600;
	world_pass(2000);
	CHECK(!STAYS(!script_have_view(world.members), 2000));
	failing->disk_fails_until = 0;
}

static void
a_view_forms_while_a_failed_disk_is_due_for_a_retry(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, retry_disk_during_greetings);
}

CHECK_CASES(a_rebuild_that_waits_for_the_record_has_the_true_reason,
    a_view_forms_while_a_failed_disk_is_due_for_a_retry,
    a_killed_keeper_returns_with_its_record,
    a_minority_decides_nothing_and_learns_what_it_has_missed,
    a_silent_keeper_is_left_out_until_it_responds)
