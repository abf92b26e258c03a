/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The causes that the history gives for failovers. */
#include <stdarg.h>

#include "tests/unit/simulated/script.h"

static const char *
last_cause(const struct node *node)
{
	const struct history *history = &node->keeper.databases.all[0].history;

	return history->entries[history->n - 1].cause;
}

static void __attribute__((format(printf, 1, 2)))
expect_cause(const char *format, ...)
{
	char expected[HISTORY_CAUSE_MAX];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(expected, sizeof(expected), format, arguments);
	va_end(arguments);
	CHECK(AWAIT(!judge_is_whole()));
	CHECK(AWAIT(judge_is_whole()));
	world_pass(2000);
	EACH_NODE (node)
		CHECK_STR(last_cause(node), expected);
}

/* A node stores that it serves only when the promotion is over. */
static void
settle(void)
{
	world_pass(6000);
}

static void
run_on_three_and_two(void (*script)(void))
{
	struct sim_config three = world_usual_config();
	struct sim_config pair = world_pair_config();

	script_run(&three, script);
	script_run(&pair, script);
}

static void
cut_power(void)
{
	settle();
	node_power_off(cast.primary, 20000);
	expect_cause("%s was not in the cluster; it lost power or was reset",
	    cast.primary->name);
}

static void
a_power_cut_is_named_when_the_node_returns(void)
{
	run_on_three_and_two(cut_power);
}

static void
cut_network(void)
{
	settle();
	cast.primary->side = 1;
	CHECK(AWAIT(script_serves(cast.standbys[0]) ||
		    (world.config.nnodes > 2 && script_standby_serves())));
}

static void
cut_and_reconnect(void)
{
	cut_network();
	cast.primary->side = 0;
	expect_cause("%s was not in the cluster; its network was cut",
	    cast.primary->name);
}

static void
a_cut_network_is_named(void)
{
	run_on_three_and_two(cut_and_reconnect);
}

static void
cut_and_fence(void)
{
	cut_network();
	node_power_off(cast.primary, 5000);
	cast.primary->side = 0;
	expect_cause("%s was not in the cluster; its network was cut",
	    cast.primary->name);
}

static void
a_fencing_does_not_hide_a_cut_network(void)
{
	run_on_three_and_two(cut_and_fence);
}

static void
hang_keeper(void)
{
	settle();
	cast.primary->hangs_until = world.now + 40000;
	expect_cause("the keeper of %s hung", cast.primary->name);
}

static void
a_hung_keeper_is_named_although_the_watchdog_resets_its_node(void)
{
	struct sim_config tolerant = world_usual_config();

	run_on_three_and_two(hang_keeper);
	tolerant.tolerance_s = 10;
	script_run(&tolerant, hang_keeper);
}

static void
end_keeper(void)
{
	settle();
	node_kill_keeper(cast.primary, 40000);
	expect_cause(
	    "the keeper of %s ended or left the others", cast.primary->name);
}

static void
a_keeper_that_does_not_return_is_named(void)
{
	run_on_three_and_two(end_keeper);
}

static void
stall_node(void)
{
	settle();
	cast.primary->stalled_until = world.now + 20000;
	expect_cause(
	    "%s was not in the cluster; it stalled", cast.primary->name);
}

static void
a_stalled_node_is_named_if_nothing_resets_it(void)
{
	struct sim_config config = script_unfenced_config();

	script_run(&config, stall_node);
}

static void
cut_all_power(void)
{
	settle();
	EACH_NODE (node)
		node_power_off(node, 5000);
	expect_cause("all nodes lost power or were reset");
}

static void
a_power_cut_of_all_nodes_is_named(void)
{
	run_on_three_and_two(cut_all_power);
}

static void
cut_all_power_and_lose_primary(void)
{
	settle();
	EACH_NODE (node)
		node_power_off(node, node == cast.primary ? 40000 : 5000);
	expect_cause(
	    "the nodes lost power or were reset, and %s had not returned",
	    cast.primary->name);
}

static void
a_primary_that_boots_late_is_named(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, cut_all_power_and_lose_primary);
}

static void
hang_database(void)
{
	settle();
	cast.primary->server.mute_until = NEVER;
	cast.primary->server.is_frozen = true;
	expect_cause("the database of %s hung", cast.primary->name);
}

static void
a_hung_database_is_named(void)
{
	run_on_three_and_two(hang_database);
}

/* Neither trouble lasts long enough for a failover. */
static void
recover_and_die(void)
{
	settle();
	cast.primary->server.mute_until = world.now + 3500;
	world_pass(6000);
	node_restart_keeper(cast.primary, 0);
	world_pass(5000);
	CHECK(script_primary_lives());
	server_kill(cast.primary);
	expect_cause("the database of %s died", cast.primary->name);
}

static void
a_trouble_that_has_passed_is_not_blamed(void)
{
	run_on_three_and_two(recover_and_die);
}

CHECK_CASES(a_power_cut_is_named_when_the_node_returns, a_cut_network_is_named,
    a_fencing_does_not_hide_a_cut_network,
    a_hung_keeper_is_named_although_the_watchdog_resets_its_node,
    a_keeper_that_does_not_return_is_named,
    a_stalled_node_is_named_if_nothing_resets_it,
    a_power_cut_of_all_nodes_is_named, a_primary_that_boots_late_is_named,
    a_hung_database_is_named, a_trouble_that_has_passed_is_not_blamed)
