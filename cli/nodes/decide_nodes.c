/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/decide_nodes.h"

#include <string.h>

#include "cli/arguments.h"
#include "cli/check/check_server_files.h"
#include "cli/check/fitness.h"
#include "cli/items.h"
#include "cli/tls/decide_tls.h"
#include "cpg/decide_device_votes.h"
#include "gauss/settings/setting_table.h"
#include "lib/array.h"
#include "protocol/params.h"

#define NOT_FENCED                                                             \
	"%s is not fenced yet, and may still run: wait until crm_mon -1 shows it as OFFLINE"
#define NO_PRIMARY                                                             \
	"%s has no working primary, so %s may have the only copy of some commits: gaussha status says what is missing"

static bool
check_upgrade(const struct nodes_facts *facts, struct why *why)
{
	*why = facts->upgrade;
	return why->text[0] == '\0';
}

static bool
check_access(const struct nodes_facts *facts, struct why *why)
{
	return facts->reaches_others ||
	       why_fail(why,
		   "pcs cannot configure all of %.200s: start pcsd there, and run pcs host auth %.200s -u hacluster",
		   facts->others, facts->others);
}

/*
 * Checks that a quorum device can be set up if the change leaves two nodes.
 * nnodes is the number of nodes after the change.
 */
static bool
check_new_device(
    const struct nodes_facts *facts, unsigned nnodes, struct why *why)
{
	if (nnodes != 2 || facts->device != NODES_DEVICE_NONE)
		return true;
	if (facts->gateway[0] == '\0')
		return why_fail(why,
		    "two nodes need a gateway as their third vote, and this node has no default route: name one with --gateway ADDRESS");
	if (facts->device_obstacle.text[0] != '\0')
		return why_fail(why,
		    "two nodes need a gateway as their third vote, but %.400s",
		    facts->device_obstacle.text);
	return true;
}

static bool
check_primary(const struct nodes_database *database, struct why *why)
{
	const char *name = database->resource.name;

	if (database->is_paused)
		return why_fail(why,
		    "%s is paused or in maintenance mode: run gaussha resume, or end the maintenance",
		    name);
	if (database->primary[0] == '\0')
		return why_fail(why,
		    "%s has no primary to copy the data from: gaussha status says why",
		    name);
	return true;
}

static bool
check_resource(const struct nodes_database *database, struct why *why)
{
	const struct cib_database *resource = &database->resource;

	/*
	 * The resource's parameters must be valid, because a new node has no
	 * earlier valid values to fall back on.
	 */
	if (!cib_has_valid(resource, ~params_set_of("metadatabase"), why))
		return false;
	if (resource->is_lite || resource->never_rebuilds)
		return why_fail(why,
		    "%s has %s, so no node copies it by itself: build the standby by hand, and use pcs cluster node add",
		    resource->name,
		    resource->is_lite ? "mode=lite" : "rebuild=never");
	if (database->clone_max != 0 &&
	    database->clone_max <= database->ncopies)
		return why_fail(why,
		    "%s may run on only %u nodes: run pcs resource meta %s clone-max=%u",
		    resource->name, database->clone_max, resource->clone,
		    database->ncopies + 1);
	if (database->wal_senders > 0 &&
	    database->wal_senders < WAL_SENDERS_NEEDED((long)database->ncopies))
		return why_fail(why,
		    "%s has too few WAL senders for another standby: run gaussha set " WAL_SENDERS_FOR_ALL
		    " --apply, then gaussha restart",
		    resource->name);
	return true;
}

