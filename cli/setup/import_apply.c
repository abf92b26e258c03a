/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/import_apply.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "cli/inquiry.h"
#include "cli/progress.h"
#include "cli/setup/await_database.h"
#include "cli/setup/import_plan.h"
#include "cli/setup/import_script.h"
#include "cli/setup/import_step.h"
#include "cli/setup/pcs_cause.h"
#include "cli/table.h"
#include "lib/run.h"
#include "lib/why.h"

/* Timeout of a command: pcs itself waits for up to a minute, and gs_initdb
 * takes one. */
#define STEP_MS  300000
#define RULES_MS 60000
#define POLL_MS  500

static void
print_output(const char *text)
{
	static char line[RUN_OUTPUT_MAX];

	while (*text != '\0') {
		size_t n = strcspn(text, "\n");

		snprintf(line, sizeof(line), "#   %.*s", (int)n, text);
		table_say(stdout, line);
		text += n + (text[n] == '\n');
	}
}

/* *why has only the last line, which may not be the cause. */
static void
explain_failure(
    const struct import_step *step, const struct run *tool, struct why *why)
{
	char causes[WHY_MAX / 2];

	print_output(tool->output);
	if (strcmp(step->words[0], "pcs") == 0 && tool->exit_status > 0 &&
	    pcs_cause_find(tool->output, causes, sizeof(causes)))
		why_set(why, "pcs ended with status %d: %s", tool->exit_status,
		    causes);
}

/* Makes all nodes set the rules of local_access=owner for a database that does
 * not run yet, and waits until they have. */
static bool
await_rules(const struct import_plan *plan, struct why *why)
{
	static struct request request;
	struct moment until = moment_after(moment_now(), RULES_MS);
	bool is_set;

	if (!inquiry_make(REQUEST_CLOSE, plan->database, &request, why))
		return false;
	request.registration.port = plan->rules.port;
	request.registration.ndatabases = plan->rules.nnodes;
	snprintf(request.cause, sizeof(request.cause), "%s", plan->rules.owner);
	progress_begin_logged("waiting for the packet filters of all nodes");
	while (!(is_set = inquiry_tell(&request, why)) &&
	       moment_left_ms(until, moment_now()) > 0)
		(void)poll(NULL, 0, POLL_MS);
	progress_end();
	return is_set;
}

/* Names only the beginning of the command, which has no secret. */
static void
begin_wait(const struct import_step *step)
{
	if (step->awaited != NULL)
		progress_begin_logged("waiting for %s", step->awaited);
	else if (step->is_shell)
		progress_begin_logged("waiting for the commands of this step");
	else if (step->nwords < 3)
		progress_begin_logged("waiting for %s", step->words[0]);
	else
		progress_begin_logged("waiting for %s %s %s", step->words[0],
		    step->words[1], step->words[2]);
}

static bool
run_step(const struct import_plan *plan, const struct import_step *step,
    struct why *why)
{
	static struct run tool;
	static char line[IMPORT_COMMAND_MAX];
	const char *argv[IMPORT_WORDS_MAX + 1] = { NULL };
	const char *const in_shell[] = { "sh", "-c", line, NULL };
	const char *const as[] = { "su", "-", step->user, "-c", line, NULL };
	bool done;

	if (!import_script_line(step, line)) {
		why_set(why, "the command is too long");
		return false;
	}
	if (step->needs_rules && !await_rules(plan, why))
		return false;
	for (unsigned w = 0; w < step->nwords; w++)
		argv[w] = step->words[w];
	memset(&tool, 0, sizeof(tool));
	tool.argv = step->user != NULL ? as : step->is_shell ? in_shell : argv;
	if (step->takes_password)
		tool.input_fd = plan->password_fd;
	else if (step->input != NULL)
		tool.input_fd = step->input_fd;
	tool.deadline = moment_after(moment_now(), STEP_MS);
	tool.ends_descendants = true;
	begin_wait(step);
	done = run(&tool, why);
	progress_end();
	if (!done)
		explain_failure(step, &tool, why);
	tool.argv = NULL;
	return done && await_database(plan->database, step->await, why);
}

static void
announce_step(const struct import_plan *plan, unsigned i)
{
	if (!plan->is_printed)
		import_script_print_steps(plan, i, i + 1, stdout);
	else if (plan->steps[i].why != NULL)
		printf("# %s\n", plan->steps[i].why);
	(void)fflush(stdout);
}

/* Completed steps are not undone.  Prints the failed command and, unless the
 * plan can be resumed, those after it. */
static void
report_failure(const struct import_plan *plan, unsigned i, struct why *why)
{
	if (plan->is_resumable) {
		if (plan->is_printed)
			import_script_print_steps(plan, i, i + 1, stdout);
		(void)fflush(stdout);
		return;
	}
	printf(
	    "# This command failed. Remaining commands, including this one:\n");
	import_script_print_steps(plan, i, plan->nsteps, stdout);
	(void)fflush(stdout);
	why_prefix(why,
	    "%u of %u steps are done and remain in effect; the others are listed above",
	    i - plan->nfirst, plan->nsteps - plan->nfirst);
}

bool
import_apply(const struct import_plan *plan, struct why *why)
{
	if (!import_step_check(plan, why))
		return false;
	for (unsigned i = plan->nfirst; i < plan->nsteps; i++) {
		announce_step(plan, i);
		if (run_step(plan, &plan->steps[i], why))
			continue;
		report_failure(plan, i, why);
		return false;
	}
	return true;
}
