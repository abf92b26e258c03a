/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/survive_plan.h"

#include <stdio.h>
#include <string.h>

#include "cli/items.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/import_step.h"
#include "lib/why.h"

/* Returns a setting of the node in corosync's nodelist, or "" if it is not set.
 */
static const char *
of_node(const struct settings *settings, unsigned node, const char *what)
{
	const char *value = settings_of_node(settings, node, what);

	return value == NULL ? "" : value;
}

static bool
is_member(const struct settings *settings, const char *id)
{
	char name[SETTINGS_NAME_MAX];
	const char *status;

	snprintf(name, sizeof(name), "runtime.members.%.20s.status", id);
	status = settings_find(settings, name);
	return status != NULL && strcmp(status, "joined") == 0;
}

static void
read_node(
    const struct settings *settings, unsigned at, struct survive_node *ret_node)
{
	const char *name = of_node(settings, at, "name");

	memset(ret_node, 0, sizeof(*ret_node));
	for (unsigned link = 0; link < SETTINGS_LINKS_MAX; link++) {
		const char *address;
		char what[16];

		snprintf(what, sizeof(what), "ring%u_addr", link);
		address = of_node(settings, at, what);
		if (address[0] != '\0')
			ret_node->addresses[ret_node->naddresses++] = address;
	}
	if (name[0] == '\0' && ret_node->naddresses > 0)
		name = ret_node->addresses[0];
	snprintf(ret_node->name, sizeof(ret_node->name), "%.*s", 64, name);
	ret_node->is_here =
	    is_member(settings, of_node(settings, at, "nodeid"));
}

/* Writes "n1", "n1 and n3" or "n1, n3 and n4". */
static void
format_names(
    const struct survive_plan *plan, bool is_here, struct why *ret_names)
{
	unsigned left = 0;
	size_t n = 0;

	for (unsigned i = 0; i < plan->nnodes; i++)
		left += plan->nodes[i].is_here == is_here;
	why_set(ret_names, "%s", "");
	for (unsigned i = 0; i < plan->nnodes && n < WHY_MAX; i++) {
		if (plan->nodes[i].is_here != is_here)
			continue;
		left--;
		n += (size_t)snprintf(ret_names->text + n, WHY_MAX - n, "%s%s",
		    plan->nodes[i].name,
		    left > 1    ? ", "
		    : left == 1 ? " and "
				: "");
	}
}

static void
plan_forgetting(struct survive_plan *plan)
{
	for (unsigned i = 0; i < plan->nnodes; i++)
		if (!plan->nodes[i].is_here)
			cluster_steps_forget(plan->nodes[i].name, &plan->steps);
}

/* Removes the lost nodes with pcs, which changes corosync.conf on all remaining
 * nodes. */
static void
plan_together(struct survive_plan *plan)
{
	bool is_listed = false;

	for (unsigned i = 0; i < plan->nnodes; i++)
		is_listed |=
		    !plan->nodes[i].is_here && plan->nodes[i].is_listed;
	if (!is_listed) {
		cluster_steps_spread(&plan->steps);
		plan_forgetting(plan);
		return;
	}
	import_step_begin(&plan->steps, "pcs cluster node remove");
	for (unsigned i = 0; i < plan->nnodes; i++)
		if (!plan->nodes[i].is_here && plan->nodes[i].is_listed)
			import_step_word(
			    &plan->steps, "%s", plan->nodes[i].name);
	import_step_add(&plan->steps, "--skip-offline --force");
}

/* Plans the steps of a single remaining node.  Without pcs it does not have to
 * wait for the lost nodes to time out. */
static void
plan_alone(const char *resource, struct survive_plan *plan)
{
	/* sync_least=0 lets the primary acknowledge commits without a standby.
	 * It must be set before there can be a quorum, also by a reboot,
	 * because the promotion that follows uses the value of that moment. */
	import_step_begin(&plan->steps, "pcs resource update");
	import_step_word(&plan->steps, "%s", resource);
	import_step_add(&plan->steps, "sync_least=0");
	import_step_begin(&plan->steps, "corosync-cfgtool -R");
	plan_forgetting(plan);
}

/* Adds the lost nodes that an interrupted command has removed from Corosync. */
static void
add_removed(const struct survive_facts *facts, struct survive_plan *plan)
{
	const char *names = facts->unfinished;
	char name[NODE_CONF_NAME_MAX];

	while (plan->nnodes < SETTINGS_NODES_MAX && items_take(&names, name))
		if (!settings_lists(facts->running, name))
			snprintf(plan->nodes[plan->nnodes++].name,
			    SETTINGS_NAME_MAX, "%.64s", name);
}

bool
survive_plan_make(const struct survive_facts *facts,
    struct survive_plan *ret_plan, struct why *why)
{
	unsigned nleft = 0;

	memset(ret_plan, 0, sizeof(*ret_plan));
	ret_plan->nnodes = settings_nodes(facts->running);
	for (unsigned i = 0; i < ret_plan->nnodes; i++) {
		struct survive_node *node = &ret_plan->nodes[i];

		read_node(facts->running, i, node);
		node->is_listed = settings_lists(facts->file, node->name);
		nleft += node->is_here;
	}
	ret_plan->is_reduced = nleft == ret_plan->nnodes;
	add_removed(facts, ret_plan);
	if (nleft == ret_plan->nnodes) {
		why_set(why, "no node is lost: all nodes are in the cluster");
		return false;
	}
	if (nleft == 0) {
		why_set(why,
		    "corosync does not report the cluster's members: run pcs cluster start");
		return false;
	}
	format_names(ret_plan, false, &ret_plan->lost);
	format_names(ret_plan, true, &ret_plan->left);
	ret_plan->is_alone = nleft == 1;
	ret_plan->steps.is_resumable = true;
	if (ret_plan->is_alone)
		plan_alone(facts->resource, ret_plan);
	else
		plan_together(ret_plan);
	return import_step_check(&ret_plan->steps, why);
}
