/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/command_survive.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "cli/admin/corosync_change.h"
#include "cli/admin/data_loss.h"
#include "cli/admin/fence_devices.h"
#include "cli/admin/primary_move.h"
#include "cli/arguments.h"
#include "cli/check/findings.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_apply.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/tool.h"
#include "cpg/corosync_conf.h"
#include "gauss/lsn.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "protocol/params.h"

static bool
is_member(const struct settings *settings, unsigned at)
{
	const char *name = FORMATTED(
	    "runtime.members.%u.status", settings_node_id(settings, at));

	return strcmp(settings_text(settings, name), "joined") == 0;
}

static void
read_node(
    const struct settings *settings, unsigned at, struct survive_node *ret_node)
{
	const char *name = settings_node_name(settings, at);

	for (unsigned link = 0; link < SETTINGS_LINKS_MAX; link++) {
		const char *address = settings_of_node(
		    settings, at, FORMATTED("ring%u_addr", link));

		if (address != NULL)
			ret_node->addresses[ret_node->naddresses++] = address;
	}
	if (name == NULL)
		name = ret_node->naddresses > 0 ? ret_node->addresses[0] : "";
	snprintf(ret_node->name, sizeof(ret_node->name), "%.*s", 64, name);
	ret_node->is_here = is_member(settings, at);
}

/* Lists names for a sentence: "n1", "n1 and n3" or "n1, n3 and n4". */
static void
format_names(const char *const *names, struct why *ret_text)
{
	for (; *names != NULL; names++)
		TEXT_APPEND(ret_text->text, "%s%s", *names,
		    names[1] == NULL   ? ""
		    : names[2] == NULL ? _(" and ")
				       : ", ");
}

static void
plan_forgetting(struct survive_plan *plan)
{
	for (unsigned i = 0; i < plan->nlost; i++)
		cluster_steps_forget(plan->lost_names[i], &plan->steps);
}

/* Removes the lost nodes with pcs, which changes corosync.conf on all remaining
 * nodes. */
static void
plan_together(struct survive_plan *plan)
{
	if (plan->nlisted == 0) {
		cluster_steps_spread(&plan->steps);
		plan_forgetting(plan);
		return;
	}
	plan_step_begin(&plan->steps, "pcs cluster node remove");
	for (unsigned i = 0; i < plan->nlisted; i++)
		plan_step_arg(&plan->steps, "%s", plan->listed_names[i]);
	plan_step_add(&plan->steps, "--skip-offline --force");
}

/*
 * Plans the steps for a single remaining node. They do not remove the lost
 * nodes with pcs, which would wait for those nodes to time out.
 */
static void
plan_alone(const char *resource, struct survive_plan *plan)
{
	/* sync_least=0 lets the primary acknowledge commits without a standby.
	 * Set it before this node can become quorate, even through a reboot,
	 * because the promotion that follows uses the value of that moment. */
	plan_step_begin(
	    &plan->steps, "pcs resource update %s sync_least=0", resource);
	plan_step_begin(&plan->steps, "corosync-cfgtool -R");
	plan_forgetting(plan);
}

/* Adds the lost nodes that an interrupted command has removed from Corosync. */
static void
add_removed(const struct survive_facts *facts, struct survive_plan *plan)
{
	const char *names = facts->unfinished;
	char name[NODE_CONF_NAME_MAX];

	while (plan->nnodes < SETTINGS_NODES_MAX && items_next(&names, name))
		if (!settings_lists(facts->running, name)) {
			struct survive_node *node =
			    &plan->nodes[plan->nnodes++];

			snprintf(node->name, sizeof(node->name), "%.64s", name);
			plan->lost_names[plan->nlost++] = node->name;
		}
}

bool
survive_plan_make(const struct survive_facts *facts,
    struct survive_plan *ret_plan, struct why *why)
{
	const char *left[SETTINGS_NODES_MAX + 1] = { NULL };
	unsigned nleft = 0;

