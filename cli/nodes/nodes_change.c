/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/nodes_change.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/interrupt.h"
#include "cli/lock_file.h"
#include "cli/nodes/nodes_apply.h"
#include "cli/progress.h"
#include "cli/setup/import_script.h"
#include "cli/setup/import_step.h"
#include "cli/setup/node_list.h"
#include "cli/setup/password.h"
#include "cli/summary.h"
#include "cli/tell.h"
#include "gauss/files/small_file.h"

static struct nodes_facts observed;
static struct nodes_plan planned;

bool
nodes_change_parse(const char *operand, const char *addresses,
    struct cluster_node *ret_node, struct why *why)
{
	char text[1024];
	int n = snprintf(text, sizeof(text), "%s%s%s", operand,
	    addresses[0] == '\0' ? "" : "=", addresses);

	if ((size_t)n < sizeof(text) && text[0] != '-' &&
	    node_list_parse(text, ret_node))
		return true;
	why_set(why,
	    "\"%.100s\" is not a node: type NAME, or NAME=ADDRESS with an IP address",
	    text);
	return false;
}

static bool
make_plan(const struct nodes_request *request, struct why *why)
{
	bool is_observed;

	progress_begin("waiting for the state of the nodes");
	is_observed = nodes_observe(request, &observed, why);
	progress_end();
	if (!is_observed ||
	    !(request->joins ? decide_nodes_may_add(&observed, why)
			     : decide_nodes_may_remove(&observed, why)))
		return false;
	if (request->joins)
		decide_nodes_plan_add(&observed, &planned);
	else
		decide_nodes_plan_remove(&observed, &planned);
	return import_step_check(&planned.script, why);
}

static void
print_plan(void)
{
	import_script_print_steps(
	    &planned.script, 0, planned.script.nsteps, stdout);
	import_script_print_notes(&planned.script, stdout);
	(void)fflush(stdout);
}

static bool
confirm_change(const struct nodes_request *request, struct why *why)
{
	struct summary summary = { 0 };

	print_plan();
	request->summarise(&observed, &planned, &summary);
	why_set(why, "not confirmed: %s was not %s" SUMMARY_YES_HINT,
	    observed.node.name, request->joins ? "added" : "removed");
	return summary_confirm(
	    &summary, "Run these commands? Type yes:", "yes");
}

/* Runs the plan's first step, without which pcsd describes nothing. */
static bool
authorise_node(
    const struct arguments *arguments, const char *known, struct why *why)
{
	char password[PASSWORD_MAX];

	snprintf(password, sizeof(password), "%s", known);
	planned.script.is_printed = !arguments->yes;
	return (known[0] != '\0' || password_read(arguments->password_file,
					PASSWORD_EXISTING, password, why)) &&
	       password_supply(&planned.script, "", password, why) &&
	       nodes_apply(&observed, &planned, 1, why);
}

/* Plans again after any wait, because the primary may have moved meanwhile. */
static bool
prepare_change(const struct arguments *arguments,
    const struct nodes_request *request, const char *password, struct why *why)
{
	bool needs_password = password_is_needed(&planned.script);

	if (!arguments->yes && !confirm_change(request, why))
		return false;
	interrupt_advise(INTERRUPT_REPEAT);
	if ((needs_password && !authorise_node(arguments, password, why)) ||
	    ((needs_password || !arguments->yes) && !make_plan(request, why)))
		return false;
	if (password_is_needed(&planned.script)) {
		why_set(why,
		    "pcsd of %s does not accept this node: pcs pcsd status %s says why",
		    observed.node.name, observed.node.name);
		return false;
	}
	if (needs_password || arguments->yes)
		import_script_print_notes(&planned.script, stdout);
	return true;
}

static bool
apply_change(
    const struct nodes_request *request, bool is_printed, struct why *why)
{
	planned.script.is_printed = is_printed;
	if (planned.npreparing > 0 &&
	    (!nodes_apply(&observed, &planned, planned.npreparing, why) ||
		!make_plan(request, why)))
		return false;
	if (!request->joins && observed.is_listed &&
	    !nodes_apply_begin_removal(
		observed.node.name, !observed.is_online, why))
		return false;
	planned.script.is_printed = is_printed;
	if (!nodes_apply(&observed, &planned, planned.script.nsteps, why))
		return false;
	(void)small_file_remove(NODES_NOTE_DIRECTORY, NODES_NOTE);
	return true;
}

void
nodes_change_warn_of_keys(void)
{
	puts(
	    "# The removed server's disk has credentials that are equal to root on all nodes.\n"
	    "# Wipe it, or revoke them as in /usr/share/doc/gaussha/replace-node.md.");
}

enum nodes_result
nodes_change(const struct arguments *arguments,
    const struct nodes_request *request, const char *password, struct why *why)
{
	if (!make_plan(request, why))
		return NODES_REFUSED;
	if (planned.script.nsteps == 0) {
		printf(
		    "%s is already a node of this cluster, and nothing is left to be done.\n",
		    observed.node.name);
		return NODES_DONE;
	}
	if (!arguments->apply) {
		print_plan();
		puts(
		    "# Nothing was changed. To run these commands, repeat this one with --apply.");
		return NODES_DONE;
	}
	if (!prepare_change(arguments, request, password, why))
		return NODES_REFUSED;
	if (!apply_change(request, !arguments->yes, why)) {
		puts(
		    "# Solve the problem below, and type the same command again to continue.");
		if (request->joins && observed.nothers > 1)
			printf(
			    "# To go back instead: gaussha remove %s --apply\n",
			    observed.node.name);
		(void)fflush(stdout);
		return NODES_FAILED;
	}
	if (!request->joins || request->is_replacement)
		nodes_change_warn_of_keys();
	printf("%s %s. The cluster has %u nodes.\n", observed.node.name,
	    request->joins ? "has joined and can take over" : "is removed",
	    observed.nothers + request->joins);
	return NODES_DONE;
}

int
nodes_change_run(
    const struct arguments *arguments, struct nodes_request *request)
{
	struct why why;

	request->gateway = arguments->gateway;
	if (geteuid() != 0) {
		why_set(&why, "%s changes the cluster: run it as root",
		    request->joins ? "add" : "remove");
		return tell_failure(&why);
	}
	if (!nodes_change_parse(
		arguments->operand, arguments->addr, &request->node, &why) ||
	    (arguments->apply && !lock_file_try_nodes(&why)) ||
	    nodes_change(arguments, request, "", &why) != NODES_DONE)
		return tell_failure(&why);
	return 0;
}
