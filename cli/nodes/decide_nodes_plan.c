/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "cli/items.h"
#include "cli/nodes/decide_nodes.h"
#include "cli/setup/import_step.h"
#include "cpg/decide_device_votes.h"

/* The default of the parameter sync_standbys. */
#define USUAL_SYNC_STANDBYS 2

static void
begin_step(struct nodes_plan *plan, const char *why, const char *args)
{
	import_step_begin(&plan->script, args);
	import_step_last(&plan->script)->why = why;
}

static void
add_action(struct nodes_plan *plan, enum nodes_action action, const char *text)
{
	begin_step(plan, NULL, "");
	import_step_word(&plan->script, "# %s", text);
	import_step_last(&plan->script)->is_shell = true;
	plan->actions[plan->script.nsteps - 1] = action;
}

static void
init_plan(struct nodes_plan *plan, unsigned nnodes)
{
	memset(plan, 0, sizeof(*plan));
	plan->script.is_resumable = true;
	plan->votes = decide_device_votes(nnodes);
}

/* Changes only the local file.  pcs then sends it to all nodes, so that they
 * load the new list of nodes and the votes for it at the same moment. */
static void
plan_votes(struct nodes_plan *plan)
{
	add_action(plan, NODES_SET_VOTES,
	    plan->votes == 0
		? "Set \"votes: 0\" in this node's corosync.conf: an odd number of nodes needs no gateway's vote"
		: "Set \"votes: 1\" in this node's corosync.conf: the gateway decides between two halves");
}

static bool
has_wrong_votes(const struct nodes_facts *facts, const struct nodes_plan *plan)
{
	return facts->device == NODES_DEVICE_GATEWAY &&
	       facts->votes != plan->votes;
}

static void
plan_sync(struct nodes_plan *plan)
{
	unsigned first = plan->script.nsteps;

	cluster_steps_spread(&plan->script);
	if (!plan->script.is_cut)
		plan->script.steps[first].why =
		    "All nodes use this node's corosync.conf";
}

static void
plan_forget(const char *nodes, struct nodes_plan *plan)
{
	char name[NODE_CONF_NAME_MAX];

	while (items_take(&nodes, name)) {
		cluster_steps_forget(name, &plan->script);
		plan->actions[plan->script.nsteps - 1] = NODES_FORGET;
	}
}

/* Gives a pair its quorum device, or starts it where it does not run. */
static void
plan_device(const struct nodes_facts *facts, struct nodes_plan *plan)
{
	if (facts->device == NODES_DEVICE_NONE) {
		begin_step(plan,
		    "Two nodes need the gateway as their third vote",
		    "gaussha quorum enable --gateway");
		import_step_word(&plan->script, "%s", facts->gateway);
	} else if (facts->device == NODES_DEVICE_FOREIGN ||
		   !facts->lacks_device) {
		return;
	}
	plan_sync(plan);
	if (facts->starts_at_boot)
		begin_step(plan, "The quorum device starts at boot",
		    "pcs cluster enable --all");
	begin_step(plan, "Start the quorum device", "pcs cluster start --all");
	add_action(plan, NODES_AWAIT_DEVICE,
	    "Wait until the gateway answers on every node");
}

/* A change of a parameter is only safe while Pacemaker is idle, and has no
 * failed action. */
static void
begin_update(const struct cib_database *resource, const char *why,
    struct nodes_plan *plan)
{
	add_action(plan, NODES_AWAIT_NO_FAILURE,
	    "Wait until \"crm_mon -1\" shows no failed action");
	begin_step(plan, why, "pcs resource update");
	import_step_word(&plan->script, "%s", resource->name);
}

static bool
outgrows_pair(
    const struct nodes_facts *facts, const struct nodes_database *database)
{
	return database->ncopies == 2 && !facts->is_replacement &&
	       !database->resource.is_lite && database->nstandbys == 1 &&
	       database->may_be_synchronous;
}

bool
decide_nodes_plan_is_synchronous(
    const struct nodes_facts *facts, const struct nodes_database *database)
{
	const struct cib_database *resource = &database->resource;
	unsigned wanted = resource->sync_standbys.value;

	if (!resource->sync_standbys.is_set ||
	    (resource->wants_one_standby && outgrows_pair(facts, database)))
		wanted = USUAL_SYNC_STANDBYS;
	return database->may_be_synchronous && !resource->has_sync_zones &&
	       !resource->is_lite && database->nstandbys < wanted;
}

