/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gaussha tolerate.  Corosync's timers change last, on all nodes by one reload.
 * So a higher tolerance finds the other timeouts raised, and a repeated command
 * still knows which of them the old tolerance had set.  Between the steps the
 * lower of the two tolerances holds.
 */
#include "cli/admin/command_tolerate.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/check_facts.h"
#include "cli/check/check_timeouts.h"
#include "cli/corosync_settings.h"
#include "cli/files.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_apply.h"
#include "cli/subcommand.h"
#include "cli/summary.h"

const char *
decide_tolerate_find_pending(
    const struct tolerate_nodes *nodes, unsigned seconds)
{
	for (unsigned i = 0; i < nodes->n; i++) {
		const struct tolerate_node *node = &nodes->list[i];

		if (node->remote->state == REMOTE_DONE &&
		    (node->state.file_s != seconds ||
			node->state.corosync_s != seconds ||
			node->state.keeper_s != seconds))
			return node->remote->name;
	}
	return NULL;
}

static bool
accepts_reply(
    const struct tolerate_node *reply, bool needs_all, struct why *why)
{
	const struct remote_node *node = reply->remote;

	switch (node->state) {
	case REMOTE_DONE:
		why_set(why, "on %s, %s", node->name, node->why.text);
		return reply->has_succeeded;
	case REMOTE_OFFLINE:
		why_set(why,
		    "%s is offline, and would return with other timers: start it, or run gaussha remove %s",
		    node->name, node->name);
		return !needs_all;
	case REMOTE_NO_KEEPER:
		why_set(why,
		    "the keeper of %s does not run: run systemctl start gausshad there",
		    node->name);
		return !needs_all;
	case REMOTE_TOO_OLD:
		return why_fail(why,
		    "%s runs a GaussHA before 0.6.0, which has no tolerance: upgrade it first",
		    node->name);
	case REMOTE_FAILED:
	case REMOTE_RUNNING:
	case REMOTE_NOT_SENT:
		break;
	}
	return why_fail(
	    why, "%s has not replied: %s", node->name, node->why.text);
}

bool
decide_tolerate_replies(
    const struct tolerate_nodes *nodes, bool needs_all, struct why *why)
{
	for (unsigned i = 0; i < nodes->n; i++)
		if (!accepts_reply(&nodes->list[i], needs_all, why))
			return false;
	return true;
}

/* pcs would replace the whole operation, and drop its other options. */
void
decide_tolerate_step(
    const struct timeout *timeout, unsigned goal_s, struct plan *plan)
{
	switch (timeout->kind) {
	case TIMEOUT_OPERATION:
	case TIMEOUT_SLOW_OPERATION:
	case TIMEOUT_ADDRESS_START:
	case TIMEOUT_PROMOTION:
		plan_step_begin(
		    plan, "cibadmin --modify --scope resources --xml-text");
		plan_step_arg(plan, "<op id=\"%s\" timeout=\"%us\"/>",
		    timeout->name, goal_s);
		break;
	case TIMEOUT_PROOF:
	case TIMEOUT_FENCING:
		plan_step_begin(plan,
		    "crm_resource --resource %s --set-parameter=%s --parameter-value=%u",
		    timeout->resource, timeout->name, goal_s);
		break;
	case TIMEOUT_WAL_SENDER:
	case TIMEOUT_WAL_RECEIVER:
		plan_step_begin(plan,
		    "gaussha set --apply --yes --db %s %s=%us",
		    timeout->resource, timeout->name, goal_s);
		break;
	}
}

unsigned
decide_tolerate_failover_s(unsigned tolerance_s, unsigned nnodes)
{
	if (nnodes == 2)
		return tolerance_s + 4;
	return (nnodes % 2 == 0 ? 2 * tolerance_s : tolerance_s) + 3;
}

#define ADAPT_MS 60000
#define POLL_MS  500

struct change {
	unsigned old_s, new_s; /* old_s is 0 if the cluster has no tolerance */
	bool changes_corosync;
	struct check_corosync corosync;
	struct timeouts timeouts;
	struct tolerate_nodes nodes;
};

static void
run_parts(struct change *change, const char *verb)
{
	struct tolerate_nodes *nodes = &change->nodes;
	const struct tolerate_request request = { verb, change->new_s };

	for (unsigned i = 0; i < nodes->n; i++)
		remote_send(
		    nodes->list[i].remote, &tolerate_node_command, &request);
	for (unsigned i = 0; i < nodes->n; i++) {
		struct tolerate_node *node = &nodes->list[i];

		node->has_succeeded = remote_receive(node->remote);
		node->state =
		    node->has_succeeded
			? *(const struct tolerate_state *)node->remote->data
			: (struct tolerate_state){ 0 };
	}
}

