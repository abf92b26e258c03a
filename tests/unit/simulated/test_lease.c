/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lease ends a lost primary in time, and never a healthy one. */
#include "tests/unit/simulated/script.h"

static void
run(void (*script)(void))
{
	struct sim_config config = script_unfenced_config();

	script_run(&config, script);
}

static int64_t
beyond_lease_ms(void)
{
	return corosync_lease_times(cast.primary).wait_ms + 2000;
}

static void
hang_other_keepers(void)
{
	int64_t since = world.now;

	world_watch_log("the database is killed: this node's lease ends");
	cast.standbys[0]->hangs_until = cast.standbys[1]->hangs_until = NEVER;
	CHECK(AWAIT(!script_primary_lives()));
	CHECK_LT(
	    world.now - since, corosync_lease_times(cast.primary).lease_ms);
	CHECK(IS_PTR(world_first_logger(), cast.primary));
	CHECK(!cast.standbys[0]->has_address && !cast.standbys[1]->has_address);
	script_wake_keeper(cast.standbys[0]);
	script_wake_keeper(cast.standbys[1]);
}

static void
without_the_other_keepers_a_primary_is_killed(void)
{
	run(hang_other_keepers);
}

static void
kill_primarys_keeper(void)
{
	world.healthy = cast.primary;
	node_kill_keeper(cast.primary, 0);
	CHECK(STAYS(script_primary_lives(), beyond_lease_ms()));
	CHECK(script_have_view(cast.primary->cluster));
}

static void
a_keeper_that_is_killed_and_returns_leaves_its_primary_running(void)
{
	run(kill_primarys_keeper);
}

static void
cut_off_paused_primary(void)
{
	uint64_t term = script_record(cast.primary)->term;

	CHECK(script_set_pause(cast.primary, true));
	world_watch_log("it keeps running, because promotions are paused");
	/* S5 does not apply during a pause. */
	cast.primary->excused_until = NEVER;
	cast.primary->side = 1;
	CHECK(STAYS(script_primary_lives(), 2 * beyond_lease_ms()));
	CHECK(IS_PTR(world_first_logger(), cast.primary));
	for (unsigned i = 0; i < 2; i++)
		CHECK(script_record(cast.standbys[i]) != NULL &&
		      IS_EQ(script_record(cast.standbys[i])->term, term) &&
		      !cast.standbys[i]->has_address);

	cast.primary->side = 0;
	CHECK(AWAIT(script_have_view(cast.primary->cluster)));
	CHECK(script_set_pause(cast.primary, false));
	cast.primary->excused_until = 0;
	CHECK(AWAIT(judge_is_whole()) && script_primary_lives());

	cast.primary->side = 1;
	CHECK(AWAIT(!script_primary_lives()));
}

static void
a_pause_spares_an_isolated_primary_and_promotes_no_other(void)
{
	run(cut_off_paused_primary);
}

static void
return_to_a_moved_address(void)
{
	node_kill_keeper(cast.primary, SOON_MS);
	cast.primary->side = 1;
	cast.primary->resource.joins_at = NEVER;
	CHECK(AWAIT(script_standby_serves()) && cast.primary->has_address);
	cast.primary->side = 0;
	cast.primary->keeper_starts_at = world.now;
	node_wake(cast.primary, world.now);
	CHECK(AWAIT(!cast.primary->has_address));
	cast.primary->resource.joins_at = world.now;
}

static void
a_returning_keeper_removes_an_address_that_has_moved(void)
{
	struct sim_config config = script_unfenced_config();

	script_run(&config, return_to_a_moved_address);
}

CHECK_CASES(a_returning_keeper_removes_an_address_that_has_moved,
    without_the_other_keepers_a_primary_is_killed,
    a_keeper_that_is_killed_and_returns_leaves_its_primary_running,
    a_pause_spares_an_isolated_primary_and_promotes_no_other)
