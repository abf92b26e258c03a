/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_pause.c - gaussha pause and resume, which stop promotions and allow
 * them again, and gaussha rearm, which allows the next failover.
 */
#include <stdbool.h>
#include <stdio.h>

#include "cli/arguments.h"
#include "cli/check/check_cluster.h"
#include "cli/check/check_facts.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/follow.h"
#include "cli/interrupt.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "lib/why.h"

#define PAUSE_S 5
/*
 * How long gaussha resume waits until promotions are allowed again. This is
 * longer than gaussha pause waits, because a primary's node that was lost
 * during the pause counts as gone only after 10 s.
 */
#define RESUME_S 12

/* Returns false if "pcs resource move" has left a constraint that would move
 * the primary as soon as promotions are allowed. */
static bool
can_stay(const struct selection *selection, struct why *why)
{
	static struct check_cluster cluster;
	const char *primary = status_lookup_primary_name(selection->database);
	const struct cib_leftover *leftover;
	struct why what;

	if (primary[0] == '\0')
		return true;
	check_observe_cluster(&cluster);
	leftover = cluster.is_there ? decide_leftover(&cluster.cib,
					  selection->name, primary, primary)
				    : NULL;
	if (leftover == NULL)
		return true;
	decide_leftover_describe(leftover, &what);
	return why_fail(why,
	    "%.300s: the primary would leave %.64s immediately; run pcs resource clear %.64s first",
	    what.text, primary, leftover->what);
}

static bool
request_pause(const struct selection *selection, bool paused, struct why *why)
{
	bool ok;

	interrupt_advise("gaussha status shows whether promotions are paused");
	progress_begin("waiting for all keepers to store the change");
	ok = follow_pause(
	    selection->name, paused, paused ? PAUSE_S : RESUME_S, why);
	progress_end();
	return ok;
}

/*
 * Pauses or resumes promotions, waits until every keeper has stored the change,
 * and returns the exit status.
 */
static int
pause_set(const struct arguments *arguments, bool paused, const char *plan)
{
	struct selection selection;
	struct why why;
	bool ok, differs, is_shown;

	if (!selection_open(arguments->operand, &selection, &why))
		return output_failure(&why);
	differs = paused ? !selection.database->record.held_by_person
			 : selection.database->record.held;
	ok = paused || !differs || can_stay(&selection, &why);
	is_shown = ok && differs && driver_only_describes(arguments, plan);
	ok = ok &&
	     (arguments->dry_run || request_pause(&selection, paused, &why));
	if (ok && !is_shown)
		language_print(stdout, "promotions of %s are %s\n",
		    selection.name, paused ? _("paused") : _("allowed"));
	selection_close(&selection);
	return ok ? 0 : output_failure(&why);
}

int
command_pause(const struct arguments *arguments)
{
	return pause_set(arguments, true,
	    _("This would forbid all promotions until gaussha resume."));
}

int
command_resume(const struct arguments *arguments)
{
	return pause_set(
	    arguments, false, _("This would allow promotions again."));
}

/*
 * How long gaussha rearm repeats its request to allow the next failover with
 * mode=lite. The keepers refuse the request until the new
 * synchronous_standby_names are in effect, which takes some seconds.
 */
#define STORED_S 20

int
command_rearm(const struct arguments *arguments)
{
	struct selection selection;
	struct why why;
	bool ok;

	if (!selection_open(arguments->operand, &selection, &why))
		return output_failure(&why);
	if ((selection.database->record.spent &&
		driver_only_describes(
		    arguments, _("This would allow the next failover."))) ||
	    arguments->dry_run) {
		selection_close(&selection);
		return 0;
	}
	interrupt_advise(
	    "gaussha status shows whether the next failover is allowed");
	progress_begin("waiting for the keepers to allow the next failover");
	ok = follow_rearm(selection.name, STORED_S, &why);
	progress_end();
	if (ok)
		language_print(stdout,
		    "%s is armed: its standby takes over once, if its primary is lost\n",
		    selection.name);
	selection_close(&selection);
	return ok ? 0 : output_failure(&why);
}
