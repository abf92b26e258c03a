/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/follow_task.h"

#include <stdio.h>

#include "cli/admin/command_restart.h"
#include "cli/status_lookup.h"
#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"

static struct task_progress progress;

static const struct status_database *
database(const char *text)
{
	struct why why;

	return status_lookup_database(keeper_read(text), "", &why);
}

static bool
says(const char *text, enum task_step step, const char *sentence)
{
	struct why why = { "" };
	bool is_new = task_progress_update(&progress, database(text), &why);
	bool ok = is_new == (sentence[0] != '\0') && progress.step == step &&
		  strcmp(why.text, sentence) == 0;

	if (!ok)
		printf("step %d: %s\n", progress.step, why.text);
	return ok;
}

/* n3's line with more in it. */
static const char *
n3(const char *text, const char *more)
{
	char to[256];

	snprintf(
	    to, sizeof(to), "\"name\":\"n3\",\"has_database\":true,%s", more);
	return keeper_spoilt(
	    text, "\"name\":\"n3\",\"has_database\":true,", to);
}

static void
a_restart_is_told_step_by_step(void)
{
	progress = task_progress_begin(database(keeper_says), "n3", false);
	CHECK_EQ(progress.nsynchronous, 2);
	CHECK(says(keeper_says, TASK_ASKED, ""));
	CHECK(says(n3(keeper_spoilt(keeper_says, "{\"name\":\"n3\",\"sync\"",
			  "{\"name\":\"gone\",\"sync\""),
		       "\"receiving\":false,\"began_us\":77,"),
	    TASK_BEGUN, "n3 is being restarted"));
	CHECK(says(n3(keeper_spoilt(keeper_says, "{\"name\":\"n3\",\"sync\"",
			  "{\"name\":\"gone\",\"sync\""),
		       "\"receiving\":true,\"began_us\":77,"),
	    TASK_BACK, "n3 streams from the primary again"));
	CHECK(says(n3(keeper_says, "\"receiving\":true,\"began_us\":77,"),
	    TASK_DONE, "n3 is restarted"));
}

static void
a_rebuild_ends_with_other_data(void)
{
	progress = task_progress_begin(database(keeper_says), "n3", true);
	CHECK(says(n3(keeper_says, "\"receiving\":true,\"began_us\":77,"),
	    TASK_ASKED, ""));
	CHECK(says(keeper_spoilt(n3(keeper_says, ""),
		       "\"data\":\"n3-data\",\"application_name\"",
		       "\"data\":\"new\",\"receiving\":true,"
		       "\"application_name\""),
	    TASK_DONE, "n3 is rebuilt"));
}

static bool
plans(const char *text, const char *only, const char *sentence)
{
	struct restart_plan plan;
	struct why why;
	bool ok;

	if (restart_plan_make(database(text), only, &plan, &why))
		restart_plan_describe(&plan, &why);
	ok = strcmp(why.text, sentence) == 0;
	if (!ok)
		printf("it says: %s\n", why.text);
	return ok;
}

static void
the_primary_is_restarted_last(void)
{
	CHECK(plans(keeper_says, "",
	    "n2 and n3 will be restarted, one by one, then n1, by a switchover"));
	/* Commits do not wait for n3. */
	CHECK(plans(
	    keeper_spoilt(keeper_says, "{\"name\":\"n3\",\"sync\":\"Quorum\"}",
		"{\"name\":\"n3\",\"sync\":\"Async\"}"),
	    "",
	    "n3 and n2 will be restarted, one by one, then n1, by a switchover"));
	CHECK(plans(keeper_says, "n3", "n3 will be restarted"));
	CHECK(plans(keeper_says, "n1", "n1 will be restarted by a switchover"));
	CHECK(plans(keeper_says, "n9", "the keepers know no node \"n9\""));
}

static void
what_would_keep_a_standby_down_is_refused(void)
{
	CHECK(plans(n3(keeper_says, "\"lowers_locks\":true,"), "",
	    "max_locks_per_transaction is lowered on n3, and a standby does not start with a lower value than its primary: restart the primary first, by hand"));
	CHECK(plans(keeper_spoilt(keeper_says, "Primary", "Standby"), "",
	    "there is no primary: see gaussha status"));
	(void)keeper_read(NULL);
}

/* Another one is down, and this one might stay down too. */
static void
the_last_standby_is_restarted_only_by_name(void)
{
	const char *one = keeper_spoilt(keeper_says,
	    "\"running\":true,"
	    "\"answered\":true,"
	    "\"data\":\"n2-data\"",
	    "\"running\":false,\"data\":\"n2-data\"");

	one = keeper_spoilt(one, "\"name\":\"n1\",\"has_database\"",
	    "\"name\":\"n1\",\"peers\":\"10.0.0.2 10.0.0.3\",\"has_database\"");
	CHECK(plans(one, "",
	    "n3 is the only running standby: see gaussha status for the others, or restart only this one with --node n3"));
	CHECK(plans(one, "n3", "n3 will be restarted"));
}

CHECK_CASES(a_restart_is_told_step_by_step, a_rebuild_ends_with_other_data,
    the_primary_is_restarted_last, what_would_keep_a_standby_down_is_refused,
    the_last_standby_is_restarted_only_by_name)