static bool
check_installation(
    const char *node, const struct nodes_database *database, struct why *why)
{
	if (!database->has_programs)
		return why_fail(why,
		    "%s has no openGauss in %s: install it there, for example with gaussha prepare --archive FILE",
		    node, database->resource.gausshome);
	if (database->release != 0 && database->its_release != 0 &&
	    database->release != database->its_release)
		return why_fail(why,
		    "%s has openGauss %u.%u.%u, but the cluster has %u.%u.%u: install that release there, and run gaussha prepare there again",
		    node, TRIAL_RELEASE_PARTS(database->its_release),
		    TRIAL_RELEASE_PARTS(database->release));
	if (!database->has_data && database->free_mb != 0 &&
	    database->free_mb < database->size_mb)
		return why_fail(why,
		    "%s has %u MB free for %s, but the database has %u MB: make room there, and run gaussha prepare there again",
		    node, database->free_mb, database->resource.datadir,
		    database->size_mb);
	return true;
}

static bool
check_server(const struct nodes_facts *facts, struct why *why)
{
	const struct nodes_server *server = &facts->server;
	const char *name = facts->node.name;

	if (!server->answers)
		return why_fail(why,
		    "%s is off or not prepared, because pcsd does not answer at %s: install GaussHA there and run gaussha prepare",
		    name, facts->node.addresses[0]);
	if (server->fault.text[0] != '\0')
		return why_fail(why, "%s", server->fault.text);
	if (server->is_examined && !server->has_gaussha)
		return why_fail(why,
		    "%s does not have GaussHA: install it there and run gaussha prepare",
		    name);
	if (server->has_cluster)
		return why_fail(why,
		    "%s has the configuration of a cluster: if that is left from an earlier attempt or membership, type pcs cluster destroy there",
		    name);
	return true;
}

static bool
check_cluster_for_new(const struct nodes_facts *facts, struct why *why)
{
	const struct cluster_node *node = &facts->node;

	if (facts->nothers >= OPERANDS_MAX)
		return why_fail(why,
		    "the cluster has %u nodes, and openGauss allows no more than %d: remove one first",
		    facts->nothers, OPERANDS_MAX);
	if (facts->address_user.text[0] != '\0')
		return why_fail(why,
		    "%.300s: type %s=ADDRESS with the new server's own",
		    facts->address_user.text, node->name);
	if (node->naddresses != facts->nlinks)
		return why_fail(why,
		    "the cluster has %u link%s: type %s=ADDRESS%s with one address for each, in the order of corosync.conf",
		    facts->nlinks, facts->nlinks == 1 ? "" : "s", node->name,
		    facts->nlinks == 1 ? "" : ",ADDRESS");
	if (facts->offline[0] != '\0')
		return why_fail(why,
		    "all nodes must be online, or the new one could cost the quorum: start %.300s, or use gaussha replace for a lost node",
		    facts->offline);
	if (facts->nothers == 1 && facts->device == NODES_DEVICE_GATEWAY &&
	    facts->lacks_device)
		return why_fail(why,
		    "this node would lose the quorum without its quorum device: run systemctl start gaussha-quorumd");
	return true;
}

/*
 * Checks a node that is already in corosync.conf, as after an interrupted
 * gaussha add. The cluster need not be healthy, because it may become healthy
 * only through the remaining steps.
 */
static bool
check_listed(const struct nodes_facts *facts, struct why *why)
{
	const char *name = facts->node.name;

	if (facts->has_other_address)
		return why_fail(why,
		    "%s is already a node of this cluster, with another address: choose another name, or use gaussha replace",
		    name);
	if (!facts->is_online &&
	    (!facts->server.answers ||
		(facts->server.is_examined && !facts->server.has_key)))
		return why_fail(why,
		    "%s is already a node of this cluster, but is off or has lost its configuration: start it, or use gaussha replace or gaussha remove",
		    name);
	return true;
}

bool
decide_nodes_may_add(const struct nodes_facts *facts, struct why *why)
{
	bool is_fit = facts->is_listed ? check_listed(facts, why)
				       : check_cluster_for_new(facts, why) &&
					     check_server(facts, why);

	if (!is_fit || !check_upgrade(facts, why) ||
	    !check_access(facts, why) ||
	    (!facts->is_replacement &&
		!check_new_device(facts, facts->nothers + 1, why)))
		return false;
	for (unsigned i = 0; i < facts->ndatabases && !facts->is_listed; i++) {
		const struct nodes_database *database = &facts->databases[i];

		if (!check_primary(database, why) ||
		    !check_resource(database, why) ||
		    (facts->server.is_examined &&
			!check_installation(facts->node.name, database, why)))
			return false;
	}
	return true;
}

