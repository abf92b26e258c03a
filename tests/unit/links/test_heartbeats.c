/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Three nodes that tell each other whom they hear; some words are lost. */
#include "links/heartbeats.h"

#include <string.h>

#include "links/link_text.h"
#include "tests/unit/check.h"

#define N      3
#define NEEDED 4
#define WORD   200 /* ms */
#define BIT(i) (UINT32_C(1) << (i))

static struct heartbeats nodes[N];
static bool is_lost[N][N]; /* from, to */
static uint32_t linked;    /* whom corosync reaches, anywhere */
static struct moment now;

static void
begin(void)
{
	now = (struct moment){ 100000 };
	linked = 0;
	memset(is_lost, 0, sizeof(is_lost));
	for (unsigned i = 0; i < N; i++) {
		heartbeats_begin(&nodes[i], N, i, 10 + i, now);
		nodes[i].nodes[i].heartbeat.has_corosync = true;
	}
}

static void
speak(unsigned from)
{
	nodes[from].nodes[from].heartbeat.number++;
	for (unsigned to = 0; to < N; to++)
		for (unsigned about = 0; about < N; about++)
			if (to != from && !is_lost[from][to])
				heartbeats_record(&nodes[to], about,
				    &nodes[from].nodes[about].heartbeat,
				    about == from, now);
}

static void
pass(unsigned words)
{
	for (unsigned k = 0; k < words; k++) {
		now = moment_after(now, WORD);
		for (unsigned i = 0; i < N; i++)
			speak(i);
		for (unsigned i = 0; i < N; i++)
			heartbeats_judge(&nodes[i], NEEDED, linked);
	}
}

static const struct heartbeat *
said(unsigned by, unsigned as_known_to)
{
	return &nodes[as_known_to].nodes[by].heartbeat;
}

static void
who_is_heard_for_a_while_is_heard(void)
{
	begin();
	pass(NEEDED - 1);
	CHECK_EQ(said(0, 0)->hears, 0);
	pass(2);
	for (unsigned i = 0; i < N; i++) {
		CHECK_EQ(said(i, i)->hears, 7 & ~BIT(i));
		CHECK_EQ(said(i, i)->deaf, 0);
		CHECK_EQ(heartbeats_alive(&nodes[i], now), 7);
	}
}

static void
one_way_is_found_and_told_to_all(void)
{
	begin();
	pass(10);
	is_lost[0][2] = true;
	pass(NEEDED + 2);
	CHECK_EQ(said(2, 2)->deaf, BIT(0));
	CHECK_EQ(said(2, 2)->hears, BIT(1));
	CHECK_EQ(said(0, 0)->deaf, 0);
	for (unsigned i = 0; i < N; i++) {
		CHECK_EQ(said(2, i)->deaf, BIT(0));
		CHECK_EQ(heartbeats_alive(&nodes[i], now), 7);
	}
	is_lost[0][2] = false;
	pass(NEEDED + 2);
	CHECK_EQ(said(2, 1)->deaf, 0);
	CHECK_EQ(said(2, 1)->hears, BIT(0) | BIT(1));
}

static void
who_is_dead_is_not_unheard(void)
{
	begin();
	pass(10);
	is_lost[0][1] = is_lost[0][2] = true;
	pass(10);
	CHECK_EQ(said(1, 1)->deaf, 0);
	CHECK_EQ(said(2, 2)->deaf, 0);
	CHECK_EQ(heartbeats_alive(&nodes[1], now), BIT(1) | BIT(2));
}

static void
where_corosync_gets_through_nobody_is_deaf(void)
{
	begin();
	pass(10);
	is_lost[0][2] = true;
	linked = 7;
	pass(10);
	CHECK_EQ(said(2, 2)->deaf, 0);
	linked = 0;
	pass(1);
	CHECK_EQ(said(2, 2)->deaf, BIT(0));
}

/* Its first words were said before this node listened. */
static void
a_new_life_is_heard_from_its_beginning(void)
{
	begin();
	pass(10);
	is_lost[0][2] = true;
	pass(10);
	heartbeats_begin(&nodes[2], N, 2, 99, now);
	nodes[2].nodes[2].heartbeat.has_corosync = true;
	pass(1);
	CHECK_EQ(said(2, 2)->deaf, 0);
	CHECK_EQ(said(2, 0)->epoch, 99);
	pass(NEEDED + 1);
	CHECK_EQ(said(2, 2)->deaf, BIT(0));
	CHECK_EQ(said(2, 0)->deaf, BIT(0));
}