	memset(ret_plan, 0, sizeof(*ret_plan));
	ret_plan->nnodes = settings_nodes(facts->running);
	for (unsigned i = 0; i < ret_plan->nnodes; i++) {
		struct survive_node *node = &ret_plan->nodes[i];

		read_node(facts->running, i, node);
		if (node->is_here)
			left[nleft++] = node->name;
		else
			ret_plan->lost_names[ret_plan->nlost++] = node->name;
		if (!node->is_here && settings_lists(facts->file, node->name))
			ret_plan->listed_names[ret_plan->nlisted++] =
			    node->name;
	}
	ret_plan->is_reduced = nleft == ret_plan->nnodes;
	add_removed(facts, ret_plan);
	if (nleft == ret_plan->nnodes)
		return why_fail(
		    why, "no node is lost: all nodes are in the cluster");
	if (nleft == 0)
		return why_fail(why,
		    "corosync does not report the cluster's members: run pcs cluster start");
	format_names(ret_plan->lost_names, &ret_plan->lost);
	format_names(left, &ret_plan->left);
	ret_plan->is_alone = nleft == 1;
	if (ret_plan->is_alone)
		plan_alone(facts->resource, ret_plan);
	else
		plan_together(ret_plan);
	return plan_check(&ret_plan->steps, why);
}

/* After the lost nodes are removed from Corosync, only the payload shows a
 * repeated command that steps remain. */
static bool
store_lost(const struct survive_plan *plan, struct why *why)
{
	g_autofree char *names = g_strjoinv(" ", (char **)plan->lost_names);

	if (unfinished_store_payload(UNFINISHED_SURVIVE, names, why))
		return true;
	return why_fail_in(why, "nothing was done");
}

#define PING_MS 3000
#define POLL_MS 100
/*
 * Extra time to wait for a primary. If a node has all commits, Pacemaker
 * promotes it without force, but only some seconds after its database has
 * started.
 */
#define UNFORCED_MS 20000
#define FORGET_MS   40000

#define UNFINISHED "keep the lost nodes off, and " INTERRUPT_REPEAT

static bool
read_nodes(const char *resource, struct survive_plan *ret_plan, struct why *why)
{
	static const char *const argv[] = { "corosync-cmapctl", "nodelist.",
		"runtime.members.", NULL };
	static struct settings running, file;
	static struct run tool;
	const struct survive_facts facts = { &running, &file, resource,
		unfinished_read_payload(UNFINISHED_SURVIVE) };

	if (!tool_run(argv, &tool, why))
		return false;
	if (!settings_read(&file))
		return why_fail(why, "%s cannot be read", COROSYNC_FILE);
	settings_of_cmap(tool.output, &running);
	return survive_plan_make(&facts, ret_plan, why);
}

/* Returns false and sets *why if a lost node answers pings.  Such a node is not
 * off, even if the administrator assumes so. */
static bool
answer_no_ping(const struct survive_plan *plan, struct why *why)
{
	static const char *argv[RUNS_MAX][9];
	static struct run pings[RUNS_MAX];
	const struct survive_node *whose[RUNS_MAX];
	size_t n = 0;

	for (unsigned i = 0; i < plan->nnodes; i++)
		for (unsigned j = 0; j < plan->nodes[i].naddresses &&
				     !plan->nodes[i].is_here && n < RUNS_MAX;
		     j++, n++) {
			const char *const args[] = { "ping", "-c", "2", "-i",
				"0.3", "-W", "1", plan->nodes[i].addresses[j],
				NULL };

			memcpy(argv[n], args, sizeof(args));
			pings[n] = (struct run){ .argv = argv[n],
				.deadline = moment_in(PING_MS) };
			whose[n] = &plan->nodes[i];
		}
	(void)run_all(pings, n, NULL);
	for (size_t i = 0; i < n; i++)
		if (pings[i].exit_status == 0)
			return why_fail(why,
			    "%s answers at %s, so it is not off. Repair the connection to it, or switch it off",
			    whose[i]->name, argv[i][7]);
	return true;
}

