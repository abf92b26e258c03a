/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/record/history.h"

#include "keeper/record/decide_view.h"
#include "tests/unit/check.h"

static const struct partition_group none = { .nnodes = 0 };
static const struct partition_group one = { .nnodes = 1, .nodes = { 1 } };
static const struct partition_group two = { .nnodes = 2, .nodes = { 2, 3 } };
static const struct partition_group all = { .nnodes = 3, .nodes = { 1, 2, 3 } };

static void
the_first_of_those_who_stayed_tells(void)
{
	CHECK(decide_history_sender(1, &all, &all));
	CHECK(!decide_history_sender(2, &all, &all));
	CHECK(decide_history_sender(2, &all, &two));
	CHECK(!decide_history_sender(3, &all, &two));
}

/* n1 came back, was the first of the group, and nobody told it what came about
 * while it was away. */
static void
a_newcomer_is_told_though_it_is_the_first_of_the_group(void)
{
	CHECK(decide_history_sender(2, &two, &all));
	CHECK(!decide_history_sender(3, &two, &all));
}

static void
who_comes_tells_too_and_so_does_each_of_those_who_start_together(void)
{
	CHECK(decide_history_sender(1, &one, &all));
	CHECK(decide_history_sender(1, &none, &all));
	CHECK(decide_history_sender(3, &none, &all));
}

static void
who_is_alone_tells_nobody(void)
{
	CHECK(!decide_history_sender(1, &all, &one));
	CHECK(!decide_history_sender(1, &all, &none));
}

CHECK_CASES(the_first_of_those_who_stayed_tells,
    a_newcomer_is_told_though_it_is_the_first_of_the_group,
    who_comes_tells_too_and_so_does_each_of_those_who_start_together,
    who_is_alone_tells_nobody)
