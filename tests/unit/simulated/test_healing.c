/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lost nodes and failed servers return without a command. */
#include "keeper/core/sync/rule_text.h"
#include "tests/unit/simulated/script.h"

/* Indexes for node_in_role(). */
static const unsigned orders[][3] = { { 0, 1, 2 }, { 0, 2, 1 }, { 1, 0, 2 },
	{ 1, 2, 0 }, { 2, 0, 1 }, { 2, 1, 0 } };
static const unsigned *order;

static struct node *
node_in_role(unsigned role)
{
	return role == 0 ? cast.primary : cast.standbys[role - 1];
}

static void
run_on_three_nodes(void (*script)(void))
{
	struct sim_config config = world_usual_config();

	script_run(&config, script);
}

static void
run_in_every_order(void (*script)(void))
{
	for (size_t i = 0; i < sizeof(orders) / sizeof(orders[0]); i++) {
		order = orders[i];
		run_on_three_nodes(script);
	}
}

static bool
any_node_serves(void)
{
	return judge_primary() != NULL && script_serves(judge_primary());
}

static void
boot_until_online(struct node *node)
{
	node_boot_in(node, 0);
	CHECK(AWAIT(node->is_on && node->resource.joins_at <= world.now));
}

static void
lose_two_and_boot(struct node *first, struct node *second)
{
	node_power_off(node_in_role(order[0]), NEVER);
	world_pass(200);
	node_power_off(node_in_role(order[1]), NEVER);
	world_pass(world_between(0, 10000));
	boot_until_online(first);
	boot_until_online(second);
}

static void
return_in_the_same_order(void)
{
	lose_two_and_boot(node_in_role(order[0]), node_in_role(order[1]));
}

static void
return_in_reverse(void)
{
	lose_two_and_boot(node_in_role(order[1]), node_in_role(order[0]));
}

static void
two_lost_nodes_return_in_every_order(void)
{
	run_in_every_order(return_in_the_same_order);
	run_in_every_order(return_in_reverse);
}

static void
boot_two_after_blackout(void)
{
	EACH_NODE (node)
		node_power_off(node, NEVER);
	world_pass(1000);
	boot_until_online(node_in_role(order[0]));
	boot_until_online(node_in_role(order[1]));
}

static void
boot_the_third_at_once(void)
{
	boot_two_after_blackout();
	boot_until_online(node_in_role(order[2]));
}

static void
after_a_blackout_the_nodes_return_in_every_order(void)
{
	run_in_every_order(boot_the_third_at_once);
}

static void
boot_the_third_when_two_serve(void)
{
	boot_two_after_blackout();
	CHECK(AWAIT(any_node_serves()));
	boot_until_online(node_in_role(order[2]));
}

static void
after_a_blackout_any_two_nodes_serve(void)
{
	run_in_every_order(boot_the_third_when_two_serve);
}

static void
hang_server(struct node *node)
{
	node->server.mute_until = NEVER;
	node->server.is_frozen = node == cast.primary;
	if (node != cast.primary)
		node->server.lags_until = NEVER;
}

static void (*hurt)(struct node *node);
static unsigned hurt_role;

static void
hurt_one_server(void)
{
	unsigned synchronous = cast.primary->server.groups[0].nodes;
	unsigned roles[] = { cast.primary->bit, synchronous,
		world.members & ~cast.primary->bit & ~synchronous };
	struct node *node = world_first_in(roles[hurt_role]);
	pid_t pid = node->server.pid;

	hurt(node);
	CHECK(AWAIT(node->server.pid != pid));
	node->server.lags_until = 0;
	CHECK(AWAIT(judge_is_whole()));
	CHECK_EQ(script_primary_lives(), node != cast.primary);
	CHECK_EQ(script_rebooted(), 0);
}

static void
a_dead_or_hung_server_returns_whether_or_not_it_is_synchronous(void)
{
	struct sim_config config = world_usual_config();

	config.sync_standbys = 1;
	for (hurt_role = 0; hurt_role < 3; hurt_role++) {
		hurt = server_kill;
		script_run(&config, hurt_one_server);
		hurt = hang_server;
		script_run(&config, hurt_one_server);
	}
}

/* Returns true, so that it can be called at each step of a wait. */
static bool
kill_all_servers(void)
{
	EACH_NODE (node)
		server_kill(node);
	return true;
}

static void
fail_all_starts(void)
{
	int64_t begun;

	CHECK(STAYS(script_serves(cast.primary), REPORTED_MS));
	begun = world.now;
	world_watch_log("clearing this node's failed start");
	CHECK(STAYS(kill_all_servers(), 100000));
	CHECK_GT(world_logged(), 3 * 10);
	world_watch_log("this node's failed start is left to Pacemaker");
	CHECK(AWAIT(kill_all_servers() && world_logged() > 0));
	CHECK_GE(world.now - begun, 120000);
	CHECK(AWAIT(kill_all_servers() && world_logged() == 3));
	world_watch_log("clearing this node's failed start");
	CHECK(STAYS(kill_all_servers() && world_logged() == 0, 30000));
	EACH_NODE (node)
		CHECK_GT(node->resource.banned_until, world.now);
}

static void
after_two_minutes_a_failed_start_is_left_to_pacemaker(void)
{
	run_on_three_nodes(fail_all_starts);
}

