/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/decide_nodes.h"

#include <string.h>

#include "cli/arguments.h"
#include "cli/check/server_settings.h"
#include "cli/check/trial_start.h"
#include "cli/items.h"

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
	if (!facts->reaches_others)
		why_set(why,
		    "pcs cannot configure all of %.200s: start pcsd there, and run pcs host auth %.200s -u hacluster",
		    facts->others, facts->others);
	return facts->reaches_others;
}

/* nnodes: the cluster's size afterwards. */
static bool
check_new_device(
    const struct nodes_facts *facts, unsigned nnodes, struct why *why)
{
	if (nnodes != 2 || facts->device != NODES_DEVICE_NONE)
		return true;
	if (facts->gateway[0] == '\0')
		why_set(why,
		    "two nodes need a gateway as their third vote, and this node has no default route: name one with --gateway ADDRESS");
	else if (facts->device_obstacle.text[0] != '\0')
		why_set(why,
		    "two nodes need a gateway as their third vote, but %.400s",
		    facts->device_obstacle.text);
	else
		return true;
	return false;
}

static bool
check_primary(const struct nodes_database *database, struct why *why)
{
	const char *name = database->resource.name;

	if (database->is_paused)
		why_set(why,
		    "%s is paused or in maintenance mode: run gaussha resume, or end the maintenance",
		    name);
	else if (database->primary[0] == '\0')
		why_set(why,
		    "%s has no primary to copy the data from: gaussha status says why",
		    name);
	else
		return true;
	return false;
}

static bool
check_resource(const struct nodes_database *database, struct why *why)
{
	const struct cib_database *resource = &database->resource;

	if (resource->is_lite || resource->never_rebuilds)
		why_set(why,
		    "%s has %s, so no node copies it by itself: build the standby by hand, and use pcs cluster node add",
		    resource->name,
		    resource->is_lite ? "mode=lite" : "rebuild=never");
	else if (database->clone_max != 0 &&
		 database->clone_max <= database->ncopies)
		why_set(why,
		    "%s may run on only %u nodes: run pcs resource meta %s clone-max=%u",
		    resource->name, database->clone_max, resource->clone,
		    database->ncopies + 1);
	else if (database->wal_senders > 0 &&
		 database->wal_senders <
		     WAL_SENDERS_NEEDED((long)database->ncopies))
		why_set(why,
		    "%s has too few WAL senders for another standby: run gaussha set " WAL_SENDERS_FOR_ALL
		    " --apply, then gaussha restart",
		    resource->name);
	else
		return true;
	return false;
}

static bool
check_installation(
    const char *node, const struct nodes_database *database, struct why *why)
{
	if (!database->has_programs)
		why_set(why,
		    "%s has no openGauss in %s: install it there, for example with gaussha prepare --archive FILE",
		    node, database->resource.gausshome);
	else if (database->release != 0 && database->its_release != 0 &&
		 database->release != database->its_release)
		why_set(why,
		    "%s has openGauss %u.%u.%u, but the cluster has %u.%u.%u: install that release there, and run gaussha prepare there again",
		    node, TRIAL_RELEASE_PARTS(database->its_release),
		    TRIAL_RELEASE_PARTS(database->release));
	else if (!database->has_data && database->free_mb != 0 &&
		 database->free_mb < database->size_mb)
		why_set(why,
		    "%s has %u MB free for %s, but the database has %u MB: make room there, and run gaussha prepare there again",
		    node, database->free_mb, database->resource.datadir,
		    database->size_mb);
	else
		return true;
	return false;
}

static bool
check_server(const struct nodes_facts *facts, struct why *why)
{
	const struct nodes_server *server = &facts->server;
	const char *name = facts->node.name;

	if (!server->answers)
		why_set(why,
		    "%s is off or not prepared, because pcsd does not answer at %s: install GaussHA there and run gaussha prepare",
		    name, facts->node.addresses[0]);
	else if (server->fault.text[0] != '\0')
		*why = server->fault;
	else if (server->is_examined && !server->has_gaussha)
		why_set(why,
		    "%s does not have GaussHA: install it there and run gaussha prepare",
		    name);
	else if (server->has_cluster)
		why_set(why,
		    "%s has the configuration of a cluster: if that is left from an earlier attempt or membership, type pcs cluster destroy there",
		    name);
	else
		return true;
	return false;
}

static bool
check_cluster_for_new(const struct nodes_facts *facts, struct why *why)
{
	const struct cluster_node *node = &facts->node;

	if (facts->nothers >= OPERANDS_MAX)
		why_set(why,
		    "the cluster has %u nodes, and openGauss allows no more than %d: remove one first",
		    facts->nothers, OPERANDS_MAX);
	else if (facts->address_user.text[0] != '\0')
		why_set(why,
		    "%.300s: type %s=ADDRESS with the new server's own",
		    facts->address_user.text, node->name);
	else if (node->naddresses != facts->nlinks)
		why_set(why,
		    "the cluster has %u link%s: type %s=ADDRESS%s with one address for each, in the order of corosync.conf",
		    facts->nlinks, facts->nlinks == 1 ? "" : "s", node->name,
		    facts->nlinks == 1 ? "" : ",ADDRESS");
	else if (facts->offline[0] != '\0')
		why_set(why,
		    "all nodes must be online, or the new one could cost the quorum: start %.300s, or use gaussha replace for a lost node",
		    facts->offline);
	else if (facts->nothers == 1 && facts->device == NODES_DEVICE_GATEWAY &&
		 facts->lacks_device)
		why_set(why,
		    "this node would lose the quorum without its quorum device: run systemctl start gaussha-quorumd");
	else
		return true;
	return false;
}

