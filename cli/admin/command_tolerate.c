/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gaussha tolerate, which sets how long a node may stall (the "tolerance").
 * Corosync's timers change last, on all nodes by one reload. So the timeouts of
 * Pacemaker and openGauss are already raised when a higher tolerance takes
 * effect, and a repeated command can still tell which of those timeouts were
 * set for the old tolerance. Between the steps the lower of the two tolerances
 * holds.
 */
#include "cli/admin/command_tolerate.h"

#include <stdio.h>
#include <string.h>

#include "cli/arguments.h"
#include "cli/check/check_timeouts.h"
#include "cli/check/check_watchdog.h"
#include "cli/check/findings.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/cluster/inquiry.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/remote/cluster_lock.h"
#include "cli/remote/envelope.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/result.h"
#include "cli/terminal/summary.h"
#include "lib/run.h"
#include "lib/shell_words.h"
#include "lib/text.h"

/* The part that runs on each node. */

/*
 * Returns false and sets *why if the node would lose its usable watchdog with a
 * timeout of reset_s. Returns true for a node that has no usable watchdog
 * anyway. The keeper changes to another device if necessary, unless the present
 * one cannot be stopped (nowayout).
 */
static bool
keeps_watchdog(const struct watchdog_survey *survey,
    const struct host_watchdog *present, unsigned reset_s, struct why *why)
{
	unsigned order[WATCHDOG_DEVICES_MAX];

	if (decide_watchdog_trust_order(
		survey, present->goal_s, present->limit_s, order, why) == 0)
		return true;
	for (unsigned i = 0; i < survey->n; i++)
		if (survey->devices[i].is_keepers &&
		    survey->devices[i].is_nowayout &&
		    decide_watchdog_trust(&survey->devices[i],
			survey->is_virtual, reset_s, why) != TRUST_GIVEN)
			return false;
	return decide_watchdog_trust_order(
		   survey, reset_s, reset_s, order, why) > 0;
}

bool
decide_tolerate_node(const struct check_facts *facts, unsigned seconds,
    unsigned reset_s, struct why *why)
{
	unsigned sbd_s = facts->corosync.sbd_watchdog_s;
	struct why cause;

	if (!facts->cluster.is_there)
		return why_fail(
		    why, "Pacemaker does not answer: run pcs cluster start");
	if (facts->corosync.refusal.text[0] != '\0')
		return why_fail(why, "corosync.conf has an error: %s",
		    facts->corosync.refusal.text);
	if (sbd_s != 0 && sbd_s <= seconds)
		return why_fail(why,
		    "SBD resets a node that stalls for %u s: raise SBD_WATCHDOG_TIMEOUT first",
		    sbd_s);
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		const struct cib_database *of =
		    &facts->cluster.cib.databases[i];
		const struct watchdog_survey *survey =
		    strcmp(of->watchdog_device, WATCHDOG_DEFAULT) == 0
			? &facts->watchdog.survey
			: &facts->databases[i].watchdog;

		if (of->is_soft ||
		    keeps_watchdog(survey, &facts->watchdog, reset_s, &cause))
			continue;
		return why_fail(why,
		    "%.300s: choose a higher tolerance, or another watchdog",
		    cause.text);
	}
	return true;
}

static struct check_facts facts;

static bool
edit_text(const char *text, const void *seconds,
    char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	struct tolerance_timers timers =
	    tolerance_timers(*(const unsigned *)seconds);

	return corosync_conf_set_timers(text, &timers, ret_text, why);
}

static bool
try_tolerance(unsigned seconds, struct why *why)
{
	struct host_watchdog limits;

	why_set(why, "another gaussha command is running: wait until it ends");
	if (cluster_lock_is_taken())
		return false;
	check_observe_cluster(&facts.cluster);
	check_observe_watchdogs(&facts);
	watchdog_assume_tolerance(&limits, seconds);
	return decide_tolerate_node(&facts, seconds, limits.limit_s, why) &&
	       corosync_change_try(&facts.corosync, edit_text, &seconds, why);
}

