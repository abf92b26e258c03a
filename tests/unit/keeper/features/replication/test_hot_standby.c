/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/replication/hot_standby.h"

#include "tests/unit/check.h"

#define MUCH (2 * CONSISTENCY_LACK_MAX)

struct standby {
	struct consistency_state state;
	struct consistency_facts facts;
};

/* One that streams and has all that its primary wrote. */
static struct standby
begin(void)
{
	struct standby standby = {
		.facts = {
			.is_streaming = true,
			.now = { 100000 },
			.received = { 500 },
			.replayed = { 500 },
			.written = { 500 },
		},
	};

	return standby;
}

/* So much later, with a look and a report just made. */
static enum consistency_doubt
observe(struct standby *standby, int64_t later_ms)
{
	struct consistency_facts *facts = &standby->facts;

	facts->now = moment_after(facts->now, later_ms);
	facts->observed_at = facts->reported_at = facts->now;
	standby->state = decide_consistency(standby->state, facts);
	return standby->state.doubt;
}

/* Its data is built anew. */
static enum consistency_doubt
build(struct standby *standby)
{
	enum consistency_doubt doubt;

	standby->facts.is_building = true;
	doubt = observe(standby, 500);
	standby->facts.is_building = false;
	return doubt;
}

/* It has no stream for a moment; the primary has written so much by then. */
static enum consistency_doubt
cut(struct standby *standby, uint64_t written)
{
	enum consistency_doubt doubt;

	standby->facts.is_streaming = false;
	standby->facts.written.bytes = written;
	doubt = observe(standby, 500);
	standby->facts.is_streaming = true;
	return doubt;
}

static void
receive(struct standby *standby, uint64_t received, uint64_t replayed)
{
	standby->facts.received.bytes = received;
	standby->facts.replayed.bytes = replayed;
}

static void
a_slow_one_may_be_read(void)
{
	struct standby standby = begin();

	for (unsigned i = 1; i < 9; i++) {
		standby.facts.written.bytes = 500 + i * MUCH;
		receive(&standby, 500 + i, 500);
		CHECK_EQ(observe(&standby, 1000), CONSISTENCY_SOUND);
	}
}

static void
a_rebuilt_one_must_replay_what_was_written_by_the_end_of_the_copy(void)
{
	struct standby standby = begin();

	CHECK_EQ(build(&standby), CONSISTENCY_REBUILT);
	/* Said before the end of the copy, perhaps. */
	CHECK_EQ(observe(&standby, 1500), CONSISTENCY_REBUILT);
	standby.facts.written.bytes = 600;
	CHECK_EQ(observe(&standby, 500), CONSISTENCY_REBUILT);
	/* The primary goes on; that need not be waited for. */
	standby.facts.written.bytes = 900;
	receive(&standby, 700, 599);
	CHECK_EQ(observe(&standby, 500), CONSISTENCY_REBUILT);
	receive(&standby, 700, 600);
	CHECK_EQ(observe(&standby, 500), CONSISTENCY_SOUND);
}

static void
another_build_begins_anew(void)
{
	struct standby standby = begin();

	build(&standby);
	standby.facts.written.bytes = 600;
	observe(&standby, 2000);
	build(&standby);
	receive(&standby, 700, 700);
	CHECK_EQ(observe(&standby, 500), CONSISTENCY_REBUILT);
}

static void
a_primary_is_consistent(void)
{
	struct standby standby = begin();

	build(&standby);
	standby.facts.is_primary = true;
	CHECK_EQ(observe(&standby, 500), CONSISTENCY_SOUND);
}

static void
one_without_a_stream_must_catch_up(void)
{
	struct standby standby = begin();

	CHECK_EQ(cut(&standby, 500 + MUCH), CONSISTENCY_CUT_OFF);
	receive(&standby, 500 + MUCH, 600);
	CHECK_EQ(observe(&standby, 2000), CONSISTENCY_CUT_OFF);
	receive(&standby, 500 + MUCH, 500 + MUCH);
	CHECK_EQ(observe(&standby, 500), CONSISTENCY_SOUND);
}

static void
a_primary_that_died_must_follow_another_first(void)
{
	struct standby standby = begin();

	standby.facts.has_died = true;
	CHECK_EQ(cut(&standby, 0), CONSISTENCY_CUT_OFF);
	CHECK_EQ(cut(&standby, 500), CONSISTENCY_CUT_OFF);
	standby.facts.has_died = false;
	CHECK_EQ(observe(&standby, 1000), CONSISTENCY_CUT_OFF);
	CHECK_EQ(observe(&standby, 1000), CONSISTENCY_SOUND);
}

static void
one_on_which_nothing_arrives_must_catch_up(void)
{
	struct standby standby = begin();

	observe(&standby, 1000);
	standby.facts.written.bytes = 500 + MUCH;
	/* Written a moment ago: it may be under way. */
	CHECK_EQ(observe(&standby, 1000), CONSISTENCY_SOUND);
	CHECK_EQ(observe(&standby, 500), CONSISTENCY_SOUND);
	CHECK_EQ(observe(&standby, 500), CONSISTENCY_CUT_OFF);
	receive(&standby, 500 + MUCH, 500 + MUCH);
	CHECK_EQ(observe(&standby, 1000), CONSISTENCY_CUT_OFF);
	CHECK_EQ(observe(&standby, 1000), CONSISTENCY_SOUND);
}

static void
a_second_cut_asks_for_more(void)
{
	struct standby standby = begin();

	cut(&standby, 500 + MUCH);
	observe(&standby, 2000);
	cut(&standby, 500 + 2 * MUCH);
	receive(&standby, 500 + MUCH, 500 + MUCH);
	CHECK_EQ(observe(&standby, 2000), CONSISTENCY_CUT_OFF);
}

static void
without_a_stream_for_a_moment_it_may_be_read(void)
{
	struct standby standby = begin();

	CHECK_EQ(cut(&standby, 500 + CONSISTENCY_LACK_MAX), CONSISTENCY_SOUND);
	/* No primary is heard. */
	CHECK_EQ(cut(&standby, 0), CONSISTENCY_SOUND);
	/* The server has not answered yet. */
	receive(&standby, 0, 0);
	CHECK_EQ(cut(&standby, 9 * MUCH), CONSISTENCY_SOUND);
}

CHECK_CASES(a_slow_one_may_be_read,
    a_rebuilt_one_must_replay_what_was_written_by_the_end_of_the_copy,
    another_build_begins_anew, a_primary_is_consistent,
    one_without_a_stream_must_catch_up,
    a_primary_that_died_must_follow_another_first,
    one_on_which_nothing_arrives_must_catch_up, a_second_cut_asks_for_more,
    without_a_stream_for_a_moment_it_may_be_read)