static void
print_plan(const struct survive_plan *plan, const struct selection *selection,
    struct driver_question *question)
{
	const struct status_node *self = selection->database->nodes;
	struct summary *summary = &question->summary;
	struct why owners;
	bool may_lose = data_loss_owners(selection->database, &owners);
	char buf[32];

	while (self != NULL && !status_lookup_is_online(self))
		self = self->next;
	output_line_format(stdout,
	    "Lost: %s. The cluster continues with %s alone.", plan->lost.text,
	    plan->left.text);
	if (may_lose)
		output_line_format(stdout,
		    "It may lack the last commits that %s acknowledged:",
		    owners.text);
	else
		output_line_format(stdout,
		    "It should have all commits that were acknowledged:");
	data_loss_print(selection->database,
	    self == NULL ? "" : status_lookup_name(self, buf), stdout);
	if (plan->is_alone)
		output_line_format(stdout,
		    "Until it has a standby, commits are only on its own disk (sync_least=0).");
	output_line_format(stdout,
	    "A lost node that comes back stays out of the cluster until you add it again.");
	snprintf(question->text, sizeof(question->text),
	    _("Are these nodes off permanently: %.400s? Type yes:"),
	    plan->lost.text);
	summary_add(
	    summary, "Action", "remove %s from the cluster", plan->lost.text);
	summary_add(
	    summary, "Nodes", "the cluster continues with %s", plan->left.text);
	summary_add(summary, "Clients",
	    "may reach two primaries if a removed node still runs");
	summary_add(summary, "Data", "%s",
	    may_lose ? _("acknowledged commits may be lost")
		     : _("no acknowledged commit should be lost"));
	summary_add(
	    summary, "Undo", "none; a node that returns must be added again");
}

/* Returns the node with the most WAL of those with a running database, or
 * NULL. */
static const struct status_node *
find_best(const struct status_database *database)
{
	const struct status_node *best = NULL;
	struct lsn most = { 0 }, lsn;

	EACH_ELEMENT (node, database->nodes) {
		if (!status_lookup_runs(node) || !node->answered ||
		    !status_lookup_lsn(node, &lsn))
			continue;
		if (best != NULL &&
		    (node->term < best->term ||
			(node->term == best->term && lsn_cmp(lsn, most) <= 0)))
			continue;
		best = node;
		most = lsn;
	}
	return best;
}

/* Removes the lost nodes from Pacemaker's list of known nodes.  Otherwise they
 * would return to its configuration, and be fenced, as soon as another node
 * joins.  A lost node that was never fenced even keeps every resource from
 * starting, and a single crm_node --remove may have no effect. */
static bool
forget_lost(const struct survive_plan *plan, struct why *why)
{
	struct moment until = moment_in(FORGET_MS);
	bool ok = true;

	progress_begin_logged("waiting for Pacemaker to forget the lost nodes");
	for (unsigned i = 0; ok && i < plan->nlost; i++)
		ok = pacemaker_forget_node(plan->lost_names[i], until, why);
	progress_end();
	return ok;
}

/*
 * No promotion is forced (the result is NULL) until the databases of all
 * remaining nodes answer, because a better candidate could still start. Nor is
 * one forced if the keepers have already permitted a promotion, because they
 * would refuse a forced one.
 */
const struct status_node *
survive_find_forced(
    const struct status_database *database, const struct survive_plan *plan)
{
	unsigned nrunning = 0;
	const struct status_node *best = find_best(database);
	struct why why;
	char buf[32];

	EACH_ELEMENT (node, database->nodes) {
		if (!status_lookup_is_online(node))
			continue;
		if (node->has_grant)
			return NULL;
		nrunning += node->answered;
	}
	if (status_lookup_primary(database) != NULL || best == NULL ||
	    nrunning < plan->nnodes - plan->nlost || !database->view.active ||
	    data_loss_judge(database, status_lookup_name(best, buf), &why) !=
		DATA_LOSS_POSSIBLE)
		return NULL;
	return best;
}