static bool
serve_part(const void *arguments, struct json *data, struct why *why)
{
	const struct tolerate_request *request = arguments;
	const char *verb = request->verb;
	unsigned seconds = (unsigned)request->seconds;
	SCOPED_STATUS status = { 0 };

	if (!items_have("show try write", verb) ||
	    request->seconds < TOLERANCE_MIN_S ||
	    request->seconds > TOLERANCE_MAX_S)
		return why_fail(why, "the request is invalid");
	check_observe_corosync(&facts.corosync);
	if (!facts.corosync.runs)
		return why_fail(why, "Corosync does not answer");
	if (strcmp(verb, "try") == 0 && facts.corosync.complete_s != seconds &&
	    !try_tolerance(seconds, why))
		return false;
	if (strcmp(verb, "write") == 0 &&
	    !corosync_change_write(&facts.corosync, edit_text, &seconds, why))
		return false;
	if (!inquiry_status("", &status, why))
		return false;
	envelope_add_members(data, &tolerate_state_table,
	    &(struct tolerate_state){ facts.corosync.file_complete_s,
		facts.corosync.complete_s, status.tolerance_s });
	return true;
}

const struct envelope_command tolerate_node_command = {
	.name = "tolerate",
	.timeout_s = 90,
	.arguments = &tolerate_request_table,
	.data = &tolerate_state_table,
	.serve = serve_part,
};

/* The command itself. */

const char *
decide_tolerate_find_pending(const struct remote_nodes *nodes, unsigned seconds)
{
	EACH_REMOTE (node, nodes) {
		const struct tolerate_state *state = node->data;

		if (node->state == REMOTE_DONE &&
		    (!node->has_succeeded || state->file_s != seconds ||
			state->corosync_s != seconds ||
			state->keeper_s != seconds))
			return node->name;
	}
	return NULL;
}

unsigned
decide_tolerate_failover_s(unsigned tolerance_s, unsigned nnodes)
{
	if (nnodes == 2)
		return tolerance_s + 4;
	return (nnodes % 2 == 0 ? 2 * tolerance_s : tolerance_s) + 3;
}

#define ADAPT_MS   60000
#define COMMAND_MS 300000

struct tolerance_change {
	/*
	 * The tolerance for stalls before and after the command. old_s is 0 if
	 * the cluster has none.
	 */
	unsigned old_s, new_s;
	bool is_examined, changes_corosync;
	struct check_corosync corosync;
	struct timeouts timeouts;
	struct remote_nodes nodes;
};

static void
run_parts(struct tolerance_change *change, const char *verb)
{
	const struct tolerate_request request = { verb, change->new_s };

	remote_ask_all(&change->nodes, &tolerate_node_command, &request);
}

static bool
read_present(struct tolerance_change *change, struct why *why)
{
	check_observe_corosync(&change->corosync);
	if (!change->corosync.is_known)
		return why_fail(why,
		    "this node has no cluster, or its corosync.conf cannot be read: for a new cluster, use gaussha create --tolerate");
	change->old_s = check_corosync_times(&change->corosync).tolerance_s;
	return true;
}

static bool
examine_nodes(struct tolerance_change *change, struct why *why)
{
	struct remote_nodes *nodes = &change->nodes;
	static struct check_cluster cluster;

	check_observe_cluster(&cluster);
	why_set(why,
	    "the cluster does not run on this node: run pcs cluster start --all");
	if (!change->corosync.runs || !cluster.is_there ||
	    !check_observe_timeouts(&cluster.cib, &change->timeouts, why))
		return false;
	if (!corosync_change_begin(nodes, why))
		return false;
	run_parts(change, "try");
	change->changes_corosync =
	    decide_tolerate_find_pending(nodes, change->new_s) != NULL;
	return decide_corosync_change_replies(
	    nodes, change->changes_corosync, why);
}

static unsigned
goal_of(const struct tolerance_change *change, unsigned i)
{
	return decide_timeouts_goal_s(
	    &change->timeouts.list[i], change->old_s, change->new_s);
}

static void
print_present(const struct tolerance_change *change)
{
	if (change->old_s != 0)
		output_line_format(stdout,
		    "The cluster tolerates stalls of %u s.", change->old_s);
	else
		output_line_format(stdout,
		    "No tolerance is set: Corosync's token is %ld ms, and its consensus %ld ms.",
		    change->corosync.token_ms, change->corosync.consensus_ms);
}

static void
print_omissions(const struct tolerance_change *change)
{
	EACH_REMOTE (node, &change->nodes)
		if (node->state != REMOTE_DONE)
			output_line_format(stdout,
			    "%s does not answer, so its timers were not examined.",
			    node->name);
	if (change->timeouts.elsewhere[0] != '\0')
		output_line_format(stdout,
		    "This node lacks the files of %s: for its replication timeouts, repeat the command on a node that has them.",
		    change->timeouts.elsewhere);
}

