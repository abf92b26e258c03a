/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The nodes may differ for a while, because the quorum device uses the
 * declaration only if all nodes have it.
 */
#include "cli/admin/command_declare.h"

#include <stdio.h>
#include <unistd.h>

#include "cli/admin/corosync_change.h"
#include "cli/arguments.h"
#include "cli/check/check_facts.h"
#include "cli/cluster/declaration.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/remote/remote_commands.h"
#include "cli/setup/plan.h"
#include "cli/terminal/language.h"
#include "cli/terminal/summary.h"
#include "cli/tool.h"
#include "lib/run.h"

#define RELOAD_MS 60000

static bool
edit_text(const char *text, const void *arguments,
    char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	const struct declare_request *request = arguments;
	static struct settings file;
	struct declaration present;

	if (request->gateway[0] == '\0')
		return corosync_conf_set_single(text, false, ret_text, why);
	if (!corosync_conf_set_single(text, true, ret_text, why))
		return false;
	(void)settings_of_file(text, &file);
	present = declaration_of(&file);
	if (!decide_declaration_allowed(&present, why))
		return false;
	why_set(why,
	    "the gateway is %s, not %s: run the same gaussha quorum enable on every node",
	    present.gateways, request->gateway);
	return items_have(present.gateways, request->gateway);
}

static bool
serve_part(const void *arguments, struct json *data, struct why *why)
{
	const struct declare_request *request = arguments;
	bool is_single = request->gateway[0] != '\0';
	static struct check_corosync running;
	static struct settings file;

	check_observe_corosync(&running);
	if (!running.runs)
		return why_fail(why, "Corosync does not answer");
	if (running.refusal.text[0] != '\0' || !settings_read(&file))
		return why_fail(
		    why, "corosync.conf cannot be read: corosync -t says why");
	envelope_add_members(data, &declare_reply_table,
	    &(struct declare_reply){
		running.is_single == is_single &&
		declaration_of(&file).is_single == is_single });
	return request->writes
		   ? corosync_change_write(&running, edit_text, request, why)
		   : corosync_change_try(&running, edit_text, request, why);
}

const struct envelope_command declare_node_command = {
	.name = "declare",
	.timeout_s = 90,
	.arguments = &declare_request_table,
	.data = &declare_reply_table,
	.serve = serve_part,
};

/* Prints, as comments of a shell, what the declaration gains and asserts. */
static void
declare_explain(const char *gateway)
{
	language_print(stdout,
	    "# By default the standby of a pair replaces a lost primary, but if the standby is lost,\n"
	    "# the database stops until it returns or you confirm that it is off. Either half\n"
	    "# continues alone if you declare that the gateway %s is a single device, which\n"
	    "# cannot answer on both sides of a split network: not a VRRP, HSRP, stacked,\n"
	    "# active-active or cloud gateway.\n",
	    gateway);
	(void)fflush(stdout);
}

enum declare_act { ACT_WRITE = 1, ACT_RELOAD };

struct declare_run {
	bool is_single, is_examined;
	char gateway[NODE_CONF_NAME_MAX];
	struct remote_nodes nodes;
};

static bool
ask_nodes(struct declare_run *it, bool writes, struct why *why)
{
	const struct declare_request request = {
		it->is_single ? it->gateway : "", writes
	};

	remote_ask_all(&it->nodes, &declare_node_command, &request);
	return decide_corosync_change_replies(&it->nodes, true, why);
}

static bool
examine_cluster(struct declare_run *it, struct why *why)
{
	static struct check_corosync running;
	static struct settings file;
	struct declaration present;
	const char *gateways = present.gateways;

	if (!settings_read(&file))
		return why_fail(why,
		    "this node has no cluster, or its corosync.conf cannot be read");
	present = declaration_of(&file);
	if ((!items_next(&gateways, it->gateway) || it->is_single) &&
	    !decide_declaration_allowed(&present, why))
		return false;
	check_observe_corosync(&running);
	if (!running.runs)
		return why_fail(why,
		    "the cluster does not run on this node: run pcs cluster start --all");
	return corosync_change_begin(&it->nodes, why) &&
	       ask_nodes(it, false, why);
}