static bool
check_leaving_node(const struct nodes_facts *facts, struct why *why)
{
	const char *name = facts->node.name;

	if (!facts->is_listed && !facts->was_listed)
		return why_fail(why,
		    "%s is not a node of this cluster, which has %.300s", name,
		    facts->others);
	if (facts->nothers < 2)
		return why_fail(why,
		    "without %s only one node would be left, with no failover: add another node first, or use gaussha replace if it is lost",
		    name);
	if (facts->is_self)
		return why_fail(why,
		    "%s is this node: type the command on a node that stays",
		    name);
	if (facts->is_listed && facts->offline[0] != '\0')
		return why_fail(why,
		    "all other nodes must be online: start %.150s, or remove all lost nodes at once with pcs cluster node remove NODE... --skip-offline --force",
		    facts->offline);
	if (facts->is_listed && facts->is_unclean)
		return why_fail(why, NOT_FENCED, name);
	if (facts->is_online && !facts->server.is_authorised)
		return why_fail(why,
		    "pcs cannot stop %s: start pcsd there, and run pcs host auth %s -u hacluster",
		    name, name);
	return true;
}

/*
 * Checks that the remaining nodes have every commit, and that the primary can
 * still acknowledge commits without the leaving node.
 */
static bool
check_commits(const struct nodes_facts *facts,
    const struct nodes_database *database, struct why *why)
{
	const struct cib_database *resource = &database->resource;
	const char *name = facts->node.name;

	if (!cib_has_valid(resource, params_set_of("sync_least"), why))
		return false;
	if (strcmp(database->primary, name) == 0)
		return why_fail(why,
		    "%s is the primary: run gaussha switchover %s first", name,
		    resource->name);
	if (database->primary[0] == '\0' || database->is_promoting)
		return why_fail(why, NO_PRIMARY, resource->name, name);
	if (database->has_own_commits)
		return why_fail(why,
		    "%s may have the only copy of some commits: %.300s", name,
		    database->own_commits.text);
	if (database->ncopies < 2)
		return why_fail(why,
		    "without %s only one node would have %s: add another node first, or use gaussha replace if it is lost",
		    name, resource->name);
	if (resource->sync_least.value > database->nstandbys)
		return why_fail(why,
		    "writes would wait for ever, because %s has sync_least=%u: run pcs resource update %s sync_least=%u first",
		    resource->name, resource->sync_least.value, resource->name,
		    database->nstandbys);
	if (database->runs &&
	    (database->nstreaming == 0 ||
		database->nstreaming < resource->sync_least.value))
		return why_fail(why,
		    "without %s too few standbys of %s would store its commits: wait until gaussha status shows the others as Normal",
		    name, resource->name);
	return true;
}

bool
decide_nodes_may_remove(const struct nodes_facts *facts, struct why *why)
{
	/*
	 * An unfinished upgrade does not prevent the removal of a lost node,
	 * because the upgrade may be unable to finish while that node is
	 * listed.
	 */
	if (facts->is_online && !check_upgrade(facts, why))
		return false;
	if (!check_leaving_node(facts, why) || !check_access(facts, why) ||
	    !check_new_device(facts, facts->nothers, why))
		return false;
	for (unsigned i = 0; i < facts->ndatabases && facts->is_listed; i++)
		if (!check_commits(facts, &facts->databases[i], why) ||
		    !check_primary(&facts->databases[i], why))
			return false;
	return true;
}

/*
 * Unlike a removal, a replacement is allowed even if too few standbys remain,
 * or if the keepers' record still lists the synchronous standbys of an earlier
 * primary. The current primary has all commits of that earlier one, and may
 * need the new standby before it can drop that list.
 */
