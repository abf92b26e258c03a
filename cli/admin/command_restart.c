/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/command_restart.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "cli/admin/pooler.h"
#include "cli/admin/primary_move.h"
#include "cli/admin/unlogged_tables.h"
#include "cli/arguments.h"
#include "cli/cluster/status_lookup.h"
#include "cli/follow.h"
#include "cli/items.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "lib/file.h"
#include "lib/text.h"
#include "lib/why.h"

static const struct restart_server *
find_server(const struct restart_plan *plan, const char *node)
{
	for (unsigned i = 0; i < plan->n; i++)
		if (strcmp(plan->servers[i].node, node) == 0)
			return &plan->servers[i];
	return NULL;
}

static bool
has_waiting_settings(const struct status_node *node)
{
	return node->waits_for_restart[0] != '\0' ||
	       node->started_without[0] != '\0';
}

/* Returns true if the keeper has not compared the server with its files yet. */
static bool
may_hide_settings(const struct status_node *node)
{
	return !node->has.waits_for_restart;
}

static bool
is_finished(const struct restart *restart, const struct status_node *node)
{
	const struct restart_server *earlier =
	    find_server(&restart->earlier, node->name);

	return earlier != NULL && node->answered &&
	       earlier->began_us != node->began_us &&
	       !has_waiting_settings(node);
}

/*
 * Returns true if the node is to be restarted. The primary is also restarted if
 * --to names another node.
 */
static bool
is_selected(const struct restart *restart, const struct status_node *node)
{
	const struct arguments *arguments = restart->arguments;

	if (arguments->node[0] != '\0')
		return strcmp(node->name, arguments->node) == 0;
	if (node == status_lookup_primary(restart->selection.database) &&
	    arguments->to[0] != '\0' && strcmp(arguments->to, node->name) != 0)
		return true;
	return has_waiting_settings(node) ||
	       ((restart->takes_all || may_hide_settings(node)) &&
		   !is_finished(restart, node));
}

static void
add_server(struct restart_plan *plan, const char *node, int64_t began_us)
{
	if (plan->n == RESTART_PLAN_MAX)
		return;
	TEXT_COPY(plan->servers[plan->n].node, node);
	plan->servers[plan->n++].began_us = began_us;
}

static void
add_standbys(
    const struct restart *restart, bool synchronous, struct restart_plan *plan)
{
	const struct status_database *database = restart->selection.database;
	const struct status_node *primary = status_lookup_primary(database);

	EACH_ELEMENT (node, database->nodes)
		if (node != primary && status_lookup_runs(node) &&
		    is_selected(restart, node) &&
		    status_lookup_is_synchronous(primary, node) == synchronous)
			add_server(plan, node->name, node->began_us);
}

/* Returns true and sets *why if only one standby runs although there should be
 * more.  Writes would wait while a node restarts, and permanently if it does
 * not start again. */
static bool
is_last_standby(const struct status_database *database,
    const struct restart_plan *plan, struct why *why)
{
	/* Nodes that are in the cluster only for their vote have no instance,
	 * so count the primary's peers. */
	const struct status_node *primary = status_lookup_primary(database);
	const char *standby = "";
	unsigned nothers = items_count(primary == NULL ? "" : primary->peers),
		 nrunning = 0;

	if (database->has.region)
		nothers = status_lookup_follows_region(database)
			      ? 0
			      : (unsigned)database->region.nodes - 1;
	EACH_ELEMENT (node, database->nodes)
		if (node != primary && status_lookup_runs(node)) {
			standby = node->name;
			nrunning++;
		}
	if (plan->n == 0 || nrunning != 1 || nothers < 2)
		return false;
	why_set(why,
	    "%s is the only running standby: see gaussha status for the others, or restart only one node with --node %s",
	    standby, plan->servers[0].node);
	return true;
}

bool
restart_plan_make(const struct restart *restart, struct restart_plan *ret_plan,
    struct why *why)
{
	const struct status_database *database = restart->selection.database;
	const struct status_node *primary = status_lookup_primary(database);
	const char *only = restart->arguments->node;

	*ret_plan = (struct restart_plan){ 0 };
	if (only[0] != '\0' && status_lookup_node(database, only) == NULL)
		return why_fail(why, "the keepers know no node \"%s\"", only);
	if (primary == NULL && !status_lookup_follows_region(database))
		return why_fail(why, "there is no primary: see gaussha status");
	EACH_ELEMENT (node, database->nodes)
		if (node->lowers_locks)
			return why_fail(why,
			    "max_locks_per_transaction is lowered on %s, and a standby does not start with a lower value than its primary: restart the primary first, by hand",
			    node->name);
	EACH_ELEMENT (node, database->nodes)
		if (is_selected(restart, node) &&
		    !status_lookup_would_start(node, why))
			return false;
	add_standbys(restart, false, ret_plan);
	add_standbys(restart, true, ret_plan);
	ret_plan->ends_with_primary =
	    primary != NULL && is_selected(restart, primary);
	if (ret_plan->ends_with_primary)
		add_server(ret_plan, primary->name, primary->began_us);
	if (only[0] == '\0')
		return !is_last_standby(database, ret_plan, why);
	return ret_plan->n > 0 ||
	       why_fail(why, "%s has no running database", only);
}

