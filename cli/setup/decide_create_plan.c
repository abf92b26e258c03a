/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>

#include "cli/check/server_settings.h"
#include "cli/items.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/decide_create.h"
#include "cli/setup/decide_directory.h"
#include "cli/setup/import_step.h"

static void
begin_step(struct import_plan *plan, const char *why, const char *args)
{
	import_step_begin(plan, args);
	import_step_last(plan)->why = why;
}

static void
plan_nodes(const struct create_facts *facts, struct import_plan *plan)
{
	if (!facts->is_authorised) {
		cluster_steps_authorise(facts->nodes, facts->nnodes, plan);
		import_step_add(plan, "-u hacluster");
		import_step_last(plan)->takes_password = true;
		import_step_last(plan)->why =
		    "pcs may configure all nodes; it needs the password of "
		    "hacluster";
	}
	if (!facts->has_cluster)
		cluster_steps_set_up("gaussha", facts->nodes, facts->nnodes,
		    cluster_steps_tolerance_s(&facts->adopt.tolerance),
		    cluster_steps_origin(&facts->adopt.tolerance), plan);
}

/* Returns true if gaussha create has not yet given this cluster a database with
 * standbys.  It may then have stopped at any step, on any node. */
static bool
is_unfinished(const struct create_facts *facts)
{
	const struct cib *cib = &facts->adopt.cluster.cib;
	const struct cib_database *existing =
	    decide_resources_find(&facts->adopt);

	return cib->ndatabases == 0 ||
	       (existing != NULL && strcmp(existing->clone_max, "1") == 0);
}

static bool
lacks_cluster_somewhere(const struct create_facts *facts)
{
	for (unsigned i = 1; i < facts->nnodes; i++)
		if (facts->has_cluster && facts->peers[i].lacks_cluster)
			return true;
	return false;
}

/* Returns the gateway for gaussha quorum enable, or NULL if that command is not
 * needed.  It may have failed after it had changed corosync.conf. */
static const char *
choose_gateway(const struct create_facts *facts, const char *requested)
{
	if (!facts->has_device)
		return requested[0] != '\0' ? requested : facts->gateway;
	if (facts->device_gateway[0] == '\0' || !is_unfinished(facts))
		return NULL;
	if (requested[0] != '\0' &&
	    strcmp(requested, facts->device_gateway) != 0)
		return requested;
	return facts->is_online && facts->enabled[UNIT_QUORUMD] != KNOWN_NO
		   ? NULL
		   : facts->device_gateway;
}

/* An earlier attempt may have failed for its low tolerance, and gaussha
 * tolerate needs a cluster that works. */
static void
plan_first_timers(const struct create_facts *facts, struct import_plan *plan)
{
	const struct cluster_tolerance *tolerance = &facts->adopt.tolerance;

	if (tolerance->present_s == 0 ||
	    facts->adopt.cluster.cib.ndatabases > 0 ||
	    tolerance->option_s <= tolerance->present_s)
		return;
	begin_step(plan, "Corosync's timers for the new tolerance",
	    "pcs cluster config update");
	cluster_steps_totem(tolerance->option_s, plan);
}

/* Returns true if it has added steps. */
static bool
plan_device(const struct create_facts *facts, const char *requested,
    struct import_plan *plan)
{
	const char *gateway = choose_gateway(facts, requested);

	if (facts->nnodes != 2 || gateway == NULL)
		return false;
	begin_step(plan, "The gateway has the third vote, on both nodes",
	    "gaussha quorum enable --gateway");
	import_step_word(plan, "%s", gateway);
	if (facts->device_relay[0] != '\0') {
		import_step_word(plan, "--relay");
		import_step_word(plan, "%s", facts->device_relay);
	}
	import_step_begin(plan, "pcs cluster sync corosync");
	if (facts->runs_corosync)
		import_step_begin(plan, "pcs cluster reload corosync");
	return true;
}

/*
 * Whether the other nodes start at boot is unknown here, so every command that
 * names the nodes enables them.  One that only adds an address or a database
 * leaves that to the site.  Enabling comes first, because the start may time
 * out and still succeed.  Both steps include the quorum device.
 */
