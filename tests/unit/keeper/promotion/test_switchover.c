/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/switchover.h"

#include "keeper/database.h"
#include "tests/unit/check.h"

static struct database database = { .self = 2 };
static struct moment begun;

static bool
is_wanted_after(int64_t s)
{
	struct moment now = moment_after(begun, s * 1000);

	switchover_tick(&database, now);
	return switchover_is_for_us(&database, now);
}

/* A busy primary takes a minute to write what it holds in memory. */
static void
who_was_chosen_is_wanted_for_as_long_as_the_old_primary_takes_to_stop(void)
{
	struct switchover_message message = { .node = 2,
		.for_ms = SWITCHOVER_PLANNED_MS };

	begun = moment_now();
	switchover_on_message(&database, &message, begun);
	for (int s = 0; s < 110; s++)
		CHECK(is_wanted_after(s));
	CHECK(!is_wanted_after(125));
	CHECK_EQ(database.switchover.node, 0);
}

CHECK_CASES(
    who_was_chosen_is_wanted_for_as_long_as_the_old_primary_takes_to_stop)
