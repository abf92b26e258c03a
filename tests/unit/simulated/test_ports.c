/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A filter closes the replication port while Corosync keeps working. */
#include <string.h>

#include "tests/unit/simulated/script.h"

#define CLOSED "cannot reach the replication port 5433"
/* Longer than any evidence must last before a handover. */
#define STAYS_MS (HANDOVER_STARVED_MS + 15000)

static void
run(void (*script)(void))
{
	struct sim_config config = world_usual_config();

	script_run(&config, script);
}

/* Asks a standby, which knows of the wait only from the primary's report. */
static bool
writes_wait(const char *cause)
{
	const struct finding *finding =
	    judge_finding(cast.standbys[0], FINDING_WRITES_WAIT);

	return finding != NULL && finding->severity == SEVERITY_FAULT &&
	       strstr(finding->what.text, cause) != NULL;
}

static void
expect_handover(const char *cause)
{
	const struct node *asked = cast.standbys[0];
	const struct history *history = &asked->keeper.databases.all[0].history;
	uint64_t term = script_record(asked)->term;
	char expected[HISTORY_CAUSE_MAX];

	CHECK(AWAIT(writes_wait(cause)));
	CHECK(STAYS(script_primary_lives(), HANDOVER_PROBED_MS / 2));
	/* Only a failed probe is evidence enough in this time. */
	CHECK(!STAYS(script_primary_lives(), HANDOVER_PROBED_MS + 3000));
	CHECK(AWAIT(script_standby_serves()));
	world_pass(2000);
	CHECK_EQ(script_record(asked)->term, term + 1);
	snprintf(expected, sizeof(expected),
	    "writes waited: the standbys could not stream from %s",
	    cast.primary->name);
	CHECK_STR(history->entries[history->n - 1].cause, expected);
}

static void
expect_stay(const char *cause)
{
	world.healthy = cast.primary;
	CHECK(AWAIT(writes_wait(cause)));
	CHECK(STAYS(script_primary_lives() && writes_wait(cause), STAYS_MS));
	CHECK_GE(cast.primary->keeper.databases.all[0].own.service.waited_s,
	    STAYS_MS / 1000);
}

static void
close_port(void)
{
	cast.primary->closes_port = true;
	expect_handover(CLOSED);
}

static void
a_primary_with_a_closed_port_hands_over(void)
{
	run(close_port);
}

static void
lose_long_packets(void)
{
	cast.primary->loses_long = true;
	expect_handover("long packets from");
}

static void
a_primary_that_loses_long_packets_hands_over(void)
{
	run(lose_long_packets);
}

static void
close_port_in_pause(void)
{
	CHECK(script_set_pause(cast.standbys[0], true));
	cast.primary->closes_port = true;
	expect_stay(CLOSED);
	world.healthy = NULL;
	CHECK(script_set_pause(cast.standbys[0], false));
	expect_handover(CLOSED);
}

static void
a_pause_delays_the_handover(void)
{
	run(close_port_in_pause);
}

static void
filter_all_nodes(void)
{
	char cause[WHY_MAX];

	cast.primary->closes_port = cast.standbys[0]->closes_port = true;
	cast.standbys[1]->loses_long = true;
	snprintf(cause, sizeof(cause), "writes wait: %s, %s " CLOSED,
	    cast.standbys[0]->name, cast.standbys[1]->name);
	expect_stay(cause);
	faults_heal();
	CHECK(AWAIT(script_serves(cast.primary)) && script_primary_lives());
}

static void
the_primary_stays_if_all_nodes_are_filtered(void)
{
	run(filter_all_nodes);
}

static void
close_port_of_pair(void)
{
	cast.primary->closes_port = true;
	expect_stay(CLOSED);
}

static void
the_primary_of_a_pair_stays(void)
{
	struct sim_config config = world_pair_config();

	config.sync_least = 1;
	script_run(&config, close_port_of_pair);
}

static void
stop_standbys(void)
{
	char cause[WHY_MAX];

	for (unsigned i = 0; i < 2; i++)
		cast.standbys[i]->resource.is_leaving = true;
	snprintf(
	    cause, sizeof(cause), "; %s does not run", cast.standbys[0]->name);
	expect_stay(cause);
	CHECK(writes_wait("writes wait: too few standbys stream"));
	for (unsigned i = 0; i < 2; i++)
		cast.standbys[i]->resource.is_leaving = false;
}

static void
stopped_standbys_are_named(void)
{
	run(stop_standbys);
}

CHECK_CASES(a_primary_with_a_closed_port_hands_over,
    a_primary_that_loses_long_packets_hands_over, a_pause_delays_the_handover,
    the_primary_stays_if_all_nodes_are_filtered, the_primary_of_a_pair_stays,
    stopped_standbys_are_named)
