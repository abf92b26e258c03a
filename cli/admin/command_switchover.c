/* SPDX-License-Identifier: GPL-2.0-or-later */
/* command_switchover.c - gaussha switchover, which moves the primary. */
#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>

#include "cli/admin/pooler.h"
#include "cli/admin/primary_move.h"
#include "cli/admin/unlogged_tables.h"
#include "cli/arguments.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/follow.h"
#include "cli/interrupt.h"
#include "cli/settings/differences.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "lib/why.h"
#include "protocol/keeper_calls.h"

/*
 * With --wait, the command stops new writes, waits for running transactions,
 * and then switches over.
 */

/* How long one request blocks new writes.  REPEATED_MS applies while the
 * command keeps repeating the request.  LAST_MS applies to the final one, which
 * must last until the keepers have accepted the switchover. */
#define REPEATED_MS 2000
#define LAST_MS     10000
/*
 * How long switchover --wait tolerates that the keeper or the primary is
 * missing, as during a restart.
 */
#define ABSENT_MS 15000
/* Minimum interval between lines about the progress. */
#define PRINT_AGAIN_MS 1000

static void
stop_writes(const struct selection *selection, uint32_t for_ms)
{
	const uint32_t term = (uint32_t)selection->database->record.term;
	struct why why;

	(void)keeper_drain(
	    selection->name, (struct request_drain){ term, for_ms }, &why);
}

/* The count of running transactions is -1 if it is unknown. */
static void
print_drain_result(struct moment begun, int64_t count)
{
	struct why line;

	if (count == 0)
		why_set(&line, "all running transactions have ended");
	else if (count > 0)
		why_set(&line,
		    "the time is over: the switchover aborts the remaining transactions (%" PRId64
		    ")",
		    count);
	else
		why_set(&line,
		    "the time is over, and the primary has not counted its transactions: the switchover aborts them");
	follow_print_progress(begun, &line);
}

/* Blocks new writes until no transaction runs, for at most wait_s.  Returns
 * false if the primary has changed, or has been absent for too long. */
static bool
await_transactions(
    const struct selection *selection, unsigned wait_s, struct why *why)
{
	const struct moment deadline = driver_deadline((int64_t)wait_s * 1000);
	const struct moment begun = moment_now();
	const int64_t term = selection->database->record.term;
	struct moment seen_at = begun, printed_at = MOMENT_UNSET;
	int64_t count, printed_count = 0;

	do {
		const struct status_database *now;
		const struct status_node *primary;

		stop_writes(selection, REPEATED_MS);
		now = selection_peek(selection->name, why);
		primary = status_lookup_primary(now);
		count = primary != NULL && primary->has.draining
			    ? primary->draining
			    : -1;
		if (primary != NULL)
			seen_at = moment_now();
		if (now != NULL)
			why_set(why,
			    "the primary was lost during the wait: see gaussha status");
		if ((now != NULL && now->record.term > term) ||
		    moment_is_due(seen_at, ABSENT_MS, moment_now()))
			return false;
		if (count <= 0 || count == printed_count ||
		    moment_is_recent(printed_at, PRINT_AGAIN_MS, moment_now()))
			continue;
		why_set(why,
		    "new transactions are read-only, waiting for %" PRId64
		    " running",
		    count);
		follow_print_progress(begun, why);
		printed_count = count;
		printed_at = moment_now();
	} while (count != 0 && driver_again(deadline, FOLLOW_POLL_MS));
	print_drain_result(begun, count);
	return true;
}

/*
 * Requests the switchover after the wait for running transactions. Reads the
 * status again, because that wait may have been long.
 */
static bool
switch_now(const struct selection *before, const struct arguments *arguments,
    struct why *why)
{
	struct selection now;
	bool ok = false;

	interrupt_advise(
	    PRIMARY_MOVE_CONTINUES "; otherwise writes return in about 10 s");
	stop_writes(before, LAST_MS);
	if (!primary_move_select(before->name, arguments->to, &now, why))
		return false;
	if (now.database->record.term > before->database->record.term)
		why_set(why,
		    "the primary was lost during the wait: see gaussha status");
	else
		ok =
		    primary_move_switchover(&now, arguments, "switchover", why);
	selection_close(&now);
	return ok;
}

