/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Changes of the nodes, with the plans of the real commands. */
#include "tests/keepersim/changes.h"
#include "tests/unit/simulated/script.h"

/* The new node gets the id 1, and so comes before the other in the list. */
static void
replace_first_node_with_a_reboot_between(void)
{
	struct node *lost = &world.nodes[0], *other = &world.nodes[1];

	world_pass(2000);
	node_power_off(lost, NEVER);
	CHECK(AWAIT(script_serves(other) && script_have_view(other->bit)));
	CHECK(AWAIT(commands_replace(other, lost, lost)));
	node_power_off(other, 3000);
	CHECK(AWAIT(judge_is_whole()));
	world.healthy = other;
	CHECK(commands_add(other, world_add_server(), false));
}

static void
a_single_node_keeps_its_vote_when_a_node_with_a_lower_id_is_added(void)
{
	struct sim_config config = world_pair_config();

	script_run(&config, replace_first_node_with_a_reboot_between);
}

/* Meanwhile the last node has had its place in the list. */
static void
add_running_server_again(void)
{
	struct node *old = &world.nodes[1], *server = world_add_server();
	const struct link_watch *watch = &world.nodes[0].links.watch;

	changes_lose(old);
	changes_remove(old);
	node_boot_in(old, 0);
	world_pass(10000);
	changes_reuse(server, old, false);
	CHECK(!moment_is_set(watch->heard[2]));
	changes_add(server, false);
}

static void
a_removed_server_is_not_its_own_rival_when_it_is_added_again(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, add_running_server_again);
}

/* The node that shut the server out is gone, and the other one is off while the
 * list changes. */
static void
add_shut_out_server_during_reboot(void)
{
	struct node *old = &world.nodes[2], *server = world_add_server();
	struct node *first = &world.nodes[0], *last = &world.nodes[1];

	changes_lose(old);
	changes_remove(old);
	node_boot_in(old, 0);
	CHECK(AWAIT(old->is_on && old->links.watch.left_out_by != 0));
	if (old->links.watch.left_out_by == last->id) {
		last = first;
		first = &world.nodes[1];
	}
	changes_reuse(server, old, false);
	changes_lose(first);
	changes_replace(first, first);
	world_pass(3000);
	world.healthy = NULL;
	node_power_off(last, 3000);
	server->id = first->id;
	world.members |= server->bit;
	EACH_IN (node, world.members)
		corosync_reload(node, &last->conf, world.members);
	node_boot_in(server, 0);
	CHECK(AWAIT(script_have_view(world.members)));
}

static void
a_shut_out_server_joins_a_node_that_has_missed_its_addition(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, add_shut_out_server_during_reboot);
}

static void
fail_new_nodes_disk(void)
{
	struct node *last = cast.primary, *server = world_add_server();
	const struct view *view = &server->keeper.databases.all[0].view;

	EACH_IN (node, world.members & ~last->bit)
		node_power_off(node, NEVER);
	world_pass(10000);
	CHECK(commands_survive(last));
	CHECK(AWAIT(judge_is_whole()));
	world_watch_log("the record cannot be written here");
	server->disk_fails_until = world.now + 9000;
	CHECK(commands_add(last, server, false));
	CHECK(world_logged() > 0 && !view->is_volatile);
}

static void
a_new_node_becomes_an_elector_when_its_disk_has_recovered(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, fail_new_nodes_disk);
}

CHECK_CASES(a_new_node_becomes_an_elector_when_its_disk_has_recovered,
    a_shut_out_server_joins_a_node_that_has_missed_its_addition,
    a_removed_server_is_not_its_own_rival_when_it_is_added_again,
    a_single_node_keeps_its_vote_when_a_node_with_a_lower_id_is_added)
