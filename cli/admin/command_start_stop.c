/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_start_stop.c - gaussha stop and gaussha start, which disable and
 * enable the database's resource, and wait for the result on all nodes.
 */
#include "cli/admin/command_start_stop.h"

#include <string.h>

#include "cli/arguments.h"
#include "cli/check/check_cluster.h"
#include "cli/cluster/inquiry.h"
#include "cli/cluster/status_lookup.h"
#include "cli/items.h"
#include "cli/remote/unfinished.h"
#include "cli/subcommand.h"
#include "cli/tool.h"
#include "lib/text.h"
#include "lib/translate.h"

struct driver_step
decide_start_stop(
    const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct start_stop_facts *facts = state;

	(void)attempt;
	if (facts->is_in_maintenance)
		return driver_refuse(why,
		    "Pacemaker starts and stops nothing during its maintenance: run pcs property set maintenance-mode=false first");
	if (!facts->stops && facts->is_disabled && facts->is_restore_open)
		return driver_refuse(why,
		    "a restore has stopped %s and has not finished: gaussha status says how to finish it. To give it up, run gaussha restore --abandon",
		    facts->name);
	if (facts->is_disabled != facts->stops)
		return DRIVER_STEP(DRIVER_ACT);
	if (facts->stops && facts->running[0] == '\0')
		return driver_done(why,
		    "%s is stopped, also after a reboot, until you run gaussha start",
		    facts->name);
	if (facts->stops)
		why_set(why, "%s has not stopped yet on %s", facts->name,
		    facts->running);
	else if (facts->waiting.text[0] != '\0')
		*why = facts->waiting;
	else
		return driver_done(
		    why, "%s runs on %s", facts->name, facts->running);
	return DRIVER_STEP(DRIVER_WAIT);
}

static void
read_nodes(
    const struct status_database *database, struct start_stop_facts *facts)
{
	facts->waiting.text[0] = '\0';
	EACH_ELEMENT (node, database->nodes) {
		if (!status_lookup_is_online(node))
			continue;
		if (node->running)
			items_join(
			    facts->running, sizeof(facts->running), node->name);
		if (node->has_database && !node->answered)
			why_set(&facts->waiting, "%s has not started yet on %s",
			    facts->name, node->name);
	}
	if (status_lookup_follows_region(database) && facts->running[0] != '\0')
		return;
	if (status_lookup_primary_name(database)[0] == '\0' ||
	    database->record.rules == NULL ||
	    database->record.rules->next != NULL)
		why_set(&facts->waiting, "%s accepts no commits yet: %s",
		    facts->name, database->outlook.sentence);
}

static const struct cib_database *
find_resource(const struct cib *cib, const char *name, struct why *why)
{
	if (name[0] != '\0')
		return cib_find_database(cib, name, why);
	if (cib->ndatabases == 0)
		why_set(why, "the cluster has no database");
	else if (cib->ndatabases > 1)
		why_set(why, "the cluster has several databases: name one");
	return cib->ndatabases == 1 ? &cib->databases[0] : NULL;
}

static bool
observe(void *context, struct why *why)
{
	static struct check_cluster cluster;
	struct start_stop_facts *facts = context;
	const struct status_database *database;
	const struct cib_database *resource;
	SCOPED_STATUS status = { 0 };

	check_observe_cluster(&cluster);
	if (!cluster.is_there)
		return why_fail(why,
		    "Pacemaker does not answer here (%.300s): pcs cluster start --all starts the cluster",
		    cluster.why.text);
	resource = find_resource(&cluster.cib, facts->typed, why);
	if (resource == NULL || !inquiry_status("", &status, why))
		return false;
	*facts = (struct start_stop_facts){ .stops = facts->stops,
		.typed = facts->typed,
		.is_disabled = resource->is_disabled,
		.is_in_maintenance =
		    strcmp(cluster.cib.maintenance_mode, "true") == 0,
		.is_restore_open = resource->is_disabled && !facts->stops &&
				   unfinished_has("restore") };
	TEXT_COPY(facts->name, resource->name);
	TEXT_COPY(facts->clone,
	    resource->clone[0] != '\0' ? resource->clone : resource->name);
	database =
	    status_lookup_database(&status, resource->name, &facts->waiting);
	if (database != NULL)
		read_nodes(database, facts);
	return true;
}

static bool
describe_stop(void *context, struct driver_question *question, struct why *why)
{
	const struct start_stop_facts *facts = context;
	struct summary *summary = &question->summary;

	(void)why;
	summary_add(summary, "Action", "stop %s on all nodes", facts->name);
	summary_add(summary, "Nodes", "stay in the cluster");
	summary_add(summary, "Clients", "cannot connect until gaussha start");
	summary_add(summary, "Data", "no acknowledged commit is lost");
	summary_add(summary, "Undo", "gaussha start");
	return true;
}

/*
 * Disables or enables the resource. gaussha start first clears old failures,
 * because Pacemaker would not retry a start that had failed before the database
 * was stopped.
 */
static bool
act(void *context, const struct driver_step *step, struct why *why)
{
	const struct start_stop_facts *facts = context;

	(void)step;
	return (facts->stops || facts->running[0] != '\0' ||
		   TOOL_RUN(why, "crm_resource", "--cleanup", "--resource",
		       facts->name)) &&
	       TOOL_RUN(why, "pcs", "resource",
		   facts->stops ? "disable" : "enable", facts->clone);
}

static int
drive(const struct arguments *arguments, bool stops)
{
	const struct driver_command command = {
		.name = stops ? "stop" : "start",
		.needs_root =
		    _("this changes Pacemaker's configuration: run it as root"),
		.advice = _("Pacemaker continues: see gaussha status"),
		.goes_on = true,
		.observe = observe,
		.decide = decide_start_stop,
		.describe = stops ? describe_stop : NULL,
		.act = act,
	};
	struct start_stop_facts facts = { .stops = stops,
		.typed = arguments->operand };

	return driver_run(&command, &facts, arguments, true);
}

int
command_stop(const struct arguments *arguments)
{
	return drive(arguments, true);
}

int
command_start(const struct arguments *arguments)
{
	return drive(arguments, false);
}
