/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/command_nodes.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/corosync_settings.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/nodes/nodes_observe.h"
#include "cli/output.h"
#include "cli/pacemaker_state.h"
#include "cli/progress.h"
#include "cli/remote.h"
#include "cli/setup/await_database.h"
#include "cli/setup/node_list.h"
#include "cli/setup/password.h"
#include "cli/setup/pcsd.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_print.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "cli/tool.h"
#include "cpg/decide_device_votes.h"
#include "gauss/files/small_file.h"
#include "lib/run.h"
#include "lib/text.h"
#include "ocf/pacemaker.h"

#define FORGET_MS 40000
#define DEVICE_MS 60000
#define COPY_MS   300000 /* without progress */
#define SETTLE_MS 150000

static bool
note_removal(const char *node, struct why *why)
{
	int error = small_file_write(
	    NODES_NOTE_DIRECTORY, NODES_NOTE, node, strlen(node));

	if (error != 0)
		why_set(why,
		    NODES_NOTE_DIRECTORY "/" NODES_NOTE
					 " cannot be written: %s",
		    strerror(-error));
	return error == 0;
}

/* pcs fails because it cannot send the change to that node, but makes it. */
static bool
drop_token(const char *node, struct why *why)
{
	const char *const argv[] = { "pcs", "host", "deauth", node, NULL };
	static struct run tool;
	struct pcsd_host host;
	char output[1024];

	printf("# Another server has the address of %s\npcs host deauth %s\n",
	    node, node);
	(void)fflush(stdout);
	progress_begin_logged("waiting for pcs host deauth");
	(void)tool_run_into(argv,
	    moment_after(moment_now(), PCSD_HOST_REPLY_MS), &tool, output,
	    sizeof(output), why);
	progress_end();
	why_set(why, "pcs still has its token for %s: run pcs host deauth %s",
	    node, node);
	return !pcsd_host_read(node, &host);
}

bool
nodes_apply_begin_removal(const char *node, bool is_lost, struct why *why)
{
	return note_removal(node, why) &&
	       (!is_lost || !nodes_observe_rejects_token(node) ||
		   drop_token(node, why));
}

bool
nodes_apply_forget(const char *node, struct why *why)
{
	bool is_done;

	progress_begin_logged("waiting for Pacemaker to forget %s", node);
	is_done = pacemaker_forget_node(
	    node, moment_after(moment_now(), FORGET_MS), why);
	progress_end();
	return is_done;
}

static bool
set_votes(unsigned votes, struct why *why)
{
	static char before[COROSYNC_CONF_MAX], after[COROSYNC_CONF_MAX];
	static bool is_locked;

	/* No plan runs gaussha quorum enable after this, which needs the lock.
	 */
	is_locked = is_locked || corosync_file_lock(why);
	return is_locked && corosync_file_read(before, why) &&
	       corosync_conf_set_votes(before, votes, after, why) &&
	       (strcmp(before, after) == 0 ||
		   corosync_file_replace(after, why));
}

/* If pcs has failed before it changed the list of nodes, the file must not keep
 * the votes for another size.  A single node keeps the vote of its pair. */
static void
restore_votes(void)
{
	static struct settings corosync;
	struct why why;

	if (settings_read(&corosync) && settings_nodes(&corosync) > 1)
		(void)set_votes(
		    decide_device_votes(settings_nodes(&corosync)), &why);
}

static bool
await_keepers(
    const struct nodes_facts *facts, enum nodes_action action, struct why *why)
{
	for (unsigned i = 0; i < facts->ndatabases; i++) {
		const struct nodes_database *database = &facts->databases[i];
		const struct nodes_goal goal = { action, facts->node.name,
			decide_nodes_plan_is_synchronous(facts, database) };

		if (!await_database_until(database->resource.name,
			nodes_status_awaited, &goal,
			action == NODES_AWAIT_DEVICE ? DEVICE_MS : COPY_MS,
			why))
			return false;
	}
	return true;
}

static bool
run_step(const struct nodes_facts *facts, struct nodes_plan *plan, unsigned i,
    struct why *why)
{
	const struct plan_step *step = &plan->script.steps[i];
	enum nodes_action action = plan->actions[i];

