/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/admin/command_restart.h"
#include "cli/admin/pooler.h"
#include "cli/admin/unlogged_tables.h"
#include "cli/arguments.h"
#include "cli/files.h"
#include "cli/interrupt.h"
#include "cli/output.h"
#include "cli/pacemaker_state.h"
#include "cli/progress.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "cli/tool.h"
#include "cli/upgrade/upgrade_cluster.h"
#include "cli/upgrade/upgrade_node.h"
#include "gauss/upgrade.h"
#include "lib/run.h"

#define POLL_MS 1000
/* Before an upgrade, a node that is not ready is refused after this time. */
#define READY_MS      5000
#define SETTLE_MS     30000
#define ATTRIBUTES_MS 12000
/* How often in a row a step may have no effect. */
#define REPEATS_MAX 3

static struct upgrade_cluster cluster;

static bool
is_plan_only(const struct arguments *arguments)
{
	return !arguments->apply && !arguments->commit && !arguments->undo;
}

/* Pacemaker reloads the agents after a change of the parameter. Until then they
 * would start the programs of the last phase, and another change would disturb
 * the primary. A timeout is no error, because each step's result is observed.
 */
static void
await_pacemaker(void)
{
	(void)pacemaker_await_idle(SETTLE_MS, NULL);
}

/* A lasting failure prevents only the beginning, because an open upgrade must
 * be able to end. A standby that fails to start must not delay the undo. */
static bool
await_no_failure(struct why *why)
{
	const struct upgrade_facts *facts = &cluster.facts;

	if (facts->state.phase == UPGRADE_NONE)
		return pacemaker_await_no_failure("", why);
	if (facts->primary != NULL)
		(void)pacemaker_await_no_failure(facts->primary->name, why);
	return true;
}

/* The state is read again, because the last step or the question may have taken
 * long. */
static bool
enter_state(struct upgrade_state next, struct why *why)
{
	static struct run tool;
	char name[CIB_NAME_MAX], value[UPGRADE_STATE_MAX];
	const char *const set[] = { "crm_resource", "--resource", name,
		"--set-parameter", "upgrade", "--parameter-value", value,
		NULL };
	const char *const unset[] = { "crm_resource", "--resource", name,
		"--delete-parameter", "upgrade", NULL };
	const struct upgrade_state before = cluster.facts.state;

	strcpy(name, cluster.resource.name);
	upgrade_state_format(next, value);
	if (!await_no_failure(why))
		return false;
	await_pacemaker();
	if (!upgrade_cluster_observe(name, &cluster, why))
		return false;
	if (memcmp(&before, &cluster.facts.state, sizeof(before)) != 0)
		return why_fail(
		    why, "the upgrade's phase was changed meanwhile");
	if (!tool_run(next.phase == UPGRADE_NONE ? unset : set, &tool, why))
		return false;
	await_pacemaker();
	return true;
}

static bool
run_task(const char *title, const struct upgrade_node *node, const char *task,
    struct upgrade_state state, struct why *why)
{
	const char *where = node != NULL ? node->name : "all nodes";
	bool ok;

	printf("%s on %s\n", title, where);
	(void)fflush(stdout);
	progress_begin_logged("waiting for this step on %s", where);
	ok = upgrade_cluster_run(&cluster, node, task, state, why);
	progress_end();
	return ok;
}

/* Without a node, only prints the order of the restarts, and fails if they
 * would interrupt the service. */
static bool
restart_node(const struct arguments *arguments, const struct upgrade_node *node,
    struct why *why)
{
	struct arguments restart = *arguments;

	restart.node = node != NULL ? node->name : "";
	restart.dry_run = node == NULL;
	return command_restart_run(&restart, "upgrade", why);
}