bool
decide_nodes_may_replace(const struct nodes_facts *facts, struct why *why)
{
	const char *name = facts->node.name;

	if (facts->is_online)
		return why_fail(why,
		    "%s is online: only a lost node can be replaced", name);
	if (facts->is_unclean)
		return why_fail(why, NOT_FENCED, name);
	for (unsigned i = 0; i < facts->ndatabases && facts->is_listed; i++) {
		const struct nodes_database *database = &facts->databases[i];

		if (!items_have(facts->others, database->primary))
			return why_fail(
			    why, NO_PRIMARY, database->resource.name, name);
	}
	return true;
}

bool
decide_nodes_may_add_next(const struct nodes_facts *facts, struct why *why)
{
	if (facts->offline[0] != '\0')
		return why_fail(why,
		    "a node can only be added while all others are online: start %.300s, or omit --password-file to remove only %s",
		    facts->offline, facts->node.name);
	EACH_OF (database, facts->databases, facts->ndatabases)
		if (!check_primary(database, why) ||
		    !check_resource(database, why))
			return false;
	return true;
}

/* The default of the resource parameter "sync_standbys". */
#define USUAL_SYNC_STANDBYS 2

static void
add_action(struct nodes_plan *plan, enum nodes_action action, const char *text)
{
	plan_step_shell(&plan->script, NULL, "# %s", text);
	plan->actions[plan->script.nsteps - 1] = action;
}

static void
init_plan(struct nodes_plan *plan, unsigned nnodes)
{
	memset(plan, 0, sizeof(*plan));
	plan->votes = decide_device_votes(nnodes);
}

/*
 * Plans to set the quorum device's votes in the local corosync.conf only. pcs
 * then sends the file to all nodes, so that they load the new node list and the
 * matching votes at the same moment.
 */
static void
plan_votes(struct nodes_plan *plan)
{
	add_action(plan, NODES_SET_VOTES,
	    plan->votes == 0
		? _("Set \"votes: 0\" in this node's corosync.conf: an odd number of nodes needs no gateway's vote")
		: _("Set \"votes: 1\" in this node's corosync.conf: the gateway decides between two halves"));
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
		    _("All nodes use this node's corosync.conf");
}

static void
plan_forget(const char *nodes, struct nodes_plan *plan)
{
	EACH_ITEM (name, nodes) {
		cluster_steps_forget(name, &plan->script);
		plan->actions[plan->script.nsteps - 1] = NODES_FORGET;
	}
}

/*
 * Plans to set up the quorum device of a cluster of two nodes, or to start it
 * on the nodes where it does not run.
 */
static void
plan_device(const struct nodes_facts *facts, struct nodes_plan *plan)
{
	struct plan *script = &plan->script;

	if (facts->device == NODES_DEVICE_NONE)
		plan_step_begin(script, "gaussha quorum enable --gateway %s",
		    facts->gateway)
		    ->why = _("Two nodes need the gateway as their third vote");
	else if (facts->device == NODES_DEVICE_FOREIGN || !facts->lacks_device)
		return;
	plan_sync(plan);
	if (facts->starts_at_boot)
		plan_step_begin(script, "pcs cluster enable --all")->why =
		    _("The quorum device starts at boot");
	plan_step_begin(script, "pcs cluster start --all")->why =
	    _("Start the quorum device");
	add_action(plan, NODES_AWAIT_DEVICE,
	    _("Wait until the gateway answers on every node"));
}

static void
begin_update(const struct cib_database *resource, const char *why,
    struct nodes_plan *plan)
{
	plan_step_begin(&plan->script, "pcs resource update %s", resource->name)
	    ->why = why;
	plan->actions[plan->script.nsteps - 1] = NODES_UPDATE;
}