static bool
observe_change(struct change *change, struct why *why)
{
	struct tolerate_nodes *nodes = &change->nodes;
	static struct check_cluster cluster;
	static struct remote_nodes remotes;
	static struct settings corosync;

	check_observe_cluster(&cluster);
	why_set(why,
	    "the cluster does not run on this node: run pcs cluster start --all");
	if (!change->corosync.runs || !cluster.is_there ||
	    !check_observe_timeouts(&cluster.cib, &change->timeouts, why))
		return false;
	why_set(why, "corosync.conf cannot be read: corosync -t says why");
	if (!settings_read(&corosync))
		return false;
	remote_list(&corosync, &remotes);
	nodes->list[nodes->n++].remote = &remotes.self;
	for (unsigned i = 0; i < remotes.n; i++)
		nodes->list[nodes->n++].remote = &remotes.others[i];
	run_parts(change, "try");
	change->changes_corosync =
	    decide_tolerate_find_pending(nodes, change->new_s) != NULL;
	return decide_tolerate_replies(nodes, change->changes_corosync, why);
}

static unsigned
goal_of(const struct change *change, unsigned i)
{
	return decide_timeouts_goal_s(
	    &change->timeouts.list[i], change->old_s, change->new_s);
}

static bool
has_work(const struct change *change)
{
	for (unsigned i = 0; i < change->timeouts.n; i++)
		if (goal_of(change, i) != 0)
			return true;
	return change->changes_corosync;
}

static void
print_present(const struct change *change)
{
	if (change->old_s != 0)
		printf(
		    "The cluster tolerates stalls of %u s.\n", change->old_s);
	else
		printf(
		    "No tolerance is set: Corosync's token is %ld ms, and its consensus %ld ms.\n",
		    change->corosync.token_ms, change->corosync.consensus_ms);
}

static void
print_omissions(const struct change *change)
{
	for (unsigned i = 0; i < change->nodes.n; i++)
		if (change->nodes.list[i].remote->state != REMOTE_DONE)
			printf(
			    "%s does not answer, so its timers were not examined.\n",
			    change->nodes.list[i].remote->name);
	if (change->timeouts.elsewhere[0] != '\0')
		output_line_format(stdout,
		    "This node lacks the files of %s: for its replication timeouts, repeat the command on a node that has them.",
		    change->timeouts.elsewhere);
}

static void
print_plan(const struct change *change)
{
	struct tolerance_timers timers = tolerance_timers(change->new_s);

	printf(
	    "For a tolerance of %u s, these timeouts change:\n", change->new_s);
	for (unsigned i = 0; i < change->timeouts.n; i++) {
		const struct timeout *timeout = &change->timeouts.list[i];

		if (goal_of(change, i) != 0)
			output_line_format(stdout, "  %s: %s from %g s to %u s",
			    timeout->resource, timeout->name,
			    (double)timeout->ms / 1000, goal_of(change, i));
	}
	if (change->changes_corosync)
		printf(
		    "  corosync.conf: token to %u ms, consensus to %u ms\n"
		    "  the links, the quorum device, the lease and the watchdog follow these two\n",
		    timers.token_ms, timers.consensus_ms);
	(void)fflush(stdout);
}

static bool
confirm_change(const struct change *change)
{
	struct summary summary = { 0 };
	char nodes[WHY_MAX] = "";

	for (unsigned i = 0; i < change->nodes.n; i++)
		items_append(
		    nodes, sizeof(nodes), change->nodes.list[i].remote->name);
	summary_add(&summary, "Action",
	    "a node that stalls for more than %u s will be rebooted",
	    change->new_s);
	summary_add(&summary, "Nodes", "%s", nodes);
	summary_add(
	    &summary, "Clients", "stay connected; no database restarts");
	summary_add(&summary, "Failover",
	    "after a power cut, writes wait for about %u s",
	    decide_tolerate_failover_s(change->new_s, change->nodes.n));
	if (change->old_s != 0)
		summary_add(&summary, "Undo", "gaussha tolerate %u --apply",
		    change->old_s);
	else
		summary_add(&summary, "Undo",
		    "pcs cluster config update totem token=%ld consensus=%ld",
		    change->corosync.token_ms, change->corosync.consensus_ms);
	return summary_confirm(&summary, "Make this change? Type yes:", "yes");
}

/* Returns an empty plan for one command.  There may be hundreds of timeouts to
 * change, and a plan holds only PLAN_STEPS_MAX commands. */
static struct plan *
begin_plan(void)
{
	static struct plan plan;

	plan.is_resumable = true;
	plan.nsteps = 0;
	return &plan;
}

