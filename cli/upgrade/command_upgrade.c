/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>

#include "cli/admin/command_restart.h"
#include "cli/admin/pooler.h"
#include "cli/admin/unlogged_tables.h"
#include "cli/arguments.h"
#include "cli/check/findings.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/summary.h"
#include "cli/tool.h"
#include "cli/upgrade/upgrade_cluster.h"
#include "cli/upgrade/upgrade_node.h"
#include "gauss/upgrade.h"

#define POLL_MS 1000
/*
 * How long to wait for a node that is not ready before the upgrade is refused.
 */
#define READY_MS  5000
#define SETTLE_MS 30000

#define NEEDS_ROOT "upgrade changes the cluster: run it as root"
#define UNFINISHED "not finished; remove the cause and run the command again"

struct upgrade_job {
	const struct arguments *arguments;
	struct upgrade_request request;
	struct upgrade_cluster cluster;
};

/*
 * For ACTION_SET_MODE and ACTION_RESTART, the target is a node's index. For the
 * other actions it is the phase of the upgrade that they lead to.
 */
static struct driver_step
make_act(enum upgrade_action action, unsigned target)
{
	return DRIVER_STEP(DRIVER_ACT, .action = action, .target = target,
	    .unfinished = _(UNFINISHED),
	    .keeps_facts =
		action == ACTION_RUN_SCRIPTS || action == ACTION_FINISH,
	    .is_last = action == ACTION_ADVANCE && target == UPGRADE_NONE);
}

/*
 * An undo first tries the scripts, which change nothing in UPGRADE_APPLIED.
 * Otherwise an undo that failed in the second database would leave the first
 * one with the old system catalog.
 */
static struct driver_step
make_beginning(struct upgrade_state state, struct upgrade_state next)
{
	struct driver_step step = make_act(
	    state.phase == UPGRADE_APPLIED && next.phase == UPGRADE_UNDOING
		? ACTION_RUN_SCRIPTS
		: ACTION_ADVANCE,
	    next.phase);

	step.asks = true;
	step.unfinished = NULL;
	return step;
}

static struct driver_step
find_act(const struct upgrade_job *job, const struct driver_attempt *attempt,
    struct why *why)
{
	const struct upgrade_facts *facts = &job->cluster.facts;
	struct upgrade_request request = job->request;
	struct upgrade_step step;

	request.has_waited = attempt->has_waited;
	request.has_acted = attempt->nacts > 0;
	step = decide_upgrade(facts, &request, why);
	switch (step.action) {
	case ACTION_REFUSE:
		break;
	case ACTION_WAIT:
		if (attempt->has_waited)
			why_set(why,
			    "%.400s: see gaussha status, and repeat the command when that is mended",
			    FORMATTED("%s", why->text));
		return DRIVER_STEP(DRIVER_WAIT,
		    .timeout_ms =
			facts->state.phase == UPGRADE_NONE || !attempt->applies
			    ? READY_MS
			    : 0);
	case ACTION_BEGIN:
		return make_beginning(facts->state, step.next);
	case ACTION_SET_MODE:
	case ACTION_RESTART:
		return make_act(
		    step.action, (unsigned)(step.node - facts->nodes));
	case ACTION_RUN_SCRIPTS:
	case ACTION_ADVANCE:
	case ACTION_FINISH:
		return make_act(step.action, step.next.phase);
	case ACTION_DONE:
		return DRIVER_STEP(DRIVER_DONE);
	}
	return DRIVER_STEP(DRIVER_REFUSE);
}

/*
 * Chooses the next step. After the catalog scripts have run, the next step is
 * always to store the next phase, because only the phase records that they have
 * run.
 */
static struct driver_step
decide(
    const void *context, const struct driver_attempt *attempt, struct why *why)
{
	const struct upgrade_job *job = context;
	const struct driver_step *last = &attempt->last;
	struct driver_step step;

	if (last->keeps_facts)
		return make_act(ACTION_ADVANCE, last->target);
	if (last->action == ACTION_ADVANCE &&
	    last->target != job->cluster.facts.state.phase)
		return driver_refuse(why,
		    "the last step has had no effect: see crm_mon and gaussha check");
	step = find_act(job, attempt, why);
	/* Without --apply, always continue to describe(), so that the nodes'
	 * releases are shown even if the upgrade is refused. */
	if (!attempt->applies &&
	    (step.verdict != DRIVER_WAIT || attempt->has_waited))
		step.verdict = DRIVER_ACT;
	return step;
}