struct restart_plan
restart_plan_note(const struct restart *restart)
{
	struct restart_plan note = restart->plan;

	for (unsigned i = 0; i < restart->earlier.n; i++) {
		const struct restart_server *server =
		    &restart->earlier.servers[i];

		if (find_server(&note, server->node) == NULL)
			add_server(&note, server->node, server->began_us);
	}
	return note;
}

/* Returns true if the node seems to be in a restart or a promotion.  A node
 * reports no database for a moment between Pacemaker's stop and start.  A node
 * that only votes never has one, and is recognised by its absence from the
 * primary's replconninfo. */
static bool
is_restarting(const struct status_node *primary, const struct status_node *node)
{
	const char *address = node->address;

	if (!status_lookup_is_online(node) || node->building)
		return false;
	if (!node->has_database)
		return primary != NULL && address[0] != '\0' &&
		       items_have(primary->peers, address);
	return strcmp(node->task, "restart") == 0 || node->has_grant ||
	       !node->answered ||
	       (primary != NULL && node != primary && !node->receiving);
}

bool
restart_plan_must_wait(
    const struct status_database *database, struct why *ret_why)
{
	if (database->has.wish) {
		why_set(ret_why, "waiting for the end of a switchover");
		return true;
	}
	EACH_ELEMENT (node, database->nodes)
		if (is_restarting(status_lookup_primary(database), node)) {
			why_set(ret_why,
			    "waiting until the database on %s is ready",
			    node->name);
			return true;
		}
	return false;
}

/* Returns the primary's node if the plan restarts it, otherwise "". */
static const char *
planned_primary(const struct restart_plan *plan)
{
	return plan->ends_with_primary ? plan->servers[plan->n - 1].node : "";
}

void
restart_plan_describe(const struct restart_plan *plan, struct why *ret_why)
{
	const char *primary = planned_primary(plan);
	unsigned nstandbys = plan->n - plan->ends_with_primary;
	char text[WHY_MAX] = "";

	for (unsigned i = 0; i < nstandbys; i++)
		TEXT_APPEND(text, "%s%s",
		    i == 0               ? ""
		    : i + 1 == nstandbys ? _(" and ")
					 : ", ",
		    plan->servers[i].node);
	if (nstandbys > 0)
		why_set(ret_why, "%.300s %s%s%.64s%s", text,
		    nstandbys == 1 ? _("will be restarted")
				   : _("will be restarted, one by one"),
		    primary[0] == '\0' ? "" : _(", then "), primary,
		    primary[0] == '\0' ? "" : _(", by a switchover"));
	else
		why_set(
		    ret_why, "%s will be restarted by a switchover", primary);
}

#define SUCCESSOR_MS      15000
#define SUCCESSOR_POLL_MS 500
#define QUIET_MS          30000
#define POLL_MS           200

/* Returns true if only the nodes with waiting settings are to be restarted. */
static bool
is_by_need(const struct restart *restart)
{
	return !restart->takes_all && restart->arguments->node[0] == '\0';
}

/*
 * Returns true and sets *why while a running server has not reported which
 * settings need a restart. A server reports that only some seconds after its
 * start.
 */
static bool
awaits_survey(const struct restart *restart, struct why *why)
{
	EACH_ELEMENT (node, restart->selection.database->nodes)
		if (is_by_need(restart) && status_lookup_runs(node) &&
		    may_hide_settings(node)) {
			why_set(
			    why, "waiting for the settings of %s", node->name);
			return true;
		}
	return false;
}

static struct driver_step
decide_turn(const struct restart *restart, const struct restart_plan *plan,
    unsigned i, struct why *why)
{
	const char *primary =
	    status_lookup_primary_name(restart->selection.database);

	if (!plan->ends_with_primary || i + 1 < plan->n)
		return DRIVER_STEP(
		    DRIVER_ACT, .action = RESTART_STANDBY, .target = i);
	if (primary[0] != '\0' && strcmp(primary, planned_primary(plan)) != 0)
		return driver_refuse(why,
		    "%s has become the primary meanwhile: see gaussha status, and type the same command again",
		    primary);
	return DRIVER_STEP(DRIVER_ACT, .action = RESTART_PRIMARY, .target = i);
}

