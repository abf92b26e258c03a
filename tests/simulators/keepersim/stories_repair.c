/* SPDX-License-Identifier: GPL-2.0-or-later */
/* stories_repair.c - the stories of a standby's start and repair. */
#include "tests/simulators/keepersim/stories.h"

#define SOON_MS 20000

static struct node *primary, *standby;

/* With five nodes, no commit and no failover needs the chosen standby. */
static bool
begin_with(unsigned nnodes)
{
	struct sim_config config = world_usual_config();
	unsigned standbys;

	config.nnodes = nnodes;
	if (!story_begin(config))
		return false;
	primary = judge_primary();
	standbys = primary->cluster & ~primary->bit;
	standby = world_first_in(
	    nnodes == 5 ? standbys & ~primary->server.groups[0].nodes
			: standbys);
	return true;
}

static void
await_copy(unsigned tries)
{
	STORY_UNTIL(
	    standby->copy.tries == tries && standby->copy.source_pid != 0,
	    SOON_MS);
}

/* A server that dies after its start has ended is also recovered by Pacemaker,
 * which may end the first copy. */
static void
damage_at_start(void)
{
	faults_damage(standby);
	standby->server.panic_ms = 0;
}

static void
expect_repair(int64_t ms)
{
	if (!world_await(judge_is_whole, ms))
		judge_violation("S8: the standby is not repaired in time");
}

/* The old primary returns with commits that a forced promotion gave up. */
void
story_return_after_loss(void)
{
	if (!begin_with(3))
		return;
	story_delay_streams(standby->bit, 6000);
	world_pass(2000);
	story_hold_pacemaker(~0U);
	server_kill(
	    world_first_in(primary->cluster & ~primary->bit & ~standby->bit));
	story_power_off(primary->bit);
	world_pass(6000);
	(void)loss_force(standby);
	world_pass(200);
	actions_begin(standby, ACTION_PROMOTE);
	STORY_UNTIL(server_is_primary(standby), SOON_MS);
}

void
story_damaged_standby(void)
{
	if (!begin_with(3))
		return;
	faults_damage(standby);
	expect_repair(SOON_MS);
}

void
story_no_space_for_copy(void)
{
	if (!begin_with(3))
		return;
	standby->server.no_space_until = world.now + 10000;
	faults_damage(standby);
	expect_repair(10000 + SOON_MS);
}

void
story_ordered_rebuild(void)
{
	if (!begin_with(3))
		return;
	(void)faults_order_rebuild(standby);
	STORY_UNTIL(copy_runs(standby), 2000);
	if (!copy_runs(standby))
		judge_violation(
		    "S6: an ordered rebuild does not begin within 2 s");
}

void
story_hanging_copy(void)
{
	if (!begin_with(3))
		return;
	standby->copy.hangs = true;
	faults_damage(standby);
	expect_repair(10000 + SOON_MS);
}

void
story_slow_copy(void)
{
	if (!begin_with(3))
		return;
	standby->copy.slow_until = NEVER;
	damage_at_start();
	await_copy(1);
	world_pass(15000);
	if (standby->copy.tries != 1 || !copy_runs(standby))
		judge_violation("S8: a copy is ended although it advances");
}

/* The third try may stand still for much longer than a failover takes. */
void
story_source_loses_power(void)
{
	if (!begin_with(5))
		return;
	faults_damage(standby);
	for (unsigned tries = 1; tries < 3; tries++) {
		await_copy(tries);
		copy_kill(standby);
	}
	await_copy(3);
	story_power_off(primary->bit);
	STORY_UNTIL(standby->server.source != NULL, SOON_MS);
	if (standby->server.source == NULL)
		judge_violation("S8: no copy from the new primary follows");
}

void
story_failing_copies(void)
{
	int64_t pause_ms = 0;

	if (!begin_with(3))
		return;
	standby->copy.fails_until = NEVER;
	damage_at_start();
	STORY_UNTIL(standby->copy.tries == 1, SOON_MS);
	for (unsigned tries = 2; tries <= 4; tries++) {
		int64_t since = world.now;

		STORY_UNTIL(
		    standby->copy.tries == tries, tries < 4 ? SOON_MS : 90000);
		if (standby->copy.tries != tries)
			judge_violation("S8: a failed copy is not repeated");
		if (world.now - since < pause_ms + 500)
			judge_violation(
			    "S6: the pauses between copies do not grow");
		pause_ms = world.now - since;
	}
	if (standby->resource.reason.text[0] == '\0')
		judge_violation("S8: failed copies are not reported");
	standby->copy.fails_until = 0;
}

/* The copy has changed nothing, and no other node is promoted. */
void
story_source_lost_before_copy(void)
{
	if (!begin_with(3))
		return;
	standby->copy.fails_until = NEVER;
	(void)faults_order_rebuild(standby);
	STORY_UNTIL(copy_runs(standby), SOON_MS);
	story_hold_pacemaker(~0U);
	story_power_off(primary->bit);
	STORY_UNTIL(server_answers(standby), SOON_MS);
	if (!server_answers(standby))
		judge_violation("S8: intact data stays down without a source");
	standby->copy.fails_until = 0;
}

void
story_slow_start_in_failover(void)
{
	if (!begin_with(5))
		return;
	standby->server.listen_delay_ms = 8000;
	server_kill(standby);
	STORY_UNTIL(standby->server.pid != 0, SOON_MS);
	server_kill(primary);
}
