/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/command_replace.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/check_facts.h"
#include "cli/corosync_settings.h"
#include "cli/driver.h"
#include "cli/follow.h"
#include "cli/inquiry.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/nodes/command_nodes.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "cli/selection.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/password.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_print.h"
#include "cli/status_lookup.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "lib/text.h"
#include "lib/why.h"

static bool
is_member(const struct status_node *node)
{
	return status_lookup_is_online(node) && node->has_database;
}

static bool
is_of_member(const struct status_database *database, const char *address)
{
	const struct status_node *node = database->nodes;

	while (node != NULL &&
	       (!is_member(node) || strcmp(node->address, address) != 0))
		node = node->next;
	return node != NULL;
}

/* Returns a member that has reported no peers, as just after its start. */
static const struct status_node *
find_unreported(const struct status_database *database)
{
	const struct status_node *node = database->nodes;

	while (node != NULL && (!is_member(node) || node->peers[0] != '\0'))
		node = node->next;
	return node;
}

/*
 * Finds the address of the lost node.  Its keeper has reported it, unless the
 * local keeper was restarted since.  Otherwise it is the only address in the
 * members' configuration that no member has.  A member that lists the new
 * address has dropped the old one, so its other addresses are of other nodes.
 */
static bool
find_lost_address(const struct status_database *database,
    const struct replace_options *options, const char *to, char ret_from[64],
    struct why *why)
{
	const struct status_node *old =
	    status_lookup_node(database, options->old);
	const char *reported = old == NULL ? "" : old->address;
	const struct status_node *node = database->nodes;

	snprintf(ret_from, 64, "%s", reported);
	for (; node != NULL && reported[0] == '\0'; node = node->next) {
		const char *peers = node->peers;
		char address[NODE_CONF_NAME_MAX];

		if (!is_member(node) || items_have(peers, to))
			continue;
		while (items_next(&peers, address)) {
			if (is_of_member(database, address) ||
			    items_same(address, ret_from))
				continue;
			if (ret_from[0] != '\0')
				return why_fail(why,
				    "%s or %s could be the address of %s: repeat the command when the other databases run, or replace it by hand",
				    ret_from, address, options->old);
			snprintf(ret_from, 64, "%s", address);
		}
	}
	/* No other address is configured, so the old address is also the new
	 * one: the machine keeps it, or the configuration was already changed.
	 */
	if (ret_from[0] == '\0' &&
	    (old != NULL || replace_plan_missing(database, to) == NULL))
		snprintf(ret_from, 64, "%s", to);
	if (ret_from[0] != '\0')
		return true;
	node = find_unreported(database);
	if (node != NULL)
		return why_fail(why,
		    "the database of %s has not reported its replconninfo: repeat the command when it runs",
		    node->name);
	return why_fail(
	    why, "no node is lost that could be \"%s\"", options->old);
}

static void
plan_last(const struct replace_options *options, struct plan *plan)
{
	const char *addresses = options->addresses;
	char address[NODE_CONF_NAME_MAX];

	plan_step_begin(plan, "pcs host auth %s", options->new);
	if (items_next(&addresses, address))
		plan_step_arg(plan, "addr=%s", address);
	plan_step_add(plan, "-u hacluster");
	plan_step_begin(plan, "pcs cluster node add %s", options->new);
	addresses = options->addresses;
	while (items_next(&addresses, address))
		plan_step_arg(plan, "addr=%s", address);
	plan_step_add(plan, "--start --enable");
}

static unsigned
count_online(const struct status_database *database)
{
	const struct status_node *node = database->nodes;
	unsigned n = 0;

	for (; node != NULL; node = node->next)
		n += status_lookup_is_online(node);
	return n;
}

/* Returns true if the new machine must have the old node's name.  A single
 * remaining Pacemaker node keeps that name for the node's id, so a machine with
 * another name would stay "pending". */
static bool
needs_old_name(const struct status_database *database,
    const struct replace_options *options)
{
	return count_online(database) < 2 &&
	       strcmp(options->old, options->new) != 0;
}

/* Returns false and sets *why if the node cannot be replaced.  The new machine
 * may have the old node's name, but not that of another node. */
