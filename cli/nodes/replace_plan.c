/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/replace_plan.h"

#include <stdio.h>
#include <string.h>

#include "cli/items.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/import_step.h"
#include "cli/status_lookup.h"
#include "lib/why.h"

static bool
is_member(const struct json_value *node)
{
	return status_lookup_is_heard(node) &&
	       json_read_flag(node, "has_database");
}

static bool
is_of_member(const struct json_value *database, const char *address)
{
	const struct json_value *node = json_read_first(database, "nodes");

	while (node != NULL &&
	       (!is_member(node) ||
		   strcmp(json_read_text(node, "address"), address) != 0))
		node = node->next;
	return node != NULL;
}

/*
 * Finds the address of the lost node.  Its keeper has reported it, unless the
 * local keeper was restarted since.  Otherwise it is the only address in the
 * members' configuration that no member has.
 */
static bool
find_lost_address(const struct json_value *database,
    const struct replace_wish *options, const char *to, char ret_from[64],
    struct why *why)
{
	const char *reported = json_read_text(
	    status_lookup_node(database, options->old), "address");
	const struct json_value *node = json_read_first(database, "nodes");

	snprintf(ret_from, 64, "%s", reported);
	for (; node != NULL && reported[0] == '\0'; node = node->next) {
		const char *peers = json_read_text(node, "peers");
		char address[NODE_CONF_NAME_MAX];

		while (is_member(node) && items_take(&peers, address)) {
			if (is_of_member(database, address) ||
			    items_same(address, to) ||
			    items_same(address, ret_from))
				continue;
			if (ret_from[0] != '\0') {
				why_set(why,
				    "%s or %s could be the address of %s: replace it by hand",
				    ret_from, address, options->old);
				return false;
			}
			snprintf(ret_from, 64, "%s", address);
		}
	}
	/* No other address is configured, so the old address is also the new
	 * one: the machine keeps it, or the configuration was already changed.
	 */
	if (ret_from[0] == '\0' &&
	    (status_lookup_node(database, options->old) != NULL ||
		replace_plan_missing(database, to) == NULL))
		snprintf(ret_from, 64, "%s", to);
	if (ret_from[0] != '\0')
		return true;
	why_set(why, "no node is lost that could be \"%s\"", options->old);
	return false;
}

static void
plan_last(const struct replace_wish *options, struct import_plan *plan)
{
	const char *addresses = options->addresses;
	char address[NODE_CONF_NAME_MAX];

	import_step_begin(plan, "pcs host auth");
	import_step_word(plan, "%s", options->new);
	if (items_take(&addresses, address))
		import_step_word(plan, "addr=%s", address);
	import_step_add(plan, "-u hacluster");
	import_step_begin(plan, "pcs cluster node add");
	import_step_word(plan, "%s", options->new);
	addresses = options->addresses;
	while (items_take(&addresses, address))
		import_step_word(plan, "addr=%s", address);
	import_step_add(plan, "--start --enable");
}

static unsigned
count_members(const struct json_value *database)
{
	const struct json_value *node = json_read_first(database, "nodes");
	unsigned n = 0;

	for (; node != NULL; node = node->next)
		n += is_member(node);
	return n;
}

/* Returns true if the new machine must have the old node's name.  A single
 * remaining Pacemaker node keeps that name for the node's id, so a machine with
 * another name would stay "pending". */
static bool
needs_old_name(
    const struct json_value *database, const struct replace_wish *options)
{
	return count_members(database) < 2 &&
	       strcmp(options->old, options->new) != 0;
}

/* Returns false and sets *why if the node cannot be replaced.  The new machine
 * may have the old node's name, but not that of another node. */
static bool
can_replace(const struct json_value *database,
    const struct replace_wish *options, struct why *why)
{
	const struct json_value *old =
	    status_lookup_node(database, options->old);
	const struct json_value *new =
	    status_lookup_node(database, options->new);

	if (old != NULL && status_lookup_is_heard(old))
		why_set(why, "%s is online: only a lost node can be replaced",
		    options->old);
	else if (new != NULL &&new != old)
		why_set(
		    why, "%s is already a node of this cluster", options->new);
	else if (status_lookup_primary(database) == NULL)
		why_set(why, "there is no primary to copy the data from");
	else if (needs_old_name(database, options))
		why_set(why,
		    "in a cluster of two nodes the new machine must have the old one's name: run gaussha replace %s %s --addr ADDRESS",
		    options->old, options->old);
	else
		return true;
	return false;
}

static bool
is_filtered(const struct json_value *database)
{
	const char *access =
	    json_read_text(status_lookup_primary(database), "local_access");

	return access[0] != '\0' && strcmp(access, "all") != 0;
}

static bool
check_addresses(const struct replace_wish *options, struct why *why)
{
	const char *addresses = options->addresses;
	char address[NODE_CONF_NAME_MAX];
	unsigned n = 0;

	for (; items_take(&addresses, address); n++)
		if (!items_is_ip(address)) {
			why_set(why, "\"%s\" is not an address", address);
			return false;
		}
	if (options->nlinks == 0 || n == options->nlinks)
		return true;
	why_set(why,
	    "--addr names %u address%s, but the cluster has %u link%s: name one address for each link, the database's first",
	    n, n == 1 ? "" : "es", options->nlinks,
	    options->nlinks == 1 ? "" : "s");
	return false;
}

bool
replace_plan_make(const struct json_value *database,
    const struct replace_wish *options, struct replace_plan *ret_plan,
    struct why *why)
{
	const char *addresses = options->addresses;
	char to[NODE_CONF_NAME_MAX];

	memset(ret_plan, 0, sizeof(*ret_plan));
	if (!can_replace(database, options, why) ||
	    !check_addresses(options, why))
		return false;
	(void)items_take(&addresses, to);
	if (is_of_member(database, to)) {
		why_set(why, "%s is the address of a node that is online", to);
		return false;
	}
	snprintf(ret_plan->to, sizeof(ret_plan->to), "%.63s", to);
	ret_plan->is_filtered = is_filtered(database);
	/* The databases may have forgotten the address of a removed node. */
	if (options->is_removed &&
	    (ret_plan->is_filtered ||
		replace_plan_missing(database, to) == NULL))
		strcpy(ret_plan->from, ret_plan->to);
	else if (!find_lost_address(
		     database, options, ret_plan->to, ret_plan->from, why))
		return false;
	cluster_steps_remove(options->old, true, &ret_plan->here);
	plan_last(options, &ret_plan->last);
	cluster_steps_spread(&ret_plan->rest);
	cluster_steps_forget(options->old, &ret_plan->rest);
	ret_plan->here.is_resumable = ret_plan->rest.is_resumable = true;
	return import_step_check(&ret_plan->here, why) &&
	       import_step_check(&ret_plan->last, why);
}

const char *
replace_plan_missing(const struct json_value *database, const char *to)
{
	const struct json_value *node = json_read_first(database, "nodes");

	while (
	    node != NULL &&
	    (!is_member(node) || items_have(json_read_text(node, "peers"), to)))
		node = node->next;
	return node == NULL ? NULL : json_read_text(node, "name");
}
