/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/command_restart.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cli/admin/follow_task.h"
#include "cli/admin/restart_plan.h"
#include "cli/admin/surveys.h"
#include "cli/admin/switch_over.h"
#include "cli/arguments.h"
#include "cli/choice.h"
#include "cli/follow.h"
#include "cli/interrupt.h"
#include "cli/progress.h"
#include "cli/subcommand.h"
#include "cli/table.h"
#include "cli/tell.h"
#include "lib/why.h"

#define SUCCESSOR_MS 15000
#define QUIET_MS     30000

/* Prints the settings that wait for a restart. */
static void
print_pending_settings(const struct json_value *database)
{
	const struct json_value *node = json_read_first(database, "nodes");
	char line[256];

	for (; node != NULL; node = node->next) {
		const char *settings =
		    json_read_text(node, "waits_for_restart");

		if (settings[0] == '\0')
			continue;
		snprintf(line, sizeof(line), "%s waits for a restart: %s",
		    json_read_text(node, "name"), settings);
		table_say(stdout, line);
	}
}

/* The keepers finish the step of an interrupted command by themselves.  A node
 * that is still not ready after most_ms is left to the plan.  Returns the
 * status that was judged, because the next one may differ. */
static bool
await_quiet(const char *database, int64_t most_ms, struct choice *ret_choice,
    struct why *why)
{
	struct moment until = moment_after(moment_now(), most_ms);
	struct why printed = { "" };

	for (;;) {
		if (!choice_make(database, ret_choice, why))
			return false;
		if (!restart_plan_must_wait(ret_choice->database, why) ||
		    !follow_wait(until))
			return true;
		choice_drop(ret_choice);
		if (strcmp(why->text, printed.text) != 0) {
			table_say(stdout, why->text);
			(void)fflush(stdout);
			printed = *why;
		}
	}
}

/* Reads the status until a standby could take over, for at most SUCCESSOR_MS. A
 * restarted standby becomes synchronous a moment after it streams. Returns
 * false only if the status cannot be read. */
static bool
await_successor(const char *database, const char *to, struct choice *ret_choice,
    struct why *why)
{
	struct moment until = moment_after(moment_now(), SUCCESSOR_MS);

	while (choice_make(database, ret_choice, why)) {
		if (switch_over_next(ret_choice, to, why) != NULL ||
		    !follow_wait(until))
			return true;
		choice_drop(ret_choice);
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
	struct choice choice;
	bool ok;

	progress_begin("waiting until a standby is ready to take over");
	ok = await_successor(database, arguments->to, &choice, why);
	progress_end();
	if (!ok)
		return false;
	progress = task_progress_begin(choice.database, primary, false);
	ok = switch_over(
	    &choice, arguments->to, command, arguments->timeout_s, why);
	choice_drop(&choice);
	return ok && follow_task_progress(
			 &progress, database, arguments->timeout_s, why);
}

/* Returns false and sets *why if the switchover at the end of the restart is
 * not possible.  Called before anything is restarted. */
static bool
can_switch(const struct arguments *arguments, const struct choice *choice,
    const struct restart_plan *plan, struct why *why)
{
	if (plan->primary[0] != '\0')
		return switch_over_next(choice, arguments->to, why) != NULL;
	if (arguments->to[0] == '\0')
		return true;
	why_set(why,
	    "--to names the new primary, but %s, which is to be restarted, is not the primary",
	    arguments->node);
	return false;
}

static bool
restart_all(const struct arguments *arguments, const char *command,
    const struct choice *choice, struct why *why)
{
	struct restart_plan plan;

	if (!restart_plan_make(choice->database, arguments->node, &plan, why) ||
	    !can_switch(arguments, choice, &plan, why))
		return false;
	print_pending_settings(choice->database);
	restart_plan_tell(&plan, why);
	table_say(stdout, why->text);
	(void)fflush(stdout);
	if (arguments->dry_run)
		return true;
	for (unsigned i = 0; i < plan.nstandbys; i++)
		if (!follow_task(choice->name, plan.standbys[i],
			REQUEST_TASK_RESTART, "", arguments->timeout_s, why))
			return false;
	return plan.primary[0] == '\0' || restart_primary(arguments, command,
					      choice->name, plan.primary, why);
}

bool
command_restart_run(
    const struct arguments *arguments, const char *command, struct why *why)
{
	struct choice choice;
	bool ok;

	surveys_await(arguments->operand);
	progress_begin("waiting until all nodes are ready");
	ok = await_quiet(arguments->operand, arguments->dry_run ? 0 : QUIET_MS,
	    &choice, why);
	progress_end();
	if (!ok)
		return false;
	ok = restart_all(arguments, command, &choice, why);
	choice_drop(&choice);
	return ok;
}

int
command_restart(const struct arguments *arguments)
{
	struct why why;

	if (!arguments->dry_run)
		interrupt_advise(
		    "a restart or switchover that has begun continues; to restart the other nodes, type the same command again");
	return command_restart_run(arguments, "restart", &why)
		   ? 0
		   : tell_failure(&why);
}
