/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/command_restart.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cli/admin/follow_task.h"
#include "cli/admin/pooler.h"
#include "cli/admin/switch_over.h"
#include "cli/admin/unlogged_tables.h"
#include "cli/arguments.h"
#include "cli/follow.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "cli/selection.h"
#include "cli/status_lookup.h"
#include "cli/subcommand.h"
#include "lib/why.h"

static bool
is_selected(const struct status_node *node, const char *only)
{
	return only[0] == '\0' || strcmp(node->name, only) == 0;
}

static void
add_standbys(const struct status_database *database, const char *only,
    bool synchronous, struct restart_plan *plan)
{
	const struct status_node *primary = status_lookup_primary(database);
	const struct status_node *node = database->nodes;

	for (; node != NULL; node = node->next)
		if (node != primary && is_selected(node, only) &&
		    status_lookup_is_online(node) && node->running &&
		    status_lookup_is_synchronous(primary, node) ==
			synchronous &&
		    plan->nstandbys < RESTART_PLAN_MAX)
			plan->standbys[plan->nstandbys++] = node->name;
}

/* Returns true and sets *why if only one standby runs although there should be
 * more.  Writes would wait while it restarts, and permanently if it does not
 * start again. */
static bool
is_last_standby(const struct status_database *database,
    const struct restart_plan *plan, struct why *why)
{
	/* Nodes that are in the cluster only for their vote have no instance,
	 * so count the primary's peers. */
	const struct status_node *primary = status_lookup_primary(database);
	const char *peers = primary == NULL ? "" : primary->peers;
	char address[NODE_CONF_NAME_MAX];
	unsigned nothers = 0;

	while (items_next(&peers, address))
		nothers++;
	if (database->has.region)
		nothers = status_lookup_follows_region(database)
			      ? 0
			      : (unsigned)database->region.nodes - 1;
	if (plan->nstandbys != 1 || nothers < 2)
		return false;
	why_set(why,
	    "%s is the only running standby: see gaussha status for the others, or restart only this one with --node %s",
	    plan->standbys[0], plan->standbys[0]);
	return true;
}

/* Returns true and sets *why if max_locks_per_transaction was lowered.  A
 * standby does not start with a lower value than its primary's, so it must not
 * be restarted first. */
static bool
lowers_locks(const struct status_database *database, struct why *why)
{
	const struct status_node *node = database->nodes;

	while (node != NULL && !node->lowers_locks)
		node = node->next;
	if (node != NULL)
		why_set(why,
		    "max_locks_per_transaction is lowered on %s, and a standby does not start with a lower value than its primary: restart the primary first, by hand",
		    node->name);
	return node != NULL;
}

static bool
would_all_start(
    const struct status_database *database, const char *only, struct why *why)
{
	const struct status_node *node = database->nodes;

	while (node != NULL && (!is_selected(node, only) ||
				   status_lookup_would_start(node, why)))
		node = node->next;
	return node == NULL;
}

bool
restart_plan_make(const struct status_database *database, const char *only,
    struct restart_plan *ret_plan, struct why *why)
{
	const struct status_node *primary = status_lookup_primary(database);

	*ret_plan = (struct restart_plan){ .primary = "" };
	if (only[0] != '\0' && status_lookup_node(database, only) == NULL)
		return why_fail(why, "the keepers know no node \"%s\"", only);
	if (primary == NULL && !status_lookup_follows_region(database))
		return why_fail(why, "there is no primary: see gaussha status");
	if (lowers_locks(database, why) ||
	    !would_all_start(database, only, why))
		return false;
	add_standbys(database, only, false, ret_plan);
	add_standbys(database, only, true, ret_plan);
	if (only[0] == '\0' && is_last_standby(database, ret_plan, why))
		return false;
	if (primary != NULL && is_selected(primary, only))
		ret_plan->primary = primary->name;
	if (ret_plan->nstandbys > 0 || ret_plan->primary[0] != '\0')
		return true;
	return why_fail(why, "%s has no running database", only);
}

/* A node has no database for a moment between Pacemaker's stop and start, and
 * always if it only votes.  The primary has no replconninfo for the latter. */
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
	const struct status_node *primary = status_lookup_primary(database);
	const struct status_node *node = database->nodes;

	while (node != NULL && !is_restarting(primary, node))
		node = node->next;
	if (database->has.wish)
		why_set(ret_why, "waiting for the end of a switchover");
	else if (node != NULL)
		why_set(ret_why, "waiting until the database on %s is ready",
		    node->name);
	else
		return false;
	return true;
}

void
restart_plan_describe(const struct restart_plan *plan, struct why *ret_why)
{
	char text[WHY_MAX] = "";
	size_t n = 0;

	for (unsigned i = 0; i < plan->nstandbys && n < sizeof(text); i++)
		n += (size_t)snprintf(text + n, sizeof(text) - n, "%s%s",
		    i == 0                     ? ""
		    : i + 1 == plan->nstandbys ? " and "
					       : ", ",
		    plan->standbys[i]);
	if (plan->nstandbys > 0)
		why_set(ret_why, "%.300s %s%s%.64s%s", text,
		    plan->nstandbys == 1 ? "will be restarted"
					 : "will be restarted, one by one",
		    plan->primary[0] == '\0' ? "" : ", then ", plan->primary,
		    plan->primary[0] == '\0' ? "" : ", by a switchover");
	else
		why_set(ret_why, "%s will be restarted by a switchover",
		    plan->primary);
}

#define SUCCESSOR_MS 15000
#define QUIET_MS     30000

