/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/link_message.h"

#include "tests/unit/check.h"

static struct freshness freshness;

static struct moment
at(int64_t ms)
{
	return (struct moment){ 1000000 + ms };
}

static bool
is_proven(uint32_t sender, uint64_t question, uint64_t answer)
{
	const struct freshness_numbers numbers = { question, answer };

	return link_message_is_fresh(&freshness, sender, &numbers);
}

static void
note(uint32_t sender, uint64_t question)
{
	const struct freshness_numbers numbers = { question, 0 };

	link_nonce_note_sender(&freshness, sender, &numbers);
}

static void
only_a_reply_to_a_late_question_is_fresh(void)
{
	freshness = (struct freshness){ 0 };
	CHECK(link_nonce_is_due(&freshness, at(0)));
	link_nonce_renew(&freshness, 71, at(0));
	CHECK(!link_nonce_is_due(&freshness, at(900)));
	CHECK(!is_proven(2, 5, 0) && !is_proven(2, 5, 70));
	CHECK(is_proven(2, 5, 71) && is_proven(2, 0, 71));
	CHECK(link_nonce_is_due(&freshness, at(1000)));
	link_nonce_renew(&freshness, 72, at(1000));
	CHECK(is_proven(2, 5, 71) && is_proven(2, 5, 72));
	link_nonce_renew(&freshness, 73, at(2000));
	CHECK(!is_proven(2, 5, 71));
}

static void
an_older_release_is_believed_until_its_node_has_replied(void)
{
	freshness = (struct freshness){ 0 };
	link_nonce_renew(&freshness, 71, at(0));
	CHECK(is_proven(2, 0, 0));
	note(2, 0);
	CHECK(is_proven(2, 0, 0));
	note(2, 9);
	CHECK(!is_proven(2, 0, 0) && is_proven(3, 0, 0));
}

static void
the_node_heard_longest_ago_is_forgotten(void)
{
	freshness = (struct freshness){ 0 };
	for (uint32_t node = 1; node <= FRESHNESS_SENDERS_MAX; node++)
		note(node, 9);
	note(1, 9);
	note(100, 9);
	CHECK(!is_proven(1, 0, 0) && !is_proven(100, 0, 0));
	CHECK(is_proven(2, 0, 0) && !is_proven(3, 0, 0));
}

CHECK_CASES(only_a_reply_to_a_late_question_is_fresh,
    an_older_release_is_believed_until_its_node_has_replied,
    the_node_heard_longest_ago_is_forgotten)