static void
summarize(struct upgrade_state next, struct summary *summary)
{
	const struct upgrade_facts *facts = &cluster.facts;
	const char *name = cluster.resource.name;

	if (next.phase == UPGRADE_COMMITTED) {
		summary_add(summary, "Action",
		    "commit the upgrade of %s to openGauss %s", name,
		    facts->primary->report.release);
		summary_add(summary, "Nodes",
		    "all leave the upgrade mode, and none restarts");
		summary_add(summary, "Clients",
		    "stay connected, and keep the old formats until they reconnect");
		summary_add(summary, "Data",
		    "is written in the new release's formats from now on");
		summary_add(summary, "Undo", "not possible");
		return;
	}
	if (next.phase == UPGRADE_REPAIRING ||
	    next.phase == UPGRADE_COMPLETING) {
		summary_add(summary, "Action",
		    "upgrade the catalog of %s from its version number %u to %u",
		    name, next.from, next.to);
		summary_add(summary, "Nodes",
		    "the scripts run on the primary, and no node restarts");
		summary_add(
		    summary, "Clients", "may wait for the scripts' locks");
		summary_add(
		    summary, "Data", "all rows are kept; make a backup first");
		summary_add(summary, "Undo", "%s",
		    next.phase == UPGRADE_REPAIRING
			? "not possible"
			: "gaussha upgrade --undo, until you commit");
		return;
	}
	if (next.phase == UPGRADE_PREPARING)
		summary_add(summary, "Action",
		    "upgrade %s from openGauss %s to %s", name,
		    facts->primary->report.release,
		    facts->primary->report.staged_release);
	else
		summary_add(summary, "Action",
		    "take %s back to its former openGauss (%u)", name,
		    next.from);
	summary_add(summary, "Nodes", "restart one by one, the primary last");
	summary_add(
	    summary, "Clients", "%s", decide_upgrade_interruption(facts));
	summary_add(summary, "Data",
	    "the catalog changes, and all rows are kept; make a backup first");
	summary_add(summary, "Undo", "%s",
	    next.phase == UPGRADE_PREPARING
		? "gaussha upgrade --undo, until you commit"
		: "gaussha upgrade --apply upgrades again");
}

static bool
verify_step(const struct arguments *arguments, struct upgrade_state next,
    struct why *why)
{
	if (next.phase == UPGRADE_COMMITTED || next.phase == UPGRADE_COMPLETING)
		return true;
	/* On the way up, the plan of the restarts has this warning. */
	if (next.phase == UPGRADE_UNDOING && cluster.facts.primary != NULL)
		(void)unlogged_tables_warn(
		    cluster.resource.name, cluster.facts.primary->name);
	if (cluster.facts.state.phase == UPGRADE_NONE &&
	    !decide_upgrade_is_known(next, why))
		output_line_format(stdout, "WARNING: %s", why->text);
	return run_task("Checking programs and settings", NULL,
		   UPGRADE_TASK_VERIFY, next, why) &&
	       (next.phase != UPGRADE_PREPARING ||
		   restart_node(arguments, NULL, why));
}

/* An undo that failed in its second database would leave the first one with the
 * old catalog, so it is tried first. */
static bool
begin_change(const struct arguments *arguments, struct upgrade_step step,
    struct why *why)
{
	const struct upgrade_state state = cluster.facts.state;
	struct summary summary = { 0 };

	if (!verify_step(arguments, step.next, why))
		return false;
	summarize(step.next, &summary);
	if (!arguments->yes &&
	    !summary_confirm(&summary, "Continue? Type yes:", "yes"))
		return why_fail(why, SUMMARY_DECLINED);
	if (state.phase == UPGRADE_APPLIED &&
	    step.next.phase == UPGRADE_UNDOING &&
	    !run_task("Trying the rollback of the catalog", step.node,
		UPGRADE_TASK_SCRIPTS, state, why))
		return false;
	return enter_state(step.next, why);
}

