/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * changes.c - random histories in which an administrator changes the nodes.
 * Servers that have left boot again, and new ones have a past.  Each history
 * ends with a failover.
 */
#include <string.h>

#include "lib/node_set.h"
#include "tests/keepersim/world.h"

#define NODES_MOST  5
#define ATTEMPTS_MS 90000
#define CALM_MS     15000 /* the longest fault */
#define FAILOVER_MS 60000

/* A node of another cluster; only its disks are used. */
static struct node foreigner;
static bool has_foreigner;

static unsigned
count_members(void)
{
	return node_set_count(world.members);
}

/* Servers that have left. */

/* Those with a cluster's configuration, and with an address of their own. */
static unsigned
old_servers(void)
{
	unsigned nodes = 0;

	EACH_IN (node, ~world.members & ~world.stopped)
		if (node->cluster != 0)
			nodes |= node->bit;
	return nodes;
}

/* Two running servers with one address are not modelled. */
static void
take_address(struct node *server, struct node *old)
{
	strcpy(server->host, old->host);
	server->address = old->address;
	node_power_off(old, NEVER);
	node_boot_in(old, NEVER);
	old->has_successor = true;
}

static void
take_name(struct node *server, const struct node *old)
{
	strcpy(server->name, old->name);
	strcpy(server->application_name, old->application_name);
}

static void
boot_old_servers(int64_t within_ms)
{
	EACH_IN (node, old_servers())
		if (!node->is_on && !node->has_successor && !world_one_in(6))
			node_boot_in(node, world_between(0, within_ms));
}

/* gaussha survive demands that the lost nodes stay off until it has ended. */
void
changes_on_removal(struct node *node)
{
	if (!node->was_in_lost_majority && !node->has_successor &&
	    (world.stopped & node->bit) == 0 && world_one_in(2))
		node_boot_in(
		    node, world_between(0, world_one_in(2) ? 1000 : 30000));
}

/* New servers. */

static void
copy_disks(struct node *server, const struct node *from, bool with_data)
{
	memcpy(server->disk, from->disk, sizeof(server->disk));
	server->has_void_records = true;
	if (!with_data)
		return;
	server->server.wal = from->server.wal;
	server->server.incarnation = from->server.incarnation;
	server->server.is_half_built = from->server.is_half_built;
}

/* The other cluster has seen more views and terms than a young one. */
static void
run_foreign_cluster(uint64_t seed)
{
	struct sim_config config = world_usual_config();
	struct wal *wal = &foreigner.server.wal;

	world_trace(NULL, "another cluster runs first");
	if (!faults_set_up(&config, ~seed))
		return;
	for (int64_t n = world_between(1, 6); n > 0; n--) {
		node_restart_keeper(world_any_in(world.members), 0);
		world_pass(600);
	}
	copy_disks(&foreigner, world_any_in(world.members), true);
	wal->system = 3;
	for (unsigned i = 0; i < wal->nruns; i++)
		wal->runs[i].id += 1000000;
}

static struct node *
obtain_server(void)
{
	struct node *server = world_add_server();
	struct node *other = world_any_in(server->bit - 1);
	bool with_data = world_one_in(2);

	if (has_foreigner && !world_one_in(3)) {
		world_trace(server, "it comes from another cluster");
		copy_disks(server, &foreigner, with_data);
	} else if (world_has_member(other) && world_one_in(3)) {
		world_trace(server, "it is a clone of %s", other->name);
		copy_disks(server, other, with_data);
	} else if (!world_has_member(other) && !other->has_successor &&
		   world_one_in(2)) {
		world_trace(server, "it was %s", other->name);
		take_address(server, other);
		if (!world_has_member(node_named(other->name)))
			take_name(server, other);
		copy_disks(server, other, with_data);
	}
	return server;
}

/* The administrator. */

/* Without a fault, no change and no old server may stop the primary. */
static void
protect_primary(void)
{
	struct node *primary = judge_primary();

	world.healthy =
	    primary != NULL && primary->has_address ? primary : NULL;
}

/* Returns false once a command has been repeated for too long. */
static bool
may_repeat(int64_t since)
{
	world_pass(2000);
	if (world.now - since > ATTEMPTS_MS)
		judge_violation("S8: a change of the nodes does not finish");
	return world.violation == NULL;
}

static void
add_server(struct node *server, bool is_replacement)
{
	struct node *self = world_any_in(world.members);
	int64_t since = world.now;

	while (!commands_add(self, server, is_replacement) && may_repeat(since))
		;
}

static void
lose(unsigned nodes)
{
	world.healthy = NULL;
	EACH_IN (node, nodes)
		node_power_off(node, NEVER);
}

static bool
has_failed_over(void)
{
	const struct node *primary = judge_primary();

	return primary != NULL && primary->has_address &&
	       world.now - world.last_commit.at <= 100 &&
	       world.last_commit.term == primary->server.term &&
	       corosync_delivers(primary);
}

