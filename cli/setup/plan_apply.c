/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plan_apply.h"

#include <glib.h>
#include <string.h>
#include <unistd.h>

#include "cli/check/check_host.h"
#include "cli/check/findings.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/items.h"
#include "cli/setup/await_database.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "gauss/programs/server_start.h"
#include "lib/run.h"
#include "lib/shell_words.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/keeper_calls.h"

/*
 * Errors of pcs that get GaussHA's own message, because pcs suggests no remedy,
 * or one that would destroy a cluster.  The message lists the affected nodes
 * between the texts `begin` and `end`.
 */
static const struct {
	const char *error; /* a pattern, whose group is the node */
	const char *begin, *end;
} known_errors[] = {
	{ "Unable to communicate with (.*)", N_("pcsd does not answer on "),
	    N_(": run gaussha prepare there") },
	{ "(.*?): Username and/or password is incorrect",
	    N_("hacluster has another password on "),
	    N_(": type that one, or change it there with passwd hacluster") },
	/* Debian's example cluster causes this error; see plan_host.h. */
	{ "(.*?) not known to pcs", "",
	    N_(" not known to pcs: run gaussha prepare on every node, then repeat this command") },
	{ "(.*?): The host seems to be in a cluster already",
	    N_("a cluster exists already on "),
	    N_(": to add a node to it, see doc/nodes.md; gaussha prepare there removes Debian's example cluster; only if no database needs it, type pcs cluster destroy there") },
};

/* Lines of pcs that only summarise its other errors. */
#define SUMMARIES                                                              \
	"Errors have occurred|Some nodes are already in a cluster|None of hosts is known"

/* pcs's password prompt has no newline, so an error may follow on that line. */
#define ERROR "^(?:Password: )?Error: (?!" SUMMARIES ")(.*)"

bool
plan_find_pcs_cause(const char *output, char *ret_causes, size_t size)
{
	g_auto(GStrv) lines = g_strsplit_set(output, "\r\n", -1);
	g_autoptr(GString) causes = g_string_new("");
	char names[G_N_ELEMENTS(known_errors)][WHY_MAX] = { "" };

	for (char **line = lines; *line != NULL; line++) {
		g_autofree char *error = host_match(ERROR, *line);
		g_autofree char *node = NULL;
		size_t k = 0;

		if (error == NULL)
			continue;
		while (
		    k < G_N_ELEMENTS(known_errors) &&
		    (node = host_match(known_errors[k].error, error)) == NULL)
			k++;
		if (node == NULL)
			g_string_append_printf(causes, "; %s", error);
		else if (!items_have(names[k], node))
			items_join(names[k], WHY_MAX, node);
	}
	for (size_t k = G_N_ELEMENTS(known_errors); k-- > 0;)
		if (names[k][0] != '\0')
			g_string_prepend(causes,
			    FORMATTED("; %s%s%s", _(known_errors[k].begin),
				names[k], _(known_errors[k].end)));
	g_strlcpy(ret_causes, causes->len > 0 ? causes->str + strlen("; ") : "",
	    size);
	return causes->len > 0;
}

/*
 * Timeout of one step. pcs itself waits for up to a minute, and gs_initdb takes
 * about a minute.
 */
#define STEP_MS  300000
#define LONG_MS  (INT64_C(7) * 86400 * 1000)
#define RULES_MS 60000

/* Prints the output of a failed step.  For pcs it also replaces *why, which has
 * only the last line of the output, with the real errors. */
static void
explain_failure(
    const struct plan_step *step, const struct run *tool, struct why *why)
{
	char causes[WHY_MAX / 2];
	struct text_line line;

	for (const char *rest = tool->output; text_next_line(&rest, &line);)
		output_line_format(
		    stdout, "#   %.*s", (int)line.length, line.at);
	if (strcmp(step->args[0], "pcs") == 0 && tool->exit_status > 0 &&
	    plan_find_pcs_cause(tool->output, causes, sizeof(causes)))
		why_set(why, "pcs ended with status %d: %s", tool->exit_status,
		    causes);
}

/*
 * Makes all nodes set the packet filter's rules of local_access=owner for a
 * database that does not run yet, and waits until they have done so.
 */
