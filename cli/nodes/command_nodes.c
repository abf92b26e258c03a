/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/command_nodes.h"

#include <glib.h>
#include <stdio.h>

#include "backup/backup_setup.h"
#include "cli/admin/corosync_change.h"
#include "cli/arguments.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/setup/await_database.h"
#include "cli/setup/node_list.h"
#include "cli/setup/password.h"
#include "cli/setup/pcsd.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_apply.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/summary.h"
#include "cpg/decide_device_votes.h"
#include "lib/text.h"
#include "ocf/pacemaker.h"

#define FORGET_MS 40000
#define DEVICE_MS 60000
/* How long the copy to a new node may make no progress. */
#define COPY_MS   300000
#define SETTLE_MS 150000

/* Removes pcs's token for the node.  "pcs host deauth" fails because it cannot
 * reach that node, but removes the token anyway, so its exit status is
 * ignored. */
static bool
drop_token(const char *node, struct why *why)
{
	struct pcsd_host host;

	language_print(stdout,
	    "# Another server has the address of %s\npcs host deauth %s\n",
	    node, node);
	(void)fflush(stdout);
	progress_begin_logged("waiting for pcs host deauth");
	(void)pcsd_ask(TEXT_LIST("pcs", "host", "deauth", node));
	progress_end();
	return !pcsd_host_read(node, &host) ||
	       why_fail(why,
		   "pcs still has its token for %s: run pcs host deauth %s",
		   node, node);
}

bool
nodes_apply_begin_removal(const char *node, bool is_lost, struct why *why)
{
	return unfinished_store_payload(UNFINISHED_REMOVE, node, why) &&
	       (!is_lost || !nodes_observe_rejects_token(node) ||
		   drop_token(node, why));
}

bool
nodes_apply_forget(const char *node, struct why *why)
{
	bool is_done;

	progress_begin_logged("waiting for Pacemaker to forget %s", node);
	is_done = pacemaker_forget_node(node, moment_in(FORGET_MS), why);
	progress_end();
	return is_done;
}

static bool
edit_votes(const char *text, const void *votes,
    char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	return corosync_conf_set_votes(
	    text, *(const unsigned *)votes, ret_text, why);
}

/*
 * Resets the quorum device's votes to fit the nodes in corosync.conf, in case
 * pcs has failed before changing the node list. A cluster of one node keeps the
 * device's vote that it had as a pair.
 */
