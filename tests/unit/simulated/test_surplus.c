/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The asynchronous standby has received more WAL than the synchronous one, and
 * no third standby could acknowledge a new primary's commits. */
#include "tests/unit/simulated/script.h"

static struct node *behind, *ahead;

static void
run_with_one_synchronous_standby(void (*script)(void))
{
	struct sim_config config = world_usual_config();

	config.sync_standbys = 1;
	script_run(&config, script);
}

static void
lose_primary_after_surplus(void)
{
	unsigned named = cast.primary->server.groups[0].nodes;

	behind = world_first_in(named);
	ahead = world_first_in(world.members & ~cast.primary->bit & ~named);
	behind->server.lags_until = world.now + 1000;
	world_pass(10 * STEP_MS);
	CHECK(ahead->server.wal.end > behind->server.wal.end);
	node_power_off(cast.primary, SOON_MS);
}

static void
expect_no_rebuild(void)
{
	CHECK(AWAIT(script_standby_serves() || copy_runs(ahead)));
	CHECK(script_serves(ahead));
	CHECK_EQ(behind->copy.tries, 0);
	node_boot_in(cast.primary, 0);
}

static void
fail_over(void)
{
	lose_primary_after_surplus();
	expect_no_rebuild();
}

static void
the_standby_with_the_last_wal_is_promoted(void)
{
	run_with_one_synchronous_standby(fail_over);
}

/* A power switch may be quicker than the new scores. */
static void
promote_by_the_old_scores(void)
{
	lose_primary_after_surplus();
	CHECK(AWAIT(script_have_view(behind->bit | ahead->bit) &&
		    behind->resource.action == ACTION_NONE));
	actions_begin(behind, ACTION_PROMOTE);
	expect_no_rebuild();
}

static void
so_it_is_if_pacemaker_has_chosen_the_other_one(void)
{
	run_with_one_synchronous_standby(promote_by_the_old_scores);
}

/* As with a location constraint. */
static void
reject_the_better_standby(void)
{
	int64_t begun = world.now;

	lose_primary_after_surplus();
	CHECK(
	    AWAIT((ahead->resource.score = SCORE_NEVER, behind->has_address)));
	CHECK_LT(world.now - begun, 20000);
	node_boot_in(cast.primary, 0);
}

static void
a_standby_that_pacemaker_rejects_is_not_awaited_for_ever(void)
{
	run_with_one_synchronous_standby(reject_the_better_standby);
}

CHECK_CASES(the_standby_with_the_last_wal_is_promoted,
    so_it_is_if_pacemaker_has_chosen_the_other_one,
    a_standby_that_pacemaker_rejects_is_not_awaited_for_ever)
