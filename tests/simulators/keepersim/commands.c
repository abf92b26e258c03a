/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * commands.c - gaussha add, remove, replace and survive.  Their refusals, plans
 * and waits are the product's, and use the keeper's status.  This file gathers
 * their other facts from the models, and does what pcs would do for each step.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/admin/command_survive.h"
#include "cli/cluster/status_lookup.h"
#include "cli/items.h"
#include "cli/nodes/command_replace.h"
#include "cli/nodes/nodes_observe.h"
#include "cpg/decide_device_votes.h"
#include "lib/node_set.h"
#include "lib/text.h"
#include "tests/simulators/keepersim/changes.h"

#define POLL_MS 500
#define WAIT_MS 60000

/* The running command. */
static struct {
	struct node *self;
	unsigned subjects; /* the servers that join or leave */
	struct conf file;  /* the local corosync.conf, and its nodes */
	unsigned listed;
} command;

static struct nodes_facts facts;
static struct nodes_plan plan;

static bool
refuse(const char *reason)
{
	world_trace(command.self, "the command fails: %s", reason);
	return false;
}

static void
begin(struct node *self, const char *name, unsigned subjects)
{
	world_trace(
	    self, "COMMAND gaussha %s, for the servers %#x", name, subjects);
	command.self = self;
	command.subjects = subjects;
	command.file = self->conf;
	command.listed = self->cluster;
}

/* The cluster is not whole while a command changes its nodes: a pair's device
 * has no vote yet, for example, and the keepers rightly report that. */
static void
pass_in_command(int64_t ms)
{
	if (world.disturbed_at != NEVER)
		world.disturbed_at = world.now + ms;
	world_pass(ms);
}

/* Returns false at the deadline, and if the command has ended with its host. */
static bool
poll_until(int64_t deadline)
{
	pass_in_command(POLL_MS);
	return world.now < deadline && world.violation == NULL &&
	       command.self->is_on;
}

/* Facts. */

/* Returns NULL without a keeper.  The result is valid until the next call. */
static const struct status_database *
read_status(void)
{
	static struct keeper_status status;
	struct request request = { .kind = REQUEST_STATUS };
	struct answer answer;
	struct why why;

	keeper_status_free(&status);
	if (!faults_command(command.self, &request, &answer) ||
	    !keeper_status_parse(node_reply(), &status, &why))
		return NULL;
	return status_lookup_database(&status, DATABASE, &why);
}

static bool
is_online(const struct node *node)
{
	return (command.self->ring_nodes & node->bit) != 0 &&
	       node->resource.joins_at <= world.now;
}

static bool
reaches_all(unsigned nodes)
{
	EACH_IN (node, nodes)
		if (!node_reaches(command.self, node))
			return false;
	return true;
}

/* A parameter with its default counts as unset. */
static void
observe_resource(struct cib_database *resource)
{
	const struct sim_config *config = &world.config,
				usual = world_usual_config();

	strcpy(resource->name, DATABASE);
	resource->is_soft = !config->has_watchdog;
	resource->may_stand_alone = config->sync_least == 0;
	resource->wants_one_standby = config->sync_standbys == 1;
	if (config->sync_standbys != usual.sync_standbys)
		resource->sync_standbys =
		    (struct cib_count){ true, config->sync_standbys };
	if (config->sync_least != usual.sync_least)
		resource->sync_least =
		    (struct cib_count){ true, config->sync_least };
}

static void
observe(const struct node *node, bool is_replacement)
{
	const struct node *self = command.self;
	bool is_listed = (command.listed & node->bit) != 0;

	facts = (struct nodes_facts){ .node.naddresses = 1,
		.is_listed = is_listed,
		.was_listed = node->id != 0,
		.is_leaving = node->id != 0,
		.is_self = node == self,
		.is_online = is_online(node),
		.is_unclean = world.config.has_fencing &&
			      (self->resource.unclean & node->bit) != 0,
		.server = { .answers = true,
		    .is_authorised = true,
		    .is_examined = true,
		    .has_gaussha = true,
		    .has_key = is_listed },
		.nlinks = 1,
		.reaches_others = reaches_all(command.listed & ~node->bit),
		.starts_at_boot = true,
		.device = command.file.has_device ? NODES_DEVICE_GATEWAY
						  : NODES_DEVICE_NONE,
		.votes = command.file.device_votes,
		.gateway = GATEWAY,
		.is_replacement = is_replacement,
		.ndatabases = 1 };
	TEXT_COPY(facts.node.name, node->name);
	TEXT_COPY(facts.node.addresses[0], node->host);
	EACH_IN (other, command.listed & ~node->bit) {
		facts.nothers++;
		items_append(facts.others, NODES_LIST_MAX, other->name);
		if (!is_online(other))
			items_append(
			    facts.offline, NODES_LIST_MAX, other->name);
	}
	facts.databases[0].has_programs = true;
	facts.databases[0].has_data = !node->server.is_half_built;
	observe_resource(&facts.databases[0].resource);
	nodes_status_read(read_status(), &facts, &facts.databases[0]);
}