/* Unsets the values that gaussha create gives a pair.  Any other value is the
 * administrator's, and so is any value in a larger cluster. */
static void
plan_settings_of_three(const struct nodes_facts *facts,
    const struct nodes_database *database, struct nodes_plan *plan)
{
	const struct cib_database *resource = &database->resource;

	if (!outgrows_pair(facts, database)) {
		if (database->ncopies >= 2 && resource->may_stand_alone)
			import_step_note(&plan->script,
			    "%s keeps sync_least=0, so its primary may acknowledge commits alone",
			    resource->name);
		return;
	}
	if (!resource->wants_one_standby && !resource->may_stand_alone)
		return;
	begin_update(resource,
	    "Drop the settings of a pair, so that every commit is on two disks",
	    plan);
	if (resource->wants_one_standby)
		import_step_add(&plan->script, "sync_standbys=");
	if (!resource->may_stand_alone)
		return;
	import_step_add(&plan->script, "sync_least=");
	import_step_note(&plan->script,
	    "with three nodes, writes to %s wait while both standbys are down",
	    resource->name);
}

/* Sets the values of gaussha create where the administrator has set none. */
static void
plan_settings_of_pair(const struct nodes_facts *facts,
    const struct nodes_database *database, struct nodes_plan *plan)
{
	const struct cib_database *resource = &database->resource;
	bool sets_standbys =
	    !resource->sync_standbys.is_set && resource->sync_acks.value <= 1;

	/* With clone-max=2 it has been a pair before. */
	if (resource->is_lite || database->ncopies != 2 ||
	    database->clone_max == 2)
		return;
	/* A node that never joined is no reason to weaken a pair. */
	if (!facts->is_listed && !facts->is_leaving) {
		if (!resource->sync_least.is_set)
			import_step_note(&plan->script,
			    "writes wait while one of the two nodes is down, unless you run pcs resource update %s sync_least=0",
			    resource->name);
		return;
	}
	if (resource->sync_least.value > 0)
		import_step_note(&plan->script,
		    "%s keeps your sync_least=%u, so writes wait while one of the two nodes is down",
		    resource->name, resource->sync_least.value);
	if (resource->sync_least.is_set && !sets_standbys)
		return;
	begin_update(resource, "The settings of a pair", plan);
	if (sets_standbys)
		import_step_add(&plan->script, "sync_standbys=1");
	if (resource->sync_least.is_set)
		return;
	import_step_add(&plan->script, "sync_least=0");
	plan->allows_lone_primary = true;
	import_step_note(&plan->script,
	    "while its standby is down, the primary of %s will acknowledge commits alone%s; to make writes wait instead, set sync_least=1",
	    resource->name,
	    resource->is_soft ? ", and with lease=soft they may be lost" : "");
}

static void
note_new_node(const struct nodes_facts *facts, struct import_plan *script)
{
	const char *name = facts->node.name;

	if (facts->server.silence.text[0] != '\0')
		import_step_note(script, "%s could not be examined: %.300s",
		    name, facts->server.silence.text);
	if (facts->has_power_fencing)
		import_step_note(script,
		    "configure a power switch for %s, as for the other nodes",
		    name);
	for (unsigned i = 0; i < facts->ndatabases; i++) {
		const struct nodes_database *database = &facts->databases[i];

		if (database->has_data)
			import_step_note(script,
			    "%s has data in %s, which is renamed unless it is an earlier copy of this database",
			    name, database->resource.datadir);
		else if (facts->server.is_examined &&
			 (database->its_release == 0 || database->free_mb == 0))
			import_step_note(script,
			    "make sure that %s has the same openGauss as this node, and more than %u MB free for %s",
			    name, database->size_mb,
			    database->resource.datadir);
		if (database->resource.regions[0] != '\0')
			import_step_note(script,
			    "copy the regions' key to %s, and add its address to the parameter regions in both clusters",
			    name);
	}
}

/* Corosync counts three nodes meanwhile, of which only two run. */
static void
note_third_node(const struct nodes_facts *facts, struct import_plan *script)
{
	import_step_note(script,
	    "while %s %s, for 20 s or more, the database stops if another node fails",
	    facts->node.name, facts->is_online ? "leaves" : "starts");
}