static bool
finish_upgrade(struct upgrade_state next, struct why *why)
{
	const struct upgrade_state state = cluster.facts.state;
	const struct upgrade_report report = cluster.facts.primary->report;

	if (!run_task("Tidying up", NULL, UPGRADE_TASK_FINISH, state, why) ||
	    !enter_state(next, why))
		return false;
	if (state.phase == UPGRADE_UNDONE)
		output_line_format(stdout,
		    "The upgrade is undone, and all nodes run openGauss %s. The new release stays in %s/" UPGRADE_STORE
		    ".",
		    report.release, cluster.resource.gausshome);
	else
		output_line_format(stdout,
		    "The upgrade is final, and all nodes run openGauss %s. Reconnect all clients before you build an index or use new features. Run gaussha check, and make a new base backup.",
		    report.release);
	return true;
}

static const char *
scripts_title(enum upgrade_phase phase)
{
	if (phase == UPGRADE_PREPARING)
		return "Preparing the catalog";
	if (phase == UPGRADE_UNDOING)
		return "Rolling back the catalog";
	return phase == UPGRADE_REVERTING
		   ? "Finishing the rollback of the catalog"
		   : "Upgrading the catalog";
}

static bool
run_step(const struct arguments *arguments, struct upgrade_step step,
    struct why *why)
{
	const struct upgrade_state state = cluster.facts.state;

	switch (step.action) {
	case ACTION_REFUSE:
	case ACTION_WAIT:
		break;
	case ACTION_BEGIN:
		return begin_change(arguments, step, why);
	case ACTION_SET_MODE:
		return run_task(upgrade_state_is_open(state)
				    ? "Entering the upgrade mode"
				    : "Leaving the upgrade mode",
		    step.node, UPGRADE_TASK_MODE, state, why);
	case ACTION_RESTART:
		await_pacemaker();
		if (!restart_node(arguments, step.node, why))
			return false;
		/* The next step changes the phase. */
		if (step.node == cluster.facts.primary)
			pacemaker_await_quiet(ATTRIBUTES_MS);
		return true;
	case ACTION_RUN_SCRIPTS:
		return run_task(scripts_title(state.phase), step.node,
			   UPGRADE_TASK_SCRIPTS, state, why) &&
		       enter_state(step.next, why);
	case ACTION_ADVANCE:
		return enter_state(step.next, why);
	case ACTION_FINISH:
		return finish_upgrade(step.next, why);
	case ACTION_DONE:
		output_line(stdout, why->text);
		return true;
	}
	return false;
}

/* Returns ACTION_WAIT only after the timeout. */
static struct upgrade_step
await_step(const struct arguments *arguments, struct upgrade_request request,
    struct why *why)
{
	struct moment begun = moment_now();
	struct upgrade_step step;

	progress_begin_logged("waiting for the nodes");
	for (;;) {
		step = (struct upgrade_step){ .action = ACTION_REFUSE };
		if (!upgrade_cluster_observe(arguments->operand, &cluster, why))
			break;
		request.has_waited =
		    moment_between_ms(begun, moment_now()) >=
		    (cluster.facts.state.phase == UPGRADE_NONE ||
				is_plan_only(arguments)
			    ? READY_MS
			    : (int64_t)arguments->timeout_s * 1000);
		step = decide_upgrade(&cluster.facts, &request, why);
		if (step.action != ACTION_WAIT || request.has_waited)
			break;
		progress_update(why->text, 0);
		(void)poll(NULL, 0, POLL_MS);
	}
	progress_end();
	if (step.action == ACTION_WAIT) {
		const struct why awaited = *why;

		why_set(why,
		    "%.400s: see gaussha status, and repeat the command when that is mended",
		    awaited.text);
	}
	return step;
}

static bool
reach_goal(const struct arguments *arguments, struct upgrade_request request,
    struct why *why)
{
	struct upgrade_step last = { .action = ACTION_REFUSE };
	unsigned nrepeats = 0;

