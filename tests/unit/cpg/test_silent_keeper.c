/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/silent_keeper.h"

#include "tests/unit/check.h"

static struct silent_keeper silent_keeper;
static const struct moment t0 = { 50000 };

static void
begin(void)
{
	struct partition_group group = { .nnodes = 3, .nodes = { 1, 2, 3 } };

	silent_keeper_regroup(&silent_keeper, &group, t0);
}

static void
hear(uint32_t node, int64_t at_ms)
{
	silent_keeper_on_message(&silent_keeper, node, moment_after(t0, at_ms));
}

static uint32_t
mute_at(int64_t at_ms)
{
	return silent_keeper_find_mute(
	    &silent_keeper, 1, SILENT_KEEPER_MUTE_MS, moment_after(t0, at_ms));
}

static void
who_says_nothing_for_too_long_is_found(void)
{
	begin();
	for (int64_t ms = 0; ms <= SILENT_KEEPER_MUTE_MS; ms += 500) {
		hear(1, ms);
		hear(3, ms);
		CHECK_EQ(mute_at(ms), ms < SILENT_KEEPER_MUTE_MS ? 0 : 2);
	}
}

static void
who_was_stopped_itself_accuses_nobody(void)
{
	begin();
	CHECK_EQ(mute_at(60000), 0);
	hear(2, 60000);
	CHECK_EQ(mute_at(60000), 0);
	hear(1, 60000);
	CHECK_EQ(mute_at(60000), 3);
}

static void
a_change_of_the_group_gives_everybody_time_again(void)
{
	struct partition_group group = { .nnodes = 2, .nodes = { 1, 2 } };

	begin();
	silent_keeper_regroup(&silent_keeper, &group, moment_after(t0, 60000));
	hear(1, 60100);
	CHECK_EQ(mute_at(60100), 0);
	hear(3, 60100);
	hear(1, 70000);
	CHECK_EQ(mute_at(70000), 2);
}

CHECK_CASES(who_says_nothing_for_too_long_is_found,
    who_was_stopped_itself_accuses_nobody,
    a_change_of_the_group_gives_everybody_time_again)