static void
switch_over_beside_stalled_standby(void)
{
	struct node *stalled = cast.standbys[0], *heir = cast.standbys[1];
	struct request request = { .kind = REQUEST_SWITCHOVER };
	pid_t pid = stalled->server.pid;

	world_watch_log("has not connected to the new primary");
	stalled->server.connects_at = NEVER;
	request.switchover.node = heir->name;
	CHECK_STR(script_refusal(cast.primary, request), "");
	CHECK(AWAIT(script_serves(heir)));
	CHECK(STAYS(stalled->server.pid == pid, 20000));
	CHECK(AWAIT(stalled->server.source == heir));
	CHECK_NE(stalled->server.pid, pid);
	CHECK(IS_PTR(world_first_logger(), stalled));
	CHECK_EQ(script_rebooted(), 0);
}

static void
a_standby_that_does_not_connect_to_a_new_primary_is_restarted(void)
{
	run_on_three_nodes(switch_over_beside_stalled_standby);
}

static void
lose_the_only_standby_that_could_follow(void)
{
	struct node *heir, *third;

	for (unsigned i = 0; i < 2; i++) {
		cast.standbys[i]->server.lags_until = world.now + 1000;
		cast.standbys[i]->server.connects_at = NEVER;
	}
	world_pass(500);
	world_watch_log("must be rebuilt before commits return");
	cast.primary->server.listen_delay_ms = 3000;
	server_kill(cast.primary);
	CHECK(AWAIT(judge_primary() != NULL));
	heir = judge_primary();
	third = cast.standbys[heir == cast.standbys[0] ? 1 : 0];
	CHECK(heir != cast.primary);
	node_power_off(third, NEVER);
	CHECK(AWAIT(script_serves(heir)));
	CHECK(IS_PTR(world_first_logger(), heir));
	CHECK(IS_PTR(cast.primary->server.source, heir));
	node_boot_in(third, 0);
}

static void
a_rebuild_that_old_rules_forbid_begins_when_no_other_standby_is_left(void)
{
	run_on_three_nodes(lose_the_only_standby_that_could_follow);
}

static void
set_device(bool has_device)
{
	EACH_NODE (node) {
		struct conf conf = node->conf;

		conf.has_device = has_device;
		conf.device_votes = has_device;
		corosync_reload(node, &conf, node->cluster);
	}
}

static void
lose_disk_without_device(void)
{
	struct node *lost = cast.standbys[0];

	set_device(false);
	world_pass(10000);
	node_power_off(lost, 10000);
	host_erase_disk(lost);
	server_erase(lost);
	CHECK(AWAIT(judge_primary() == NULL));
	CHECK(STAYS(judge_primary() == NULL, 30000));
	set_device(true);
	/* The lost node may have taken over, as far as the other one can know.
	 */
	CHECK(STAYS(judge_primary() == NULL, 30000));
	CHECK(loss_force(cast.primary));
}

static void
a_pair_that_has_lost_a_disk_needs_a_quorum_device_and_force(void)
{
	struct sim_config config = world_pair_config();

	script_run(&config, lose_disk_without_device);
}

static void
boot_without_the_old_primary(void)
{
	struct node *broken = cast.standbys[0], *heir = cast.standbys[1];

	broken->server.source = NULL;
	broken->server.connects_at = NEVER;
	CHECK(AWAIT(cast.primary->server.groups[0].nodes == heir->bit &&
		    script_record(heir)->nrules == 1));
	EACH_NODE (node)
		node_power_off(node, node == cast.primary ? NEVER : 1000);
	server_erase(broken);
	CHECK(AWAIT(heir->has_address));
	CHECK_HAS(heir->server.names, RULE_TEXT_PLACEHOLDER);
	node_boot_in(cast.primary, 0);
	CHECK(AWAIT(script_serves(heir)));
}

static void
after_a_boot_a_promotion_does_not_wait_for_the_name_of_a_lost_node(void)
{
	run_on_three_nodes(boot_without_the_old_primary);
}

static bool
is_stream_missed(const char *cause)
{
	const struct finding *finding =
	    judge_finding(cast.primary, FINDING_STANDBY_NO_STREAM);

	return finding != NULL && strstr(finding->what.text, cause) != NULL;
}

static void
interrupt_stream(void)
{
	struct server *standby = &cast.standbys[0]->server;

	standby->source = NULL;
	standby->connects_at = NEVER;
	CHECK(AWAIT(is_stream_missed("has no stream")));
	standby->connects_at = world.now;
	CHECK(STAYS(!is_stream_missed("brings no WAL"), 5000));
	CHECK(!is_stream_missed(""));
}

static void
a_stream_that_has_just_returned_is_not_blamed(void)
{
	run_on_three_nodes(interrupt_stream);
}

CHECK_CASES(a_pair_that_has_lost_a_disk_needs_a_quorum_device_and_force,
    a_stream_that_has_just_returned_is_not_blamed,
    two_lost_nodes_return_in_every_order,
    after_a_blackout_the_nodes_return_in_every_order,
    after_a_blackout_any_two_nodes_serve,
    a_dead_or_hung_server_returns_whether_or_not_it_is_synchronous,
    after_two_minutes_a_failed_start_is_left_to_pacemaker,
    a_standby_that_does_not_connect_to_a_new_primary_is_restarted,
    a_rebuild_that_old_rules_forbid_begins_when_no_other_standby_is_left,
    after_a_boot_a_promotion_does_not_wait_for_the_name_of_a_lost_node)