/*
 * Decides the first step. First waits up to QUIET_MS until the keepers have
 * finished any restart or switchover that an interrupted command has left.
 * After that time the plan is made even if a node is not ready.
 */
static struct driver_step
decide_first(const struct restart *restart,
    const struct driver_attempt *attempt, struct why *why)
{
	struct restart_plan plan;

	if (attempt->applies && !attempt->has_waited &&
	    (restart_plan_must_wait(restart->selection.database, why) ||
		awaits_survey(restart, why)))
		return DRIVER_STEP(
		    DRIVER_WAIT, .timeout_ms = QUIET_MS, .is_printed = true);
	if (!restart_plan_make(restart, &plan, why))
		return DRIVER_STEP(DRIVER_REFUSE);
	if (plan.n > 0)
		return decide_turn(restart, &plan, 0, why);
	if (restart->earlier.n > 0)
		return driver_done(
		    why, "The earlier command has restarted all nodes.");
	return driver_done(why,
	    "No node needs a restart. To restart anyway, repeat the command with --all or --node NODE.");
}

/*
 * Returns false and sets *why if the restarted node could start only by falling
 * back to the former values of its settings. gaussha upgrade skips this check,
 * because the remedy, gaussha set, is refused during an upgrade.
 */
static bool
has_new_settings(
    const struct restart *restart, const char *name, struct why *why)
{
	const struct status_node *node =
	    status_lookup_node(restart->selection.database, name);

	if (node == NULL || node->started_without[0] == '\0' ||
	    strcmp(restart->command, "upgrade") == 0)
		return true;
	return why_fail(why,
	    "%s started only with the former values of %s, so no further node is restarted: find the cause in its log, and correct the value with gaussha set",
	    name, node->started_without);
}

static struct driver_step
decide_restart_step(
    const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct restart *restart = state;
	const struct restart_plan *plan = &restart->plan;
	unsigned last = attempt->last.target;

	if (attempt->nacts == 0)
		return decide_first(restart, attempt, why);
	if (!has_new_settings(restart, plan->servers[last].node, why))
		return DRIVER_STEP(DRIVER_REFUSE);
	if (last + 1 == plan->n)
		return DRIVER_STEP(DRIVER_DONE);
	return decide_turn(restart, plan, last + 1, why);
}

static void
print_reasons(const struct restart *restart)
{
	EACH_ELEMENT (node, restart->selection.database->nodes) {
		bool is_planned =
		    find_server(&restart->plan, node->name) != NULL;

		if (node->waits_for_restart[0] != '\0')
			output_line_format(stdout, "%s waits for a restart: %s",
			    node->name, node->waits_for_restart);
		else if (!is_planned && is_finished(restart, node))
			output_line_format(stdout,
			    "%s was restarted by the earlier command",
			    node->name);
		else if (is_by_need(restart) && is_planned &&
			 may_hide_settings(node))
			output_line_format(stdout,
			    "%s may need a restart: its keeper does not report all settings",
			    node->name);
		else if (is_by_need(restart) && !is_planned &&
			 status_lookup_runs(node))
			output_line_format(
			    stdout, "%s needs no restart", node->name);
	}
}

/* Returns false and sets *why if the switchover at the end of the restart is
 * not possible. */
static bool
can_switch(const struct restart *restart, struct why *why)
{
	const struct arguments *arguments = restart->arguments;

	if (restart->plan.ends_with_primary)
		return primary_move_target(&restart->selection, arguments->to,
			   restart->plan.n > 1, why) != NULL;
	if (arguments->to[0] == '\0' || arguments->node[0] == '\0')
		return true;
	return why_fail(why,
	    "--to names the new primary, but %s, which is to be restarted, is not the primary",
	    arguments->node);
}

/* Makes and prints the plan.  It asks for no confirmation, because scripts run
 * the command without --yes. */
static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	struct restart *restart = state;
	const struct arguments *arguments = restart->arguments;
	/* gaussha upgrade --apply begins with a dry run of its restarts. */
	bool will_move = question->attempt->applies || arguments->apply;

	question->unapplied = NULL;
	if (!restart_plan_make(restart, &restart->plan, why) ||
	    !can_switch(restart, why))
		return false;
	print_reasons(restart);
	restart_plan_describe(&restart->plan, why);
	output_line(stdout, why->text);
	(void)fflush(stdout);
	return !restart->plan.ends_with_primary ||
	       unlogged_tables_check(restart->selection.name,
		   planned_primary(&restart->plan),
		   arguments->empty_unlogged || !will_move, NULL, why);
}