static struct driver_step
poll_rules(void *context, struct why *why)
{
	const struct plan *plan = *(const struct plan **)context;
	const struct request_close rules = { plan->rules.owner,
		plan->rules.port, plan->rules.nnodes };

	return DRIVER_STEP(keeper_close_ports(plan->database, rules, why)
			       ? DRIVER_DONE
			       : DRIVER_WAIT,
	    .timeout_ms = RULES_MS);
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

static void
show_line(void *context, const char *line)
{
	(void)context;
	output_line_format(stdout, "#   %.*s", (int)strlen(line), line);
	(void)fflush(stdout);
}

static struct step_run {
	const struct plan_step *step; /* NULL once it has ended */
	struct run tool;
	char line[PLAN_COMMAND_MAX];
	const char *argv[PLAN_ARGS_MAX + 1];
} foreground, background;

static bool
begin_step(const struct plan *plan, const struct plan_step *step,
    struct step_run *it, struct why *why)
{
	const char *const in_shell[] = { "sh", "-c", it->line, NULL };
	const char *const as[] = { "su", "-", step->user, "-c", it->line,
		NULL };

	if (!plan_format_step(step, it->line))
		return why_fail(why, "the command is too long");
	if (g_str_has_prefix(it->line, "pcs resource update ") &&
	    !pacemaker_correct_history(why))
		return false;
	if (step->needs_rules &&
	    !driver_await(_("waiting for the packet filters of all nodes"),
		poll_rules, &plan, why))
		return false;
	for (unsigned w = 0; w <= step->nargs; w++)
		it->argv[w] = w < step->nargs ? step->args[w] : NULL;
	if (step->user != NULL)
		memcpy(it->argv, as, sizeof(as));
	else if (step->is_shell)
		memcpy(it->argv, in_shell, sizeof(in_shell));
	it->tool = (struct run){ .argv = it->argv,
		.input_fd =
		    step->takes_password ? plan->password_fd : step->input_fd,
		.deadline = moment_in(step->is_long ? LONG_MS : STEP_MS),
		.keeps_end = step->is_long,
		.on_line = step->is_long ? show_line : NULL,
		.ends_descendants = true };
	/* An earlier step may have read the same file. */
	if (step->input != NULL)
		(void)lseek(step->input_fd, 0, SEEK_SET);
	if (step->is_background && !run_begin(&it->tool, why))
		return false;
	it->step = step;
	return true;
}

static bool
finish_step(const struct plan *plan, struct step_run *it, struct why *why)
{
	const struct plan_step *step = g_steal_pointer(&it->step);
	const struct server_ports ports = { .closure = SERVER_CLOSED_TO_USERS,
		.port = plan->rules.port };
	bool done;

	if (!step->is_long)
		begin_wait(step);
	done = step->starts_server
		   ? server_start_closed(&ports, &it->tool, NULL, why)
	       : step->is_background ? run_finish(&it->tool, why)
				     : run(&it->tool, why);
	if (!step->is_long)
		progress_end();
	if (!done && !step->is_long)
		explain_failure(step, &it->tool, why);
	return done && await_database(plan->database, step->await, why);
}

/* Names the failed step, and terminates a step that runs in the background. */
static bool
fail_step(const struct plan *plan, unsigned i)
{
	if (plan->is_printed || plan->steps[i].is_background)
		plan_print_steps(plan, i, i + 1, stdout);
	(void)fflush(stdout);
	background.tool.deadline = moment_now();
	if (g_steal_pointer(&background.step) != NULL)
		(void)run_finish(&background.tool, NULL);
	return false;
}

bool
plan_apply_step(const struct plan *plan, unsigned i, struct why *why)
{
	const struct plan_step *step = &plan->steps[i], *last = background.step;
	struct step_run *it = step->is_background ? &background : &foreground;

	if (!plan_check(plan, why))
		return false;
	if (last != NULL && step->user != NULL &&
	    !finish_step(plan, &background, why))
		return fail_step(plan, (unsigned)(last - plan->steps));
	if (!plan->is_printed)
		plan_print_steps(plan, i, i + 1, stdout);
	else if (step->why != NULL)
		language_print(stdout, "# %s\n", step->why);
	(void)fflush(stdout);
	if (!begin_step(plan, step, it, why))
		return fail_step(plan, i);
	return step->is_background || finish_step(plan, it, why) ||
	       fail_step(plan, i);
}

struct driver_step
plan_act(unsigned action, unsigned ndone)
{
	return DRIVER_STEP(
	    DRIVER_ACT, .action = action, .target = ndone, .keeps_facts = true);
}

struct driver_step
plan_last_act(unsigned action)
{
	return DRIVER_STEP(DRIVER_ACT, .action = action, .is_last = true);
}

struct driver_step
plan_next_act(const struct plan *plan, const struct driver_attempt *attempt)
{
	unsigned ndone =
	    attempt->nacts > 0 ? attempt->last.target : plan->nfirst;
	struct driver_step last = plan_last_act(PLAN_CONCLUDE);

	last.changes_nothing = plan->nsteps == 0;
	return ndone < plan->nsteps ? plan_act(PLAN_RUN_STEP, ndone + 1) : last;
}

void
plan_ask(struct driver_question *question)
{
	TEXT_COPY(question->text, _("Run these commands? Type yes:"));
	question->unapplied = NULL;
	question->keeps_facts = true;
}

bool
plan_format_step(const struct plan_step *step, char ret_line[PLAN_COMMAND_MAX])
{
	const char *args[PLAN_ARGS_MAX + 1] = { NULL };

	for (unsigned w = 0; w < step->nargs; w++)
		args[w] = step->args[w];
	if (!step->is_shell)
		return shell_words_join(args, ret_line, PLAN_COMMAND_MAX);
	strcpy(ret_line, step->args[0]);
	return true;
}

static void
print_command(const struct plan_step *step, FILE *out)
{
	static char line[PLAN_COMMAND_MAX], quoted[PLAN_COMMAND_MAX];
	const char *const as[] = { "su", "-", step->user, "-c", line, NULL };

	(void)plan_format_step(step, line);
	fputs(step->user != NULL && shell_words_join(as, quoted, sizeof(quoted))
		  ? quoted
		  : line,
	    out);
	if (step->input != NULL &&
	    shell_words_quote(step->input, quoted, sizeof(quoted)))
		fprintf(out, " <%s", quoted);
	fputc('\n', out);
}

void
plan_print_steps(const struct plan *plan, unsigned from, unsigned to, FILE *out)
{
	struct why why;

	if (!plan_check(plan, &why)) {
		language_print(out, "# Not printed: %s.\n", why.text);
		return;
	}
	for (unsigned i = from; i < to; i++) {
		const struct plan_step *step = &plan->steps[i];

		if (step->why != NULL)
			language_print(out, "# %s\n", step->why);
		print_command(step, out);
		if (step->await == PLAN_AWAIT_PRIMARY)
			language_print(out,
			    "# wait until \"gaussha status\" shows the "
			    "primary\n");
		if (step->await == PLAN_AWAIT_STANDBYS)
			language_print(out,
			    "# wait until \"gaussha status\" shows every "
			    "standby as Normal\n");
	}
}

void
plan_print_notes(const struct plan *plan, FILE *out)
{
	for (unsigned i = 0; i < plan->nnotes; i++)
		output_line_format(out, "# Note: %s.", plan->notes[i].text);
}

static const struct {
	const char *value, *meaning;
} choices[] = {
	{ "owner",
	    N_("they cannot connect by TCP, and their sessions end; choose it if no application runs on a node") },
	{ "vip",
	    N_("they connect by the virtual IP only, but there even as the superuser; their other TCP sessions end") },
	{ "all", N_("no filter: they can log in as the database's superuser") },
};

void
plan_set_access(struct plan *plan, const char *value)
{
	plan->local_access = value != NULL ? value : "owner";
	plan_step_insert(plan, "replication_access=nodes",
	    FORMATTED("local_access=%s", plan->local_access));
}

void
plan_print_access(const struct plan *plan, FILE *out)
{
	const char *name = plan->database[0] != '\0' ? plan->database : "db";

	language_print(out,
	    "# Only the nodes can open new connections to the replication port, because openGauss\n"
	    "# does not always ask for a password there. To admit subscribers or backup hosts:\n"
	    "#     pcs resource update %s replication_access=\"nodes ADDRESS...\"\n"
	    "# Without enable_thread_pool=on the clients' port has the same risk: see gaussha check.\n",
	    name);
	language_print(out,
	    "# local_access limits the nodes' users other than root and the database's owner.\n"
	    "# It is %s here; --local-access chooses another value:\n",
	    plan->local_access != NULL ? plan->local_access : "owner");
	for (size_t i = 0; i < G_N_ELEMENTS(choices); i++)
		fprintf(out, "#     %-6s %s\n", choices[i].value,
		    _(choices[i].meaning));
}

void
plan_warn_soft_lease(const char *database, FILE *out)
{
	language_print(out,
	    "# WARNING: with lease=soft no node uses a watchdog, so nothing reboots a primary whose\n"
	    "# keeper hangs. Clients may then read old data, two nodes may have the virtual IP, and\n"
	    "# with sync_least=0, as in a pair, acknowledged commits may be lost.\n");
	language_print(out,
	    "# When \"gaussha prepare\" finds a watchdog on every node, and the database exists:\n"
	    "#     pcs resource update %s lease=watchdog\n",
	    database);
	(void)fflush(out);
}

void
plan_warn_node_watchdogs(const struct status_database *database, FILE *out)
{
	char buf[32];

	EACH_ELEMENT (node, database->nodes)
		if (strcmp(node->guard, "no watchdog") == 0)
			output_line_format(out,
			    "# WARNING: %s has no watchdog that works, and is not promoted: \"gaussha check\" there has the remedy.",
			    status_lookup_name(node, buf));
	(void)fflush(out);
}

void
plan_warn_cluster_watchdogs(const char *database, FILE *out)
{
	struct why why;
	const struct status_database *status = selection_peek(database, &why);

	if (status != NULL)
		plan_warn_node_watchdogs(status, out);
}
