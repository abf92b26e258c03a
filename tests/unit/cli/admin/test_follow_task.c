/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/follow_task.h"

#include <stdio.h>

#include "cli/cluster/status_lookup.h"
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

CHECK_CASES(a_restart_is_told_step_by_step, a_rebuild_ends_with_other_data)
