/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_apply.c - gaussha export and gaussha apply.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "cli/arguments.h"
#include "cli/config/decide_apply.h"
#include "cli/driver.h"
#include "cli/setup/password.h"
#include "cli/setup/plan_apply.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "lib/run.h"
#include "lib/text.h"

/* The exit status of --dry-run if the cluster differs from the file. */
#define STATUS_DIFFERS 3
#define TRIAL_MS       300000

int
command_export(const struct arguments *arguments)
{
	static struct config_state state;
	g_autofree char *text = NULL;
	struct why why;

	if (!driver_require_root(
		_("this command reads the files of all nodes: run it as root"),
		&why) ||
	    !config_state_observe(arguments->operand, &state, &why))
		return output_failure(&why);
	why_set(&why,
	    "there is no such database, or gaussha create has not finished: see gaussha status");
	if (!state.has_database)
		return output_failure(&why);
	text = config_format(&state.config);
	fputs(text, stdout);
	return 0;
}

struct application {
	const struct arguments *arguments;
	struct config_file wanted;
	struct config_state state;
	struct plan plan;
	char password[PASSWORD_MAX]; /* for new nodes */
};

static bool
read_file(const char *path, struct config_file *ret_config, struct why *why)
{
	static char bytes[CONFIG_FILE_KB * 1024 + 1];
	FILE *file = fopen(path, "re");
	size_t n = file != NULL ? fread(bytes, 1, sizeof(bytes), file) : 0;
	bool ok = file != NULL && ferror(file) == 0
		      ? config_parse(bytes, n, ret_config, why)
		      : why_fail(why, "%s", strerror(errno));

	if (file != NULL)
		fclose(file);
	if (!ok)
		why_prefix(why, "%.200s", path);
	return ok;
}

static bool
observe(void *state, struct why *why)
{
	struct application *it = state;

	if (!config_state_observe(
		config_value(&it->wanted, CONFIG_TOP, "database", ""),
		&it->state, why))
		return false;
	if (!it->state.has_database)
		config_state_predict(&it->state, &it->wanted);
	return decide_apply(&it->wanted, &it->state, &it->plan, why) &&
	       plan_check(&it->plan, why);
}

/* Runs only the plan that was shown, and then checks its result. */
static struct driver_step
decide(const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct application *it = state;

	if (it->plan.nsteps == 0)
		return driver_done(why, "The cluster is as the file says.");
	if (attempt->nacts > 0 && !attempt->last.keeps_facts)
		return driver_refuse(why,
		    "the cluster still differs from the file: --dry-run shows how");
	return DRIVER_STEP(DRIVER_ACT, .target = attempt->nacts,
	    .keeps_facts = attempt->nacts + 1 < it->plan.nsteps);
}

/*
 * Returns true if step i can be tested before any step has run. Others may
 * depend on an earlier step, and gaussha create and add need the password.
 */
static bool
can_try(const struct application *it, unsigned i)
{
	const struct plan_step *step = &it->plan.steps[i];

	if (!it->state.has_database || strcmp(step->args[0], "gaussha") != 0)
		return false;
	if (i == 0)
		return !text_has_word("create add", step->args[1]);
	return strcmp(step->args[1], "set") == 0 &&
	       strcmp(step->args[2], "--default") != 0;
}

/* Runs a step with --dry-run in place of its last words, "--apply --yes". */
static bool
try_step(const struct plan_step *step, struct why *why)
{
	const char *argv[PLAN_ARGS_MAX + 1] = { NULL }, *said;
	static struct run tool;
	bool ok;

	for (unsigned i = 0; i + 2 < step->nargs; i++)
		argv[i] = step->args[i];
	argv[step->nargs - 2] = "--dry-run";
	tool = (struct run){ .argv = argv,
		.deadline = moment_after(moment_now(), TRIAL_MS),
		.keeps_end = true,
		.ends_descendants = true };
	progress_begin("waiting for %s", argv[0]);
	ok = run(&tool, why);
	progress_end();
	tool.argv = NULL;
	said = text_after(tool.output, "gaussha: ");
	if (!ok && said != NULL)
		why_set(why, "%.*s", (int)strcspn(said, "\n"), said);
	return ok;
}

static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	struct application *it = state;

	for (unsigned i = 0; i < it->plan.nsteps; i++)
		if (can_try(it, i) && !try_step(&it->plan.steps[i], why))
			return false;
	plan_print_steps(&it->plan, 0, it->plan.nsteps, stdout);
	(void)fflush(stdout);
	it->plan.is_printed = true;
	plan_ask(question);
	summary_add(&question->summary, "Action",
	    "run the commands above, which do not ask again");
	return !question->attempt->applies || !password_is_needed(&it->plan) ||
	       password_read(it->arguments->password_file, PASSWORD_EXISTING,
		   it->password, why);
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	struct application *it = state;
	const unsigned i = step->target;

	return (!it->plan.steps[i].takes_password ||
		   password_supply(&it->plan, "", it->password, why)) &&
	       plan_apply_step(&it->plan, i, why);
}

int
command_apply(const struct arguments *arguments)
{
	static const struct driver_command command = { .name = "apply",
		.needs_root =
		    N_("this command changes all nodes: run it as root"),
		.unfinished = N_("the file is only partly applied"),
		.observe = observe,
		.decide = decide,
		.describe = describe,
		.act = act };
	static struct application it;
	struct why why;
	int status;

	it.arguments = arguments;
	if (!read_file(arguments->operand, &it.wanted, &why))
		return output_failure(&why);
	status = driver_run(&command, &it, arguments, true);
	return status == 0 && arguments->dry_run && it.plan.nsteps > 0
		   ? STATUS_DIFFERS
		   : status;
}
