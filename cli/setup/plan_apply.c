/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plan_apply.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/cluster/inquiry.h"
#include "cli/items.h"
#include "cli/setup/await_database.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_print.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "gauss/programs/server_start.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/keeper_calls.h"

#define PROMPT    "Password: "
#define MARK      "Error: "
#define NAMES_MAX 512

/*
 * Errors of pcs that get GaussHA's own message, because pcs suggests no remedy,
 * or one that would destroy a cluster.  The message lists the affected nodes
 * between the texts `begin` and `end`.
 */
static const struct {
	const char *error;
	/* pcs prints the node's name before this text, not after it. */
	bool follows_node;
	const char *begin, *end;
} known_errors[] = {
	{ "Unable to communicate with ", false, N_("pcsd does not answer on "),
	    N_(": run gaussha prepare there") },
	{ ": Username and/or password is incorrect", true,
	    N_("hacluster has another password on "),
	    N_(": type that one, or change it there with passwd hacluster") },
	/* Debian's example cluster causes this error; see plan_host.h. */
	{ " not known to pcs", true, "",
	    N_(" not known to pcs: run gaussha prepare on every node, then repeat this command") },
	{ ": The host seems to be in a cluster already", true,
	    N_("a cluster exists already on "),
	    N_(": to add a node to it, see doc/replace-node.md; gaussha prepare there removes Debian's example cluster; only if no database needs it, type pcs cluster destroy there") },
};

/* Lines of pcs that only summarise its other errors. */
static const char *const summaries[] = { "Errors have occurred",
	"Some nodes are already in a cluster", "None of hosts is known" };

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Finds the next error and advances *output.  Returns false at the end. */
static bool
next_error(const char **output, char ret_error[NAMES_MAX])
{
	while (**output != '\0') {
		const char *line = *output;
		size_t n = strcspn(line, "\r\n");

		*output += n + (line[n] != '\0');
		/* pcs's password prompt has no newline, so an error may follow
		 * on the same line. */
		if (strncmp(line, PROMPT, strlen(PROMPT)) == 0) {
			line += strlen(PROMPT);
			n -= strlen(PROMPT);
		}
		if (strncmp(line, MARK, strlen(MARK)) != 0)
			continue;
		snprintf(ret_error, NAMES_MAX, "%.*s", (int)(n - strlen(MARK)),
		    line + strlen(MARK));
		return true;
	}
	return false;
}