static struct upgrade_state
find_next_state(const struct upgrade_job *job, const struct driver_step *step)
{
	const struct upgrade_facts *facts = &job->cluster.facts;
	struct upgrade_state next = facts->state;
	struct why why;

	if (next.phase == UPGRADE_NONE)
		return decide_upgrade(facts, &job->request, &why).next;
	next.phase = (enum upgrade_phase)step->target;
	return next;
}

static bool
observe(void *context, struct why *why)
{
	struct upgrade_job *job = context;

	return upgrade_cluster_observe(
	    job->arguments->operand, &job->cluster, why);
}

/*
 * Waits until Pacemaker has reloaded the agents after a change of the parameter
 * "upgrade". Until then the agents would start the programs of the previous
 * phase. A timeout is not an error, because each step's result is observed.
 */
static void
await_pacemaker(void)
{
	(void)pacemaker_await_idle(SETTLE_MS, NULL);
}

/*
 * Waits until Pacemaker has no failed action. A failure that persists prevents
 * only a new upgrade, because one that has begun must be able to end. During an
 * upgrade only failures on the primary's node count, so that a standby that
 * fails to start does not delay the undo.
 */
static bool
await_no_failure(const struct upgrade_facts *facts, struct why *why)
{
	if (facts->state.phase == UPGRADE_NONE)
		return pacemaker_await_no_failure("", why);
	if (facts->primary != NULL)
		(void)pacemaker_await_no_failure(facts->primary->name, why);
	return true;
}

/*
 * Stores the next state in the resource's parameter "upgrade". First checks
 * that the stored state is unchanged, because the last step or the confirmation
 * may have taken long.
 */
static bool
enter_state(
    struct upgrade_cluster *cluster, struct upgrade_state next, struct why *why)
{
	char name[CIB_NAME_MAX], value[UPGRADE_STATE_MAX];
	const struct upgrade_state before = cluster->facts.state;

	strcpy(name, cluster->resource.name);
	upgrade_state_format(next, value);
	if (!await_no_failure(&cluster->facts, why))
		return false;
	await_pacemaker();
	if (!pacemaker_correct_history(why) ||
	    !upgrade_cluster_observe(name, cluster, why))
		return false;
	if (memcmp(&before, &cluster->facts.state, sizeof(before)) != 0)
		return why_fail(
		    why, "the upgrade's phase was changed meanwhile");
	if (next.phase == UPGRADE_NONE
		? !TOOL_RUN(why, "crm_resource", "--resource", name,
		      "--delete-parameter", "upgrade")
		: !TOOL_RUN(why, "crm_resource", "--resource", name,
		      "--set-parameter", "upgrade", "--parameter-value", value))
		return false;
	await_pacemaker();
	return true;
}

static bool
run_task(struct upgrade_cluster *cluster, const char *title,
    const struct upgrade_node *node, const char *task,
    struct upgrade_state state, struct why *why)
{
	const char *where = node != NULL ? node->name : _("all nodes");
	bool ok;

	language_print(stdout, "%s on %s\n", title, where);
	(void)fflush(stdout);
	progress_begin_logged("waiting for this step on %s", where);
	ok = upgrade_cluster_run(cluster, node, task, state, why);
	progress_end();
	return ok;
}

/*
 * Restarts the node. If node is NULL, only prints the order of the restarts,
 * and fails if they would interrupt the service.
 */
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
summarize(const struct upgrade_cluster *cluster, struct upgrade_state next,
    struct summary *summary)
{
	const struct upgrade_facts *facts = &cluster->facts;
	const char *name = cluster->resource.name;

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
			? _("not possible")
			: _("gaussha upgrade --undo, until you commit"));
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
		? _("gaussha upgrade --undo, until you commit")
		: _("gaussha upgrade --apply upgrades again"));
}

static void
warn_of_unknown_step(struct upgrade_state next)
{
	struct why why;

	if (decide_upgrade_is_known(next, &why))
		return;
	output_line_format(stdout, "WARNING: %s", why.text);
	output_line_format(stdout,
	    "Check in openGauss's release notes that the new release was published later than the old one, and which settings it needs, such as enable_subscription for logical replication. Rehearse the step on a copy; see upgrade.md.");
}