static void
plan_join(const struct nodes_facts *facts, struct nodes_plan *plan)
{
	/* The new node may get the id of a removed one, which no node may still
	 * have in its memory. */
	if (facts->stale[0] != '\0') {
		plan_sync(plan);
		plan_forget(facts->stale, plan);
	}
	if (has_wrong_votes(facts, plan))
		plan_votes(plan);
	cluster_steps_add(&facts->node, &plan->script);
	import_step_last(&plan->script)->why = "The node joins the cluster";
	note_new_node(facts, &plan->script);
}

/* pcs cannot repeat an addition once it has changed corosync.conf. */
static void
plan_rest_of_join(const struct nodes_facts *facts, struct nodes_plan *plan)
{
	if (has_wrong_votes(facts, plan))
		plan_votes(plan);
	if (!facts->is_online || has_wrong_votes(facts, plan) ||
	    (facts->device == NODES_DEVICE_GATEWAY &&
		facts->cast_votes != plan->votes))
		plan_sync(plan);
	if (!facts->is_online) {
		begin_step(plan, "Start the node, now and at boot",
		    "pcs cluster enable");
		import_step_word(&plan->script, "%s", facts->node.name);
		begin_step(plan, NULL, "pcs cluster start");
		import_step_word(&plan->script, "%s", facts->node.name);
	}
}

void
decide_nodes_plan_add(
    const struct nodes_facts *facts, struct nodes_plan *ret_plan)
{
	struct import_plan *script = &ret_plan->script;
	bool is_ready = true;

	init_plan(ret_plan, facts->nothers + 1);
	if (!facts->server.is_authorised) {
		cluster_steps_authorise(&facts->node, 1, script);
		import_step_add(script, "-u hacluster");
		import_step_last(script)->takes_password = true;
		import_step_last(script)->why =
		    "pcs may configure the new server, which is then examined; it needs the password of hacluster";
	}
	if (facts->is_listed)
		plan_rest_of_join(facts, ret_plan);
	else
		plan_join(facts, ret_plan);
	if (facts->nothers == 2 && !facts->is_online)
		note_third_node(facts, script);
	for (unsigned i = 0; i < facts->ndatabases; i++)
		is_ready &= facts->databases[i].is_ready;
	if (!is_ready)
		add_action(ret_plan, NODES_AWAIT_COPY,
		    "Wait until the node has copied the database");
	if (facts->nothers == 1 && !facts->is_replacement)
		plan_device(facts, ret_plan);
	for (unsigned i = 0; i < facts->ndatabases; i++)
		plan_settings_of_three(facts, &facts->databases[i], ret_plan);
	if (script->nsteps > 0)
		add_action(ret_plan, NODES_AWAIT_JOINED,
		    "Wait until the node can take over");
}

void
decide_nodes_plan_remove(
    const struct nodes_facts *facts, struct nodes_plan *ret_plan)
{
	bool is_pair = facts->nothers == 2;
	/* pcs can only set up the device while it reaches all listed nodes. */
	bool is_early = is_pair && facts->is_listed && facts->is_online;

	init_plan(ret_plan, facts->nothers);
	if (is_early) {
		plan_device(facts, ret_plan);
		note_third_node(facts, &ret_plan->script);
	}
	ret_plan->npreparing = ret_plan->script.nsteps;
	if (has_wrong_votes(facts, ret_plan) ||
	    (is_early && facts->device == NODES_DEVICE_NONE))
		plan_votes(ret_plan);
	if (facts->is_listed) {
		cluster_steps_remove(
		    facts->node.name, !facts->is_online, &ret_plan->script);
		import_step_last(&ret_plan->script)->why =
		    "The node leaves the cluster; its data directory stays";
	}
	/* With --skip-offline, pcs would also skip a node that stays. */
	if (!facts->is_listed || !facts->is_online)
		plan_sync(ret_plan);
	plan_forget(facts->node.name, ret_plan);
	if (is_pair && !is_early)
		plan_device(facts, ret_plan);
	for (unsigned i = 0; i < facts->ndatabases; i++)
		plan_settings_of_pair(facts, &facts->databases[i], ret_plan);
	add_action(
	    ret_plan, NODES_AWAIT_LEFT, "Wait until a standby can take over");
}
