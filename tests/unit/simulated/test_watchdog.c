/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keeper stops the watchdog when it has nothing to guard. */
#include "lib/text.h"
#include "tests/unit/simulated/script.h"

static void
run(void (*script)(void))
{
	struct sim_config config = script_unfenced_config();

	config.has_watchdog = true;
	script_run(&config, script);
}

static void
switch_over(void)
{
	struct node *heir = cast.standbys[0];
	struct request request = { .kind = REQUEST_SWITCHOVER };

	CHECK(cast.primary->watchdog.is_running);
	CHECK(AWAIT(!heir->watchdog.is_running));
	request.switchover.node = heir->name;
	CHECK(AWAIT(script_refusal(cast.primary, request)[0] == '\0'));
	CHECK(AWAIT(script_serves(heir)) && heir->watchdog.is_running);
	CHECK(AWAIT(!cast.primary->watchdog.is_running));
	cast.primary->hangs_until =
	    world.now + corosync_lease_times(cast.primary).wait_ms;
	world_pass(corosync_lease_times(cast.primary).wait_ms);
	CHECK(AWAIT(judge_is_whole()) && script_serves(heir));
	CHECK_EQ(script_rebooted(), 0);
}

static void
after_a_clean_demotion_a_keeper_may_hang(void)
{
	run(switch_over);
}

static void
cut_off_primary(void)
{
	int64_t since = world.now;

	CHECK(cast.primary->watchdog.is_running);
	cast.primary->side = 1;
	/* Otherwise Pacemaker's stop of the database would stop the watchdog.
	 */
	cast.primary->resource.joins_at = NEVER;
	CHECK(AWAIT(!script_primary_lives()));
	CHECK_LT(
	    world.now - since, corosync_lease_times(cast.primary).lease_ms);
	CHECK(!cast.standbys[0]->has_address && !cast.standbys[1]->has_address);
	CHECK(AWAIT(!cast.primary->watchdog.is_running));
	world_pass(corosync_lease_times(cast.primary).wait_ms);
	CHECK(AWAIT(script_standby_serves()));
	cast.primary->side = 0;
	cast.primary->resource.joins_at = world.now;
	CHECK(AWAIT(judge_is_whole()));
	CHECK_EQ(script_rebooted(), 0);
}

static void
an_isolated_primary_is_killed_and_its_node_is_not_reset(void)
{
	run(cut_off_primary);
}

static void
stop_keeper_in_pause(void)
{
	struct node *primary = cast.primary;
	int64_t wait_ms = corosync_lease_times(primary).wait_ms;

	world.healthy = primary;
	CHECK(primary->watchdog.is_running);
	CHECK(script_set_pause(primary, true));
	CHECK(AWAIT(!primary->watchdog.is_running));
	/* S4 and S5 do not apply during a pause. */
	primary->excused_until = NEVER;
	node_restart_keeper(primary, 2 * wait_ms);
	CHECK(STAYS(script_primary_lives(), 2 * wait_ms));
	CHECK(AWAIT(script_have_view(primary->cluster)));
	CHECK(script_set_pause(cast.standbys[0], false));
	CHECK(AWAIT(primary->watchdog.is_running));
	primary->excused_until = 0;
	CHECK(STAYS(script_primary_lives(), wait_ms));
	CHECK_EQ(script_rebooted(), 0);
}

static void
a_pause_stops_the_watchdog_so_that_the_keeper_may_end(void)
{
	run(stop_keeper_in_pause);
}

static void
stop_database_after_restart(void)
{
	struct node *primary = cast.primary;
	int64_t wait_ms = corosync_lease_times(primary).wait_ms;

	node_restart_keeper(primary, STEP_MS);
	CHECK(AWAIT(script_have_view(primary->cluster)));
	CHECK(primary->watchdog.is_running);
	primary->resource.is_leaving = true;
	CHECK(AWAIT(!primary->resource.is_started));
	node_restart_keeper(primary, 2 * wait_ms);
	world_pass(2 * wait_ms);
	primary->resource.is_leaving = false;
	CHECK_EQ(script_rebooted(), 0);
}

static void
a_restarted_keeper_may_end_when_its_database_has_stopped(void)
{
	run(stop_database_after_restart);
}

CHECK_CASES(a_restarted_keeper_may_end_when_its_database_has_stopped,
    a_pause_stops_the_watchdog_so_that_the_keeper_may_end,
    after_a_clean_demotion_a_keeper_may_hang,
    an_isolated_primary_is_killed_and_its_node_is_not_reset)