/*
 * The payload (unfinished.h) that lets a repeated gaussha restart skip the
 * nodes that an interrupted one has restarted. It has a line "NODE BEGAN_US"
 * for each server of restart_plan_note(), and is removed when the command
 * finishes. An old file is ignored, because a much later restart has another
 * purpose. If the file is lost, nodes are merely restarted again.
 */

#define NOTE_VALID_S 900

static bool
keeps_note(const struct restart *restart)
{
	return restart->arguments->node[0] == '\0' &&
	       strcmp(restart->command, "restart") == 0;
}

static void
read_note(struct restart *restart)
{
	const char *path = PATH_OF(UNFINISHED_RESTART, restart->selection.name);
	char node[TASK_PROGRESS_NAME_MAX];
	long long began_us;
	struct stat st;
	int n;

	if (stat(path, &st) != 0 || time(NULL) - st.st_mtime > NOTE_VALID_S)
		return;
	for (const char *at = unfinished_read_payload(path);
	     sscanf(at, "%63s %lld%n", node, &began_us, &n) == 2; at += n)
		add_server(&restart->earlier, node, began_us);
}

static void
write_note(const struct restart *restart, struct restart_plan note)
{
	const char *path = PATH_OF(UNFINISHED_RESTART, restart->selection.name);
	g_autoptr(GString) text = g_string_new("");

	for (unsigned i = 0; i < note.n; i++)
		g_string_append_printf(text, "%s %lld\n", note.servers[i].node,
		    (long long)note.servers[i].began_us);
	(void)unfinished_store_payload(path, text->str, NULL);
}

static bool
observe(void *state, struct why *why)
{
	struct restart *restart = state;
	const struct arguments *arguments = restart->arguments;
	bool is_first = restart->selection.database == NULL;

	if (is_first)
		follow_surveys(arguments->operand);
	if (!selection_refresh(arguments->operand, &restart->selection, why))
		return false;
	if (is_first && keeps_note(restart))
		read_note(restart);
	return true;
}

/* Restarts the primary by a switchover, after which it starts again as a
 * standby.  If no standby becomes ready, the switchover fails with the
 * reason. */
static bool
restart_primary(struct restart *restart, const char *node, struct why *why)
{
	const struct selection *selection = &restart->selection;
	const struct moment deadline = driver_deadline(SUCCESSOR_MS);
	struct task_progress progress;

	/* A restarted standby becomes synchronous only a moment after it starts
	 * to stream. */
	progress_begin_logged("waiting until a standby is ready to take over");
	while (observe(restart, why) &&
	       primary_move_target(
		   selection, restart->arguments->to, false, NULL) == NULL)
		if (!driver_again(deadline, SUCCESSOR_POLL_MS))
			break;
	progress_end();
	if (selection->database == NULL)
		return false;
	progress = task_progress_begin(selection->database, node, false);
	return primary_move_switchover(
		   selection, restart->arguments, restart->command, why) &&
	       follow_task_progress(&progress, selection->name,
		   restart->arguments->timeout_s, why);
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	struct restart *restart = state;
	const char *node = restart->plan.servers[step->target].node;

	if (keeps_note(restart))
		write_note(restart, restart_plan_note(restart));
	if (step->action == RESTART_PRIMARY)
		return restart_primary(restart, node, why);
	return follow_task(restart->selection.name, node, REQUEST_TASK_RESTART,
	    "", restart->arguments->timeout_s, why);
}

const struct driver_command restart_driver = {
	.name = "restart",
	.advice = N_(
	    "a restart or switchover that has begun continues; to restart the other nodes, type the same command again"),
	.poll_ms = POLL_MS,
	.observe = observe,
	.decide = decide_restart_step,
	.describe = describe,
	.act = act,
};

static bool
reach(struct restart *restart, struct why *why)
{
	bool applies = !restart->arguments->dry_run;
	bool ok = driver_reach(
	    &restart_driver, restart, restart->arguments, applies, why);

	if (ok && applies && keeps_note(restart))
		write_note(restart, (struct restart_plan){ 0 });
	selection_close(&restart->selection);
	return ok;
}

bool
command_restart_run(
    const struct arguments *arguments, const char *command, struct why *why)
{
	struct restart restart = {
		.arguments = arguments, .command = command, .takes_all = true
	};

	return reach(&restart, why);
}

int
command_restart(const struct arguments *arguments)
{
	struct restart restart = { .arguments = arguments,
		.command = "restart",
		.takes_all = arguments->all };
	struct why why;

	if (arguments->all && arguments->node[0] != '\0')
		return output_usage_error(
		    "restart takes --all or --node, but not both");
	return pooler_check(arguments, &why) && reach(&restart, &why)
		   ? 0
		   : output_failure(&why);
}
