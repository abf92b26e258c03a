/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/decide_left_out.h"

#include <string.h>

#include "tests/unit/check.h"

static struct service_time service;
static const struct moment begun = { 5000 };

static struct moment
after(int64_t seconds)
{
	return moment_after(begun, seconds * 1000);
}

/* The nodes 1 to n, and those that are left of them. */
static void
list(unsigned first, unsigned last, struct moment now)
{
	static struct config config;

	memset(&config, 0, sizeof(config));
	for (unsigned id = first; id <= last; id++)
		config.nodes[config.nnodes++].id = id;
	link_service_set_nodes(&service, &config, now);
}

static void
begin(unsigned nnodes)
{
	memset(&service, 0, sizeof(service));
	list(1, nnodes, begun);
	link_service_note_primary(&service, begun);
	link_service_note_primary(&service, after(50));
}

static void
a_failover_is_no_break(void)
{
	begin(3);
	CHECK_EQ(link_service_seconds(&service, after(100)), 100);
	CHECK_EQ(link_service_seconds(&service, after(111)), 0);
	link_service_note_primary(&service, after(120));
	CHECK_EQ(link_service_seconds(&service, after(125)), 5);
}

static void
a_majority_goes_on_and_what_is_left_of_the_rest_begins(void)
{
	begin(3);
	list(1, 2, after(60));
	CHECK_EQ(link_service_seconds(&service, after(61)), 61);
	begin(3);
	list(3, 3, after(60));
	link_service_note_primary(&service, after(61));
	CHECK_EQ(link_service_seconds(&service, after(63)), 3);
	begin(4);
	list(3, 4, after(60));
	CHECK_EQ(link_service_seconds(&service, after(62)), 2);
	/* Others that come later change nothing. */
	list(3, 5, after(70));
	CHECK_EQ(link_service_seconds(&service, after(72)), 12);
}

static void
a_keeper_that_was_started_anew_learns_it_from_the_others(void)
{
	begin(3);
	link_service_learn(&service, 3600, after(50));
	CHECK_EQ(link_service_seconds(&service, after(55)), 3605);
	link_service_learn(&service, 3604, after(55));
	CHECK_EQ(link_service_seconds(&service, after(55)), 3605);
	/* Without a primary there is nothing that lasts. */
	memset(&service, 0, sizeof(service));
	link_service_learn(&service, 3600, after(50));
	CHECK_EQ(link_service_seconds(&service, after(50)), 0);
}

CHECK_CASES(a_failover_is_no_break,
    a_majority_goes_on_and_what_is_left_of_the_rest_begins,
    a_keeper_that_was_started_anew_learns_it_from_the_others)
