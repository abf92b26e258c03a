/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/quorumd.h"

#include <sys/socket.h>

#include "tests/unit/check.h"

static struct quorumd quorumd;

/* Whoever was asked long ago and did not answer is ended, and half of the nodes
 * that loses its keeper's word while it holds the vote has given up for good.
 */
static void
a_question_that_is_on_its_way_is_no_older_in_a_new_ring(void)
{
	struct moment now = moment_now();

	quorumd.casting.is_asking = true;
	quorumd.casting.asked = now;
	quorumd_on_ring(&quorumd, (struct ring){ .seq = 8 }, NULL, 0, now);
	CHECK_EQ(moment_between_ms(quorumd.casting.asked, now), 0);
}

static void
in_a_new_ring_the_keeper_is_asked_at_once(void)
{
	struct moment now = moment_now();

	quorumd.casting.is_asking = false;
	quorumd.casting.asked = now;
	quorumd_on_ring(&quorumd, (struct ring){ .seq = 12 }, NULL, 0, now);
	CHECK_GT(moment_between_ms(quorumd.casting.asked, now), 0);
}

static void
the_vote_is_repeated_within_the_former_timeout_after_a_raise(void)
{
	struct config *config = &quorumd.facts.config;
	struct moment now = { 100000 };
	char order[64];
	int fds[2];

	CHECK_EQ(socketpair(AF_UNIX, SOCK_SEQPACKET, 0, fds), 0);
	quorumd.device_fd = fds[0];
	quorumd.keeper_fd = -1;
	quorumd.facts.has_corosync = true;
	*config = (struct config){ .self = 1,
		.nnodes = 2,
		.nodes = { { .id = 1 }, { .id = 2 } },
		.timeout_ms = 5000 };
	quorumd_on_ring(&quorumd, (struct ring){ 1, 8 },
	    (const uint32_t[]){ 1, 2 }, 2, now);
	(void)quorumd_update_vote(&quorumd, now);
	CHECK_GT(recv(fds[1], order, sizeof(order), MSG_DONTWAIT), 0);
	config->timeout_ms = 60000;
	(void)quorumd_update_vote(&quorumd, moment_after(now, 1000));
	CHECK_LT(recv(fds[1], order, sizeof(order), MSG_DONTWAIT), 0);
	(void)quorumd_update_vote(&quorumd, moment_after(now, 1250));
	CHECK_GT(recv(fds[1], order, sizeof(order), MSG_DONTWAIT), 0);
}

CHECK_CASES(a_question_that_is_on_its_way_is_no_older_in_a_new_ring,
    in_a_new_ring_the_keeper_is_asked_at_once,
    the_vote_is_repeated_within_the_former_timeout_after_a_raise)
