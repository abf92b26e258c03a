/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/commit_watch.h"

#include "tests/unit/check.h"

#define STEP_MS 500
#define NEVER   (-1)

static struct record record;
static struct handover_facts facts;
static struct handover handover;
static struct moment now = { 1 };

static struct candidate
node(uint32_t id, uint64_t lsn)
{
	return (struct candidate){ .data = { id, { id } },
		.refusing = true,
		.position = { 5, { lsn } } };
}

static void
add_rule(uint32_t owner, uint32_t a, uint32_t b)
{
	record.rules[record.nrules++] =
	    (struct rule){ .owner = node(owner, 0).data,
		    .ngroups = 1,
		    .groups[0] = { .k = 1,
			.nmembers = 2,
			.members = { node(a, 0).data, node(b, 0).data } } };
}

/* Nodes 2 and 3 reach each other, and get no WAL from node 1. */
static void
begin(bool fails_probe)
{
	record = (struct record){ .term = 5, .primary = node(1, 0).data };
	add_rule(1, 2, 3);
	facts = (struct handover_facts){
		.world = { .record = &record,
		    .ncandidates = 2,
		    .candidates = { node(2, 100), node(3, 100) } },
		.primary = node(1, 200),
		.nneeded = 1
	};
	for (unsigned i = 0; i < 2; i++)
		facts.standbys[i] =
		    (struct handover_standby){ .is_healthy = true,
			    .may_acknowledge = true,
			    .wants_wal = true,
			    .fails_probe = fails_probe,
			    .reaches = { i != 0, i != 1 } };
	handover = (struct handover){ 0 };
	CHECK(!decide_handover(&handover, &facts, now));
}

/* Returns the time until the handover. change() is called at each step. */
static int64_t
delay(void (*change)(void))
{
	for (int64_t ms = 0; ms <= HANDOVER_AGAIN_MS; ms += STEP_MS) {
		now = moment_after(now, STEP_MS);
		if (change != NULL)
			change();
		if (decide_handover(&handover, &facts, now))
			return ms;
	}
	return NEVER;
}

static void
flap(void)
{
	for (unsigned i = 0; i < 2; i++) {
		facts.standbys[i].streams = now.ms / STEP_MS % 2 == 0;
		facts.world.candidates[i].position.lsn.bytes =
		    facts.standbys[i].streams ? 100 : 90;
	}
}

static void
catch_up(void)
{
	facts.world.candidates[1].position.lsn.bytes++;
}

static void
weaker_evidence_takes_longer(void)
{
	begin(true);
	CHECK_EQ(delay(NULL), HANDOVER_PROBED_MS);
	begin(false);
	CHECK_EQ(delay(NULL), HANDOVER_UNPROBED_MS);
	begin(false);
	CHECK_GE(delay(flap), HANDOVER_UNPROBED_MS);
	begin(false);
	facts.standbys[0].streams = facts.standbys[0].replayed_all = true;
	CHECK_EQ(delay(NULL), HANDOVER_STARVED_MS);
}

static void
slow_standbys_are_not_the_fault_of_the_primary(void)
{
	begin(true);
	CHECK_EQ(delay(catch_up), NEVER);
	begin(false);
	facts.standbys[0].streams = true;
	CHECK_EQ(delay(NULL), NEVER);
	begin(false);
	facts.standbys[0].wants_wal = false;
	CHECK_EQ(delay(NULL), NEVER);
}

static void
the_successor_needs_enough_standbys(void)
{
	begin(true);
	facts.standbys[1].is_healthy = false;
	CHECK_EQ(delay(NULL), NEVER);
	begin(true);
	facts.world.ncandidates = 1;
	CHECK_EQ(delay(NULL), NEVER);
	begin(true);
	facts.nneeded = 2;
	CHECK_EQ(delay(NULL), NEVER);
	begin(true);
	facts.standbys[0].reaches[1] = facts.standbys[1].reaches[0] = false;
	CHECK_EQ(delay(NULL), NEVER);
	facts.standbys[0].reaches[1] = true;
	CHECK_EQ(delay(NULL), HANDOVER_PROBED_MS);
	facts.world.candidates[0].position.lsn.bytes++;
	CHECK_EQ(delay(NULL), NEVER);
}

static void
the_successor_needs_a_grant(void)
{
	begin(true);
	record.paused = true;
	CHECK_EQ(delay(NULL), NEVER);
	begin(true);
	record.rules[0].ngroups = 0;
	CHECK_EQ(delay(NULL), NEVER);
	begin(true);
	add_rule(4, 1, 2);
	CHECK_EQ(delay(NULL), NEVER);
}

static void
the_role_does_not_circle(void)
{
	begin(false);
	facts.primary.position.term++;
	CHECK_EQ(delay(NULL), NEVER);
	begin(true);
	facts.has_tried = true;
	CHECK_EQ(delay(NULL), HANDOVER_AGAIN_MS);
}

CHECK_CASES(weaker_evidence_takes_longer,
    slow_standbys_are_not_the_fault_of_the_primary,
    the_successor_needs_enough_standbys, the_successor_needs_a_grant,
    the_role_does_not_circle)