/* The node is in corosync.conf.  The cluster need not be healthy, because the
 * remaining steps may be what it lacks. */
static bool
check_listed(const struct nodes_facts *facts, struct why *why)
{
	const char *name = facts->node.name;

	if (facts->is_self)
		why_set(why,
		    "%s is this node, which is already in the cluster: name the new server",
		    name);
	else if (facts->has_other_address)
		why_set(why,
		    "%s is already a node of this cluster, with another address: choose another name, or use gaussha replace",
		    name);
	else if (!facts->is_online &&
		 (!facts->server.answers ||
		     (facts->server.is_examined && !facts->server.has_key)))
		why_set(why,
		    "%s is already a node of this cluster, but is off or has lost its configuration: start it, or use gaussha replace or gaussha remove",
		    name);
	else
		return true;
	return false;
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
		why_set(why,
		    "%s is not a node of this cluster, which has %.300s", name,
		    facts->others);
	else if (facts->nothers < 2)
		why_set(why,
		    "without %s only one node would be left, with no failover: add another node first, or use gaussha replace if it is lost",
		    name);
	else if (facts->is_self)
		why_set(why,
		    "%s is this node: type the command on a node that stays",
		    name);
	else if (facts->is_listed && facts->offline[0] != '\0')
		why_set(why,
		    "all other nodes must be online: start %.150s, or remove all lost nodes at once with pcs cluster node remove NODE... --skip-offline --force",
		    facts->offline);
	else if (facts->is_listed && facts->is_unclean)
		why_set(why, NOT_FENCED, name);
	else if (facts->is_online && !facts->server.is_authorised)
		why_set(why,
		    "pcs cannot stop %s: start pcsd there, and run pcs host auth %s -u hacluster",
		    name, name);
	else
		return true;
	return false;
}

/* The other nodes must have every commit, and be able to acknowledge more. */
static bool
check_commits(const struct nodes_facts *facts,
    const struct nodes_database *database, struct why *why)
{
	const struct cib_database *resource = &database->resource;
	const char *name = facts->node.name;

	if (strcmp(database->primary, name) == 0)
		why_set(why,
		    "%s is the primary: run gaussha switchover %s first", name,
		    resource->name);
	else if (database->primary[0] == '\0' || database->is_promoting)
		why_set(why, NO_PRIMARY, resource->name, name);
	else if (database->own_commits.text[0] != '\0')
		why_set(why,
		    "%s may have the only copy of some commits: %.300s", name,
		    database->own_commits.text);
	else if (database->ncopies < 2)
		why_set(why,
		    "without %s only one node would have %s: add another node first, or use gaussha replace if it is lost",
		    name, resource->name);
	else if (resource->sync_least.value > database->nstandbys)
		why_set(why,
		    "writes would wait for ever, because %s has sync_least=%u: run pcs resource update %s sync_least=%u first",
		    resource->name, resource->sync_least.value, resource->name,
		    database->nstandbys);
	else if (database->runs &&
		 (database->nstreaming == 0 ||
		     database->nstreaming < resource->sync_least.value))
		why_set(why,
		    "without %s too few standbys of %s would store its commits: wait until gaussha status shows the others as Normal",
		    name, resource->name);
	else
		return true;
	return false;
}

bool
decide_nodes_may_remove(const struct nodes_facts *facts, struct why *why)
{
	/* An upgrade may be unable to end until a lost node is removed. */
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
 * Unlike a removal, a replacement may leave too few standbys, and the record
 * may have rules of an earlier primary.  The present one has all that those
 * promise, and may need the new standby to drop them.
 */
bool
decide_nodes_may_replace(const struct nodes_facts *facts, struct why *why)
{
	const char *name = facts->node.name;

	if (facts->is_online) {
		why_set(why, "%s is online: only a lost node can be replaced",
		    name);
		return false;
	}
	if (facts->is_unclean) {
		why_set(why, NOT_FENCED, name);
		return false;
	}
	for (unsigned i = 0; i < facts->ndatabases && facts->is_listed; i++) {
		const struct nodes_database *database = &facts->databases[i];

		if (!items_have(facts->others, database->primary)) {
			why_set(why, NO_PRIMARY, database->resource.name, name);
			return false;
		}
	}
	return true;
}

bool
decide_nodes_may_add_next(const struct nodes_facts *facts, struct why *why)
{
	if (facts->offline[0] != '\0') {
		why_set(why,
		    "a node can only be added while all others are online: start %.300s, or omit --password-file to remove only %s",
		    facts->offline, facts->node.name);
		return false;
	}
	for (unsigned i = 0; i < facts->ndatabases; i++)
		if (!check_primary(&facts->databases[i], why) ||
		    !check_resource(&facts->databases[i], why))
			return false;
	return true;
}
