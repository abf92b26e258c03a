/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/standby_task.h"

#include "tests/unit/check.h"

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

CHECK_CASES(a_standby_is_restarted_once_for_each_term,
    any_other_standby_is_left_alone,
    the_time_begins_again_after_an_interruption)