__attribute__((format(printf, 3, 4))) static void
append_cause(char *causes, size_t size, const char *format, ...)
{
	char cause[WHY_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(cause, sizeof(cause), _(format), args);
	va_end(args);
	(void)text_append(
	    causes, size, "%s%s", causes[0] == '\0' ? "" : "; ", cause);
}

/* Returns true if the error is known_errors[k], and adds its node to the
 * names. */
static bool
is_known(const char *error, size_t k, char names[NAMES_MAX])
{
	const char *at = strstr(error, known_errors[k].error);
	char name[NAMES_MAX];
	size_t used = strlen(names);

	if (at == NULL)
		return false;
	if (known_errors[k].follows_node)
		snprintf(name, sizeof(name), "%.*s", (int)(at - error), error);
	else
		TEXT_COPY(name, at + strlen(known_errors[k].error));
	if (!items_have(names, name))
		snprintf(names + used, NAMES_MAX - used, "%s%s",
		    used > 0 ? ", " : "", name);
	return true;
}

static bool
is_summary(const char *error)
{
	for (size_t i = 0; i < COUNT(summaries); i++)
		if (strncmp(error, summaries[i], strlen(summaries[i])) == 0)
			return true;
	return false;
}

bool
plan_find_pcs_cause(const char *output, char *ret_causes, size_t size)
{
	char error[NAMES_MAX], names[COUNT(known_errors)][NAMES_MAX] = { "" };
	char others[NAMES_MAX] = "";

	while (next_error(&output, error)) {
		size_t k = 0;

		while (k < COUNT(known_errors) && !is_known(error, k, names[k]))
			k++;
		if (k == COUNT(known_errors) && !is_summary(error))
			append_cause(others, sizeof(others), "%s", error);
	}
	ret_causes[0] = '\0';
	for (size_t k = 0; k < COUNT(known_errors); k++)
		if (names[k][0] != '\0')
			append_cause(ret_causes, size, "%s%s%s",
			    _(known_errors[k].begin), names[k],
			    _(known_errors[k].end));
	if (others[0] != '\0')
		append_cause(ret_causes, size, "%s", others);
	return ret_causes[0] != '\0';
}

/*
 * Timeout of one step. pcs itself waits for up to a minute, and gs_initdb takes
 * about a minute.
 */
#define STEP_MS  300000
#define RULES_MS 60000

static void
print_output(const char *text)
{
	static char line[RUN_OUTPUT_MAX];

	while (*text != '\0') {
		size_t n = strcspn(text, "\n");

		snprintf(line, sizeof(line), "#   %.*s", (int)n, text);
		output_line(stdout, line);
		text += n + (text[n] == '\n');
	}
}

/* Prints the output of a failed step.  For pcs it also replaces *why, which has
 * only the last line of the output, with the real errors. */
static void
explain_failure(
    const struct plan_step *step, const struct run *tool, struct why *why)
{
	char causes[WHY_MAX / 2];

	print_output(tool->output);
	if (strcmp(step->args[0], "pcs") == 0 && tool->exit_status > 0 &&
	    plan_find_pcs_cause(tool->output, causes, sizeof(causes)))
		why_set(why, "pcs ended with status %d: %s", tool->exit_status,
		    causes);
}

static struct driver_step
poll_rules(void *context, struct why *why)
{
	const struct plan *plan = *(const struct plan **)context;
	const struct request_close rules = { plan->rules.owner,
		plan->rules.port, plan->rules.nnodes };

	return (struct driver_step){ .verdict = keeper_close_ports(
						    plan->database, rules, why)
						    ? DRIVER_DONE
						    : DRIVER_WAIT,
		.timeout_ms = RULES_MS };
}

/*
 * Makes all nodes set the packet filter's rules of local_access=owner for a
 * database that does not run yet, and waits until they have done so.
 */
static bool
await_rules(const struct plan *plan, struct why *why)
{
	return driver_await(_("waiting for the packet filters of all nodes"),
	    poll_rules, &plan, why);
}

/*
 * Shows the progress message for a step. The message has only the first words
 * of the command, which contain no secret.
 */
static void
begin_wait(const struct plan_step *step)
{
	if (step->awaited != NULL)
		progress_begin_logged("waiting for %s", step->awaited);
	else if (step->is_shell)
		progress_begin_logged("waiting for the commands of this step");
	else if (step->nargs < 3)
		progress_begin_logged("waiting for %s", step->args[0]);
	else
		progress_begin_logged("waiting for %s %s %s", step->args[0],
		    step->args[1], step->args[2]);
}

static bool
run_step(const struct plan *plan, const struct plan_step *step, struct why *why)
{
	static struct run tool;
	static char line[PLAN_COMMAND_MAX];
	const char *argv[PLAN_ARGS_MAX + 1] = { NULL };
	const char *const in_shell[] = { "sh", "-c", line, NULL };
	const char *const as[] = { "su", "-", step->user, "-c", line, NULL };
	const struct server_ports ports = { .closure = SERVER_CLOSED_TO_USERS,
		.port = plan->rules.port };
	bool done;

	if (!plan_format_step(step, line))
		return why_fail(why, "the command is too long");
	if (step->needs_rules && !await_rules(plan, why))
		return false;
	for (unsigned w = 0; w < step->nargs; w++)
		argv[w] = step->args[w];
	memset(&tool, 0, sizeof(tool));
	tool.argv = step->user != NULL ? as : step->is_shell ? in_shell : argv;
	if (step->takes_password)
		tool.input_fd = plan->password_fd;
	else if (step->input != NULL)
		tool.input_fd = step->input_fd;
	/* An earlier step may have read the same file. */
	if (step->input != NULL)
		(void)lseek(step->input_fd, 0, SEEK_SET);
	tool.deadline = moment_after(moment_now(), STEP_MS);
	tool.ends_descendants = true;
	begin_wait(step);
	done = step->starts_server
		   ? server_start_closed(&ports, &tool, NULL, why)
		   : run(&tool, why);
	progress_end();
	if (!done)
		explain_failure(step, &tool, why);
	tool.argv = NULL;
	return done && await_database(plan->database, step->await, why);
}

static void
announce_step(const struct plan *plan, unsigned i)
{
	if (!plan->is_printed)
		plan_print_steps(plan, i, i + 1, stdout);
	else if (plan->steps[i].why != NULL)
		language_print(stdout, "# %s\n", plan->steps[i].why);
	(void)fflush(stdout);
}

bool
plan_apply_step(const struct plan *plan, unsigned i, struct why *why)
{
	if (!plan_check(plan, why))
		return false;
	announce_step(plan, i);
	if (run_step(plan, &plan->steps[i], why))
		return true;
	if (plan->is_printed)
		plan_print_steps(plan, i, i + 1, stdout);
	(void)fflush(stdout);
	return false;
}

struct driver_step
plan_act(unsigned action, unsigned ndone)
{
	return (struct driver_step){ .verdict = DRIVER_ACT,
		.action = action,
		.target = ndone,
		.keeps_facts = true };
}

struct driver_step
plan_last_act(unsigned action)
{
	return (struct driver_step){
		.verdict = DRIVER_ACT, .action = action, .is_last = true
	};
}

void
plan_ask(struct driver_question *question)
{
	TEXT_COPY(question->text, _("Run these commands? Type yes:"));
	question->unapplied = NULL;
	question->keeps_facts = true;
}
