/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/pacemaker/pacemaker_messages.h"

#include <string.h>

#include "tests/unit/check.h"

static const struct pacemaker_worker_answer done = { .ok = true };
static const struct pacemaker_worker_answer refused = { .ok = false };
static struct pacemaker_worker_message message;
static struct pacemaker_gateway gateway;
static struct qdevice_vote vote;

/* At that second. */
static bool
next(int s)
{
	struct moment now = { 1000000 + 1000 * (int64_t)s };

	return pacemaker_gateway_next(&gateway, &vote, now, &message);
}

static void
answer(const struct pacemaker_worker_answer *with, int s)
{
	pacemaker_gateway_on_answer(
	    &gateway, with, (struct moment){ 1000000 + 1000 * (int64_t)s });
}

static void
an_older_device_sets_its_attributes_itself(void)
{
	vote = (struct qdevice_vote){ .nanswering = 1 };
	CHECK(!next(0) && !next(60));
}

static void
both_attributes_are_set_once_they_are_settled(void)
{
	vote = (struct qdevice_vote){ .nanswering = 1,
		.relay = QDEVICE_RELAY_WORKS };
	CHECK(!next(100));
	CHECK(
	    next(101) && IS_EQ(message.nattributes, 2) && !message.is_failure);
	CHECK_STR(message.attributes[0].name, "gaussha-gateway");
	CHECK_STR(message.attributes[0].value, "1");
	CHECK_STR(message.attributes[1].name, "gaussha-relay");
	CHECK_STR(message.attributes[1].value, "works");
	answer(&done, 101);
	CHECK(!next(102));
}

static void
a_change_is_published_and_a_failure_repeated(void)
{
	both_attributes_are_set_once_they_are_settled();
	vote.nanswering = 0;
	vote.relay = QDEVICE_RELAY_NONE;
	CHECK(!next(103) && next(104));
	CHECK_STR(message.attributes[0].value, "0");
	CHECK_STR(message.attributes[1].value, "does not relay");
	answer(&refused, 104);
	CHECK(!next(105) && next(109));
	answer(&done, 109);
	CHECK(!next(110));
}

static void
a_pacemaker_that_was_restarted_gets_them_again(void)
{
	a_change_is_published_and_a_failure_repeated();
	CHECK(!next(138) && next(139));
	answer(&done, 139);
}

CHECK_CASES(an_older_device_sets_its_attributes_itself,
    both_attributes_are_set_once_they_are_settled,
    a_change_is_published_and_a_failure_repeated,
    a_pacemaker_that_was_restarted_gets_them_again)
