/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/nodes_status.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/items.h"
#include "cli/status_lookup.h"
#include "cli/xml.h"

static void
parse_element(const xmlNode *element, struct nodes_pacemaker *pacemaker)
{
	char name[SETTINGS_VALUE_MAX];

	if (!xml_is(element, "node") || !xml_has(element, "type", "member"))
		return;
	xml_copy(element, "name", name, sizeof(name));
	items_append(pacemaker->known, NODES_LIST_MAX, name);
	if (xml_has(element, "unclean", "true"))
		items_append(pacemaker->unclean, NODES_LIST_MAX, name);
	else if (xml_has(element, "online", "true"))
		items_append(pacemaker->online, NODES_LIST_MAX, name);
}

bool
nodes_status_parse(const char *xml, size_t n,
    struct nodes_pacemaker *ret_pacemaker, struct why *why)
{
	xmlDoc *document = xml_read(xml, n, why);
	const xmlNode *root;

	memset(ret_pacemaker, 0, sizeof(*ret_pacemaker));
	if (document == NULL)
		return false;
	root = xmlDocGetRootElement(document);
	for (const xmlNode *list = root == NULL ? NULL : root->children;
	     list != NULL; list = list->next)
		if (xml_is(list, "nodes"))
			for (const xmlNode *at = list->children; at != NULL;
			     at = at->next)
				parse_element(at, ret_pacemaker);
	xmlFreeDoc(document);
	return true;
}

static const struct json_value *
first_rule(const struct json_value *status)
{
	return json_read_first(json_read_member(status, "record"), "rules");
}

static bool
rule_has(const struct json_value *rule, const char *node)
{
	for (const struct json_value *group = json_read_first(rule, "groups");
	     group != NULL; group = group->next)
		for (const struct json_value *at = json_read_first(group, "of");
		     at != NULL; at = at->next)
			if (strcmp(json_read_text(at, "name"), node) == 0)
				return true;
	return false;
}

static bool
streams(const struct json_value *status, const char *name,
    struct awaited_state *state)
{
	const struct json_value *node = status_lookup_node(status, name);

	if (node == NULL) {
		why_set(
		    &state->missing, "%s has not joined the cluster yet", name);
		return false;
	}
	if (awaited_state_is_healthy(node, state))
		return true;
	/* Pacemaker has the agent's reason for not copying the database. */
	if (json_read_flag(node, "wants_build") ||
	    (json_read_flag(node, "building") && state->percent == 0))
		snprintf(state->stopped, sizeof(state->stopped), "%s", name);
	return false;
}

static bool
can_take_over(const struct json_value *status, const struct nodes_goal *goal,
    struct why *why)
{
	const struct json_value *node = status_lookup_node(status, goal->node);
	const struct json_value *rule = first_rule(status);

	if (status_lookup_is_primary(node))
		return true;
	if (strcmp(json_read_text(node, "guard"), "no watchdog") == 0)
		why_set(why,
		    "%s has no watchdog, so it is never promoted: run gaussha prepare there",
		    goal->node);
	else if (status_lookup_defect(node) != NULL)
		why_set(why, "%s could not serve: gaussha check says why",
		    goal->node);
	else if (goal->is_synchronous && (rule == NULL || rule->next != NULL ||
					     !rule_has(rule, goal->node)))
		why_set(why, "%s is not a synchronous standby yet", goal->node);
	else
		return true;
	return false;
}

static bool
reach_gateway(const struct json_value *status, struct why *why)
{
	for (const struct json_value *node = json_read_first(status, "nodes");
	     node != NULL; node = node->next) {
		const char *reach = json_read_text(node, "gateway");

		if (!json_read_flag(node, "has_database") ||
		    (reach[0] != '\0' && reach[0] != '0'))
			continue;
		why_set(why, "the quorum device of %s %s",
		    json_read_text(node, "name"),
		    reach[0] == '0' ? "gets no reply from the gateway"
				    : "does not run yet");
		return false;
	}
	return true;
}

static bool
has_left(const struct json_value *status, const char *node, struct why *why)
{
	if (status_lookup_node(status, node) == NULL)
		return true;
	why_set(why, "the keepers still count on %s", node);
	return false;
}

