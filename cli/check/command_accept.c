/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_accept.c - gaussha accept, which silences warnings and notes by their
 * ids in the whole cluster, and lists them.
 */
#include <glib.h>
#include <stdio.h>
#include <time.h>

#include "cli/arguments.h"
#include "cli/check/check_result.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/inquiry.h"
#include "cli/driver.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/result.h"
#include "cli/tool.h"

struct accept {
	const struct arguments *arguments;
	struct cib cib;
};

bool
decide_acceptance(
    const struct cib *cib, const char *id, bool undo, struct why *why)
{
	const struct finding_kind *kind = finding_kind_named(id);
	/* The id regardless of case and of "-" for "_", as in "Single-Link". */
	g_autofree char *plain =
	    g_strdelimit(g_ascii_strdown(id, -1), "-", '_');
	const struct finding_kind *similar = finding_kind_named(plain);

	if (undo && cib_accepts(cib, id))
		return true;
	if (kind == NULL && similar != NULL)
		return why_fail(why,
		    "no finding has the id \"%s\": did you mean %s?", id,
		    similar->id);
	if (kind == NULL)
		return why_fail(why,
		    "no finding has the id \"%s\": gaussha check prints the id below each finding",
		    id);
	if (!undo && kind->severity == SEVERITY_FAULT)
		return why_fail(why,
		    "%s is a fault, and only warnings and notes can be accepted: gaussha check prints its remedy",
		    id);
	return true;
}

/*
 * Returns true for "gaussha accept command_interrupted". That command deletes
 * the stored records of interrupted commands instead of silencing the finding,
 * so that the next interrupted command is still reported.
 */
static bool
forgets_commands(const struct arguments *arguments)
{
	return !arguments->undo && !arguments->dry_run &&
	       arguments->noperands == 1 &&
	       finding_kind_named(arguments->operand) ==
		   finding_kind(FINDING_COMMAND_INTERRUPTED);
}

static bool
observe(void *state, struct why *why)
{
	struct accept *accept = state;

	if (cib_query_properties(&accept->cib, why))
		return true;
	return why_fail_in(why, "Pacemaker's configuration cannot be read");
}

/* Validates all ids before it stores any, so that one wrong id changes
 * nothing. */
static struct driver_step
decide_accept(
    const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct accept *accept = state;
	const struct arguments *arguments = accept->arguments;

	(void)attempt;
	for (unsigned i = 0; i < arguments->noperands; i++)
		if (!decide_acceptance(&accept->cib, arguments->operands[i],
			arguments->undo, why))
			return (struct driver_step){ .verdict = DRIVER_REFUSE };
	for (unsigned i = 0; i < arguments->noperands; i++)
		if (cib_accepts(&accept->cib, arguments->operands[i]) ==
		    arguments->undo)
			return (struct driver_step){ .verdict = DRIVER_ACT,
				.target = i };
	why_set(why, "%s", "");
	return (struct driver_step){ .verdict = DRIVER_DONE };
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	const struct arguments *arguments = ((struct accept *)state)->arguments;
	const char *name = FORMATTED(
	    FINDING_ACCEPTED_PREFIX "%s", arguments->operands[step->target]);
	char caller[104], origin[128];

	inquiry_describe_caller("accept", caller, sizeof(caller));
	snprintf(origin, sizeof(origin), "%s, %s", LOCAL_TIME(time(NULL), "%F"),
	    caller);
	return tool_set_property(
	    name, arguments->undo ? "" : origin, TOOL_MS, why);
}

/*
 * Each accepted finding is a separate cluster property, so concurrent commands
 * need no lock.
 */
static const struct driver_command command = {
	.name = "accept",
	.needs_root =
	    N_("accept uses Pacemaker's configuration: run it as root"),
	.lock = LOCK_NOTHING,
	.observe = observe,
	.decide = decide_accept,
	.act = act,
};

static void
print_acceptances(const struct cib *cib)
{
	if (cib->naccepted == 0)
		output_line_format(stdout, "No finding is accepted.");
	else
		output_line_format(stdout,
		    "These findings are accepted on all nodes; gaussha accept --undo ID shows one again:");
	json_open(result_data(), "accepted", '{');
	for (unsigned i = 0; i < cib->naccepted; i++) {
		output_line_format(stdout, "  %-24s %s", cib->accepted[i].id,
		    cib->accepted[i].origin);
		json_text(result_data(), cib->accepted[i].id,
		    cib->accepted[i].origin);
	}
	json_close(result_data(), '}');
}

int
command_accept(const struct arguments *arguments)
{
	static struct accept accept;
	struct why why;
	int status;

	if (arguments->undo && arguments->noperands == 0)
		return output_usage_error(
		    "accept --undo needs an id: gaussha accept lists the accepted ones");
	if (forgets_commands(arguments))
		return driver_require_root(command.needs_root, &why) &&
			       unfinished_forget(&why)
			   ? 0
			   : output_failure(&why);
	accept.arguments = arguments;
	status = driver_run(&command, &accept, arguments, true);
	if (status == 0)
		print_acceptances(&accept.cib);
	return status;
}