/* Steps. */

static bool
reload(const char *line UNUSED)
{
	if (!reaches_all(command.listed & world.members))
		return refuse("pcs does not reach all nodes");
	EACH_IN (node, world.members & ~command.listed) {
		node->sync_standbys = world.config.sync_standbys;
		node->sync_least = world.config.sync_least;
		changes_on_removal(node);
	}
	world.members = command.listed;
	EACH_IN (node, command.listed)
		corosync_reload(node, &command.file, command.listed);
	return true;
}

/* The node gets the lowest free id. */
static bool
add_node(const char *line)
{
	struct node *server = world_first_in(command.subjects);
	unsigned ids = 1;

	EACH_IN (node, command.listed)
		ids |= 1U << node->id;
	server->id = (uint32_t)__builtin_ctz(~ids);
	command.listed |= server->bit;
	if (!reload(line))
		return false;
	node_boot_in(server, world_between(500, 5000));
	return true;
}

static bool
forget_nodes(const char *line UNUSED)
{
	EACH_IN (node, command.self->ring_nodes) {
		node->resource.unclean &= node->cluster;
		if (node->resource.target != NULL &&
		    !world_has_member(node->resource.target))
			node->resource.target = NULL;
	}
	return true;
}

/* A server without a cluster does as little as one that is off. */
static bool
destroy_node(struct node *node)
{
	for (int64_t end = world.now + WAIT_MS;
	     node->is_on && node->resource.is_started;) {
		node->resource.is_leaving = true;
		if (!poll_until(end))
			return node->resource.is_leaving = false;
	}
	world.stopped |= node->bit;
	node_restart_keeper(node, 0);
	node_power_off(node, NEVER);
	pass_in_command(world_between(1000, 4000));
	return true;
}

static bool
remove_nodes(const char *line)
{
	EACH_IN (node, command.subjects)
		if (node_reaches(command.self, node)
			? !destroy_node(node)
			: strstr(line, "--skip-offline") == NULL)
			return refuse("pcs cannot stop the node");
	command.listed &= ~command.subjects;
	return reload(line) && forget_nodes(line);
}

static bool
enable_device(const char *line UNUSED)
{
	command.file.has_device = true;
	command.file.device_votes =
	    decide_device_votes(node_set_count(command.listed));
	return true;
}

static void
read_parameter(
    const char *line, const char *name, unsigned usual, unsigned *value)
{
	const char *at = strstr(line, name);

	if (at == NULL)
		return;
	at += strlen(name);
	*value = at[0] == ' ' ? usual : (unsigned)atoi(at);
}

/* Pacemaker's reload registers the new values, as a monitor does. */
static bool
update_resource(const char *line)
{
	struct sim_config usual = world_usual_config();

	read_parameter(line, "sync_standbys=", usual.sync_standbys,
	    &world.config.sync_standbys);
	read_parameter(
	    line, "sync_least=", usual.sync_least, &world.config.sync_least);
	EACH_IN (node, world.members)
		node->resource.monitor_at = world.now;
	return true;
}

static const struct {
	const char *words;
	bool (*run)(const char *line); /* NULL: the reload has its effect */
} tools[] = {
	{ "cluster node add", add_node },
	{ "cluster node remove", remove_nodes },
	{ "pcs cluster reload corosync", reload },
	{ "corosync-cfgtool -R", reload },
	{ "crm_node --force --remove", forget_nodes },
	{ "gaussha quorum enable", enable_device },
	{ "pcs resource update", update_resource },
	{ "pcs cluster sync corosync", NULL },
	{ "pcs cluster enable", NULL },
	{ "pcs cluster start", NULL },
};

static bool
run_step(const struct plan_step *step)
{
	char line[256] = "";

	for (unsigned i = 0; i < step->nargs; i++)
		TEXT_APPEND(line, "%s ", step->args[i]);
	pass_in_command(world_between(200, 1500));
	world_trace(command.self, "%s", line);
	if (!node_runs(command.self))
		return false;
	for (size_t i = 0; i < sizeof(tools) / sizeof(tools[0]); i++)
		if (strstr(line, tools[i].words) != NULL)
			return tools[i].run == NULL || tools[i].run(line);
	judge_violation("a command has a step that is not modelled");
	return false;
}

static bool
run_steps(const struct plan *steps)
{
	for (unsigned i = 0; i < steps->nsteps; i++)
		if (!run_step(&steps->steps[i]))
			return false;
	return true;
}

