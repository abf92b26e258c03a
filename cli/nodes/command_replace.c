/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/command_replace.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/check_cluster.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/nodes/command_nodes.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/password.h"
#include "cli/setup/plan_apply.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/summary.h"
#include "cli/tls/decide_tls.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/keeper_calls.h"

static bool
is_member(const struct status_node *node)
{
	return status_lookup_is_online(node) && node->has_database;
}

static bool
is_of_member(const struct status_database *database, const char *address)
{
	EACH_ELEMENT (node, database->nodes)
		if (is_member(node) && strcmp(node->address, address) == 0)
			return true;
	return false;
}

/*
 * Finds the lost node's address. The status has that address, unless the local
 * keeper was restarted after the node was lost. In that case it is the only
 * address in the remaining nodes' replconninfo that belongs to none of them. A
 * node whose replconninfo already has the new address is skipped, because it
 * has dropped the old one.
 */
static bool
find_lost_address(const struct status_database *database,
    const struct replace_options *options, const char *to, char ret_from[64],
    struct why *why)
{
	const struct status_node *old =
	    status_lookup_node(database, options->old);

	snprintf(ret_from, 64, "%s", old == NULL ? "" : old->address);
	if (ret_from[0] != '\0')
		return true;
	EACH_ELEMENT (node, database->nodes) {
		if (!is_member(node) || items_have(node->peers, to))
			continue;
		EACH_ITEM (address, node->peers) {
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
	/*
	 * replconninfo has no unknown address. So either the new machine keeps
	 * the old address, or replconninfo was already changed: in both cases
	 * the old address (ret_from) is set to the new one ("to").
	 */
	if (ret_from[0] == '\0' &&
	    (old != NULL || replace_plan_missing(database, to) == NULL))
		snprintf(ret_from, 64, "%s", to);
	if (ret_from[0] != '\0')
		return true;
	/* A node reports its replconninfo only some seconds after its start. */
	EACH_ELEMENT (node, database->nodes)
		if (is_member(node) && node->peers[0] == '\0')
			return why_fail(why,
			    "the database of %s has not reported its replconninfo: repeat the command when it runs",
			    node->name);
	return why_fail(
	    why, "no node is lost that could be \"%s\"", options->old);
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
	unsigned nonline = 0;

	EACH_ELEMENT (node, database->nodes)
		nonline += status_lookup_is_online(node);
	if (status_lookup_is_online(old))
		return why_fail(why,
		    "%s is online: only a lost node can be replaced",
		    options->old);
	if (new != NULL &&new != old)
		return why_fail(
		    why, "%s is already a node of this cluster", options->new);
	if (status_lookup_primary(database) == NULL)
		return why_fail(
		    why, "there is no primary to copy the data from");
	/*
	 * If only one node remains, its Pacemaker keeps mapping the node id to
	 * the old name, so a machine with another name would stay "pending".
	 */
	if (nonline < 2 && strcmp(options->old, options->new) != 0)
		return why_fail(why,
		    "in a cluster of two nodes the new machine must have the old one's name: run gaussha replace %s %s --addr ADDRESS",
		    options->old, options->old);
	return true;
}

static bool
check_addresses(const struct replace_options *options, struct why *why)
{
	unsigned n = 0;

	EACH_ITEM (address, options->addresses) {
		if (!items_is_ip(address))
			return why_fail(
			    why, "\"%s\" is not an address", address);
		n++;
	}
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
	const struct status_node *primary = status_lookup_primary(database);
	const char *addresses = options->addresses;
	struct plan *last = &ret_plan->last;
	char *to = ret_plan->to;

	memset(ret_plan, 0, sizeof(*ret_plan));
	if (!can_replace(database, options, why) ||
	    !check_addresses(options, why))
		return false;
	(void)items_next(&addresses, to);
	if (is_of_member(database, to))
		return why_fail(
		    why, "%s is the address of a node that is online", to);
	ret_plan->is_filtered = primary->local_access[0] != '\0' &&
				strcmp(primary->local_access, "all") != 0;
	/* If the old node is already removed, its address may be gone from
	 * replconninfo and is then not needed. */
	if (options->is_removed &&
	    (ret_plan->is_filtered ||
		replace_plan_missing(database, to) == NULL))
		strcpy(ret_plan->from, to);
	else if (!find_lost_address(database, options, to, ret_plan->from, why))
		return false;
	cluster_steps_remove(options->old, true, &ret_plan->removal);
	plan_step_begin(
	    last, "pcs host auth %s addr=%s -u hacluster", options->new, to);
	plan_step_begin(last, "pcs cluster node add %s", options->new);
	EACH_ITEM (address, options->addresses)
		plan_step_arg(last, "addr=%s", address);
	plan_step_add(last, "--start --enable");
	cluster_steps_spread(&ret_plan->rest);
	cluster_steps_forget(options->old, &ret_plan->rest);
	return plan_check(&ret_plan->removal, why) && plan_check(last, why);
}

const char *
replace_plan_missing(const struct status_database *database, const char *to)
{
	EACH_ELEMENT (node, database->nodes)
		if (is_member(node) && !items_have(node->peers, to))
			return node->name;
	return NULL;
}

#define CHANGED_MS 30000
#define FENCED_MS  60000

/*
 * The advice after a failed removal. A node that is added too early would get a
 * node id that some nodes still use for the old node, which breaks the cluster.
 */
#define UNFINISHED "do not add the new node yet; " INTERRUPT_REPEAT

static bool
is_unlisted(const char *node)
{
	static struct settings file;

	return settings_read(&file) && !settings_lists(&file, node);
}

static void
print_removal(
    const struct replace_plan *plan, const struct replace_options *options)
{
	const struct plan *steps =
	    options->is_removed ? &plan->rest : &plan->removal;

	language_print(stdout,
	    "%s (%s) replaces %s (%s).\n\n# On a remaining node, as root, or with --apply:\n",
	    options->new, plan->to, options->old,
	    options->is_removed ? _("no longer in corosync.conf") : plan->from);
	plan_print_steps(steps, 0, steps->nsteps, stdout);
	language_print(stdout,
	    "# and replconninfo and pg_hba.conf name %s on all remaining nodes%s.\n",
	    plan->to, plan->is_filtered ? _(" once it has joined") : "");
}

static void
print_rest(
    const struct replace_plan *plan, const struct replace_options *options)
{
	language_print(stdout,
	    "\n# On %s, with GaussHA installed, as root.  Without openGauss: --archive FILE\ngaussha prepare\n\n# Then here, as root:\n",
	    options->new);
	plan_print_steps(&plan->last, 0, plan->last.nsteps, stdout);
	language_print(stdout,
	    "# %s copies the database from the primary.\n"
	    "# Instead of these commands, this one checks %s first and waits for it:\n"
	    "#     gaussha replace %s %s --addr \"%s\" --apply --password-file FILE\n\n",
	    options->new, options->new, options->old, options->new,
	    options->addresses);
	nodes_change_warn_of_keys();
}

/* The removal's actions, in the order in which they run. */
enum replace_action {
	CHANGE_PEERS = 1,
	REMOVE_NODE,
	/*
	 * Runs a step of replace_plan.rest, which completes a removal that pcs
	 * has only begun.
	 */
	RUN_REST,
	FORGET_NODE,
};

/* The first half of the command, which removes the lost node. */
struct removal {
	const struct arguments *arguments;
	char password[PASSWORD_MAX]; /* from --password-file, or "" */
	struct selection selection;
	struct replace_options options;
	bool only_adds; /* the old node has been removed already */
	struct nodes_facts facts;
	struct replace_plan plan;
	struct why obstacle; /* why the removal cannot begin, or "" */
	bool needs_rest; /* corosync.conf has changed, but pcs has not finished
			  */
};

static struct driver_step
poll_peers(void *state, struct why *why)
{
	const struct removal *it = state;
	const struct status_database *database =
	    selection_peek(it->selection.name, why);
	const char *missing;

	if (database == NULL)
		return DRIVER_STEP(DRIVER_REFUSE);
	missing = replace_plan_missing(database, it->plan.to);
	if (missing == NULL)
		return DRIVER_STEP(DRIVER_DONE);
	why_set(why, "%s has not added %s to its configuration", missing,
	    it->plan.to);
	return DRIVER_STEP(DRIVER_WAIT, .timeout_ms = CHANGED_MS);
}

static bool
change_peers(struct removal *it, struct why *why)
{
	struct why cause;

	if (!keeper_replace_peer(it->selection.name,
		(struct request_new_peer){ it->plan.from, it->plan.to }, why))
		return false;
	return driver_await(
		   _("waiting for the nodes to configure the new address"),
		   poll_peers, it, &cause) ||
	       why_fail(why,
		   "%.300s: run this command again, or change replconninfo and pg_hba.conf there by hand",
		   cause.text);
}

/* Removes the node with pcs.  On a busy host pcs can time out after it has
 * changed the local corosync.conf.  The other nodes may then lack the change,
 * so the steps of plan.rest must follow. */
static bool
remove_node(struct removal *it, struct why *why)
{
	const char *node = it->options.old;

	if (!nodes_apply_begin_removal(node, true, why))
		return false;
	if (plan_apply_step(&it->plan.removal, 0, why))
		return true;
	it->needs_rest = is_unlisted(node);
	return it->needs_rest;
}

/*
 * Returns true if gaussha replace also adds the new node: at a terminal without
 * --yes, or with --password-file. Scripts that were written for GaussHA
 * versions without that option add the node themselves, and would fail if it
 * had joined already.
 */
static bool
adds_node(const struct arguments *arguments)
{
	return arguments->password_file[0] != '\0' ||
	       (!arguments->yes && isatty(STDIN_FILENO));
}

/*
 * Returns true if an earlier attempt has come as far as adding the new node.
 * Under one name, the new machine cannot be told from an old one that has
 * returned, so it counts only for a command that would add it.
 */
static bool
is_new_listed(const struct removal *it)
{
	const struct replace_options *options = &it->options;

	if (strcmp(options->old, options->new) != 0)
		return options->is_removed && !is_unlisted(options->new);
	return adds_node(it->arguments) &&
	       status_lookup_is_online(
		   status_lookup_node(it->selection.database, options->new));
}

/*
 * Returns true if the new server's pcsd accepts connections. The server is
 * examined further only after the old node's removal, because pcs host auth
 * must reach all nodes.
 */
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

/* Returns false and sets *why if the removal may not begin. */
static bool
plan_removal(struct removal *it, struct why *why)
{
	if (!replace_plan_make(
		it->selection.database, &it->options, &it->plan, why))
		return false;
	for (unsigned i = 0; i < it->facts.ndatabases; i++)
		if (it->facts.databases[i].has_certificate)
			decide_tls_plan_renewal(
			    it->facts.databases[i].resource.name,
			    &it->plan.last);
	return decide_nodes_may_replace(&it->facts, why) &&
	       (it->password[0] == '\0' ||
		   (decide_nodes_may_add_next(&it->facts, why) &&
		       is_prepared(it->arguments, why)));
}

/* Observes the cluster and plans the removal.  It runs again after the
 * confirmation, because the lost node may have returned. */
static bool
observe(void *state, struct why *why)
{
	struct removal *it = state;
	const struct arguments *arguments = it->arguments;
	struct nodes_request request = { .is_replacement = true };
	static struct check_cluster cluster;
	static struct settings corosync;

	if (!selection_refresh(arguments->database, &it->selection, why))
		return false;
	it->options = (struct replace_options){ arguments->operand,
		arguments->second, arguments->addr,
		settings_read(&corosync) ? settings_links(&corosync) : 0,
		is_unlisted(arguments->operand) };
	it->needs_rest = it->options.is_removed;
	check_observe_cluster(&cluster);
	if (cib_has_open_upgrade(&cluster.cib, "", why))
		return false;
	it->only_adds = is_new_listed(it);
	if (it->options.is_removed && !it->only_adds &&
	    !nodes_observe_was_listed(it->options.old))
		return why_fail(why, "no node is lost that could be \"%s\"",
		    it->options.old);
	if (arguments->apply && arguments->password_file[0] != '\0' &&
	    it->password[0] == '\0' &&
	    !password_read(
		arguments->password_file, PASSWORD_EXISTING, it->password, why))
		return false;
	if (it->only_adds)
		return true;
	TEXT_COPY(request.node.name, arguments->operand);
	if (!nodes_observe(&request, &it->facts, why))
		return false;
	if (plan_removal(it, &it->obstacle))
		it->obstacle.text[0] = '\0';
	return true;
}

static struct driver_step
decide(const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct removal *it = state;
	const struct driver_step *last = &attempt->last;

	if (it->only_adds)
		return DRIVER_STEP(DRIVER_DONE);
	/*
	 * Wait until the lost node is fenced, because a script may run this
	 * command just after the loss.
	 */
	if (it->facts.is_unclean && attempt->applies && !attempt->has_waited) {
		why_set(why, "waiting until %s is fenced", it->options.old);
		return DRIVER_STEP(DRIVER_WAIT, .timeout_ms = FENCED_MS);
	}
	if (it->obstacle.text[0] != '\0')
		return driver_refuse(why, "%s", it->obstacle.text);
	/* Change the databases' replconninfo first, while the keepers still
	 * know the old address. */
	if (last->action < CHANGE_PEERS && !it->plan.is_filtered)
		return plan_act(CHANGE_PEERS, 0);
	if (last->action < REMOVE_NODE && !it->needs_rest)
		return plan_act(REMOVE_NODE, 0);
	if (it->needs_rest && last->target < it->plan.rest.nsteps)
		return plan_act(RUN_REST, last->target + 1);
	return plan_last_act(FORGET_NODE);
}

static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	const struct removal *it = state;
	struct summary *summary = &question->summary;

	(void)why;
	print_removal(&it->plan, &it->options);
	if (it->facts.offline[0] != '\0')
		language_print(stdout,
		    "# Note: nodes that are off keep the old list of nodes, so replace them too: %s.\n",
		    it->facts.offline);
	question->unapplied = NULL;
	TEXT_COPY(
	    question->text, _("Is the old machine off permanently? Type yes:"));
	summary_add(summary, "Action",
	    "remove the lost node %s from the cluster", it->options.old);
	summary_add(summary, "Nodes", "%s %s", it->options.new,
	    adds_node(it->arguments)
		? _("is added next, after a second question")
		: _("must be added afterwards"));
	summary_add(summary, "Clients", "stay connected");
	summary_add(summary, "Data", "the remaining nodes keep all of theirs");
	summary_add(summary, "Undo",
	    "none; the old server can only be added as a new one");
	return true;
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	struct removal *it = state;

	if (step->action == CHANGE_PEERS)
		return change_peers(it, why);
	if (step->action == REMOVE_NODE)
		return remove_node(it, why);
	if (step->action == RUN_REST)
		return plan_apply_step(&it->plan.rest, step->target - 1, why);
	return nodes_apply_forget(it->options.old, why);
}

static enum nodes_result
add_node(
    const struct arguments *arguments, const char *password, struct why *why)
{
	struct nodes_request request = {
		.gateway = "", .joins = true, .is_replacement = true
	};

	if (!nodes_change_parse(
		arguments->second, arguments->addr, &request.node, why))
		return NODES_REFUSED;
	return nodes_change(arguments, &request, password, why);
}

/* Adds the new node.  If its server is not ready and --password-file was not
 * given, prints the remaining steps instead of failing. */
static bool
finish_replacement(const struct removal *it, struct why *why)
{
	enum nodes_result result;

	language_print(stdout, "\n# %s is removed.\n", it->options.old);
	(void)fflush(stdout);
	result = add_node(it->arguments, it->password, why);
	if (result != NODES_REFUSED)
		return result == NODES_DONE;
	why_prefix(why, "%s is not added yet", it->options.new);
	if (it->arguments->password_file[0] != '\0')
		return false;
	language_print(stdout, "# %s.\n", why->text);
	print_rest(&it->plan, &it->options);
	return true;
}

/* The second half: adds the new node, or prints how to. */
static bool
add_or_advise(const struct removal *it, struct why *why)
{
	const struct arguments *arguments = it->arguments;

	if (it->only_adds) {
		if (add_node(arguments, it->password, why) != NODES_DONE)
			return false;
		/*
		 * Remove the file that marks an unfinished replacement here
		 * too, because the node may have joined after an interrupted
		 * command.
		 */
		if (arguments->apply)
			(void)unfinished_store_payload(
			    UNFINISHED_REMOVE, "", NULL);
		return true;
	}
	if (arguments->apply && adds_node(arguments))
		return finish_replacement(it, why);
	print_rest(&it->plan, &it->options);
	if (adds_node(arguments))
		language_print(stdout,
		    "# With --apply, this command also adds %s if it is prepared.\n",
		    it->options.new);
	return true;
}

int
command_replace(const struct arguments *arguments)
{
	static const struct driver_command command = { .name = "replace",
		.needs_root = N_("replace changes the cluster: run it as root"),
		.advice = N_(UNFINISHED),
		.unfinished = N_(UNFINISHED),
		.observe = observe,
		.decide = decide,
		.describe = describe,
		.act = act };
	static struct removal removal;
	struct why why;
	bool ok;

	removal.arguments = arguments;
	ok = driver_reach(
		 &command, &removal, arguments, arguments->apply, &why) &&
	     add_or_advise(&removal, &why);
	selection_close(&removal.selection);
	return ok ? 0 : output_failure(&why);
}
