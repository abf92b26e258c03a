/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/cib/lrm_watch.h"

#include "tests/unit/check.h"

static void
the_history_is_read_often_after_an_action(void)
{
	CHECK_EQ(decide_lrm_watch_age_ms(9999), 1000);
	CHECK_EQ(decide_lrm_watch_age_ms(10000), 10000);
}

CHECK_CASES(the_history_is_read_often_after_an_action)