static void
restore_votes(void)
{
	static struct settings corosync;
	struct why why = { "" };

	if (settings_read(&corosync) && settings_nodes(&corosync) > 1)
		(void)corosync_change_here(edit_votes,
		    &(unsigned){
			decide_device_votes(settings_nodes(&corosync)) },
		    &why);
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
run_step(const struct nodes_facts *facts, const struct nodes_plan *plan,
    unsigned i, struct why *why)
{
	const struct plan_step *step = &plan->script.steps[i];
	enum nodes_action action = plan->actions[i];

	if (action == NODES_RUN)
		return plan_apply_step(&plan->script, i, why);
	/* The next steps need the new value in force. A timeout is no error,
	 * because the parameter is set. */
	if (action == NODES_UPDATE) {
		if (!plan_apply_step(&plan->script, i, why))
			return false;
		(void)pacemaker_await_idle(SETTLE_MS, NULL);
		return true;
	}
	if (action == NODES_FORGET)
		return plan_apply_step(&plan->script, i, why) &&
		       nodes_apply_forget(step->args[step->nargs - 1], why);
	plan_print_steps(&plan->script, i, i + 1, stdout);
	(void)fflush(stdout);
	/* This locks corosync.conf until the process exits. gaussha quorum
	 * enable needs that lock too, but no plan runs it after this step. */
	if (action == NODES_SET_VOTES)
		return corosync_change_here(edit_votes, &plan->votes, why);
	return await_keepers(facts, action, why);
}

bool
nodes_change_parse(const char *operand, const char *addresses,
    struct cluster_node *ret_node, struct why *why)
{
	g_autofree char *text = g_strconcat(
	    operand, addresses[0] == '\0' ? "" : "=", addresses, NULL);

	if (text[0] != '-' && node_list_parse(text, ret_node))
		return true;
	return why_fail(why,
	    "\"%.100s\" is not a node: type NAME, or NAME=ADDRESS with an IP address",
	    text);
}

/* The command's actions, in the order in which they run. */
enum change_action {
	AUTHORISE = 1, /* runs pcs host auth, needed to examine the server */
	PRINT_NOTES,
	PREPARE, /* runs one of the plan's first npreparing steps */
	NOTE_REMOVAL,
	RUN_STEP,
	CONCLUDE,
};

struct change_run {
	const struct arguments *arguments;
	const struct nodes_request *request;
	const char *password;
	struct nodes_facts facts;
	struct nodes_plan plan;
	bool has_begun; /* this command may have changed the cluster */
};

static bool
is_removed(const struct change_run *it)
{
	return !it->request->joins && !it->request->is_replacement &&
	       !it->facts.is_listed && !it->facts.was_listed;
}

/* Observes the cluster and makes the plan.  It runs again after the
 * confirmation and after any long preparation, because the primary may have
 * moved meanwhile. */
static bool
observe(void *state, struct why *why)
{
	struct change_run *it = state;
	bool joins = it->request->joins;

	if (!nodes_observe(it->request, &it->facts, why))
		return false;
	if (is_removed(it))
		return true;
	if (!(joins ? decide_nodes_may_add(&it->facts, why)
		    : decide_nodes_may_remove(&it->facts, why)))
		return false;
	if (joins)
		decide_nodes_plan_add(&it->facts, &it->plan);
	else
		decide_nodes_plan_remove(&it->facts, &it->plan);
	it->plan.script.is_printed = !it->arguments->yes;
	return plan_check(&it->plan.script, why);
}

static struct driver_step
step_of_plan(
    const struct nodes_plan *plan, enum change_action action, unsigned i)
{
	struct driver_step step = plan_act(action, i + 1);

	step.keeps_facts = action == RUN_STEP || i + 1 < plan->npreparing;
	if (plan->actions[i] == NODES_UPDATE ||
	    (plan->actions[i] == NODES_RUN && action != AUTHORISE))
		step.advice = _(
		    "the cluster may tolerate no failure now; " INTERRUPT_REPEAT);
	return step;
}

static struct driver_step
decide(const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct change_run *it = state;
	const struct nodes_plan *plan = &it->plan;
	const struct driver_step *last = &attempt->last;
	const char *node = it->facts.node.name;
	/* A plan that was just made again starts at its first step. */
	unsigned ndone = last->keeps_facts ? last->target : 0;

	if (is_removed(it))
		return driver_done(why,
		    "%s is not a node of this cluster, which has %.300s", node,
		    it->facts.others);
	if (attempt->nacts == 0 && plan->script.nsteps == 0)
		return driver_done(why,
		    "%s is already a node of this cluster, and nothing is left to be done.",
		    node);
	if (password_is_needed(&plan->script)) {
		if (attempt->nacts == 0)
			return step_of_plan(plan, AUTHORISE, 0);
		why_set(why,
		    "pcsd of %s does not accept this node: pcs pcsd status %s says why",
		    node, node);
		return DRIVER_STEP(DRIVER_REFUSE);
	}
	if (last->action == AUTHORISE ||
	    (attempt->nacts == 0 && !attempt->asks))
		return plan_act(PRINT_NOTES, 0);
	if (ndone < plan->npreparing &&
	    (last->action < PREPARE ||
		(last->action == PREPARE && last->keeps_facts)))
		return step_of_plan(plan, PREPARE, ndone);
	if (last->action < NOTE_REMOVAL && !it->request->joins &&
	    it->facts.is_listed)
		return plan_act(NOTE_REMOVAL, 0);
	return ndone < plan->script.nsteps ? step_of_plan(plan, RUN_STEP, ndone)
					   : plan_last_act(CONCLUDE);
}

static void
summarise_addition(const struct nodes_facts *facts, struct summary *summary)
{
	const char *name = facts->node.name;

	summary_add(summary, "Action",
	    facts->is_listed ? _("finish adding %s (%s) to the cluster")
			     : _("add %s (%s) to the cluster"),
	    name, facts->node.addresses[0]);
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

static void
summarise_removal(const struct nodes_facts *facts,
    const struct nodes_plan *plan, struct summary *summary)
{
	const char *name = facts->node.name;

	summary_add(summary, "Action",
	    facts->is_listed ? _("remove %s from the cluster%s")
			     : _("finish removing %s from the cluster%s"),
	    name,
	    facts->is_listed && !facts->is_online ? _("; it must stay off")
						  : "");
	summary_add(summary, "Nodes", "%s afterwards%s", facts->others,
	    plan->allows_lone_primary ? _("; one alone may acknowledge commits")
				      : "");
	summary_add(
	    summary, "Clients", "stay connected, except readers on %s", name);
	summary_add(
	    summary, "Data", "no commit is lost; %s keeps its files", name);
	summary_add(summary, "Undo",
	    "gaussha prepare on %s, then gaussha add %s --apply", name, name);
}

static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	const struct change_run *it = state;
	const struct plan *script = &it->plan.script;

	(void)why;
	if (question->attempt->applies && !question->attempt->asks)
		return true;
	plan_print_steps(script, 0, script->nsteps, stdout);
	plan_print_notes(script, stdout);
	plan_ask(question);
	question->keeps_facts = false;
	question->unapplied = _(
	    "# Nothing was changed. To run these commands, repeat this one with --apply.");
	if (it->request->joins)
		summarise_addition(&it->facts, &question->summary);
	else
		summarise_removal(&it->facts, &it->plan, &question->summary);
	why_set(&question->declined,
	    it->request->joins
		? _("not confirmed: %s was not added" SUMMARY_YES_HINT)
		: _("not confirmed: %s was not removed" SUMMARY_YES_HINT),
	    it->facts.node.name);
	return true;
}

void
nodes_change_warn_of_keys(void)
{
	language_print(stdout,
	    "# The removed server's disk has credentials that are equal to root on all nodes.\n"
	    "# Wipe it, or revoke them as in /usr/share/doc/gaussha/nodes.md.\n");
}

static void
conclude(const struct change_run *it)
{
	const struct nodes_request *request = it->request;

	(void)unfinished_store_payload(UNFINISHED_REMOVE, "", NULL);
	if (!request->joins || request->is_replacement)
		nodes_change_warn_of_keys();
	if (request->joins)
		backup_setup_warn_of_node(it->facts.node.name);
	language_print(stdout, "%s %s. The cluster has %u nodes.\n",
	    it->facts.node.name,
	    request->joins ? _("has joined and can take over")
			   : _("is removed"),
	    it->facts.nothers + request->joins);
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	struct change_run *it = state;
	char password[PASSWORD_MAX];

	it->has_begun = step->action >= PREPARE;
	switch ((enum change_action)step->action) {
	case AUTHORISE:
		TEXT_COPY(password, it->password);
		return (password[0] != '\0' ||
			   password_read(it->arguments->password_file,
			       PASSWORD_EXISTING, password, why)) &&
		       password_supply(&it->plan.script, "", password, why) &&
		       plan_apply_step(&it->plan.script, 0, why);
	case PRINT_NOTES:
		plan_print_notes(&it->plan.script, stdout);
		break;
	case NOTE_REMOVAL:
		return nodes_apply_begin_removal(
		    it->facts.node.name, !it->facts.is_online, why);
	case PREPARE:
	case RUN_STEP:
		if (run_step(&it->facts, &it->plan, step->target - 1, why))
			return true;
		if (step->target > 1 &&
		    it->plan.actions[step->target - 2] == NODES_SET_VOTES)
			restore_votes();
		return false;
	case CONCLUDE:
		conclude(it);
		break;
	}
	return true;
}

enum nodes_result
nodes_change(const struct arguments *arguments,
    const struct nodes_request *request, const char *password, struct why *why)
{
	const struct driver_command command = {
		.name = request->joins ? "add" : "remove",
		.needs_root =
		    request->joins
			? _("add changes the cluster: run it as root")
			: _("remove changes the cluster: run it as root"),
		.examining = _("waiting for the state of the nodes"),
		.advice = _(INTERRUPT_REPEAT),
		.observe = observe,
		.decide = decide,
		.describe = describe,
		.act = act
	};
	static struct change_run change;

	change.arguments = arguments;
	change.request = request;
	change.password = password;
	if (driver_reach(&command, &change, arguments, arguments->apply, why))
		return NODES_DONE;
	if (!change.has_begun)
		return NODES_REFUSED;
	output_line(stdout,
	    "# Solve the problem below, and type the same command again to continue.");
	if (request->joins && change.facts.nothers > 1)
		language_print(stdout,
		    "# To go back instead: gaussha remove %s --apply\n",
		    change.facts.node.name);
	(void)fflush(stdout);
	return NODES_FAILED;
}

/* Implements gaussha add and remove, and returns the exit status. */
static int
nodes_change_run(const struct arguments *arguments, bool joins)
{
	struct nodes_request request = { .gateway = arguments->gateway,
		.joins = joins };
	struct why why;

	if (!nodes_change_parse(
		arguments->operand, arguments->addr, &request.node, &why) ||
	    nodes_change(arguments, &request, "", &why) != NODES_DONE)
		return output_failure(&why);
	return 0;
}

int
command_add(const struct arguments *arguments)
{
	return nodes_change_run(arguments, true);
}

int
command_remove(const struct arguments *arguments)
{
	return nodes_change_run(arguments, false);
}
