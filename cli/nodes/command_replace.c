/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/observe_check.h"
#include "cli/choice.h"
#include "cli/follow.h"
#include "cli/inquiry.h"
#include "cli/interrupt.h"
#include "cli/lock_file.h"
#include "cli/nodes/nodes_apply.h"
#include "cli/nodes/nodes_change.h"
#include "cli/nodes/replace_plan.h"
#include "cli/progress.h"
#include "cli/settings.h"
#include "cli/setup/import_apply.h"
#include "cli/setup/import_script.h"
#include "cli/setup/password.h"
#include "cli/status_lookup.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "cli/tell.h"
#include "lib/why.h"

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
print_steps(const struct import_plan *plan)
{
	import_script_print_steps(plan, 0, plan->nsteps, stdout);
}

static void
print_removal(
    const struct replace_plan *plan, const struct replace_wish *options)
{
	printf(
	    "%s (%s) replaces %s (%s).\n\n# On a remaining node, as root, or with --apply:\n",
	    options->new, plan->to, options->old,
	    options->is_removed ? "no longer in corosync.conf" : plan->from);
	print_steps(options->is_removed ? &plan->rest : &plan->here);
	printf(
	    "# and replconninfo and pg_hba.conf name %s on all remaining nodes%s.\n",
	    plan->to, plan->is_filtered ? " once it has joined" : "");
}

static void
print_rest(const struct replace_plan *plan, const struct replace_wish *options)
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
	struct choice choice;

	do {
		if (!choice_make(database, &choice, why))
			return false;
		missing = replace_plan_missing(choice.database, to);
		if (missing != NULL)
			why_set(why,
			    "%s has not added %s to its configuration: run this command again, or change replconninfo and pg_hba.conf there by hand",
			    missing, to);
		choice_drop(&choice);
	} while (missing != NULL && follow_wait(until));
	return missing == NULL;
}

static bool
change_peers(const struct choice *choice, const struct replace_plan *plan,
    struct why *why)
{
	static struct request request;
	bool is_changed;

	if (!choice_request(
		choice, REQUEST_NEW_PEER, plan->from, &request, why))
		return false;
	snprintf(request.address, sizeof(request.address), "%s", plan->to);
	progress_begin("waiting for the nodes to configure %s", plan->to);
	is_changed = inquiry_tell(&request, why) &&
		     await_changed(choice->name, plan->to, why);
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
		if (import_apply(&plan->here, why))
			return true;
		if (!is_unlisted(node))
			return false;
	}
	return import_apply(&plan->rest, why);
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

	snprintf(request.node.name, sizeof(request.node.name), "%s",
	    arguments->operand);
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
apply_removal(const struct arguments *arguments, const struct choice *choice,
    const struct replace_plan *plan, struct why *why)
{
	static struct nodes_facts facts;

	why_set(why, SUMMARY_DECLINED);
	/* The node may have returned while the question was open. */
	if (!arguments->yes && (!confirm_removal(arguments) ||
				   !check_lost(arguments, &facts, why)))
		return false;
	/* Changes the databases first, while the keepers know the old address.
	 */
	if ((plan->is_filtered || change_peers(choice, plan, why)) &&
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
is_new_listed(const struct choice *choice, const struct replace_wish *options)
{
	if (strcmp(options->old, options->new) == 0)
		return status_lookup_is_heard(
		    status_lookup_node(choice->database, options->new));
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
    const struct replace_plan *plan, const struct replace_wish *options,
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
replace_node(const struct arguments *arguments, const struct choice *choice,
    struct why *why)
{
	static struct replace_plan plan;
	const struct replace_wish options = { arguments->operand,
		arguments->second, arguments->addr, count_links(),
		is_unlisted(arguments->operand) };
	char password[PASSWORD_MAX] = "";
	static struct check_cluster cluster;
	static struct nodes_facts facts;

	observe_cluster(&cluster);
	if (cib_has_open_upgrade(&cluster.cib, "", why))
		return false;
	if (options.is_removed && !nodes_observe_was_listed(options.old)) {
		why_set(
		    why, "no node is lost that could be \"%s\"", options.old);
		return false;
	}
	if (arguments->apply && arguments->password_file[0] != '\0' &&
	    !password_read(
		arguments->password_file, PASSWORD_EXISTING, password, why))
		return false;
	if (adds_node(arguments) && is_new_listed(choice, &options))
		return add_node(arguments, password, why) == NODES_DONE;
	if (!replace_plan_make(choice->database, &options, &plan, why) ||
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
	if (arguments->apply && !apply_removal(arguments, choice, &plan, why))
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
	struct choice choice;
	struct why why;
	bool ok;

	if (geteuid() != 0) {
		why_set(&why, "replace changes the cluster: run it as root");
		return tell_failure(&why);
	}
	if ((arguments->apply && !lock_file_try_nodes(&why)) ||
	    !choice_make(arguments->database, &choice, &why))
		return tell_failure(&why);
	ok = replace_node(arguments, &choice, &why);
	choice_drop(&choice);
	return ok ? 0 : tell_failure(&why);
}
