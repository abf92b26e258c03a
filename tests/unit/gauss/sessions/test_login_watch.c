/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/login_watch.h"

#include "tests/unit/check.h"

static void
a_slow_server_gets_a_long_pause(void)
{
	const struct moment begun = { 1000 }, soon = { 1500 }, late = { 16000 };

	CHECK(decide_next_login(begun, soon).ms == 10000);
	CHECK(decide_next_login(begun, late).ms == 76000);
}

CHECK_CASES(a_slow_server_gets_a_long_pause)