	interrupt_advise(
	    action == NODES_RUN && !step->takes_password
		? "the cluster may tolerate no failure now; " INTERRUPT_REPEAT
		: INTERRUPT_REPEAT);
	if (action == NODES_RUN)
		return plan_apply_steps(&plan->script, i, i + 1, why);
	if (action == NODES_FORGET)
		return plan_apply_steps(&plan->script, i, i + 1, why) &&
		       nodes_apply_forget(step->args[step->nargs - 1], why);
	plan_print_steps(&plan->script, i, i + 1, stdout);
	(void)fflush(stdout);
	if (action == NODES_SET_VOTES)
		return set_votes(plan->votes, why);
	if (action == NODES_AWAIT_NO_FAILURE)
		return pacemaker_await_no_failure("", why) &&
		       pacemaker_await_idle(SETTLE_MS, why);
	return await_keepers(facts, action, why);
}

bool
nodes_apply(const struct nodes_facts *facts, struct nodes_plan *plan,
    unsigned nsteps, struct why *why)
{
	for (unsigned i = 0; i < nsteps; i++) {
		if (run_step(facts, plan, i, why))
			continue;
		if (i > 0 && plan->actions[i - 1] == NODES_SET_VOTES)
			restore_votes();
		return false;
	}
	return true;
}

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
	return why_fail(why,
	    "\"%.100s\" is not a node: type NAME, or NAME=ADDRESS with an IP address",
	    text);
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
	return plan_check(&planned.script, why);
}

static void
print_plan(void)
{
	plan_print_steps(&planned.script, 0, planned.script.nsteps, stdout);
	plan_print_notes(&planned.script, stdout);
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

	TEXT_COPY(password, known);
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
	if (password_is_needed(&planned.script))
		return why_fail(why,
		    "pcsd of %s does not accept this node: pcs pcsd status %s says why",
		    observed.node.name, observed.node.name);
	if (needs_password || arguments->yes)
		plan_print_notes(&planned.script, stdout);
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

/* The whole of gaussha add or remove.  Completes the request from the
 * arguments, and returns the exit status. */
static int
nodes_change_run(
    const struct arguments *arguments, struct nodes_request *request)
{
	struct why why;

	request->gateway = arguments->gateway;
	if (geteuid() != 0) {
		why_set(&why, "%s changes the cluster: run it as root",
		    request->joins ? "add" : "remove");
		return output_failure(&why);
	}
	if (!nodes_change_parse(
		arguments->operand, arguments->addr, &request->node, &why) ||
	    (arguments->apply &&
		!cluster_lock_take(
		    request->joins ? "add" : "remove", LOCK_CLUSTER, &why)) ||
	    nodes_change(arguments, request, "", &why) != NODES_DONE)
		return output_failure(&why);
	return 0;
}

void
command_add_summarise(const struct nodes_facts *facts,
    const struct nodes_plan *plan, struct summary *summary)
{
	const char *name = facts->node.name;

	(void)plan;
	summary_add(summary, "Action", "%s %s (%s) to the cluster",
	    facts->is_listed ? "finish adding" : "add", name,
	    facts->node.addresses[0]);
	summary_add(summary, "Nodes", "%s %s afterwards", facts->others, name);
	summary_add(summary, "Clients",
	    "stay connected; commits may pause, and the copy loads the primary");
	summary_add(
	    summary, "Data", "%s copies the database from the primary", name);
	if (facts->nothers > 1)
		summary_add(summary, "Undo", "gaussha remove %s --apply", name);
	else
		summary_add(
		    summary, "Undo", "pcs cluster node remove %s", name);
}

int
command_add(const struct arguments *arguments)
{
	struct nodes_request request = { .joins = true,
		.summarise = command_add_summarise };

	return nodes_change_run(arguments, &request);
}

static void
summarise_removal(const struct nodes_facts *facts,
    const struct nodes_plan *plan, struct summary *summary)
{
	const char *name = facts->node.name;

	summary_add(summary, "Action", "%s %s from the cluster%s",
	    facts->is_listed ? "remove" : "finish removing", name,
	    facts->is_listed && !facts->is_online ? "; it must stay off" : "");
	summary_add(summary, "Nodes", "%s afterwards%s", facts->others,
	    plan->allows_lone_primary ? "; one alone may acknowledge commits"
				      : "");
	summary_add(
	    summary, "Clients", "stay connected, except readers on %s", name);
	summary_add(
	    summary, "Data", "no commit is lost; %s keeps its files", name);
	summary_add(summary, "Undo",
	    "gaussha prepare on %s, then gaussha add %s --apply", name, name);
}

int
command_remove(const struct arguments *arguments)
{
	struct nodes_request request = { .joins = false,
		.summarise = summarise_removal };

	return nodes_change_run(arguments, &request);
}