	while (last.action != ACTION_DONE && last.action != ACTION_FINISH) {
		struct upgrade_step step = await_step(arguments, request, why);

		nrepeats = step.action == last.action && step.node == last.node
			       ? nrepeats + 1
			       : 0;
		if (nrepeats == REPEATS_MAX)
			return why_fail(why,
			    "the last step has had no effect: see crm_mon and gaussha check");
		if (!run_step(arguments, step, why)) {
			if (step.action > ACTION_BEGIN)
				why_prefix(why,
				    "not finished; remove the cause and run the command again");
			return false;
		}
		/* A repair ends as a commit does, also if it is abandoned. */
		if (request.goal == GOAL_UNDO &&
		    step.next.phase == UPGRADE_COMMITTED) {
			printf(
			    "THE REPAIR IS ABANDONED. Some databases may keep the old catalog, even if gaussha check finds nothing.\n"
			    "To finish it later, unpack the archive again and run gaussha upgrade --from %u --apply.\n",
			    step.next.from);
			request.goal = GOAL_COMMIT;
		}
		last = step;
	}
	return true;
}

static bool
print_plan(const struct arguments *arguments, struct upgrade_request request,
    struct why *why)
{
	struct upgrade_step step = await_step(arguments, request, why);
	const struct upgrade_state state = cluster.facts.state;
	struct summary summary = { 0 };

	upgrade_cluster_print(&cluster, stdout);
	if (state.phase != UPGRADE_NONE && state.phase != UPGRADE_INVALID) {
		upgrade_state_describe(state, why);
		printf("%s: %s: run %s\n", cluster.resource.name, why->text,
		    upgrade_state_command(state));
		return true;
	}
	if (step.action != ACTION_BEGIN ||
	    !verify_step(arguments, step.next, why))
		return false;
	summarize(step.next, &summary);
	summary_print(&summary, stdout);
	puts("Nothing was changed. Add --apply to upgrade.");
	return true;
}

static bool
parse_request(const struct arguments *arguments,
    struct upgrade_request *ret_request, struct why *why)
{
	bool unpacks = arguments->archive[0] != '\0';

	*ret_request =
	    (struct upgrade_request){ .goal = arguments->undo ? GOAL_UNDO
							      : GOAL_APPLY,
		    .catalog = upgrade_state_parse_number(arguments->from) };
	if (arguments->commit)
		ret_request->goal = GOAL_COMMIT;
	if (unpacks + arguments->apply + arguments->commit + arguments->undo >
	    1)
		why_set(why,
		    "--archive, --apply, --commit and --undo are separate steps: give one of them");
	else if (!unpacks && arguments->sha256[0] != '\0')
		why_set(why, "--sha256 needs --archive FILE");
	else if (arguments->from[0] != '\0' &&
		 (unpacks || ret_request->goal != GOAL_APPLY))
		why_set(why, "--from goes only with --apply");
	else if (arguments->from[0] != '\0' && ret_request->catalog == 0)
		why_set(why,
		    "--from takes a number such as 92.862, from line 2 of the former programs' version.cfg, not \"%.64s\"",
		    arguments->from);
	else
		return true;
	return false;
}

int
command_upgrade(const struct arguments *arguments)
{
	struct upgrade_request request;
	struct why why;
	bool ok;

	if (!parse_request(arguments, &request, &why)) {
		(void)output_failure(&why);
		return STATUS_USAGE;
	}
	if (geteuid() != 0) {
		why_set(&why, "upgrade changes the cluster: run it as root");
		return output_failure(&why);
	}
	if (!pooler_check(arguments, &why))
		return output_failure(&why);
	interrupt_advise(INTERRUPT_REPEAT);
	if (arguments->archive[0] != '\0')
		ok = file_try_lock_nodes(&why) &&
		     upgrade_node_stage(arguments, &why);
	else if (is_plan_only(arguments))
		ok = print_plan(arguments, request, &why);
	else
		ok = file_try_lock_nodes(&why) &&
		     reach_goal(arguments, request, &why);
	(void)fflush(stdout);
	return ok ? 0 : output_failure(&why);
}