/* Prints the settings that wait for a restart. */
static void
print_pending_settings(const struct status_database *database)
{
	const struct status_node *node = database->nodes;
	char line[256];

	for (; node != NULL; node = node->next) {
		const char *settings = node->waits_for_restart;

		if (settings[0] == '\0')
			continue;
		snprintf(line, sizeof(line), "%s waits for a restart: %s",
		    node->name, settings);
		output_line(stdout, line);
	}
}

/* The keepers finish the step of an interrupted command by themselves.  A node
 * that is still not ready after most_ms is left to the plan.  Returns the
 * status that was judged, because the next one may differ. */
static bool
await_quiet(const char *database, int64_t most_ms,
    struct selection *ret_selection, struct why *why)
{
	struct moment until = moment_after(moment_now(), most_ms);
	struct why printed = { "" };

	for (;;) {
		if (!selection_open(database, ret_selection, why))
			return false;
		if (!restart_plan_must_wait(ret_selection->database, why) ||
		    !follow_wait(until))
			return true;
		selection_close(ret_selection);
		if (strcmp(why->text, printed.text) != 0) {
			output_line(stdout, why->text);
			(void)fflush(stdout);
			printed = *why;
		}
	}
}

/* Reads the status until a standby could take over, for at most SUCCESSOR_MS. A
 * restarted standby becomes synchronous a moment after it streams. Returns
 * false only if the status cannot be read. */
static bool
await_successor(const char *database, const char *to,
    struct selection *ret_selection, struct why *why)
{
	struct moment until = moment_after(moment_now(), SUCCESSOR_MS);

	while (selection_open(database, ret_selection, why)) {
		if (switch_over_next(ret_selection, to, why) != NULL ||
		    !follow_wait(until))
			return true;
		selection_close(ret_selection);
	}
	return false;
}

/* Restarts the primary by a switchover, after which the old primary starts
 * again as a standby. */
static bool
restart_primary(const struct arguments *arguments, const char *command,
    const char *database, const char *primary, struct why *why)
{
	struct task_progress progress;
	struct selection selection;
	bool ok;

	progress_begin("waiting until a standby is ready to take over");
	ok = await_successor(database, arguments->to, &selection, why);
	progress_end();
	if (!ok)
		return false;
	progress = task_progress_begin(selection.database, primary, false);
	ok = switch_over(&selection, arguments, command, why);
	selection_close(&selection);
	return ok && follow_task_progress(
			 &progress, database, arguments->timeout_s, why);
}

/* Returns false and sets *why if the switchover at the end of the restart is
 * not possible.  Called before anything is restarted. */
static bool
can_switch(const struct arguments *arguments, const struct selection *selection,
    const struct restart_plan *plan, struct why *why)
{
	if (plan->primary[0] != '\0')
		return switch_over_is_possible(
		    selection, arguments->to, plan->nstandbys > 0, why);
	if (arguments->to[0] == '\0')
		return true;
	return why_fail(why,
	    "--to names the new primary, but %s, which is to be restarted, is not the primary",
	    arguments->node);
}

/* An upgrade continues in any case, because gaussha set is refused until it has
 * ended. */
static bool
has_new_settings(const char *command, const char *database, const char *name,
    struct why *why)
{
	const struct status_node *node;
	struct selection selection;
	bool ok;

	if (strcmp(command, "upgrade") == 0)
		return true;
	if (!selection_open(database, &selection, why))
		return false;
	node = status_lookup_node(selection.database, name);
	ok = node == NULL || node->started_without[0] == '\0';
	if (!ok)
		why_set(why,
		    "%s started only with the former values of %s, so no further node is restarted: find the cause in its log, and correct the value with gaussha set",
		    name, node->started_without);
	selection_close(&selection);
	return ok;
}

static bool
restart_all(const struct arguments *arguments, const char *command,
    const struct selection *selection, struct why *why)
{
	struct restart_plan plan;

	if (!restart_plan_make(
		selection->database, arguments->node, &plan, why) ||
	    !can_switch(arguments, selection, &plan, why))
		return false;
	print_pending_settings(selection->database);
	restart_plan_describe(&plan, why);
	output_line(stdout, why->text);
	(void)fflush(stdout);
	if (plan.primary[0] != '\0')
		(void)unlogged_tables_warn(selection->name, plan.primary);
	if (arguments->dry_run)
		return true;
	for (unsigned i = 0; i < plan.nstandbys; i++)
		if (!follow_task(selection->name, plan.standbys[i],
			REQUEST_TASK_RESTART, "", arguments->timeout_s, why) ||
		    !has_new_settings(
			command, selection->name, plan.standbys[i], why))
			return false;
	return plan.primary[0] == '\0' ||
	       (restart_primary(
		    arguments, command, selection->name, plan.primary, why) &&
		   has_new_settings(
		       command, selection->name, plan.primary, why));
}

bool
command_restart_run(
    const struct arguments *arguments, const char *command, struct why *why)
{
	struct selection selection;
	bool ok;

	follow_surveys(arguments->operand);
	progress_begin("waiting until all nodes are ready");
	ok = await_quiet(arguments->operand, arguments->dry_run ? 0 : QUIET_MS,
	    &selection, why);
	progress_end();
	if (!ok)
		return false;
	ok = restart_all(arguments, command, &selection, why);
	selection_close(&selection);
	return ok;
}

int
command_restart(const struct arguments *arguments)
{
	struct why why;

	if (!pooler_check(arguments, &why))
		return output_failure(&why);
	if (!arguments->dry_run)
		interrupt_advise(
		    "a restart or switchover that has begun continues; to restart the other nodes, type the same command again");
	return command_restart_run(arguments, "restart", &why)
		   ? 0
		   : output_failure(&why);
}