static void
plan_cluster(const struct create_facts *facts,
    const struct create_wishes *options, struct import_plan *plan)
{
	bool changes_device;

	plan_nodes(facts, plan);
	if (lacks_cluster_somewhere(facts) && is_unfinished(facts))
		begin_step(plan,
		    "An interrupted setup has not reached every node",
		    "pcs cluster sync corosync");
	plan_first_timers(facts, plan);
	changes_device = plan_device(facts, options->gateway, plan);
	if (facts->names_nodes || is_unfinished(facts) || changes_device)
		begin_step(plan, "Every node starts the cluster at boot",
		    "pcs cluster enable --all");
	if (!facts->is_online || changes_device) {
		begin_step(plan, "Start the cluster",
		    "pcs cluster start --all --wait=60");
		import_step_last(plan)->awaited =
		    "all nodes to join, which can take a minute";
	}
}

static void
begin_owner_step(const struct create_facts *facts, struct import_plan *plan,
    const char *why, const char *args)
{
	begin_step(plan, why, args);
	import_step_last(plan)->user = facts->owner;
	import_step_word(plan, "%s", facts->adopt.instance.datadir);
}

static void
add_setting(struct import_plan *plan, const char *setting)
{
	import_step_word(plan, "-c");
	import_step_word(plan, "%s", setting);
}

/* The other nodes identify this standby by its application_name. */
static void
set_name(const struct create_facts *facts, struct import_plan *plan)
{
	import_step_word(plan, "-c");
	import_step_word(plan, "application_name='%s'", facts->nodes[0].name);
}

/* The HA port is the database's port plus 1, the service port plus 4, the
 * heartbeat port plus 5. */
static void
add_peers(const struct create_facts *facts, struct import_plan *plan)
{
	unsigned port = facts->adopt.instance.port;

	for (unsigned i = 1; i < facts->nnodes; i++) {
		import_step_word(plan, "-c");
		import_step_word(plan,
		    "replconninfo%u='localhost=%s localport=%u "
		    "localheartbeatport=%u localservice=%u remotehost=%s "
		    "remoteport=%u remoteheartbeatport=%u remoteservice=%u'",
		    i, facts->nodes[0].addresses[0], port + 1, port + 5,
		    port + 4, facts->nodes[i].addresses[0], port + 1, port + 5,
		    port + 4);
	}
}

/* The plan's final step makes the server trust the nodes, so they need the
 * packet filter of local_access=owner before it. */
static void
need_filter(const struct create_facts *facts, struct import_plan *plan)
{
	import_step_last(plan)->needs_rules = true;
	plan->rules.owner = facts->owner;
	plan->rules.port = facts->adopt.instance.port;
	plan->rules.nnodes = facts->nnodes;
}

static void
plan_rules(const struct create_facts *facts, const char *command,
    struct import_plan *plan)
{
	const char *why = "The nodes may copy the database from each other";
	const char *vips = facts->client_networks;
	char vip[NODE_CONF_NAME_MAX];

	for (unsigned i = 0; i < facts->nnodes; i++) {
		const char *of = facts->nodes[i].addresses[0];

		begin_owner_step(facts, plan, i == 0 ? why : NULL, command);
		import_step_word(plan, "-h");
		import_step_word(plan, "host all %s %s/%s trust", facts->owner,
		    of, strchr(of, ':') != NULL ? "128" : "32");
		if (i == 0 && facts->data == CREATE_DATA_SERVES)
			need_filter(facts, plan);
	}
	why = "Clients in the network of the virtual IP log in with a password";
	while (facts->adopt.is_new && items_take(&vips, vip)) {
		if (strchr(vip, '/') == NULL)
			continue;
		begin_owner_step(facts, plan, why, command);
		import_step_word(plan, "-h");
		import_step_word(plan, "host all all %s sha256", vip);
		why = NULL;
	}
}

static void
plan_settings(const struct create_facts *facts, struct import_plan *plan)
{
	char setting[64];

	begin_owner_step(facts, plan, "Its settings", "gs_guc set -D");
	snprintf(
	    setting, sizeof(setting), "port=%u", facts->adopt.instance.port);
	add_setting(plan, setting);
	add_setting(plan, "listen_addresses='*'");
	add_setting(plan, "unix_socket_directory='/tmp'");
	add_setting(plan, "most_available_sync=off");
	add_setting(plan, "synchronous_commit=on");
	/* The default needs certificates. */
	add_setting(plan, facts->serves_pages
			      ? "remote_read_mode=off"
			      : "remote_read_mode=non_authentication");
	add_setting(plan, THREAD_POOL_ON);
	add_setting(plan, WAL_SENDERS_FOR_ALL);
}