static bool
observe(void *state, struct why *why)
{
	struct declare_run *it = state;

	if (it->is_examined)
		return ask_nodes(it, false, why);
	it->is_examined = examine_cluster(it, why);
	if (!it->is_examined)
		why_prefix(why, "nothing was changed");
	return it->is_examined;
}

static const char *
find_pending(const struct remote_nodes *nodes)
{
	EACH_REMOTE (node, nodes)
		if (!((const struct declare_reply *)node->data)->is_done)
			return node->name;
	return NULL;
}

/* Returns true if all nodes run with the declaration of a single gateway. */
static bool
declare_is_everywhere(void)
{
	static struct declare_run it;
	struct why why;

	it.is_single = true;
	return examine_cluster(&it, &why) && find_pending(&it.nodes) == NULL;
}

static struct driver_step
decide(const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct declare_run *it = state;
	const char *pending = find_pending(&it->nodes);

	if (attempt->last.action == ACT_WRITE)
		return DRIVER_STEP(DRIVER_ACT, .action = ACT_RELOAD);
	if (pending != NULL && attempt->nacts == 0)
		return DRIVER_STEP(
		    DRIVER_ACT, .action = ACT_WRITE, .keeps_facts = true);
	if (pending != NULL) {
		why_set(
		    why, "%s has not loaded the new corosync.conf", pending);
		return DRIVER_STEP(DRIVER_WAIT, .timeout_ms = RELOAD_MS);
	}
	if (it->is_single)
		return driver_done(why,
		    "The gateway %s is declared a single device on all nodes. \"gaussha status\" shows whether its measurements agree.",
		    it->gateway);
	return driver_done(
	    why, "No node declares the gateway a single device.");
}

static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	const struct declare_run *it = state;
	struct summary *summary = &question->summary;

	(void)why;
	declare_explain(it->gateway);
	if (it->is_single)
		summary_add(summary, "Action",
		    "you declare that %s is a single device", it->gateway);
	else
		summary_add(summary, "Action", "you withdraw the declaration");
	corosync_change_summarize(&it->nodes, summary);
	if (it->is_single)
		summary_add(summary, "Data",
		    "if it is not, a split network can cause two primaries");
	else
		summary_add(summary, "Data",
		    "a split network cannot cause two primaries");
	summary_add(summary, "Undo", "gaussha quorum declare %s",
	    it->is_single ? "none" : "single");
	question->keeps_facts = true;
	return true;
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	static struct run tool;

	return step->action == ACT_WRITE
		   ? ask_nodes(state, true, why)
		   : tool_run(corosync_change_reload, &tool, why);
}

int
command_declare(const struct arguments *arguments, bool is_single)
{
	static const struct driver_command command = { .name = "quorum declare",
		.needs_root =
		    N_("this command changes all nodes: run it as root"),
		.examining = N_("examining the nodes"),
		.unfinished = N_(INTERRUPT_RESUME),
		.observe = observe,
		.decide = decide,
		.describe = describe,
		.act = act };
	static struct declare_run declaration;

	declaration.is_single = is_single;
	return driver_run(&command, &declaration, arguments, true);
}

static void
add_step(struct plan *plan)
{
	plan_step_begin(plan, "gaussha quorum declare single --yes")->why =
	    _("You declare that the gateway is a single device");
}

bool
declare_plan(const struct arguments *arguments,
    const struct declaration *device, struct plan *plan, struct why *why)
{
	if (!arguments->single_gateway)
		return true;
	if (!decide_declaration_allowed(device, why))
		return why_fail_in(why, "--single-gateway is refused");
	if (plan->nsteps > 0 || !device->is_single || !declare_is_everywhere())
		add_step(plan);
	return true;
}

void
declare_offer(const struct arguments *arguments,
    const struct declaration *device, bool asks, struct plan *plan)
{
	bool is_single;

	if (arguments->single_gateway || device->is_single ||
	    !device->has_vote || !decide_declaration_allowed(device, NULL))
		return;
	declare_explain(device->gateways);
	/* The answer is not "yes", which a user or script may type out of
	 * habit. */
	is_single =
	    asks && isatty(STDIN_FILENO) &&
	    summary_prompt(
		_("Type single to declare that, or press Enter for the default:"),
		"single");
	clearerr(stdin);
	if (is_single)
		add_step(plan);
	else
		language_print(stdout,
		    "# The default applies. To declare it later: gaussha quorum declare single\n");
}
