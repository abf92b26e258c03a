/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/replication/standby_task.h"

#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

/* n2 follows n1, and commits do not need it. */
static struct standby_task_facts
healthy(enum request_task task)
{
	return (struct standby_task_facts){ .task = task,
		.node = "n2",
		.source = "",
		.is_known = true,
		.has_database = true,
		.is_reporting = true,
		.has_primary = true };
}

static bool
says(const struct standby_task_facts *facts, const char *sentence)
{
	struct why why = { "" };
	bool ok = decide_standby_task(facts, &why) == (sentence[0] == '\0') &&
		  strcmp(why.text, sentence) == 0;

	if (!ok)
		printf("it says: %s\n", why.text);
	return ok;
}

static void
a_standby_is_restarted_and_rebuilt(void)
{
	struct standby_task_facts facts = healthy(REQUEST_TASK_RESTART);

	CHECK(says(&facts, ""));
	facts = healthy(REQUEST_TASK_REBUILD);
	CHECK(says(&facts, ""));
}

static void
what_cannot_be_is_refused_with_its_reason(void)
{
	struct standby_task_facts facts = healthy(REQUEST_TASK_RESTART);

	facts.is_primary = true;
	CHECK(says(&facts,
	    "n2 is the primary: make another node the primary first, with "
	    "gaussha switchover"));
	facts = healthy(REQUEST_TASK_RESTART);
	facts.is_reporting = false;
	CHECK(says(&facts, "n2 is not online"));
	facts.is_known = false;
	CHECK(says(&facts, "the keepers know no node \"n2\""));
	facts = healthy(REQUEST_TASK_REBUILD);
	facts.has_database = false;
	CHECK(says(&facts,
	    "n2 has no database that runs: crm_mon -1 shows why, and pcs "
	    "resource cleanup has it started again"));
	facts.has_failed_start = true;
	CHECK(says(&facts, ""));
	facts = healthy(REQUEST_TASK_REBUILD);
	facts.is_busy = true;
	CHECK(
	    says(&facts, "n2 is being rebuilt, promoted or restarted already"));
}

/* A restart of it is a moment, and its data is still there. */
static void
commits_must_not_rest_on_what_is_rebuilt(void)
{
	struct standby_task_facts facts = healthy(REQUEST_TASK_REBUILD);

	facts.nmissing = 1;
	CHECK(says(&facts,
	    "commits wait for n2: 1 more standby would have to stream before "
	    "it can be rebuilt, or sync_least be lower"));
	facts.task = REQUEST_TASK_RESTART;
	CHECK(says(&facts, ""));
	facts = healthy(REQUEST_TASK_REBUILD);
	facts.has_primary = false;
	CHECK(says(&facts, "there is no primary that n2 could follow"));
}

static void
a_source_must_stream(void)
{
	struct standby_task_facts facts = healthy(REQUEST_TASK_REBUILD);

	facts.from.is_named = true;
	facts.source = "n9";
	CHECK(says(&facts, "the keepers know no node \"n9\""));
	facts.from.is_known = true;
	CHECK(says(&facts,
	    "n2 cannot be rebuilt from a node that does not stream from the "
	    "primary"));
	facts.from.follows = true;
	CHECK(says(&facts, ""));
	facts.from.is_itself = true;
	CHECK(says(&facts, "n2 cannot be rebuilt from itself"));
}

static void
a_server_that_would_not_start_again_is_not_stopped(void)
{
	struct standby_task_facts facts = healthy(REQUEST_TASK_RESTART);

	facts.defect = (struct defect){ DEFECT_DAMAGE, "no WAL" };
	CHECK(says(&facts,
	    "n2 would not start again: no WAL; put the files back, or run gaussha rebuild for that node"));
	facts.task = REQUEST_TASK_REBUILD;
	CHECK(says(&facts, ""));
	facts.defect.kind = DEFECT_SETTINGS;
	CHECK(!decide_standby_task(&facts, NULL));
}

static struct stalled stalled;
static struct moment now = { 1 };

/* True if the standby is restarted when these facts have held for so long. */
static bool
restarts(struct stalled_facts facts, int64_t ms)
{
	bool at_once = decide_stalled(&stalled, &facts, now);

	now = moment_after(now, ms);
	return decide_stalled(&stalled, &facts, now) || at_once;
}

static void
a_standby_is_restarted_once_for_each_term(void)
{
	CHECK(!restarts((struct stalled_facts){ true, 4, 5 }, STALLED_MS - 1));
	CHECK(restarts((struct stalled_facts){ true, 4, 5 }, 1));
	CHECK(!restarts((struct stalled_facts){ true, 4, 5 }, STALLED_MS));
	CHECK(restarts((struct stalled_facts){ true, 4, 6 }, STALLED_MS));
}

static void
any_other_standby_is_left_alone(void)
{
	CHECK(!restarts((struct stalled_facts){ false, 7, 8 }, STALLED_MS));
	CHECK(!restarts((struct stalled_facts){ true, 8, 8 }, STALLED_MS));
	CHECK(!restarts((struct stalled_facts){ true, 7, 0 }, STALLED_MS));
}

static void
the_time_begins_again_after_an_interruption(void)
{
	CHECK(!restarts((struct stalled_facts){ true, 8, 9 }, STALLED_MS - 1));
	CHECK(!restarts((struct stalled_facts){ false, 8, 9 }, 1));
	CHECK(!restarts((struct stalled_facts){ true, 8, 9 }, STALLED_MS - 1));
}

CHECK_CASES(a_server_that_would_not_start_again_is_not_stopped,
    a_standby_is_restarted_and_rebuilt,
    what_cannot_be_is_refused_with_its_reason,
    commits_must_not_rest_on_what_is_rebuilt, a_source_must_stream,
    a_standby_is_restarted_once_for_each_term, any_other_standby_is_left_alone,
    the_time_begins_again_after_an_interruption)