/* A keeper needs some seconds until a node that has returned counts again. */
static void
lose_one(struct node *node)
{
	world_pass(world_between(2000, 12000));
	lose(node->bit);
	if (!world_await(has_failed_over, FAILOVER_MS))
		judge_violation(
		    "S8: the cluster does not survive the loss of one node");
	protect_primary();
}

/* Changes.  Each begins in a whole cluster. */

static void
add(void)
{
	if (count_members() < NODES_MOST)
		add_server(obtain_server(), false);
}

static void
remove_one(void)
{
	bool is_lost = world_one_in(2);
	struct node *node =
	    world_any_in(world.members & ~(is_lost ? 0 : judge_primary()->bit));
	struct node *self = world_any_in(world.members & ~node->bit);

	if (count_members() < 3)
		return;
	if (is_lost)
		lose_one(node);
	for (int64_t since = world.now;
	     !commands_remove(self, node) && may_repeat(since);)
		;
}

static void
replace(void)
{
	struct node *lost = world_any_in(world.members);
	struct node *self = world_any_in(world.members & ~lost->bit);
	struct node *server = obtain_server();

	lose_one(lost);
	if (count_members() == 2 || world_one_in(3))
		take_name(server, lost);
	if (world_one_in(3))
		take_address(server, lost);
	for (int64_t since = world.now; !commands_replace(self, lost, server);)
		if (!may_repeat(since))
			return;
	world_pass(world_between(1000, 6000));
	add_server(server, true);
}

/* The old servers may serve for a while, if they are a majority. */
static void
boot_members_last(void)
{
	int64_t ms = world_between(3000, 35000);

	if (old_servers() == 0)
		return;
	world.healthy = NULL;
	EACH_IN (node, world.members)
		node_power_off(node, ms + world_between(0, 3000));
	boot_old_servers(3000);
}

/* The way back leads to a pair with a quorum device, or to three nodes. */
static void
survive(void)
{
	unsigned left = world_any_in(world.members)->bit;

	if (count_members() == NODES_MOST)
		left |= world_any_in(world.members)->bit;
	lose(world.members & ~left);
	if (count_members() == 2 || world_one_in(3))
		EACH_IN (node, left)
			node_power_off(node, 3000);
	world_pass(world_between(8000, 20000));
	if (!commands_survive(world_any_in(left))) {
		EACH_IN (node, world.members & ~left)
			node_boot_in(node, 0);
		if (world.members == left)
			judge_violation(
			    "S8: gaussha survive leaves no primary");
		return;
	}
	if (world_one_in(3))
		boot_old_servers(world_one_in(2) ? 1000 : 30000);
	else if (world_one_in(3) && faults_await_whole())
		boot_members_last();
	for (int64_t n = world_between(1, 2); n > 0 && faults_await_whole();
	     n--) {
		protect_primary();
		if (n == 2) /* the administrator does not insist on the pair */
			(void)commands_add(
			    world_any_in(left), obtain_server(), false);
		else
			add();
	}
}

/* A copy of a node's virtual machine, of which only the address was changed. */
static void
start_clone(void)
{
	const struct node *original = world_any_in(world.members);
	struct node *clone = world_add_server();

	world_trace(clone, "it is a clone of %s", original->name);
	take_name(clone, original);
	copy_disks(clone, original, true);
	clone->id = original->id;
	clone->sync_standbys = world.config.sync_standbys;
	clone->sync_least = world.config.sync_least;
	corosync_reload(clone, &original->conf,
	    (world.members & ~original->bit) | clone->bit);
	node_boot_in(clone, world_between(0, 20000));
}

static const struct {
	const char *name;
	void (*make)(void);
} changes[] = {
	{ "add", add },
	{ "remove", remove_one },
	{ "replace", replace },
	{ "survive", survive },
	{ "clone", start_clone },
};

static void
follow_change(void)
{
	if (world_one_in(4)) {
		boot_members_last();
		return;
	}
	if (old_servers() != 0 && !world_one_in(3)) {
		boot_old_servers(5000);
		world_pass(world_between(0, 15000));
	}
	if (world_one_in(2)) {
		world.healthy = NULL;
		faults_run(world_between(1, 12000));
		faults_heal();
		world_pass(CALM_MS);
	}
}

void
changes_run_history(const struct sim_config *config, uint64_t seed)
{
	struct sim_config chosen = *config;

	/* Otherwise a pair has no failover. */
	if (chosen.nnodes == 2)
		chosen.sync_least = 0;
	has_foreigner = world_one_in(4);
	if (has_foreigner)
		run_foreign_cluster(seed);
	if ((has_foreigner && world.violation != NULL) ||
	    !faults_set_up(&chosen, seed))
		return;
	world_pass(world_between(1000, 6000));
	for (int64_t n = world_between(1, 3); n > 0 && faults_await_whole();
	     n--) {
		int64_t i =
		    world_between(0, sizeof(changes) / sizeof(changes[0]) - 1);

		world_trace(NULL, "CHANGE %s", changes[i].name);
		protect_primary();
		changes[i].make();
		if (faults_await_whole())
			follow_change();
	}
	if (faults_await_whole())
		lose_one(judge_primary());
}
