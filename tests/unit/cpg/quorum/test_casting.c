/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/quorum/casting.h"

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
	casting_on_ring(&quorumd, (struct ring){ .seq = 8 }, NULL, 0, now);
	CHECK_EQ(moment_between_ms(quorumd.casting.asked, now), 0);
}

static void
in_a_new_ring_the_keeper_is_asked_at_once(void)
{
	struct moment now = moment_now();

	quorumd.casting.is_asking = false;
	quorumd.casting.asked = now;
	casting_on_ring(&quorumd, (struct ring){ .seq = 12 }, NULL, 0, now);
	CHECK_GT(moment_between_ms(quorumd.casting.asked, now), 0);
}

CHECK_CASES(a_question_that_is_on_its_way_is_no_older_in_a_new_ring,
    in_a_new_ring_the_keeper_is_asked_at_once)
