/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plan.h"

#include <string.h>
#include <sys/wait.h>

#include "cli/setup/plan_apply.h"
#include "tests/unit/check.h"

static struct plan plan;
static struct why why;

/* The first command fails with another message, if it is run. */
static void
begin(void)
{
	memset(&plan, 0, sizeof(plan));
	plan_step_begin(&plan, "false");
}

static bool
is_refused(void)
{
	static char shown[4096];
	FILE *out = fmemopen(shown, sizeof(shown), "w");

	plan_print_steps(&plan, 0, plan.nsteps, out);
	fclose(out);
	return !plan_check(&plan, &why) &&
	       IS_STRN(shown, "# Not printed: ", 15) &&
	       IS_EQ(strchr(shown, '\n')[1], '\0') &&
	       !plan_apply_step(&plan, 0, &why) &&
	       IS_STRN(why.text, "the commands would be too long", 30);
}

/* Plans the script in the background, and one more step of root. */
static void
begin_background(const char *script, const char *next)
{
	memset(&plan, 0, sizeof(plan));
	plan_step_shell(&plan, NULL, "%s", script)->is_background = true;
	plan_step_begin(&plan, "%s", next);
	CHECK(plan_apply_step(&plan, 0, &why));
}

static void
the_next_step_of_a_user_reports_the_background_step(void)
{
	begin_background("echo no room; exit 3", "true");
	plan_step_begin(&plan, "true")->user = "nobody";
	CHECK(plan_apply_step(&plan, 1, &why));
	CHECK(!plan_apply_step(&plan, 2, &why));
	CHECK_STR(why.text, "sh ended with status 3: no room");
}

static void
a_failed_step_terminates_the_background_step(void)
{
	const struct moment begun = moment_now();

	begin_background("sleep 60", "false");
	CHECK(!plan_apply_step(&plan, 1, &why));
	CHECK_HAS(why.text, "false ended with status 1");
	CHECK_LT(moment_between_ms(begun, moment_now()), 30000);
	CHECK_EQ(waitpid(-1, NULL, WNOHANG), -1);
}

static void
a_word_that_is_too_long_is_refused(void)
{
	begin();
	plan_step_arg(&plan, "%0*d", PLAN_ARG_MAX - 1, 0);
	CHECK(plan_check(&plan, &why));
	plan_step_arg(&plan, "%0*d", PLAN_ARG_MAX, 0);
	CHECK(is_refused());
}

static void
too_many_words_are_refused(void)
{
	begin();
	for (int i = 1; i < PLAN_ARGS_MAX; i++)
		plan_step_add(&plan, "word");
	CHECK(plan_check(&plan, &why));
	plan_step_add(&plan, "word");
	CHECK(is_refused());
}

static void
too_many_steps_are_refused(void)
{
	begin();
	for (int i = 1; i < PLAN_STEPS_MAX; i++)
		plan_step_begin(&plan, "true");
	CHECK(plan_check(&plan, &why));
	plan_step_begin(&plan, "true");
	CHECK(is_refused());
}

static void
a_database_is_created_in_its_directory_or_not_at_all(void)
{
	char datadir[600] = "/", end[700];
	unsigned nwhole = 0;

	for (size_t n = 1; n + 1 < sizeof(datadir); n++) {
		datadir[n] = 'd';
		begin();
		plan_step_initdb(&plan, datadir, "omm");
		snprintf(end, sizeof(end), ">>%s/postgresql.conf", datadir);
		if (strstr(plan_step_last(&plan)->args[0], end) == NULL) {
			CHECK(is_refused());
			continue;
		}
		CHECK(plan_check(&plan, &why));
		nwhole++;
	}
	CHECK_GT(nwhole, 128);
}

static void
only_the_blanks_of_the_format_separate_arguments(void)
{
	const struct plan_step *step = &plan.steps[0];

	memset(&plan, 0, sizeof(plan));
	plan_step_begin(
	    &plan, "pcs dir=%s %s %.*s,%u 0%%", " a b ", "", 4, "%s \"c", 7u);
	plan_step_add(&plan, "%s", "d\te f");
	CHECK(IS_EQ(step->nargs, 6) && plan_check(&plan, &why));
	CHECK_STR(step->args[0], "pcs");
	CHECK_STR(step->args[1], "dir= a b ");
	CHECK_STR(step->args[2], "");
	CHECK_STR(step->args[3], "%s \",7");
	CHECK_STR(step->args[4], "0%");
	CHECK_STR(step->args[5], "d\te f");
}

static void
a_formatted_value_that_is_too_long_is_refused(void)
{
	begin();
	plan_step_add(
	    &plan, "%0*d %0*d", PLAN_ARG_MAX - 1, 0, PLAN_ARG_MAX - 1, 0);
	CHECK(plan_check(&plan, &why));
	plan_step_add(&plan, "a %0*d", PLAN_ARG_MAX, 0);
	CHECK(is_refused());
	begin();
	plan_step_add(&plan, "%0*d b", PLAN_COMMAND_MAX, 0);
	CHECK(is_refused());
}

static void
no_resource_is_created_with_an_invalid_parameter(void)
{
	plan_step_begin(&plan,
	    "pcs resource create db ocf:gaussha:opengauss datadir=/data");
	CHECK(plan_check(&plan, &why));
	plan_step_arg(&plan, "restart_window=0");
	CHECK(!plan_check(&plan, &why));
	CHECK_HAS(why.text, "restart_window");
}

CHECK_CASES(the_next_step_of_a_user_reports_the_background_step,
    a_failed_step_terminates_the_background_step,
    no_resource_is_created_with_an_invalid_parameter,
    only_the_blanks_of_the_format_separate_arguments,
    a_formatted_value_that_is_too_long_is_refused,
    a_word_that_is_too_long_is_refused, too_many_words_are_refused,
    too_many_steps_are_refused,
    a_database_is_created_in_its_directory_or_not_at_all)