/*
 * Blocks new writes, waits for running transactions, and switches over. Returns
 * false and sets *why on failure. The block expires by itself, even if this
 * process is killed.
 */
static bool
drained_switchover_run(const struct selection *selection,
    const struct arguments *arguments, struct why *why)
{
	bool ok;

	/* Do not stop writes for a switchover that would be refused. */
	if (primary_move_try(selection, arguments->to, why) == NULL)
		return false;
	interrupt_advise(
	    "there is no switchover, and the primary accepts writes again in about 2 s");
	progress_begin("waiting up to %u s for the running transactions",
	    arguments->wait_s);
	ok = await_transactions(selection, arguments->wait_s, why);
	progress_end();
	ok = ok && switch_now(selection, arguments, why);
	stop_writes(selection, 0);
	return ok;
}

/* Prints which node would take over, and how its settings differ from the
 * primary's. */
static bool
dry_run(const struct selection *selection, const char *to, struct why *why)
{
	const struct status_node *next = primary_move_try(selection, to, why);
	const struct status_node *primary =
	    status_lookup_primary(selection->database);
	const char *differences, *remedies;
	bool has_rows;

	if (next == NULL || !unlogged_tables_check(selection->name,
				primary->name, true, &has_rows, why))
		return false;
	output_line_format(stdout,
	    "%s would take over from %s, and %s would be lost", next->name,
	    primary->name, has_rows ? _("nothing else") : _("nothing"));
	remedies = differences_find(&selection->status, selection->database);
	differences = next->unlike_primary;
	if (differences[0] == '\0' && differences_concern(next->name))
		differences = _("other settings");
	if (differences[0] == '\0')
		output_line_format(stdout, "%s does not differ from %s",
		    next->name, primary->name);
	else
		output_line_format(stdout, "%s differs from %s: %s", next->name,
		    primary->name, differences);
	fputs(remedies, stdout);
	return true;
}

static bool
observe(void *context, struct why *why)
{
	struct primary_move *switchover = context;
	const struct arguments *arguments = switchover->arguments;
	struct selection *selection = &switchover->selection;

	if (!pooler_check(arguments, why))
		return false;
	/* The wait for the nodes' current settings takes seconds, so it is
	 * skipped if no switchover is possible. */
	if (arguments->dry_run && primary_move_select(arguments->operand,
				      arguments->to, selection, why)) {
		if (primary_move_makes_sense(selection, arguments->to, why))
			follow_surveys(arguments->operand);
		selection_close(selection);
	}
	if (primary_move_select(
		arguments->operand, arguments->to, selection, why))
		return true;
	if (selection_error(arguments->operand) == SELECTION_ERROR_IS_NODE)
		why_set(why,
		    "%s is a node, not a database: run gaussha switchover --to %s",
		    arguments->operand, arguments->operand);
	return false;
}

static bool
describe(void *context, struct driver_question *question, struct why *why)
{
	const struct primary_move *switchover = context;
	const struct selection *selection = &switchover->selection;
	const char *to = switchover->node;

	question->unapplied = NULL;
	if (!question->attempt->applies)
		return dry_run(selection, to, why);
	return primary_move_makes_sense(selection, to, why) &&
	       unlogged_tables_check(selection->name,
		   status_lookup_primary_name(selection->database),
		   switchover->arguments->empty_unlogged, NULL, why);
}

static bool
act(void *context, const struct driver_step *step, struct why *why)
{
	const struct primary_move *switchover = context;
	const struct arguments *arguments = switchover->arguments;

	(void)step;
	/* A pooler's clients must not get read-only transactions. */
	if (arguments->wait_s > 0 && arguments->npoolers == 0)
		return drained_switchover_run(
		    &switchover->selection, arguments, why);
	return primary_move_switchover(
	    &switchover->selection, arguments, "switchover", why);
}

static const struct driver_command command = { .name = "switchover",
	.advice = N_(PRIMARY_MOVE_CONTINUES),
	.goes_on = true,
	.observe = observe,
	.decide = decide_primary_move,
	.describe = describe,
	.act = act };

int
command_switchover(const struct arguments *arguments)
{
	static struct primary_move switchover;

	switchover.arguments = arguments;
	switchover.node = arguments->to;
	return driver_run(
	    &command, &switchover, arguments, !arguments->dry_run);
}