static void
print_plan(const struct tolerance_change *change)
{
	struct tolerance_timers timers = tolerance_timers(change->new_s);

	output_line_format(stdout,
	    "For a tolerance of %u s, these timeouts change:", change->new_s);
	for (unsigned i = 0; i < change->timeouts.n; i++) {
		const struct timeout *timeout = &change->timeouts.list[i];

		if (goal_of(change, i) != 0)
			output_line_format(stdout, "  %s: %s from %g s to %u s",
			    timeout->resource, timeout->name,
			    (double)timeout->ms / 1000, goal_of(change, i));
	}
	if (change->changes_corosync) {
		output_line_format(stdout,
		    "  corosync.conf: token to %u ms, consensus to %u ms",
		    timers.token_ms, timers.consensus_ms);
		output_line_format(stdout,
		    "  the links, the quorum device, the lease and the watchdog follow these two");
	}
}

static void
summarize(const struct tolerance_change *change, struct summary *summary)
{
	summary_add(summary, "Action",
	    "a node that stalls for more than %u s will be rebooted",
	    change->new_s);
	corosync_change_summarize(&change->nodes, summary);
	summary_add(summary, "Failover",
	    "after a power cut, writes wait for about %u s",
	    decide_tolerate_failover_s(change->new_s, change->nodes.n + 1));
	if (change->old_s != 0)
		summary_add(summary, "Undo", "gaussha tolerate %u --apply",
		    change->old_s);
	else
		summary_add(summary, "Undo",
		    "pcs cluster config update totem token=%ld consensus=%ld",
		    change->corosync.token_ms, change->corosync.consensus_ms);
}

enum tolerate_act {
	ACT_SET_TIMEOUT, /* step->target is the index of the timeout */
	ACT_WRITE,
	ACT_RELOAD,
};

/*
 * The first call examines the whole cluster. Later calls only read which
 * tolerance each node has.
 */
static bool
observe(void *context, struct why *why)
{
	struct tolerance_change *change = context;

	if (change->is_examined) {
		run_parts(change, "show");
		return decide_corosync_change_replies(
		    &change->nodes, true, why);
	}
	if (!read_present(change, why))
		return false;
	if (!examine_nodes(change, why))
		return why_fail_in(why, "nothing was changed");
	change->is_examined = true;
	print_present(change);
	print_omissions(change);
	return true;
}

/* Returns true if timeout i is wal_sender_timeout and the following
 * wal_receiver_timeout changes too.  One gaussha set then changes both. */
static bool
goes_with_next(const struct tolerance_change *change, unsigned i)
{
	return change->timeouts.list[i].kind == TIMEOUT_WAL_SENDER &&
	       goal_of(change, i + 1) != 0;
}

static struct driver_step
make_act(enum tolerate_act action, unsigned target)
{
	return DRIVER_STEP(DRIVER_ACT, .action = action, .target = target,
	    .keeps_facts = action != ACT_RELOAD);
}

static struct driver_step
decide(
    const void *context, const struct driver_attempt *attempt, struct why *why)
{
	const struct tolerance_change *change = context;
	const struct driver_step *last = &attempt->last;
	const char *pending =
	    decide_tolerate_find_pending(&change->nodes, change->new_s);
	unsigned i = 0;

	if (last->action == ACT_WRITE)
		return make_act(ACT_RELOAD, 0);
	if (last->action == ACT_RELOAD && pending != NULL) {
		if (attempt->has_waited)
			why_set(why,
			    "%s does not use the new timers: see Corosync's log there",
			    pending);
		else
			why_set(
			    why, "waiting for all nodes to use the new timers");
		return DRIVER_STEP(DRIVER_WAIT, .timeout_ms = ADAPT_MS);
	}
	if (attempt->nacts > 0)
		i = last->target + 1 + goes_with_next(change, last->target);
	for (; last->action == ACT_SET_TIMEOUT && i < change->timeouts.n; i++)
		if (goal_of(change, i) != 0)
			return make_act(ACT_SET_TIMEOUT, i);
	if (pending != NULL)
		return make_act(ACT_WRITE, 0);
	if (attempt->nacts == 0)
		return driver_done(why, "Nothing is left to be done.");
	return driver_done(
	    why, "The cluster now tolerates stalls of %u s.", change->new_s);
}

