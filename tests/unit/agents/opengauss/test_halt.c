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

static enum end
end_at(const char *flushed, const char *inserted)
{
	struct drain drain = nothing_left_to_do();

	drain.senders[0].flushed = drain.senders[1].flushed = lsn_of(flushed);
	drain.end = lsn_of(inserted);
	return decide_end(&drain);
}

static void
the_header_of_an_empty_page_is_not_waited_for(void)
{
	CHECK_EQ(end_at("0/164C000", "0/164C018"), END_KILL);
	CHECK_EQ(end_at("0/2000000", "0/2000028"), END_KILL);
	CHECK_EQ(end_at("0/164C000", "0/164C028"), END_LATER);
	CHECK_EQ(end_at("0/164BFF8", "0/164C018"), END_LATER);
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
    each_standby_is_waited_for, the_header_of_an_empty_page_is_not_waited_for,
    what_no_standby_has_is_shut_down, what_repairs_no_pages_is_shut_down,
    a_log_of_unknown_end_is_shut_down)