static bool
can_replace(const struct status_database *database,
    const struct replace_options *options, struct why *why)
{
	const struct status_node *old =
	    status_lookup_node(database, options->old);
	const struct status_node *new =
	    status_lookup_node(database, options->new);

	if (old != NULL && status_lookup_is_online(old))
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
is_filtered(const struct status_database *database)
{
	const struct status_node *primary = status_lookup_primary(database);

	return primary != NULL && primary->local_access[0] != '\0' &&
	       strcmp(primary->local_access, "all") != 0;
}

static bool
check_addresses(const struct replace_options *options, struct why *why)
{
	const char *addresses = options->addresses;
	char address[NODE_CONF_NAME_MAX];
	unsigned n = 0;

	for (; items_next(&addresses, address); n++)
		if (!items_is_ip(address))
			return why_fail(
			    why, "\"%s\" is not an address", address);
	if (options->nlinks == 0 || n == options->nlinks)
		return true;
	return why_fail(why,
	    "--addr names %u address%s, but the cluster has %u link%s: name one address for each link, the database's first",
	    n, n == 1 ? "" : "es", options->nlinks,
	    options->nlinks == 1 ? "" : "s");
}

bool
replace_plan_make(const struct status_database *database,
    const struct replace_options *options, struct replace_plan *ret_plan,
    struct why *why)
{
	const char *addresses = options->addresses;
	char to[NODE_CONF_NAME_MAX];

	memset(ret_plan, 0, sizeof(*ret_plan));
	if (!can_replace(database, options, why) ||
	    !check_addresses(options, why))
		return false;
	(void)items_next(&addresses, to);
	if (is_of_member(database, to))
		return why_fail(
		    why, "%s is the address of a node that is online", to);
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
	cluster_steps_remove(options->old, true, &ret_plan->removal);
	plan_last(options, &ret_plan->last);
	cluster_steps_spread(&ret_plan->rest);
	cluster_steps_forget(options->old, &ret_plan->rest);
	ret_plan->removal.is_resumable = ret_plan->rest.is_resumable = true;
	return plan_check(&ret_plan->removal, why) &&
	       plan_check(&ret_plan->last, why);
}

const char *
replace_plan_missing(const struct status_database *database, const char *to)
{
	const struct status_node *node = database->nodes;

	while (
	    node != NULL && (!is_member(node) || items_have(node->peers, to)))
		node = node->next;
	return node == NULL ? NULL : node->name;
}

#define CHANGED_MS 30000
#define FENCED_MS  60000

/* The new node would get the id that some nodes still have for the old one,
 * which breaks the cluster. */
#define UNFINISHED "do not add the new node yet; " INTERRUPT_REPEAT

/* "pcs cluster node add" requires an address for each link. */
static unsigned
count_links(void)
{
	static struct settings corosync;

	return settings_read(&corosync) ? settings_links(&corosync) : 0;
}

static bool
is_unlisted(const char *node)
{
	static struct settings file;

	return settings_read(&file) && !settings_lists(&file, node);
}

static void
print_steps(const struct plan *plan)
{
	plan_print_steps(plan, 0, plan->nsteps, stdout);
}

static void
print_removal(
    const struct replace_plan *plan, const struct replace_options *options)
{
	printf(
	    "%s (%s) replaces %s (%s).\n\n# On a remaining node, as root, or with --apply:\n",
	    options->new, plan->to, options->old,
	    options->is_removed ? "no longer in corosync.conf" : plan->from);
	print_steps(options->is_removed ? &plan->rest : &plan->removal);
	printf(
	    "# and replconninfo and pg_hba.conf name %s on all remaining nodes%s.\n",
	    plan->to, plan->is_filtered ? " once it has joined" : "");
}

static void
print_rest(
    const struct replace_plan *plan, const struct replace_options *options)
{
	printf(
	    "\n# On %s, with GaussHA installed, as root.  Without openGauss: --archive FILE\ngaussha prepare\n\n# Then here, as root:\n",
	    options->new);
	print_steps(&plan->last);
	printf(
	    "# %s copies the database from the primary.\n"
	    "# Instead of the two pcs commands, this one checks %s first and waits for it:\n"
	    "#     gaussha replace %s %s --addr \"%s\" --apply --password-file FILE\n\n",
	    options->new, options->new, options->old, options->new,
	    options->addresses);
	nodes_change_warn_of_keys();
}

static bool
await_changed(const char *database, const char *to, struct why *why)
{
	struct moment until = moment_after(moment_now(), CHANGED_MS);
	const char *missing;
	struct selection selection;

	do {
		if (!selection_open(database, &selection, why))
			return false;
		missing = replace_plan_missing(selection.database, to);
		if (missing != NULL)
			why_set(why,
			    "%s has not added %s to its configuration: run this command again, or change replconninfo and pg_hba.conf there by hand",
			    missing, to);
		selection_close(&selection);
	} while (missing != NULL && follow_wait(until));
	return missing == NULL;
}

static bool
change_peers(const struct selection *selection, const struct replace_plan *plan,
    struct why *why)
{
	static struct request request;
	bool is_changed;

	if (!selection_request(
		selection, REQUEST_NEW_PEER, plan->from, &request, why))
		return false;
	TEXT_COPY(request.address, plan->to);
	progress_begin("waiting for the nodes to configure %s", plan->to);
	is_changed = inquiry_send(&request, why) &&
		     await_changed(selection->name, plan->to, why);
	progress_end();
	return is_changed;
}

/* On a busy host pcs can time out after it has changed corosync.conf.  That
 * file proves nothing about the other nodes, so the rest must succeed. */
static bool
remove_node(const char *node, const struct replace_plan *plan, struct why *why)
{
	if (!is_unlisted(node)) {
		if (!nodes_apply_begin_removal(node, true, why))
			return false;
		if (plan_apply(&plan->removal, why))
			return true;
		if (!is_unlisted(node))
			return false;
	}
	return plan_apply(&plan->rest, why);
}

/* Scripts for earlier releases add the new node themselves, which would fail if
 * it had joined.  They cannot have --password-file. */
static bool
adds_node(const struct arguments *arguments)
{
	return arguments->password_file[0] != '\0' ||
	       (!arguments->yes && isatty(STDIN_FILENO));
}

/* A script may run just after the loss, so --apply waits for the fencing. */
static bool
check_lost(const struct arguments *arguments, struct nodes_facts *ret_facts,
    struct why *why)
{
	struct moment until = moment_after(moment_now(), FENCED_MS);
	struct nodes_request request = { .is_replacement = true };
	bool is_observed;

	TEXT_COPY(request.node.name, arguments->operand);
	progress_begin("waiting until %s is fenced", request.node.name);
	do
		is_observed = nodes_observe(&request, ret_facts, why);
	while (is_observed && ret_facts->is_unclean && arguments->apply &&
	       follow_wait(until));
	progress_end();
	return is_observed && decide_nodes_may_replace(ret_facts, why);
}

static bool
confirm_removal(const struct arguments *arguments)
{
	struct summary summary = { 0 };

	summary_add(&summary, "Action",
	    "remove the lost node %s from the cluster", arguments->operand);
	summary_add(&summary, "Nodes", "%s %s", arguments->second,
	    adds_node(arguments) ? "is added next, after a second question"
				 : "must be added afterwards");
	summary_add(&summary, "Clients", "stay connected");
	summary_add(&summary, "Data", "the remaining nodes keep all of theirs");
	summary_add(&summary, "Undo",
	    "none; the old server can only be added as a new one");
	return summary_confirm(
	    &summary, "Is the old machine off permanently? Type yes:", "yes");
}

static bool
apply_removal(const struct arguments *arguments,
    const struct selection *selection, const struct replace_plan *plan,
    struct why *why)
{
	static struct nodes_facts facts;

	why_set(why, SUMMARY_DECLINED);
	/* The node may have returned while the question was open. */
	if (!arguments->yes && (!confirm_removal(arguments) ||
				   !check_lost(arguments, &facts, why)))
		return false;
	/* Changes the databases first, while the keepers know the old address.
	 */
	if ((plan->is_filtered || change_peers(selection, plan, why)) &&
	    remove_node(arguments->operand, plan, why) &&
	    nodes_apply_forget(arguments->operand, why))
		return true;
	why_prefix(why, UNFINISHED);
	return false;
}

static enum nodes_result
add_node(
    const struct arguments *arguments, const char *password, struct why *why)
{
	struct nodes_request request = { .gateway = "",
		.joins = true,
		.is_replacement = true,
		.summarise = command_add_summarise };

	if (!nodes_change_parse(
		arguments->second, arguments->addr, &request.node, why))
		return NODES_REFUSED;
	return nodes_change(arguments, &request, password, why);
}

/* Returns true if an earlier attempt has come as far as adding the new node. */
static bool
is_new_listed(
    const struct selection *selection, const struct replace_options *options)
{
	if (strcmp(options->old, options->new) == 0)
		return status_lookup_is_online(
		    status_lookup_node(selection->database, options->new));
	return options->is_removed && !is_unlisted(options->new);
}

/* The server is examined only after the removal, because pcs host auth needs
 * all nodes. */
static bool
is_prepared(const struct arguments *arguments, struct why *why)
{
	struct cluster_node node;

	if (!nodes_change_parse(arguments->second, arguments->addr, &node, why))
		return false;
	why_set(why,
	    "%s is off or not prepared: run gaussha prepare there, or omit --password-file to remove only %s",
	    node.name, arguments->operand);
	return nodes_observe_answers(&node);
}

/* At a terminal the new server need not be ready yet. */
static bool
finish_replacement(const struct arguments *arguments,
    const struct replace_plan *plan, const struct replace_options *options,
    const char *password, struct why *why)
{
	enum nodes_result result;

	printf("\n# %s is removed.\n", options->old);
	(void)fflush(stdout);
	interrupt_advise(INTERRUPT_REPEAT);
	result = add_node(arguments, password, why);
	if (result != NODES_REFUSED)
		return result == NODES_DONE;
	why_prefix(why, "%s is not added yet", options->new);
	if (arguments->password_file[0] != '\0')
		return false;
	printf("# %s.\n", why->text);
	print_rest(plan, options);
	return true;
}

static bool
replace_node(const struct arguments *arguments,
    const struct selection *selection, struct why *why)
{
	static struct replace_plan plan;
	const struct replace_options options = { arguments->operand,
		arguments->second, arguments->addr, count_links(),
		is_unlisted(arguments->operand) };
	char password[PASSWORD_MAX] = "";
	static struct check_cluster cluster;
	static struct nodes_facts facts;

	check_observe_cluster(&cluster);
	if (cib_has_open_upgrade(&cluster.cib, "", why))
		return false;
	if (options.is_removed && !nodes_observe_was_listed(options.old))
		return why_fail(
		    why, "no node is lost that could be \"%s\"", options.old);
	if (arguments->apply && arguments->password_file[0] != '\0' &&
	    !password_read(
		arguments->password_file, PASSWORD_EXISTING, password, why))
		return false;
	if (adds_node(arguments) && is_new_listed(selection, &options))
		return add_node(arguments, password, why) == NODES_DONE;
	if (!replace_plan_make(selection->database, &options, &plan, why) ||
	    !check_lost(arguments, &facts, why) ||
	    (password[0] != '\0' && (!decide_nodes_may_add_next(&facts, why) ||
					!is_prepared(arguments, why))))
		return false;
	if (arguments->apply)
		interrupt_advise(UNFINISHED);
	print_removal(&plan, &options);
	if (facts.offline[0] != '\0')
		printf(
		    "# Note: nodes that are off keep the old list of nodes, so replace them too: %s.\n",
		    facts.offline);
	(void)fflush(stdout);
	if (arguments->apply &&
	    !apply_removal(arguments, selection, &plan, why))
		return false;
	if (arguments->apply && adds_node(arguments))
		return finish_replacement(
		    arguments, &plan, &options, password, why);
	print_rest(&plan, &options);
	if (adds_node(arguments))
		printf(
		    "# With --apply, this command also adds %s if it is prepared.\n",
		    options.new);
	return true;
}

int
command_replace(const struct arguments *arguments)
{
	struct selection selection;
	struct why why;
	bool ok;

	if (geteuid() != 0) {
		why_set(&why, "replace changes the cluster: run it as root");
		return output_failure(&why);
	}
	if ((arguments->apply &&
		!cluster_lock_take("replace", LOCK_CLUSTER, &why)) ||
	    !selection_open(arguments->database, &selection, &why))
		return output_failure(&why);
	ok = replace_node(arguments, &selection, &why);
	selection_close(&selection);
	return ok ? 0 : output_failure(&why);
}