static bool
verify_step(struct upgrade_job *job, struct upgrade_state next, struct why *why)
{
	struct upgrade_cluster *cluster = &job->cluster;

	if (next.phase == UPGRADE_COMMITTED || next.phase == UPGRADE_COMPLETING)
		return true;
	/*
	 * Check the unlogged tables only for an undo. For an upgrade, the plan
	 * of the restarts does so.
	 */
	if (next.phase == UPGRADE_UNDOING && cluster->facts.primary != NULL &&
	    !unlogged_tables_check(cluster->resource.name,
		cluster->facts.primary->name,
		job->arguments->empty_unlogged || job->arguments->dry_run, NULL,
		why))
		return false;
	if (cluster->facts.state.phase == UPGRADE_NONE)
		warn_of_unknown_step(next);
	return run_task(cluster, _("Checking programs and settings"), NULL,
		   UPGRADE_TASK_VERIFY, next, why) &&
	       (next.phase != UPGRADE_PREPARING ||
		   restart_node(job->arguments, NULL, why));
}

/* Returns false and sets *why if the upgrade could not begin. */
static bool
print_plan(
    struct upgrade_job *job, struct driver_question *question, struct why *why)
{
	const struct upgrade_state state = job->cluster.facts.state;
	struct upgrade_state next;

	upgrade_cluster_print(&job->cluster, stdout);
	if (state.phase != UPGRADE_NONE && state.phase != UPGRADE_INVALID) {
		upgrade_state_describe(state, why);
		output_line_format(stdout, "%s: %s: run %s",
		    job->cluster.resource.name, why->text,
		    upgrade_state_command(state));
		question->unapplied = NULL;
		return true;
	}
	if (!question->step->asks) {
		(void)find_act(
		    job, &(struct driver_attempt){ .has_waited = true }, why);
		return false;
	}
	next = find_next_state(job, question->step);
	if (!verify_step(job, next, why))
		return false;
	summarize(&job->cluster, next, &question->summary);
	summary_print(&question->summary, stdout);
	question->unapplied = _("Nothing was changed. Add --apply to upgrade.");
	return true;
}

static bool
describe(void *context, struct driver_question *question, struct why *why)
{
	struct upgrade_job *job = context;
	struct upgrade_state next;

	if (!question->attempt->applies)
		return print_plan(job, question, why);
	if (!question->step->asks)
		return true;
	next = find_next_state(job, question->step);
	summarize(&job->cluster, next, &question->summary);
	strcpy(question->text, _("Continue? Type yes:"));
	/*
	 * The driver need not observe again after the user's confirmation,
	 * because enter_state() does that itself.
	 */
	question->keeps_facts = true;
	return verify_step(job, next, why);
}

static bool
finish_upgrade(
    struct upgrade_cluster *cluster, struct upgrade_state next, struct why *why)
{
	const bool is_undone = cluster->facts.state.phase == UPGRADE_UNDONE;
	const struct upgrade_report report = cluster->facts.primary->report;

	if (!enter_state(cluster, next, why))
		return false;
	if (is_undone)
		output_line_format(stdout,
		    "The upgrade is undone, and all nodes run openGauss %s. The new release stays in %s/" UPGRADE_STORE
		    ".",
		    report.release, cluster->resource.gausshome);
	else
		output_line_format(stdout,
		    "The upgrade is final, and all nodes run openGauss %s. Reconnect all clients before you build an index or use new features. %s",
		    report.release,
		    cluster->facts.has_scheduled_backups
			? _("Run gaussha check. A new backup follows by itself: see gaussha backup list.")
			: _("Run gaussha check, and make a new base backup."));
	return true;
}

static bool
advance(struct upgrade_job *job, struct upgrade_state next, struct why *why)
{
	if (next.phase == UPGRADE_NONE)
		return finish_upgrade(&job->cluster, next, why);
	if (!enter_state(&job->cluster, next, why))
		return false;
	/*
	 * An undo does not reverse a repair of the system catalog (--from), but
	 * only abandons it. The remaining steps are those of gaussha upgrade
	 * --commit.
	 */
	if (job->request.goal == GOAL_UNDO && next.phase == UPGRADE_COMMITTED) {
		language_print(stdout,
		    "THE REPAIR IS ABANDONED. Some databases may keep the old catalog, even if gaussha check finds nothing.\n"
		    "To finish it later, unpack the archive again and run gaussha upgrade --from %u --apply.\n",
		    next.from);
		job->request.goal = GOAL_COMMIT;
	}
	return true;
}