static bool
await_keepers(enum nodes_action action)
{
	const struct nodes_goal goal = { action, facts.node.name,
		decide_nodes_plan_is_synchronous(&facts, &facts.databases[0]) };
	int64_t end = world.now + WAIT_MS;
	struct awaited_state state;

	do
		nodes_status_awaited(&goal, read_status(), &state);
	while (!state.is_reached && poll_until(end));
	return state.is_reached || refuse(state.missing.text);
}

/* The change is unfinished meanwhile, as in pass_in_command(). */
static void
interrupt_by_faults(void)
{
	bool is_judged = world.disturbed_at != NEVER;

	world.disturbs_commands = false;
	world.disturbed_at = NEVER;
	faults_run(world_between(1, 4000));
	faults_heal();
	if (is_judged)
		world.disturbed_at = world.now;
}

static bool
run_plan(unsigned nsteps)
{
	bool ok = true;

	for (unsigned i = 0; ok && i < nsteps; i++) {
		enum nodes_action action = plan.actions[i];

		if (world.disturbs_commands && world_one_in(3)) {
			interrupt_by_faults();
			return refuse("it is interrupted");
		}

		if (action == NODES_RUN || action == NODES_FORGET ||
		    action == NODES_UPDATE)
			ok = run_step(&plan.script.steps[i]);
		else if (action == NODES_SET_VOTES)
			command.file.device_votes = plan.votes;
		else
			ok = await_keepers(action);
	}
	return ok;
}

/* Commands. */

bool
commands_add(struct node *self, struct node *server, bool is_replacement)
{
	struct why why;

	begin(self, "add", server->bit);
	observe(server, is_replacement);
	if (!decide_nodes_may_add(&facts, &why))
		return refuse(why.text);
	decide_nodes_plan_add(&facts, &plan);
	return run_plan(plan.script.nsteps);
}

static bool
plan_removal(const struct node *node)
{
	struct why why;

	observe(node, false);
	if (!decide_nodes_may_remove(&facts, &why))
		return refuse(why.text);
	decide_nodes_plan_remove(&facts, &plan);
	return true;
}

bool
commands_remove(struct node *self, struct node *node)
{
	begin(self, "remove", node->bit);
	return plan_removal(node) &&
	       (plan.npreparing == 0 ||
		   (run_plan(plan.npreparing) && plan_removal(node))) &&
	       run_plan(plan.script.nsteps);
}

bool
commands_replace(
    struct node *self, struct node *lost, const struct node *server)
{
	const struct replace_options options = { lost->name, server->name,
		server->host, 1, false };
	struct why why = { "the keeper does not answer" };
	const struct status_database *status;
	static struct replace_plan steps;

	begin(self, "replace", lost->bit);
	observe(lost, true);
	status = read_status();
	if (status == NULL || !decide_nodes_may_replace(&facts, &why) ||
	    !decide_nodes_may_add_next(&facts, &why) ||
	    !replace_plan_make(status, &options, &steps, &why))
		return refuse(why.text);
	return run_steps(&steps.removal);
}

static bool
plan_survival(struct survive_plan *ret_plan)
{
	static struct settings running;
	const struct survive_facts nodes = { &running, &running, DATABASE, "" };
	char text[2048] = "";
	struct why why;
	unsigned i = 0;

	EACH_IN (node, command.listed) {
		TEXT_APPEND(text,
		    "nodelist.node.%u.name (str) = %s\n"
		    "nodelist.node.%u.nodeid (u32) = %u\n"
		    "nodelist.node.%u.ring0_addr (str) = %s\n"
		    "runtime.members.%u.status (str) = %s\n",
		    i, node->name, i, node->id, i, node->host, node->id,
		    (command.subjects & node->bit) == 0 ? "joined" : "left");
		i++;
	}
	settings_of_cmap(text, &running);
	return survive_plan_make(&nodes, ret_plan, &why) || refuse(why.text);
}

static bool
await_survivor(const struct survive_plan *survival)
{
	bool has_forced = false;

	for (int64_t end = world.now + WAIT_MS; poll_until(end);) {
		const struct status_database *status = read_status();
		const struct status_node *forced;

		if (status == NULL)
			continue;
		if (status_lookup_primary(status) != NULL)
			return true;
		forced = survive_find_forced(status, survival);
		if (forced == NULL || has_forced)
			continue;
		has_forced = loss_force(node_named(forced->name));
		if (!has_forced)
			return refuse(
			    "the keeper refuses to force a promotion");
	}
	return refuse("no database was promoted in time");
}

bool
commands_survive(struct node *self)
{
	static struct survive_plan survival;
	const struct status_database *status;

	begin(self, "survive", self->cluster & ~self->ring_nodes);
	status = read_status();
	if (status == NULL || status->view.active)
		return refuse("the remaining nodes need no help");
	if (!plan_survival(&survival))
		return false;
	EACH_IN (lost, command.subjects)
		lost->was_in_lost_majority = true;
	if (survival.is_alone)
		command.listed = self->bit;
	return run_steps(&survival.steps) && await_survivor(&survival);
}
