/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/halt.h"

#include "gauss/sessions/drain.h"
#include "tests/unit/check.h"

static struct drain
nothing_left_to_do(void)
{
	return (struct drain){
		.repairs_pages = true,
		.end = { 0x3000148 },
		.nsenders = 2,
		.senders = { { .flushed = { 0x3000148 } },
		    { .flushed = { 0x3000148 } } },
	};
}

static void
what_has_nothing_left_to_do_is_killed(void)
{
	struct drain drain = nothing_left_to_do();

	CHECK_EQ(decide_end(&drain), END_KILL);
}

static void
clients_are_ended_first(void)
{
	struct drain drain = nothing_left_to_do();

	drain.nclients = 1;
	CHECK_EQ(decide_end(&drain), END_CLIENTS_FIRST);
	drain.senders[1].flushed.bytes--;
	CHECK_EQ(decide_end(&drain), END_CLIENTS_FIRST);
}

static void
each_standby_is_waited_for(void)
{
	for (unsigned i = 0; i < 2; i++) {
		struct drain drain = nothing_left_to_do();

		drain.senders[i].flushed.bytes--;
		CHECK_EQ(decide_end(&drain), END_LATER);
		drain.senders[i].flushed.bytes = 0;
		CHECK_EQ(decide_end(&drain), END_LATER);
	}
}

static void
what_no_standby_has_is_shut_down(void)
{
	struct drain drain = nothing_left_to_do();

	drain.nsenders = 0;
	CHECK_EQ(decide_end(&drain), END_SHUT_DOWN);
	drain.nclients = 1;
	CHECK_EQ(decide_end(&drain), END_SHUT_DOWN);
}

/* A page that was half written would stay so. */
static void
what_repairs_no_pages_is_shut_down(void)
{
	struct drain drain = nothing_left_to_do();

	drain.repairs_pages = false;
	CHECK_EQ(decide_end(&drain), END_SHUT_DOWN);
}

static void
a_log_of_unknown_end_is_shut_down(void)
{
	struct drain drain = nothing_left_to_do();

	drain.end.bytes = 0;
	CHECK_EQ(decide_end(&drain), END_SHUT_DOWN);
}

CHECK_CASES(what_has_nothing_left_to_do_is_killed, clients_are_ended_first,
    each_standby_is_waited_for, what_no_standby_has_is_shut_down,
    what_repairs_no_pages_is_shut_down, a_log_of_unknown_end_is_shut_down)