static bool
restart_when_idle(const struct upgrade_job *job,
    const struct upgrade_node *node, struct why *why)
{
	await_pacemaker();
	return restart_node(job->arguments, node, why);
}

static const char *const scripts_titles[UPGRADE_INVALID + 1] = {
	[UPGRADE_PREPARING] = N_("Preparing the catalog"),
	[UPGRADE_COMPLETING] = N_("Upgrading the catalog"),
	[UPGRADE_REPAIRING] = N_("Upgrading the catalog"),
	[UPGRADE_APPLIED] = N_("Trying the rollback of the catalog"),
	[UPGRADE_UNDOING] = N_("Rolling back the catalog"),
	[UPGRADE_REVERTING] = N_("Finishing the rollback of the catalog"),
};

static bool
act(void *context, const struct driver_step *step, struct why *why)
{
	struct upgrade_job *job = context;
	struct upgrade_cluster *cluster = &job->cluster;
	const struct upgrade_facts *facts = &cluster->facts;
	const struct upgrade_state state = facts->state;

	switch (step->action) {
	case ACTION_SET_MODE:
		return run_task(cluster,
		    upgrade_state_is_open(state)
			? _("Entering the upgrade mode")
			: _("Leaving the upgrade mode"),
		    &facts->nodes[step->target], UPGRADE_TASK_MODE, state, why);
	case ACTION_RESTART:
		return restart_when_idle(job, &facts->nodes[step->target], why);
	case ACTION_RUN_SCRIPTS:
		return run_task(cluster, _(scripts_titles[state.phase]),
		    facts->primary, UPGRADE_TASK_SCRIPTS, state, why);
	case ACTION_FINISH:
		return run_task(cluster, _("Tidying up"), NULL,
		    UPGRADE_TASK_FINISH, state, why);
	default:
		return advance(job, find_next_state(job, step), why);
	}
}

static const struct driver_command upgrade = { .name = "upgrade",
	.needs_root = N_(NEEDS_ROOT),
	.examining = N_("waiting for the nodes"),
	.advice = N_(INTERRUPT_REPEAT),
	.poll_ms = POLL_MS,
	.observe = observe,
	.decide = decide,
	.describe = describe,
	.act = act };

static bool
stage(void *context, const struct driver_step *step, struct why *why)
{
	const struct upgrade_job *job = context;

	(void)step;
	return upgrade_node_stage(job->arguments, why);
}

static const struct driver_command unpack = { .name = "upgrade --archive",
	.needs_root = N_(NEEDS_ROOT),
	.lock = LOCK_NODE,
	.advice = N_(INTERRUPT_REPEAT),
	.act = stage };

int
command_upgrade(const struct arguments *arguments)
{
	static struct upgrade_job job;
	bool unpacks = arguments->archive[0] != '\0';
	bool has_from = arguments->from[0] != '\0';
	int nsteps =
	    unpacks + arguments->apply + arguments->commit + arguments->undo;
	struct why why;

	job.arguments = arguments;
	job.request =
	    (struct upgrade_request){ .goal = arguments->commit ? GOAL_COMMIT
					      : arguments->undo ? GOAL_UNDO
								: GOAL_APPLY,
		    .catalog = upgrade_state_parse_number(arguments->from) };
	if (nsteps > 1)
		return output_usage_error(
		    "--archive, --apply, --commit and --undo are separate steps: give one of them");
	if (!unpacks && arguments->sha256[0] != '\0')
		return output_usage_error("--sha256 needs --archive FILE");
	if (has_from && (unpacks || job.request.goal != GOAL_APPLY))
		return output_usage_error("--from goes only with --apply");
	if (has_from && job.request.catalog == 0)
		return output_usage_error(
		    "--from takes a number such as 92.862, from line 2 of the former programs' version.cfg, not \"%.64s\"",
		    arguments->from);
	if (!pooler_check(arguments, &why))
		return output_failure(&why);
	return driver_run(
	    unpacks ? &unpack : &upgrade, &job, arguments, nsteps > 0);
}