static bool
outgrows_pair(
    const struct nodes_facts *facts, const struct nodes_database *database)
{
	return database->ncopies == 2 && !facts->is_replacement &&
	       !database->resource.is_lite && database->nstandbys == 1 &&
	       !cib_is_asynchronous(&database->resource) &&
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

/*
 * Plans to unset the parameters that gaussha create sets for two nodes, when a
 * third one joins. Other values, and all values in a larger cluster, were
 * chosen by the administrator and stay.
 */
static void
plan_settings_of_three(const struct nodes_facts *facts,
    const struct nodes_database *database, struct nodes_plan *plan)
{
	const struct cib_database *resource = &database->resource;

	if (!outgrows_pair(facts, database)) {
		if (database->ncopies >= 2 && resource->may_stand_alone)
			plan_note(&plan->script,
			    "%s keeps sync_least=0, so its primary may acknowledge commits alone",
			    resource->name);
		return;
	}
	if (!resource->wants_one_standby && !resource->may_stand_alone)
		return;
	begin_update(resource,
	    _("Drop the settings of a pair, so that every commit is on two disks"),
	    plan);
	if (resource->wants_one_standby)
		plan_step_add(&plan->script, "sync_standbys=");
	if (!resource->may_stand_alone)
		return;
	plan_step_add(&plan->script, "sync_least=");
	plan_note(&plan->script,
	    "with three nodes, writes to %s wait while both standbys are down",
	    resource->name);
}

/*
 * Plans to set the parameters that gaussha create sets for two nodes, unless
 * the administrator has set them.
 */
static void
plan_settings_of_pair(const struct nodes_facts *facts,
    const struct nodes_database *database, struct nodes_plan *plan)
{
	const struct cib_database *resource = &database->resource;
	bool sets_standbys =
	    !resource->sync_standbys.is_set && resource->sync_acks.value <= 1;

	/* With clone-max=2 the database already ran as a pair, so its settings
	 * stay. */
	if (resource->is_lite || database->ncopies != 2 ||
	    database->clone_max == 2)
		return;
	/*
	 * Removing a node that never joined must not set sync_least=0, which
	 * would let the primary commit without a standby.
	 */
	if (!facts->is_listed && !facts->is_leaving) {
		if (!resource->sync_least.is_set)
			plan_note(&plan->script,
			    "writes wait while one of the two nodes is down, unless you run pcs resource update %s sync_least=0",
			    resource->name);
		return;
	}
	if (resource->sync_least.value > 0)
		plan_note(&plan->script,
		    "%s keeps your sync_least=%u, so writes wait while one of the two nodes is down",
		    resource->name, resource->sync_least.value);
	if (resource->sync_least.is_set && !sets_standbys)
		return;
	begin_update(resource, _("The settings of a pair"), plan);
	if (sets_standbys)
		plan_step_add(&plan->script, "sync_standbys=1");
	if (resource->sync_least.is_set)
		return;
	plan_step_add(&plan->script, "sync_least=0");
	plan->allows_lone_primary = true;
	plan_note(&plan->script,
	    "while its standby is down, the primary of %s will acknowledge commits alone%s; to make writes wait instead, set sync_least=1",
	    resource->name,
	    resource->is_soft ? _(", and with lease=soft they may be lost")
			      : "");
}

static void
note_new_node(const struct nodes_facts *facts, struct plan *script)
{
	const char *name = facts->node.name;

	if (facts->server.silence.text[0] != '\0')
		plan_note(script, "%s could not be examined: %.300s", name,
		    facts->server.silence.text);
	if (facts->has_power_fencing)
		plan_note(script,
		    "configure a power switch for %s, as for the other nodes",
		    name);
	EACH_OF (database, facts->databases, facts->ndatabases) {
		if (database->has_data)
			plan_note(script,
			    "%s has data in %s, which is renamed unless it is its own earlier copy of this database",
			    name, database->resource.datadir);
		else if (facts->server.is_examined &&
			 (database->its_release == 0 || database->free_mb == 0))
			plan_note(script,
			    "make sure that %s has the same openGauss as this node, and more than %u MB free for %s",
			    name, database->size_mb,
			    database->resource.datadir);
		if (database->resource.regions[0] != '\0')
			plan_note(script,
			    "copy the regions' key to %s, and add its address to the parameter regions in both clusters",
			    name);
	}
}

/* Adds a warning for the time in which Corosync counts three nodes, but only
 * two run. */
static void
note_third_node(const struct nodes_facts *facts, struct plan *script)
{
	plan_note(script,
	    facts->is_online
		? _("while %s leaves, for 20 s or more, the database stops if another node fails")
		: _("while %s starts, for 20 s or more, the database stops if another node fails"),
	    facts->node.name);
}

static void
plan_join(const struct nodes_facts *facts, struct nodes_plan *plan)
{
	/*
	 * The new node may get the node id of a removed one, so all nodes must
	 * first forget removed nodes.
	 */
	if (facts->stale[0] != '\0') {
		plan_sync(plan);
		plan_forget(facts->stale, plan);
	}
	if (has_wrong_votes(facts, plan))
		plan_votes(plan);
	cluster_steps_add(&facts->node, &plan->script);
	plan_step_last(&plan->script)->why = _("The node joins the cluster");
	note_new_node(facts, &plan->script);
}

/* Plans the remaining steps for a node that is already in corosync.conf,
 * because pcs cannot repeat the addition then. */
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
		plan_step_begin(
		    &plan->script, "pcs cluster enable %s", facts->node.name)
		    ->why = _("Start the node, now and at boot");
		plan_step_begin(
		    &plan->script, "pcs cluster start %s", facts->node.name);
	}
}

