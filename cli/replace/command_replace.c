/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/common/arguments.h"
#include "cli/common/caller.h"
#include "cli/common/choice.h"
#include "cli/common/follow.h"
#include "cli/common/inquiry.h"
#include "cli/common/interrupt.h"
#include "cli/common/settings.h"
#include "cli/common/subcommand.h"
#include "cli/common/tell.h"
#include "cli/common/tool.h"
#include "cli/plan/import_apply.h"
#include "cli/plan/import_script.h"
#include "cli/plan/pcsd_host.h"
#include "cli/replace/replace_plan.h"
#include "ocf/known_nodes.h"
#include "ocf/why.h"

#define CHANGED_MS 30000
#define FORGET_MS  40000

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

/* Tells a node that has been removed from a mistyped name. */
static bool
was_node(const char *node)
{
	struct known_nodes known;
	struct pcsd_host host;
	struct why why;

	return pcsd_host_read(node, &host) ||
	       (known_nodes_read(
		    &known, moment_after(moment_now(), TOOL_MS), &why) &&
		   known_nodes_find(&known, node) != NULL);
}

static void
print(const struct import_plan *plan)
{
	import_script_print_steps(plan, 0, plan->nsteps, stdout);
}

static void
print_here(const struct replace_plan *plan, const struct replace_wish *wish)
{
	printf(
	    "%s (%s) replaces %s (%s).\n\n# On a remaining node, as root, or with --apply:\n",
	    wish->new, plan->to, wish->old,
	    wish->is_removed ? "no longer in corosync.conf" : plan->from);
	print(wish->is_removed ? &plan->rest : &plan->here);
	printf(
	    "# and replconninfo and pg_hba.conf name %s on all remaining nodes%s.\n",
	    plan->to, plan->is_filtered ? " once it has joined" : "");
}

static void
print_rest(const struct replace_plan *plan, const struct replace_wish *wish)
{
	printf(
	    "\n# On %s, with GaussHA installed, as root.  Without openGauss: --archive FILE\ngaussha prepare\n\n# Then here, as root:\n",
	    wish->new);
	print(&plan->last);
	printf("# %s copies the database from the primary.\n", wish->new);
	fputs(
	    "\n# The old machine's disk has credentials that are equal to root on all nodes.\n"
	    "# Unless it is wiped, revoke them. On every node:\n"
	    "#     passwd hacluster; pcs pcsd deauth\n"
	    "# Then on one node, with all nodes:\n"
	    "#     pcs host auth NODE addr=ADDRESS... -u hacluster\n"
	    "# Change Corosync's key, which interrupts the database:\n"
	    "#     pcs cluster stop --all; pcs cluster authkey corosync\n"
	    "#     systemctl stop gausshad gaussha-quorumd   # on every node\n"
	    "#     pcs cluster start --all\n",
	    stdout);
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

	if (!choice_request(
		choice, REQUEST_NEW_PEER, plan->from, &request, why))
		return false;
	snprintf(request.address, sizeof(request.address), "%s", plan->to);
	return inquiry_tell(&request, why) &&
	       await_changed(choice->name, plan->to, why);
}

/* On a busy host pcs can time out after it has changed corosync.conf.  That
 * file proves nothing about the other nodes, so the rest must succeed. */
static bool
remove_node(const char *node, const struct replace_plan *plan, struct why *why)
{
	if (!is_unlisted(node)) {
		if (import_apply(&plan->here, why))
			return true;
		if (!is_unlisted(node))
			return false;
	}
	return import_apply(&plan->rest, why);
}

static bool
apply(const struct arguments *arguments, const struct choice *choice,
    const struct replace_plan *plan, struct why *why)
{
	if (!arguments->yes &&
	    !caller_confirms(
		"Is the old machine off permanently? Type yes:", "yes")) {
		why_set(why, "not confirmed: nothing was done");
		return false;
	}
	/* Changes the databases first, while the keepers know the old address.
	 */
	if ((plan->is_filtered || change_peers(choice, plan, why)) &&
	    remove_node(arguments->operand, plan, why) &&
	    known_nodes_forget(
		arguments->operand, moment_after(moment_now(), FORGET_MS), why))
		return true;
	why_prefix(why, UNFINISHED);
	return false;
}

static bool
replace(const struct arguments *arguments, const struct choice *choice,
    struct why *why)
{
	static struct replace_plan plan;
	const struct replace_wish wish = { arguments->operand,
		arguments->second, arguments->addr, count_links(),
		is_unlisted(arguments->operand) };

	if (wish.is_removed && !was_node(wish.old)) {
		why_set(why, "no node is lost that could be \"%s\"", wish.old);
		return false;
	}
	if (!replace_plan_make(choice->database, &wish, &plan, why))
		return false;
	if (arguments->apply)
		interrupt_advise(UNFINISHED);
	print_here(&plan, &wish);
	(void)fflush(stdout);
	if (arguments->apply && !apply(arguments, choice, &plan, why))
		return false;
	print_rest(&plan, &wish);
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
	if (!choice_make(arguments->database, &choice, &why))
		return tell_failure(&why);
	ok = replace(arguments, &choice, &why);
	choice_drop(&choice);
	return ok ? 0 : tell_failure(&why);
}
