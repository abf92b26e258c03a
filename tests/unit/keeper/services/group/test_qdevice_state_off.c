/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/qdevice_state.h"

#include <string.h>

#include "tests/unit/check.h"

static struct qdevice_state qdevice_state;
static struct request request;
static struct answer answer;
static struct qdevice qdevice;

static struct moment
at(int64_t ms)
{
	return (struct moment){ 1000000 + ms };
}

/* Of node 1, which misses node 2; at 0 it was last heard, at 60 s the device
 * spoke. */
static void
begin(enum qdevice_off off)
{
	memset(&qdevice_state, 0, sizeof(qdevice_state));
	memset(&request, 0, sizeof(request));
	qdevice_state.alone_ms = 3200;
	qdevice_state.nnodes = 1;
	qdevice_state.nodes[0] =
	    (struct qdevice_state_node){ 2, false, true, at(0), at(2000) };
	qdevice_state.voted_at = at(60000);
	qdevice_state.vote.occasion =
	    (struct qdevice_occasion){ 77, { 1, 44 }, 7, 0 };
	qdevice_state.vote.nnodes = 2;
	qdevice_state.vote.nodes[0] =
	    (struct qdevice_node){ 1, QDEVICE_OFF_IS_HERE };
	qdevice_state.vote.nodes[1] = (struct qdevice_node){ 2, off };
}

static bool
ask(uint32_t node)
{
	memset(&answer, 0, sizeof(answer));
	answer.kind = ANSWER_DONE;
	return qdevice_state_confirm_off(
	    &request, node, &qdevice_state, at(60100), &answer);
}

static unsigned
count_confirmed(void)
{
	memset(&qdevice, 0, sizeof(qdevice));
	qdevice_state_add_confirmed(&qdevice_state, &qdevice);
	return qdevice.noff;
}

static void
it_is_asked_about_and_then_said(void)
{
	begin(QDEVICE_OFF_MAY_BE_SAID);
	CHECK(!ask(2));
	CHECK(IS_EQ(answer.kind, ANSWER_DONE) && IS_EQ(answer.heard_ms, 60100));
	CHECK_EQ(answer.alone_ms, 60100 - 3200);
	CHECK_EQ(count_confirmed(), 0);
	request.off.confirms = true;
	request.off.occasion = answer.occasion;
	CHECK(ask(2));
	CHECK(IS_EQ(count_confirmed(), 1) && IS_EQ(qdevice.off[0], 2));
	CHECK_EQ(qdevice.occasion.epoch, 77);
	/* Nothing new, the second time. */
	CHECK(!ask(2) && IS_EQ(answer.kind, ANSWER_DONE));
}

static void
what_was_said_ends_with_its_situation(void)
{
	begin(QDEVICE_OFF_MAY_BE_SAID);
	request.off.confirms = true;
	request.off.occasion = qdevice_state.vote.occasion;
	(void)ask(2);
	CHECK_EQ(count_confirmed(), 1);
	qdevice_state.vote.occasion.turn++;
	CHECK_EQ(count_confirmed(), 0);
	/* What was typed about the one is refused in the other. */
	CHECK(!ask(2) && IS_EQ(answer.kind, ANSWER_REFUSED));
	qdevice_state.vote.occasion.turn--;
	qdevice_state.vote.occasion.ring.seq = 48;
	CHECK(IS_EQ(count_confirmed(), 0) && !ask(2));
}

static void
every_obstacle_has_its_sentence(void)
{
	for (int off = QDEVICE_OFF_UNKNOWN; off <= QDEVICE_OFF_NOT_SEEN;
	     off++) {
		begin((enum qdevice_off)off);
		CHECK(!ask(2));
		if (off == QDEVICE_OFF_MAY_BE_SAID)
			continue;
		CHECK_EQ(answer.kind, off == QDEVICE_OFF_NO_HELP
					  ? ANSWER_WAITING
					  : ANSWER_REFUSED);
		CHECK_GT(strlen(answer.why.text), 10);
	}
	begin(QDEVICE_OFF_MAY_BE_SAID);
	CHECK(!ask(3) && IS_EQ(answer.kind, ANSWER_REFUSED));
}

static void
a_keeper_without_its_messages_cannot_date_the_loss(void)
{
	begin(QDEVICE_OFF_MAY_BE_SAID);
	qdevice_state.nodes[0].has_received = false;
	CHECK(!ask(2) && IS_EQ(answer.kind, ANSWER_REFUSED));
}

static void
a_silent_device_gets_no_confirmation(void)
{
	begin(QDEVICE_OFF_MAY_BE_SAID);
	qdevice_state.voted_at = at(50000);
	CHECK(!ask(2) && IS_EQ(answer.kind, ANSWER_WAITING));
}

static void
a_refusal_for_an_earlier_ring_is_not_final(void)
{
	begin(QDEVICE_OFF_IS_HERE);
	qdevice_state.ring = (struct ring){ 1, 48 };
	CHECK(!ask(2) && IS_EQ(answer.kind, ANSWER_WAITING));
}

CHECK_CASES(it_is_asked_about_and_then_said,
    what_was_said_ends_with_its_situation, every_obstacle_has_its_sentence,
    a_keeper_without_its_messages_cannot_date_the_loss,
    a_silent_device_gets_no_confirmation,
    a_refusal_for_an_earlier_ring_is_not_final)