static void
an_earlier_life_is_not_believed_while_the_later_one_speaks(void)
{
	struct heartbeat old = { .epoch = 1, .number = 1000 };

	begin();
	pass(10);
	heartbeats_record(&nodes[0], 1, &old, true, now);
	CHECK_EQ(said(1, 0)->epoch, 11);
	now = moment_after(now, 10000);
	heartbeats_record(&nodes[0], 1, &old, true, now);
	CHECK_EQ(said(1, 0)->epoch, 1);
}

static struct why
tell(uint32_t outside)
{
	static struct config config = { .nnodes = N,
		.nodes = {
		    { .name = "n1" }, { .name = "n2" }, { .name = "n3" } } };
	struct why why;

	link_text(&nodes[1], &config, outside, now, &why);
	return why;
}

static void
a_broken_link_is_told_in_words(void)
{
	begin();
	pass(10);
	CHECK_STR(tell(0).text, "");
	is_lost[0][2] = true;
	pass(10);
	CHECK_STR(tell(0).text, "n3 does not hear n1");
	CHECK_STR(tell(BIT(2)).text,
	    "n3 does not hear n1: the cluster goes on without n3 until "
	    "every node hears every other one");
	is_lost[2][0] = true;
	pass(10);
	CHECK_STR(tell(0).text, "n1 and n3 do not hear each other");
}

static void
a_primary_beside_the_cluster_is_known_while_its_node_speaks(void)
{
	begin();
	pass(2);
	CHECK_EQ(heartbeats_beside(&nodes[1], now), 0);
	nodes[0].nodes[0].heartbeat.has_primary = true;
	pass(1);
	CHECK_EQ(heartbeats_beside(&nodes[1], now), 0);
	nodes[0].nodes[0].heartbeat.has_corosync = false;
	pass(1);
	CHECK_EQ(heartbeats_beside(&nodes[1], now), BIT(0));
	CHECK_EQ(heartbeats_beside(&nodes[0], now), 0);
	now = moment_after(now, HEARTBEAT_ALIVE_MS);
	CHECK_EQ(heartbeats_beside(&nodes[1], now), 0);
}

static void
a_stall_is_no_broken_link_if_a_forwarded_message_ends_it(void)
{
	begin();
	pass(10);
	is_lost[0][1] = is_lost[0][2] = true;
	pass(10);
	is_lost[0][1] = false;
	pass(1);
	CHECK_EQ(said(2, 2)->deaf, 0);
	pass(NEEDED);
	CHECK_EQ(said(2, 2)->deaf, BIT(0));
}

/* A thawed node reads the oldest messages, and then at once a recent one. */
static void
an_overflow_of_the_socket_during_a_stall_is_no_broken_link(void)
{
	begin();
	pass(10);
	nodes[0].nodes[0].heartbeat.number += 100;
	is_lost[0][2] = true;
	pass(1);
	CHECK_EQ(said(2, 2)->deaf, 0);
	pass(NEEDED);
	CHECK_EQ(said(2, 2)->deaf, BIT(0));
}

/* The first message after the isolation forwards the third node's number. */
static void
a_node_that_was_isolated_blames_no_link(void)
{
	begin();
	pass(10);
	is_lost[0][2] = is_lost[1][2] = is_lost[2][0] = is_lost[2][1] = true;
	pass(15);
	memset(is_lost, 0, sizeof(is_lost));
	speak(1);
	heartbeats_judge(&nodes[2], NEEDED, linked);
	CHECK_EQ(said(2, 2)->deaf, 0);
}

CHECK_CASES(a_node_that_was_isolated_blames_no_link,
    a_stall_is_no_broken_link_if_a_forwarded_message_ends_it,
    who_is_heard_for_a_while_is_heard, one_way_is_found_and_told_to_all,
    who_is_dead_is_not_unheard, where_corosync_gets_through_nobody_is_deaf,
    a_new_life_is_heard_from_its_beginning,
    an_earlier_life_is_not_believed_while_the_later_one_speaks,
    a_primary_beside_the_cluster_is_known_while_its_node_speaks,
    a_broken_link_is_told_in_words,
    an_overflow_of_the_socket_during_a_stall_is_no_broken_link)
