/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>

#include "cli/admin/drain_status.h"
#include "cli/admin/drained_switchover.h"
#include "cli/admin/surveys.h"
#include "cli/admin/switch_over.h"
#include "cli/arguments.h"
#include "cli/choice.h"
#include "cli/interrupt.h"
#include "cli/settings/differences.h"
#include "cli/status_lookup.h"
#include "cli/subcommand.h"
#include "cli/table.h"
#include "cli/tell.h"
#include "lib/why.h"

/* Prints which node would take over, and how its settings differ from the
 * primary's. */
static bool
dry_run(const struct choice *choice, const char *to, struct why *why)
{
	const struct json_value *next = switch_over_next(choice, to, why);
	const struct json_value *primary =
	    status_lookup_primary(choice->database);
	const char *differences = json_read_text(next, "unlike_primary");
	const char *remedies;
	char line[768];

	if (next == NULL)
		return false;
	snprintf(line, sizeof(line),
	    "%s would take over from %s, and nothing would be lost",
	    json_read_text(next, "name"), json_read_text(primary, "name"));
	table_say(stdout, line);
	remedies = differences_find(&choice->document, choice->database);
	if (differences[0] == '\0' &&
	    differences_concern(json_read_text(next, "name")))
		differences = "other settings";
	if (differences[0] == '\0')
		snprintf(line, sizeof(line), "%s does not differ from %s",
		    json_read_text(next, "name"),
		    json_read_text(primary, "name"));
	else
		snprintf(line, sizeof(line), "%s differs from %s: %s",
		    json_read_text(next, "name"),
		    json_read_text(primary, "name"), differences);
	table_say(stdout, line);
	fputs(remedies, stdout);
	return true;
}

/* Waiting for current settings takes seconds, so first check whether the
 * switchover is possible at all. */
static bool
makes_sense(const struct arguments *arguments)
{
	struct choice choice;
	struct why why;
	bool is_so;

	if (!switch_over_choose(
		arguments->operand, arguments->to, &choice, &why))
		return false;
	is_so = switch_over_makes_sense(&choice, arguments->to, &why);
	choice_drop(&choice);
	return is_so;
}

static bool
run_switchover(const struct choice *choice, const struct arguments *arguments,
    struct why *why)
{
	if (arguments->wait_s > 0 &&
	    !drain_status_is_supported(choice->database, why))
		return false;
	if (arguments->dry_run)
		return dry_run(choice, arguments->to, why);
	if (arguments->wait_s > 0)
		return drained_switchover_run(choice, arguments, why);
	interrupt_advise(SWITCH_OVER_CONTINUES);
	return switch_over(
	    choice, arguments->to, "switchover", arguments->timeout_s, why);
}

int
command_switchover(const struct arguments *arguments)
{
	struct choice choice;
	struct why why;
	bool ok;

	interrupt_advise(INTERRUPT_UNCHANGED);
	if (arguments->dry_run && makes_sense(arguments))
		surveys_await(arguments->operand);
	if (!switch_over_choose(
		arguments->operand, arguments->to, &choice, &why)) {
		if (choice_misnomer(arguments->operand) == CHOICE_MISNOMER_NODE)
			why_set(&why,
			    "%s is a node, not a database: run gaussha switchover --to %s",
			    arguments->operand, arguments->operand);
		return tell_failure(&why);
	}
	ok = run_switchover(&choice, arguments, &why);
	choice_drop(&choice);
	return ok ? 0 : tell_failure(&why);
}