static bool
describe(void *context, struct driver_question *question, struct why *why)
{
	(void)why;
	print_plan(context);
	summarize(context, &question->summary);
	question->keeps_facts = true;
	return true;
}

/* Prints a command and runs it.  Prints its output only after a failure. */
static bool
run_shown(const char *const argv[], struct why *why)
{
	static struct run tool;
	char line[1024], *rest = tool.output;
	bool ok;

	(void)shell_words_join(argv, line, sizeof(line));
	output_line(stdout, line);
	(void)fflush(stdout);
	tool = (struct run){ .argv = argv,
		.deadline = moment_in(COMMAND_MS),
		.ends_descendants = true };
	progress_begin_logged("waiting for %s", argv[0]);
	ok = run(&tool, why);
	progress_end();
	while (!ok && rest != NULL && *rest != '\0')
		output_line_format(stdout, "#   %s", strsep(&rest, "\n"));
	return ok;
}

/* Sets timeout i to its new value.  Operations are changed with cibadmin,
 * because pcs would replace the whole operation and drop its other options. */
static bool
set_timeout(const struct tolerance_change *change, unsigned i, struct why *why)
{
	const struct timeout *timeout = &change->timeouts.list[i];
	unsigned goal_s = goal_of(change, i);

	switch (timeout->kind) {
	case TIMEOUT_OPERATION:
	case TIMEOUT_SLOW_OPERATION:
	case TIMEOUT_ADDRESS_START:
	case TIMEOUT_PROMOTION:
		return run_shown(
		    TEXT_LIST("cibadmin", "--modify", "--scope", "resources",
			"--xml-text",
			FORMATTED("<op id=\"%s\" timeout=\"%us\"/>",
			    timeout->name, goal_s)),
		    why);
	case TIMEOUT_PROOF:
	case TIMEOUT_FENCING:
		return run_shown(
		    TEXT_LIST("crm_resource", "--resource", timeout->resource,
			FORMATTED("--set-parameter=%s", timeout->name),
			FORMATTED("--parameter-value=%u", goal_s)),
		    why);
	case TIMEOUT_WAL_SENDER:
	case TIMEOUT_WAL_RECEIVER:
		break;
	}
	return run_shown(
	    TEXT_LIST("gaussha", "set", "--apply", "--yes", "--db",
		timeout->resource, FORMATTED("%s=%us", timeout->name, goal_s),
		goes_with_next(change, i) ? FORMATTED("%s=%us", timeout[1].name,
						goal_of(change, i + 1))
					  : NULL),
	    why);
}

static bool
act(void *context, const struct driver_step *step, struct why *why)
{
	struct tolerance_change *change = context;

	if (step->action == ACT_SET_TIMEOUT)
		return set_timeout(change, step->target, why);
	if (step->action == ACT_RELOAD)
		return run_shown(corosync_change_reload, why);
	output_line(
	    stdout, "# Write the timers to corosync.conf on every node");
	(void)fflush(stdout);
	progress_begin_logged("waiting for all nodes to use the new timers");
	run_parts(change, "write");
	progress_end();
	return decide_corosync_change_replies(&change->nodes, true, why);
}

static const struct driver_command tolerate = { .name = "tolerate",
	.needs_root = N_("this command changes all nodes: run it as root"),
	.examining = N_("examining the nodes"),
	.unfinished = N_(INTERRUPT_RESUME),
	.observe = observe,
	.decide = decide,
	.describe = describe,
	.act = act };

int
command_tolerate(const struct arguments *arguments)
{
	bool is_query = arguments->operand[0] == '\0' && !arguments->apply;
	static struct tolerance_change change;
	static struct check_keeper keeper;
	struct why why;

	if (!is_query &&
	    !settings_parse_tolerance(arguments->operand, &change.new_s))
		return output_usage_error("tolerate takes " TOLERANCE_RANGE
					  ", not \"%.100s\"",
		    arguments->operand);
	if (!is_query)
		return driver_run(
		    &tolerate, &change, arguments, arguments->apply);
	if (!read_present(&change, &why))
		return output_failure(&why);
	print_present(&change);
	json_number(result_data(), "tolerance_s", change.old_s);
	check_observe_keeper(&keeper);
	if (keeper.stall_ms > 0)
		language_print(stdout,
		    "The longest stall that this node has seen lasted %.1f s, at %s.\n",
		    (double)keeper.stall_ms / 1000, keeper.stall_time);
	return 0;
}