static bool
edit_nodelist(const char *text, const void *context,
    char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	const struct survive_plan *plan = context;

	return corosync_conf_remove_nodes(
	    text, plan->listed_names, plan->nlisted, ret_text, why);
}

static bool
remove_from_nodelist(const struct survive_plan *plan, struct why *why)
{
	if (plan->nlisted == 0)
		return true;
	if (!corosync_change_here(edit_nodelist, plan, why))
		return false;
	language_print(stdout,
	    "# corosync.conf lists only %s; the previous version is %s\n",
	    plan->left.text, COROSYNC_FILE_BACKUP);
	return true;
}

struct survival {
	const struct arguments *arguments;
	struct selection selection; /* closed while the keeper is silent */
	struct survive_plan plan;
	bool loses_failover;
};

/* The command's actions, in the order in which they run. */
enum survive_act {
	ACT_NOTE,
	ACT_RUN,  /* runs the plan's step with the index step->target */
	ACT_EDIT, /* edits corosync.conf, if only one node remains */
	ACT_FORGET,
	ACT_ANNOUNCE,
	ACT_FORCE,
	ACT_FINISH,
};

/*
 * Checks that the cluster is in a state for gaussha survive, and makes the
 * plan. Locks corosync.conf until the command ends.
 */
static bool
examine_cluster(struct survival *survival, struct why *why)
{
	const struct selection *selection = &survival->selection;
	const char *taken_out = selection->database->view.taken_out;
	struct survive_plan *plan = &survival->plan;
	const struct cib_database *resource;
	static struct cib cib;
	struct why cause;

	/*
	 * The rest of the cluster has removed this node and continued without
	 * it, so the other nodes may have newer commits.
	 */
	if (taken_out[0] != '\0')
		return why_fail(why, "%s", taken_out);
	if (!corosync_file_lock(&cause))
		return why_fail(why,
		    "%.300s: interrupt any other gaussha command on this node, and repeat this one",
		    cause.text);
	if (!read_nodes(selection->name, plan, why))
		return false;
	if (!plan->is_reduced && selection->database->view.active)
		return why_fail(why,
		    "the remaining nodes are a majority and need no help. To remove a lost node permanently, run gaussha replace or gaussha remove");
	/* The plan's sync_least=0 would have no effect if a related parameter,
	 * such as sync_acks, is invalid. */
	resource = cib_query_database(selection->name, &cib, why);
	survival->loses_failover =
	    plan->is_alone &&
	    (resource == NULL || !cib_is_asynchronous(resource));
	return !plan->is_alone || resource == NULL ||
	       cib_has_valid(resource, params_set_of("sync_least"), why);
}

/* The first call examines the cluster and makes the plan.  Later calls only
 * refresh the keeper's status, and tolerate its absence. */
static bool
observe(void *context, struct why *why)
{
	struct survival *survival = context;
	const char *name = survival->arguments->operand;

	(void)selection_refresh(name, &survival->selection, why);
	if (survival->plan.nnodes > 0)
		return true;
	if (survival->selection.database != NULL)
		return examine_cluster(survival, why);
	if (selection_error(name) != SELECTION_ERROR_NONE)
		why_set(why,
		    "there is no database \"%.64s\". survive detects the remaining nodes itself: run gaussha survive",
		    name);
	return false;
}

static struct driver_step
make_act(enum survive_act action, unsigned target)
{
	return DRIVER_STEP(DRIVER_ACT, .action = action, .target = target,
	    .unfinished = action == ACT_NOTE ? "" : NULL,
	    .keeps_facts = action != ACT_ANNOUNCE,
	    .is_last = action == ACT_FINISH);
}

