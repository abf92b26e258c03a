/* SPDX-License-Identifier: GPL-2.0-or-later */
/* stories_changes.c - the stories in which the nodes change. */
#include "tests/simulators/keepersim/changes.h"
#include "tests/simulators/keepersim/stories.h"

#define LOST 6U /* n2 and n3 */

static struct node *const survivor = &world.nodes[0];

/* Without fencing, the lost nodes can serve sooner. */
static bool
begin_with_survivor(void)
{
	struct sim_config config = world_usual_config();

	config.has_fencing = false;
	if (!story_begin(config))
		return false;
	story_power_off(LOST);
	world_pass(8000);
	if (!commands_survive(survivor))
		judge_violation("gaussha survive fails");
	return faults_await_whole();
}

static void
boot_lost_nodes(void)
{
	world.healthy = judge_primary();
	story_boot(LOST);
	world_pass(15000);
}

static void
add_copy_of(const struct node *node)
{
	struct node *server = world_add_server();

	changes_copy_disks(server, node, false);
	world.healthy = judge_primary();
	changes_add(server, false);
}

void
story_lost_nodes_return(void)
{
	if (begin_with_survivor())
		boot_lost_nodes();
}

void
story_lost_nodes_return_after_add(void)
{
	if (!begin_with_survivor())
		return;
	changes_add(world_add_server(), false);
	changes_add(world_add_server(), false);
	boot_lost_nodes();
}

void
story_survivor_boots_last(void)
{
	if (!begin_with_survivor())
		return;
	node_power_off(survivor, 25000);
	story_boot(LOST);
	world_pass(40000);
}

/* It has seen more views than the survivor, and has never heard of its removal.
 */
void
story_lost_node_is_added_again(void)
{
	if (!begin_with_survivor())
		return;
	survivor->side = 1;
	story_boot(LOST);
	for (int i = 0; i < 6; i++) {
		world_pass(1500);
		node_restart_keeper(world_any_in(LOST), 0);
	}
	story_power_off(LOST);
	world.stopped = LOST;
	faults_heal();
	add_copy_of(world_first_in(LOST));
}

void
story_pair_after_survive(void)
{
	if (!begin_with_survivor())
		return;
	changes_add(world_add_server(), false);
	changes_lose(survivor);
}

void
story_replaced_node_boots_at_once(void)
{
	struct node *lost;

	if (!story_begin(world_pair_config()))
		return;
	world_pass(12000);
	lost = world_first_in(~judge_primary()->bit);
	changes_lose(lost);
	changes_replace(lost, lost);
	story_boot(lost->bit);
	world_pass(10000);
}

/* It gets the id that it had there. */
void
story_foreign_server(void)
{
	const struct node *foreigner = changes_make_foreigner(1, 3);

	if (story_begin(world_pair_config()))
		add_copy_of(foreigner);
}

/* The clone's removal must not retire the original. */
void
story_clone_joins_and_leaves(void)
{
	if (!story_begin(world_usual_config()))
		return;
	add_copy_of(survivor);
	changes_remove(&world.nodes[world.nservers - 1]);
	world_pass(2000);
	changes_lose(survivor);
}

void
story_clone_of_lost_primary(void)
{
	if (!story_begin(world_pair_config()))
		return;
	changes_start_clone(judge_primary());
	world_pass(6000);
	changes_lose(judge_primary());
}
