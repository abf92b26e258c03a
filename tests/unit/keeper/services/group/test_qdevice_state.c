/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/qdevice_state.h"

#include "tests/unit/check.h"

static struct qdevice_state qdevice_state;
static struct qdevice status;
static const struct record record = { .view = 7,
	.seq = 2,
	.nmembers = 2,
	.members = { 1, 2 },
	.primary = { 1 } };
static const struct view_summary active = { &record, true, true };
static const struct view_summary ended = { &record, false, true };
static const struct partition_group both = { { 1, 40 }, 2, { 1, 2 } };
static const struct partition_group alone = { { 1, 44 }, 1, { 1 } };

static struct moment
at(int64_t ms)
{
	return (struct moment){ 1000000 + ms };
}

static void
begin(void)
{
	qdevice_state_init(&qdevice_state, at(0));
	qdevice_state_on_group(&qdevice_state, &both, at(0));
	qdevice_state_on_message(&qdevice_state, 2, &active, at(100));
}

static void
fill_status(const struct view_summary *view, int64_t ms)
{
	qdevice_state_fill_status(&qdevice_state, 1, view, at(ms), &status);
}

static void
the_status_shows_the_record(void)
{
	begin();
	fill_status(&active, 200);
	CHECK(IS_EQ(status.view, 7) && IS_EQ(status.nmembers, 2) &&
	      IS_EQ(status.members[1], 2));
	CHECK(status.is_active && status.is_complete && status.has_primary);
	CHECK(IS_EQ(status.ring.seq, 40) && IS_EQ(status.record_seq, 2));
	CHECK(IS_EQ(status.nechoes, 1) && IS_EQ(status.echoes[0].node, 2));
	CHECK(IS_EQ(status.echoes[0].received_ms, 100) &&
	      IS_EQ(status.echoes[0].sent_ms, 0));
}

static void
echoes_age_from_when_the_view_ended_and_the_other_left(void)
{
	begin();
	qdevice_state_on_group(&qdevice_state, &alone, at(3000));
	/* In a ring without a view nothing is heard. */
	qdevice_state_on_message(&qdevice_state, 2, &ended, at(3100));
	fill_status(&ended, 5000);
	CHECK(IS_EQ(status.ring.seq, 44) && !status.is_active &&
	      status.is_complete);
	CHECK_EQ(status.echoes[0].received_ms, 4900);
	CHECK_EQ(status.echoes[0].sent_ms, 2000);
}

static void
a_new_keeper_vouches_for_nothing_but_its_own_start(void)
{
	qdevice_state_init(&qdevice_state, at(0));
	qdevice_state_on_group(&qdevice_state, &both, at(10));
	qdevice_state_on_group(&qdevice_state, &alone, at(20));
	fill_status(&ended, 1000);
	CHECK(!status.is_complete);
	CHECK_GT(status.echoes[0].received_ms, 1000000);
	CHECK_LE(status.echoes[0].sent_ms, 990);
}

static void
a_view_of_this_node_alone_is_always_complete(void)
{
	struct record lone = { .view = 9, .nmembers = 1, .members = { 1 } };
	struct view_summary view = { &lone, false, true };

	qdevice_state_init(&qdevice_state, at(0));
	fill_status(&view, 0);
	CHECK(status.is_complete);
	lone.members[0] = 2;
	fill_status(&view, 0);
	CHECK(!status.is_complete);
}

static void
databases_that_disagree_are_no_ground(void)
{
	struct view_summary view = { &record, true, false };

	begin();
	fill_status(&view, 0);
	CHECK(!status.is_complete);
}

static void
the_vote_counts_when_it_may_be_acted_on(void)
{
	struct qdevice_vote vote = { .ring = { 1, 44 } };

	qdevice_state_init(&qdevice_state, at(0));
	(void)qdevice_state_on_vote(&qdevice_state, &vote, at(0));
	CHECK(!qdevice_state_may_act(&qdevice_state, vote.ring));
	vote.may_act = true;
	CHECK(qdevice_state_on_vote(&qdevice_state, &vote, at(0)));
	CHECK(qdevice_state_may_act(&qdevice_state, vote.ring));
	CHECK(!qdevice_state_on_vote(&qdevice_state, &vote, at(0)));
	/* A device that was started anew has forgotten what it said. */
	vote.may_act = false;
	(void)qdevice_state_on_vote(&qdevice_state, &vote, at(0));
	CHECK(qdevice_state_may_act(&qdevice_state, vote.ring));
	/* Another ring is another matter. */
	vote.ring.seq = 48;
	CHECK(qdevice_state_on_vote(&qdevice_state, &vote, at(0)));
	CHECK(!qdevice_state_may_act(&qdevice_state, vote.ring));
}

static void
a_silent_device_reaches_nothing_that_is_known(void)
{
	struct qdevice_vote vote = { .ngateways = 2, .nanswering = 1 };

	qdevice_state_init(&qdevice_state, at(0));
	CHECK_EQ(qdevice_state_reach(&qdevice_state, at(0)).ngateways, 0);
	(void)qdevice_state_on_vote(&qdevice_state, &vote, at(1000));
	CHECK_EQ(qdevice_state_reach(&qdevice_state, at(3999)).ngateways, 2);
	CHECK_EQ(qdevice_state_reach(&qdevice_state, at(3999)).nanswering, 1);
	CHECK_EQ(qdevice_state_reach(&qdevice_state, at(4000)).ngateways, 0);
}

CHECK_CASES(the_status_shows_the_record,
    echoes_age_from_when_the_view_ended_and_the_other_left,
    a_new_keeper_vouches_for_nothing_but_its_own_start,
    a_view_of_this_node_alone_is_always_complete,
    a_silent_device_reaches_nothing_that_is_known,
    databases_that_disagree_are_no_ground,
    the_vote_counts_when_it_may_be_acted_on)