static struct driver_step
await_primary(const struct survival *survival,
    const struct driver_attempt *attempt, struct why *why)
{
	const struct status_database *database = survival->selection.database;

	if (status_lookup_primary(database) != NULL)
		return make_act(ACT_FINISH, 0);
	if (database != NULL &&
	    survive_find_forced(database, &survival->plan) != NULL)
		return make_act(ACT_FORCE, 0);
	if (attempt->has_waited)
		why_set(why,
		    "the cluster consists of the remaining nodes, but no database was promoted in time: gaussha status shows why");
	else
		why_set(why, "waiting for a primary");
	return DRIVER_STEP(DRIVER_WAIT,
	    .timeout_ms =
		(int64_t)survival->arguments->timeout_s * 1000 + UNFORCED_MS);
}

static struct driver_step
decide(
    const void *context, const struct driver_attempt *attempt, struct why *why)
{
	const struct survival *survival = context;
	const struct survive_plan *plan = &survival->plan;
	const struct driver_step *last = &attempt->last;

	if (attempt->nacts == 0)
		return make_act(ACT_NOTE, 0);
	if (last->action == ACT_NOTE)
		return make_act(ACT_RUN, 0);
	if (last->action == ACT_RUN && last->target == 0 && plan->is_alone)
		return make_act(ACT_EDIT, 0);
	if (last->action <= ACT_EDIT && last->target + 1 < plan->steps.nsteps)
		return make_act(ACT_RUN, last->target + 1);
	if (last->action <= ACT_EDIT && plan->is_alone)
		return make_act(ACT_FORGET, 0);
	if (last->action <= ACT_FORGET)
		return make_act(ACT_ANNOUNCE, 0);
	return last->action == ACT_FORCE
		   ? make_act(ACT_FINISH, 0)
		   : await_primary(survival, attempt, why);
}

static bool
describe(void *context, struct driver_question *question, struct why *why)
{
	const struct survival *survival = context;
	const struct survive_plan *plan = &survival->plan;
	bool is_on;

	if (!answer_no_ping(plan, why))
		return false;
	/* A node that has only lost its network may still serve clients. */
	progress_begin(
	    "asking the fence devices whether the lost nodes are off");
	is_on = fence_devices_report_on(plan->lost_names, plan->nlost, why);
	progress_end();
	if (is_on)
		return false;
	print_plan(&survival->plan, &survival->selection, question);
	question->keeps_facts = true;
	return true;
}

static bool
act(void *context, const struct driver_step *step, struct why *why)
{
	const struct survival *survival = context;
	const struct survive_plan *plan = &survival->plan;
	const struct selection *selection = &survival->selection;
	char buf[32];

	switch ((enum survive_act)step->action) {
	case ACT_NOTE:
		return store_lost(plan, why);
	case ACT_RUN:
		return plan_apply_step(&plan->steps, step->target, why);
	case ACT_EDIT:
		return remove_from_nodelist(plan, why);
	case ACT_FORGET:
		return forget_lost(plan, why);
	case ACT_ANNOUNCE:
		language_print(stdout, "The database starts ...\n");
		return true;
	case ACT_FORCE:
		return primary_move_run(selection, REQUEST_FORCE,
		    status_lookup_name(
			survive_find_forced(selection->database, plan), buf),
		    "survive", survival->arguments->timeout_s, why);
	case ACT_FINISH:
		break;
	}
	if (!forget_lost(plan, why))
		return false;
	(void)unfinished_store_payload(UNFINISHED_SURVIVE, "", NULL);
	if (survival->loses_failover)
		language_print(stdout,
		    "gaussha add restores the failover of %s with a second node, and undoes sync_least=0 with a third\n",
		    selection->name);
	return true;
}

static const struct driver_command survive = { .name = "survive",
	.needs_root = N_("survive changes the cluster: run it as root"),
	.lock = LOCK_EMERGENCY,
	.advice = N_("the completed steps remain in effect; " UNFINISHED),
	.unfinished = N_(UNFINISHED),
	.poll_ms = POLL_MS,
	.observe = observe,
	.decide = decide,
	.describe = describe,
	.act = act };

int
command_survive(const struct arguments *arguments)
{
	static struct survival survival;

	survival.arguments = arguments;
	return driver_run(&survive, &survival, arguments, true);
}