/* An existing database keeps its other settings. */
static void
plan_missing_settings(
    const struct create_facts *facts, struct import_plan *plan)
{
	if (facts->adopt.lacks_thread_pool) {
		begin_owner_step(facts, plan,
		    "Without the thread pool, openGauss does not always ask clients for a password",
		    "gs_guc set -D");
		add_setting(plan, THREAD_POOL_ON);
	}
	if (facts->lacks_senders) {
		begin_owner_step(facts, plan, "Each standby needs a WAL sender",
		    "gs_guc set -D");
		add_setting(plan, WAL_SENDERS_FOR_ALL);
	}
}

static void
plan_start(const struct create_facts *facts, struct import_plan *plan)
{
	begin_owner_step(
	    facts, plan, "Start it as the primary", "gs_ctl start -D");
	import_step_add(plan, "-M primary");
	import_step_last(plan)->awaited =
	    "openGauss to start, which can take a minute";
	if (facts->adopt.is_alone)
		need_filter(facts, plan);
}

/* Plans the steps that create and configure the database.  With "reload" a
 * running server reads the changed files immediately. */
static void
plan_data(const struct create_facts *facts, struct import_plan *plan)
{
	const char *command = facts->data == CREATE_DATA_SERVES
				  ? "gs_guc reload -D"
				  : "gs_guc set -D";

	if (facts->data == CREATE_DATA_NONE)
		decide_directory_plan(facts, plan);
	if (facts->adopt.is_new && facts->data != CREATE_DATA_SERVES)
		plan_settings(facts, plan);
	else if (facts->data != CREATE_DATA_SERVES)
		plan_missing_settings(facts, plan);
	if (!facts->names_peers) {
		begin_owner_step(
		    facts, plan, "Where the other nodes are", command);
		if (facts->is_local)
			add_setting(plan, "listen_addresses='*'");
		if (facts->adopt.instance.application_name[0] == '\0')
			set_name(facts, plan);
		add_peers(facts, plan);
	}
	if (facts->adopt.is_alone)
		plan_rules(facts, command, plan);
	if (facts->data != CREATE_DATA_SERVES)
		plan_start(facts, plan);
}

/* Removes the resource and its constraints from the facts. */
static void
drop_resource(const struct cib_database *existing, struct cib *cib)
{
	unsigned n = 0;

	for (unsigned i = 0; i < cib->nbonds; i++)
		if (strcmp(cib->bonds[i].with, existing->clone) != 0)
			cib->bonds[n++] = cib->bonds[i];
	cib->nbonds = n;
	n = 0;
	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (strcmp(cib->databases[i].name, existing->name) != 0)
			cib->databases[n++] = cib->databases[i];
	cib->ndatabases = n;
}

/* Returns the facts as they will be after the step. */
static const struct create_facts *
plan_undo(const struct create_facts *facts, const char *requested,
    struct import_plan *plan)
{
	static struct create_facts after;
	const struct cib_database *existing =
	    decide_resources_find(&facts->adopt);

	begin_step(plan,
	    "No node has the database of an earlier attempt: the cluster forgets it",
	    "gaussha adopt --undo --yes");
	after = *facts;
	if (existing == NULL) {
		import_step_word(plan, "%s",
		    requested[0] != '\0' ? requested : RESOURCES_DATABASE);
		return &after;
	}
	import_step_word(plan, "%s", existing->name);
	drop_resource(existing, &after.adopt.cluster.cib);
	return &after;
}

void
decide_create_plan(const struct create_facts *facts,
    const struct create_wishes *options, struct import_plan *ret_plan)
{
	bool only_enables;

	memset(ret_plan, 0, sizeof(*ret_plan));
	plan_cluster(facts, options, ret_plan);
	only_enables =
	    ret_plan->nsteps == 1 && facts->is_online && facts->names_nodes;
	if (decide_directory_starts_anew(facts))
		facts = plan_undo(facts, options->resources.database, ret_plan);
	if (decide_resources_find(&facts->adopt) == NULL)
		plan_data(facts, ret_plan);
	decide_resources(&facts->adopt, &options->resources, ret_plan);
	if (only_enables && ret_plan->nsteps == 1)
		ret_plan->steps[0].why =
		    "Nothing is left to be done, unless a node does not start the cluster at boot";
}