void
decide_nodes_plan_add(
    const struct nodes_facts *facts, struct nodes_plan *ret_plan)
{
	struct plan *script = &ret_plan->script;
	bool is_ready = true;

	init_plan(ret_plan, facts->nothers + 1);
	/* The only node has nothing to join, and keeps its device's vote. */
	if (facts->nothers == 0)
		return;
	if (!facts->server.is_authorised)
		cluster_steps_log_in(&facts->node, 1,
		    _("pcs may configure the new server, which is then examined; it needs the password of hacluster"),
		    script);
	if (facts->is_listed)
		plan_rest_of_join(facts, ret_plan);
	else
		plan_join(facts, ret_plan);
	if (facts->nothers == 2 && !facts->is_online)
		note_third_node(facts, script);
	EACH_OF (database, facts->databases, facts->ndatabases) {
		is_ready &= database->is_ready;
		if (database->has_certificate && !database->is_ready)
			decide_tls_plan_renewal(
			    database->resource.name, script);
	}
	if (!is_ready)
		add_action(ret_plan, NODES_AWAIT_COPY,
		    _("Wait until the node has copied the database"));
	if (facts->nothers == 1 && !facts->is_replacement)
		plan_device(facts, ret_plan);
	for (unsigned i = 0; i < facts->ndatabases; i++)
		plan_settings_of_three(facts, &facts->databases[i], ret_plan);
	if (script->nsteps > 0)
		add_action(ret_plan, NODES_AWAIT_JOINED,
		    _("Wait until the node can take over"));
}

void
decide_nodes_plan_remove(
    const struct nodes_facts *facts, struct nodes_plan *ret_plan)
{
	bool is_pair = facts->nothers == 2;
	/*
	 * pcs can set up the quorum device only while it reaches all nodes in
	 * corosync.conf.
	 */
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
		plan_step_last(&ret_plan->script)->why =
		    _("The node leaves the cluster; its data directory stays");
	}
	/*
	 * Distribute corosync.conf again, because pcs --skip-offline also skips
	 * a node that stays in the cluster but was unreachable.
	 */
	if (!facts->is_listed || !facts->is_online)
		plan_sync(ret_plan);
	plan_forget(facts->node.name, ret_plan);
	if (is_pair && !is_early)
		plan_device(facts, ret_plan);
	EACH_OF (database, facts->databases, facts->ndatabases)
		plan_settings_of_pair(facts, database, ret_plan);
	add_action(ret_plan, NODES_AWAIT_LEFT,
	    _("Wait until a standby can take over"));
}
