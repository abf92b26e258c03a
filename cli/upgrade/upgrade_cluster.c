/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/upgrade/upgrade_cluster.h"

#include <string.h>
#include <unistd.h>

#include "cli/admin/command_restart.h"
#include "cli/admin/primary_move.h"
#include "cli/check/check_cluster.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/remote/remote_commands.h"
#include "cli/terminal/output.h"
#include "gauss/settings/conf_file.h"
#include "lib/array.h"
#include "lib/text.h"
#include "lib/tree.h"

static bool
observe_resource(
    const char *name, struct upgrade_cluster *cluster, struct why *why)
{
	static struct check_cluster pacemaker;
	struct upgrade_facts *facts = &cluster->facts;
	const struct cib *cib = &pacemaker.cib;
	const struct cib_database *resource;

	check_observe_cluster(&pacemaker);
	*why = pacemaker.why;
	resource =
	    pacemaker.is_there ? cib_find_database(cib, name, why) : NULL;
	if (resource == NULL)
		return false;
	cluster->resource = *resource;
	facts->state = resource->upgrade;
	facts->is_lite = resource->is_lite;
	facts->has_regions = resource->regions[0] != '\0';
	facts->is_in_maintenance = conf_value_is_on(cib->maintenance_mode);
	for (unsigned i = 0; i < cib->ndatabases; i++)
		facts->shares_programs |=
		    &cib->databases[i] != resource &&
		    tree_is_same(
			cib->databases[i].gausshome, resource->gausshome);
	return true;
}

/*
 * Adds a node to the facts, unless it has no database and only votes. A node
 * that does not reply is added too, because its server may stream although its
 * keeper is not running.
 */
static void
add_node(struct remote_node *remote, const struct status_database *database,
    struct upgrade_facts *facts)
{
	const struct status_node *status =
	    status_lookup_node(database, remote->name);
	const struct status_node *primary = status_lookup_primary(database);
	struct upgrade_node node = { .name = remote->name };
	const struct upgrade_reply *reply = remote->data;

	if (remote->has_succeeded) {
		if (!remote->is_self && reply->busy)
			facts->busy_node = remote->name;
		if (!reply->has_run &&
		    (status == NULL || !status->has_database))
			return;
		node.report.installed = (unsigned)reply->installed;
		node.report.staged = (unsigned)reply->staged;
		node.report.working = (unsigned)reply->working;
		node.report.had_new_formats = reply->had_new_formats;
		TEXT_COPY(node.report.mode, reply->mode);
		TEXT_COPY(node.report.release, reply->release);
		TEXT_COPY(node.report.staged_release, reply->staged_release);
	} else {
		node.silence = remote->why;
	}
	node.is_streaming =
	    status_lookup_is_online(status)
		? status->receiving
		: status_lookup_standby(primary, status) != NULL;
	if (primary != NULL && status == primary)
		facts->primary = &facts->nodes[facts->nnodes];
	facts->nodes[facts->nnodes++] = node;
}

static void
observe_nodes(
    const struct selection *selection, struct upgrade_cluster *cluster)
{
	struct remote_nodes *nodes = &cluster->nodes;
	struct upgrade_facts *facts = &cluster->facts;
	const struct upgrade_order request = { .database =
						   cluster->resource.name };
	unsigned n = 0;

	(void)remote_read(nodes);
	remote_ask_all(nodes, &upgrade_report_command, &request);
	while (n < nodes->n && nodes->others[n].id < nodes->self.id)
		add_node(&nodes->others[n++], selection->database, facts);
	add_node(&nodes->self, selection->database, facts);
	while (n < nodes->n)
		add_node(&nodes->others[n++], selection->database, facts);
	facts->has_scheduled_backups = selection->database->backup.scheduled;
	(void)restart_plan_must_wait(selection->database, &facts->unrest);
	if (primary_move_target(selection, "", false, &facts->no_successor) !=
	    NULL)
		facts->no_successor.text[0] = '\0';
}

bool
upgrade_cluster_observe(
    const char *database, struct upgrade_cluster *cluster, struct why *why)
{
	static struct selection selection;

	memset(&cluster->facts, 0, sizeof(cluster->facts));
	if (!selection_refresh(database, &selection, why) ||
	    !observe_resource(selection.name, cluster, why))
		return false;
	observe_nodes(&selection, cluster);
	return true;
}

bool
upgrade_cluster_run(struct upgrade_cluster *cluster,
    const struct upgrade_node *node, const char *task,
    struct upgrade_state state, struct why *why)
{
	char text[UPGRADE_STATE_MAX];
	const struct upgrade_order request = { cluster->resource.name, task,
		text };

	upgrade_state_format(state, text);
	EACH_OF (one, cluster->facts.nodes, cluster->facts.nnodes) {
		struct remote_node *remote =
		    remote_find(&cluster->nodes, one->name);

		if (node != NULL ? one != node : one->report.working == 0)
			continue;
		if (!remote_ask(remote, &upgrade_task_command, &request))
			return why_fail(
			    why, "%s: %s", one->name, remote->why.text);
	}
	return true;
}

void
upgrade_cluster_print(const struct upgrade_cluster *cluster, FILE *out)
{
	EACH_OF (node, cluster->facts.nodes, cluster->facts.nnodes) {
		const struct upgrade_report *report = &node->report;

		if (report->working != 0)
			output_line_format(out, "openGauss on %s: %s (%u)",
			    node->name, report->release,
			    decide_upgrade_programs(report));
		else
			output_line_format(
			    out, "openGauss on %s: no answer", node->name);
	}
}

void
upgrade_cluster_print_status(
    const struct cib *cib, const char *database, FILE *out)
{
	static struct upgrade_cluster cluster;
	const struct cib_database *resource =
	    cib_find_database(cib, database, NULL);
	struct why why;

	if (resource == NULL || resource->upgrade.phase == UPGRADE_NONE)
		return;
	upgrade_state_describe(resource->upgrade, &why);
	output_line_format(out, "%s: %s: run %s", database, why.text,
	    upgrade_state_command(resource->upgrade));
	(void)fflush(out);
	if (geteuid() == 0 && upgrade_cluster_observe(database, &cluster, &why))
		upgrade_cluster_print(&cluster, out);
}
