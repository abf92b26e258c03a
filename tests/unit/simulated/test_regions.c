/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Two regions of three nodes.  The primary's region is the first. */
#include "tests/unit/simulated/script.h"

static void
run(void (*script)(void))
{
	struct sim_config config = world_usual_config();

	config.nnodes = SIM_NODES_MAX;
	config.has_regions = true;
	script_run(&config, script);
}

static unsigned
second_region(void)
{
	return ((1U << SIM_NODES_MAX) - 1) & ~cast.primary->cluster;
}

static struct node *
second_node(void)
{
	return world_first_in(second_region());
}

static const struct database *
database_of(const struct node *node)
{
	return &node->keeper.databases.all[0];
}

static unsigned
primaries(void)
{
	unsigned nodes = 0;

	EACH_NODE (node)
		if (server_is_primary(node))
			nodes |= node->bit;
	return nodes;
}

static const char *
refusal(struct node *node, enum request_region action)
{
	return script_refusal(
	    node, (struct request){ .kind = REQUEST_REGION, .action = action });
}

static void
pause_second_region(void)
{
	world.healthy = cast.primary;
	CHECK(script_set_pause(second_node(), true));
	CHECK(AWAIT(database_of(cast.primary)->region.other.is_paused));
	CHECK_HAS(refusal(cast.primary, REQUEST_REGION_SWITCH),
	    "the other region is paused");
	CHECK(script_set_pause(second_node(), false));
}

static void
a_switch_to_a_paused_region_is_refused(void)
{
	run(pause_second_region);
}

static void
cut_all_power(void)
{
	EACH_NODE (node)
		node_power_off(node, world_between(3000, 6000));
	CHECK(STAYS((primaries() & second_region()) == 0, 6000));
	CHECK(AWAIT(judge_is_whole() || (primaries() & second_region()) != 0));
	CHECK_EQ(primaries() & second_region(), 0);
}

static void
after_a_power_cut_of_both_the_same_region_leads(void)
{
	run(cut_all_power);
}

static bool
has_address(unsigned nodes)
{
	EACH_IN (node, nodes)
		if (node->has_address)
			return true;
	return false;
}

static void
take_over_from_running_region(void)
{
	unsigned first = cast.primary->cluster;

	EACH_IN (node, second_region())
		node->side = 1;
	CHECK(
	    AWAIT(refusal(second_node(), REQUEST_REGION_TAKEOVER)[0] == '\0'));
	world.taking_over = second_region();
	world.disowned = first;
	CHECK(AWAIT(
	    has_address(second_region()) && script_serves(judge_primary())));
	CHECK(script_primary_lives() && cast.primary->has_address);

	faults_heal();
	CHECK(AWAIT((primaries() & first) == 0 && !has_address(first)));
	world.disowned = 0;
	CHECK(AWAIT(
	    region_state_own(database_of(cast.primary)).stance == REGION_HELD));
	CHECK(
	    STAYS((primaries() & first) == 0 && script_serves(judge_primary()),
		4000));
	CHECK_STR(refusal(cast.primary, REQUEST_REGION_FOLLOW), "");
}

static void
a_region_that_was_declared_lost_stops_when_it_reaches_the_other(void)
{
	run(take_over_from_running_region);
}

/* A cascade gets ahead if it streams from the primary, as during a switch. */
static void
overtake_leader(void)
{
	struct node *leader = second_node(), *cascade;

	if (leader->server.role != ROLE_STANDBY)
		leader = leader->server.source;
	cascade = world_first_in(second_region() & ~leader->bit);
	leader->server.lags_until = NEVER;
	world_pass(3000);
	cascade->server.wal = cast.primary->server.wal;
	cascade->server.source = NULL;
	CHECK(AWAIT(cascade->resource.memory.repair != REPAIR_IDLE));
	CHECK(STAYS(!copy_runs(cascade), 5000));
	leader->server.lags_until = 0;
}

static void
a_cascade_is_not_rebuilt_from_a_leader_with_less_wal(void)
{
	run(overtake_leader);
}

static void
damage_cascade_without_notices(void)
{
	struct node *cascade = second_node();
	unsigned nkept;

	if (cascade->server.role == ROLE_STANDBY)
		cascade++;
	nkept = cascade->server.nkept;
	EACH_IN (node, second_region())
		node->side = 1;
	world_pass(5000);
	faults_damage(cascade);
	cascade->server.panic_ms = 0;
	CHECK(AWAIT(cascade->server.has_panicked));
	CHECK(STAYS(cascade->server.pid == 0, 5000));
	faults_heal();
	CHECK(!STAYS(!copy_runs(cascade), 10000));
	CHECK_EQ(cascade->server.nkept, nkept + 1);
}

static void
a_damaged_cascade_waits_until_the_primary_is_known(void)
{
	run(damage_cascade_without_notices);
}

/* Its stream then shows nothing about the other region's WAL. */
static bool
stays_cascade(struct node *leader, struct node *source)
{
	leader->server.role = ROLE_CASCADE_STANDBY;
	leader->server.source = source;
	leader->server.source_pid = source->server.pid;
	leader->resource.monitor_at = world.now + 1000;
	return server_answers(leader);
}

static void
let_leader_stream_from_standby(void)
{
	struct node *leader = second_node(), *cascade;

	world_pass(3000);
	if (leader->server.role != ROLE_STANDBY)
		leader = leader->server.source;
	cascade = world_first_in(second_region() & ~leader->bit);
	CHECK(STAYS(stays_cascade(leader, cast.standbys[0]), 1000));
	faults_damage(cascade);
	CHECK(STAYS(
	    stays_cascade(leader, cast.standbys[0]) && !copy_runs(cascade),
	    6000));
}

static void
no_node_is_rebuilt_from_a_leader_that_is_still_a_cascade(void)
{
	run(let_leader_stream_from_standby);
}

CHECK_CASES(no_node_is_rebuilt_from_a_leader_that_is_still_a_cascade,
    a_damaged_cascade_waits_until_the_primary_is_known,
    a_cascade_is_not_rebuilt_from_a_leader_with_less_wal,
    a_switch_to_a_paused_region_is_refused,
    after_a_power_cut_of_both_the_same_region_leads,
    a_region_that_was_declared_lost_stops_when_it_reaches_the_other)