void
nodes_status_awaited(const void *context, const struct json_value *status,
    struct awaited_state *ret_state)
{
	const struct nodes_goal *goal = context;
	struct why *why = &ret_state->missing;

	*ret_state = (struct awaited_state){ .is_reached = false };
	if (status == NULL)
		why_set(why, "the keeper does not know the database yet");
	else if (goal->action == NODES_AWAIT_DEVICE)
		ret_state->is_reached = reach_gateway(status, why);
	else if (goal->action == NODES_AWAIT_COPY)
		ret_state->is_reached = streams(status, goal->node, ret_state);
	else if (goal->action == NODES_AWAIT_LEFT)
		ret_state->is_reached =
		    has_left(status, goal->node, why) &&
		    awaited_state_is_safe(status, ret_state);
	else
		ret_state->is_reached =
		    streams(status, goal->node, ret_state) &&
		    can_take_over(status, goal, why) &&
		    awaited_state_is_safe(status, ret_state);
}

static bool
may_be_synchronous(const struct cib_database *resource, const char *node)
{
	return !items_have(resource->never_sync, node) &&
	       !items_have(resource->cascades, node);
}

/* A database with clone-max may be absent from some nodes. */
static void
count_others(const struct json_value *status, struct nodes_facts *facts,
    struct nodes_database *database)
{
	const char *others = facts->others;
	char name[NODE_CONF_NAME_MAX];
	struct awaited_state state;

	while (items_take(&others, name)) {
		const struct json_value *node =
		    status_lookup_node(status, name);

		if (database->clone_max != 0 &&
		    !json_read_flag(node, "has_database"))
			continue;
		database->ncopies++;
		facts->lacks_device |=
		    json_read_text(node, "gateway")[0] == '\0';
		if (strcmp(name, database->primary) == 0 ||
		    !may_be_synchronous(&database->resource, name))
			continue;
		database->nstandbys++;
		database->nstreaming += streams(status, name, &state);
	}
	/* One of the nodes is to be the primary. */
	if (!items_have(facts->others, database->primary) &&
	    database->nstandbys > 0)
		database->nstandbys--;
}

/* The keepers' warnings name their node only in the remedy's text. */
static void
find_own_commits(
    const struct json_value *status, const char *node, struct why *ret_remedy)
{
	const struct json_value *warning =
	    json_read_first(json_read_member(status, "content"), "warnings");

	for (; warning != NULL; warning = warning->next)
		if (items_have(json_read_text(warning, "remedy"), node))
			why_set(ret_remedy, "%s",
			    json_read_text(warning, "remedy"));
}

void
nodes_status_read(const struct json_value *status, struct nodes_facts *facts,
    struct nodes_database *database)
{
	const struct json_value *view = json_read_member(status, "view");
	const char *name = facts->node.name;
	const struct json_value *node = status_lookup_node(status, name);
	struct nodes_goal goal = { NODES_AWAIT_JOINED, name, false };
	struct awaited_state state;

	/* A cluster's first view needs all listed nodes, so it is inactive
	 * while a new one has not started.  That node must remain removable. */
	if (json_read_flag(view, "active") ||
	    (facts->is_listed && node == NULL))
		snprintf(database->primary, sizeof(database->primary), "%s",
		    json_read_text(status_lookup_primary(status), "name"));
	database->is_paused =
	    json_read_flag(json_read_member(status, "record"), "held");
	for (const struct json_value *rule = first_rule(status); rule != NULL;
	     rule = rule->next)
		database->is_promoting |=
		    strcmp(
			json_read_text(json_read_member(rule, "owner"), "name"),
			database->primary) != 0;
	facts->cast_votes = (unsigned)json_read_number(view, "device_votes");
	database->clone_max =
	    (unsigned)strtoul(database->resource.clone_max, NULL, 10);
	count_others(status, facts, database);
	find_own_commits(status, name, &database->own_commits);
	database->runs =
	    status_lookup_is_heard(node) && json_read_flag(node, "running");
	database->may_be_synchronous =
	    may_be_synchronous(&database->resource, name);
	goal.is_synchronous = decide_nodes_plan_is_synchronous(facts, database);
	nodes_status_awaited(&goal, status, &state);
	database->is_ready = state.is_reached;
}