static bool
change_timeouts(const struct change *change, struct why *why)
{
	for (unsigned i = 0; i < change->timeouts.n; i++) {
		struct plan *plan = begin_plan();

		if (goal_of(change, i) == 0)
			continue;
		decide_tolerate_step(
		    &change->timeouts.list[i], goal_of(change, i), plan);
		/* One command changes both settings of a database. */
		if (change->timeouts.list[i].kind == TIMEOUT_WAL_SENDER &&
		    goal_of(change, i + 1) != 0) {
			i++;
			plan_step_arg(plan, "%s=%us",
			    change->timeouts.list[i].name, goal_of(change, i));
		}
		if (!plan_apply(plan, why))
			return false;
	}
	return true;
}

static bool
poll_nodes(struct change *change, struct why *why)
{
	struct moment until = moment_after(moment_now(), ADAPT_MS);
	const char *pending;

	do {
		(void)poll(NULL, 0, POLL_MS);
		run_parts(change, "show");
		if (!decide_tolerate_replies(&change->nodes, true, why))
			return false;
		pending =
		    decide_tolerate_find_pending(&change->nodes, change->new_s);
		if (pending == NULL)
			return true;
	} while (moment_left_ms(until, moment_now()) > 0);
	return why_fail(why,
	    "%s does not use the new timers: see Corosync's log there",
	    pending);
}

static bool
change_corosync(struct change *change, struct why *why)
{
	struct plan *plan = begin_plan();
	bool is_done;

	puts("# Write the timers to corosync.conf on every node");
	(void)fflush(stdout);
	progress_begin_logged("waiting for all nodes to use the new timers");
	run_parts(change, "write");
	plan_step_begin(plan, "corosync-cfgtool -R");
	is_done = decide_tolerate_replies(&change->nodes, true, why) &&
		  plan_apply(plan, why) && poll_nodes(change, why);
	progress_end();
	return is_done;
}

static bool
apply_change(struct change *change, struct why *why)
{
	interrupt_advise(INTERRUPT_RESUME);
	if (!change_timeouts(change, why) ||
	    (change->changes_corosync && !change_corosync(change, why))) {
		why_prefix(why, INTERRUPT_RESUME);
		return false;
	}
	printf("The cluster now tolerates stalls of %u s.\n", change->new_s);
	return true;
}

static bool
tolerate(
    const struct arguments *arguments, struct change *change, struct why *why)
{
	bool is_possible;

	progress_begin("examining the nodes");
	is_possible = observe_change(change, why);
	progress_end();
	if (!is_possible) {
		why_prefix(why, "nothing was changed");
		return false;
	}
	print_present(change);
	print_omissions(change);
	if (!has_work(change)) {
		puts("Nothing is left to be done.");
		return true;
	}
	print_plan(change);
	if (!arguments->apply) {
		puts(
		    "Nothing was changed. To make the change, repeat the command with --apply.");
		return true;
	}
	if (!file_try_lock_nodes(why))
		return false;
	why_set(why, SUMMARY_DECLINED);
	return (arguments->yes || confirm_change(change)) &&
	       apply_change(change, why);
}

static void
show_tolerance(const struct change *change)
{
	static struct check_keeper keeper;

	print_present(change);
	check_observe_keeper(&keeper);
	if (keeper.stall_ms > 0)
		printf(
		    "The longest stall that this node has seen lasted %.1f s, at %s.\n",
		    (double)keeper.stall_ms / 1000, keeper.stall_time);
}

int
command_tolerate(const struct arguments *arguments)
{
	bool is_query = arguments->operand[0] == '\0' && !arguments->apply;
	static struct change change;
	struct why why;

	if (!is_query &&
	    !settings_parse_tolerance(arguments->operand, &change.new_s)) {
		why_set(&why,
		    "tolerate takes " TOLERANCE_RANGE ", not \"%.100s\"",
		    arguments->operand);
		(void)output_failure(&why);
		return STATUS_USAGE;
	}
	why_set(&why, "this command changes all nodes: run it as root");
	if (!is_query && geteuid() != 0)
		return output_failure(&why);
	if (arguments->apply)
		interrupt_advise(INTERRUPT_UNCHANGED);
	check_observe_corosync(&change.corosync);
	why_set(&why,
	    "this node has no cluster, or its corosync.conf cannot be read: for a new cluster, use gaussha create --tolerate");
	if (!change.corosync.is_known)
		return output_failure(&why);
	change.old_s = check_corosync_times(&change.corosync).tolerance_s;
	if (is_query)
		show_tolerance(&change);
	else if (!tolerate(arguments, &change, &why))
		return output_failure(&why);
	return 0;
}
