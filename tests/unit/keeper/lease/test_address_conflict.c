/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/address_conflict.h"

#include <stdio.h>
#include <string.h>

#include "keeper/api/request.h"
#include "lib/wire.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"

static struct keeper keeper;

static unsigned nquestions;

static enum group_sent
count(struct corosync_worker *worker, const void *bytes, size_t nbytes)
{
	struct wire_packet packet;
	struct address_conflict_message message;

	(void)worker;
	CHECK_EQ(wire_open(bytes, nbytes, &packet), WIRE_GOOD);
	CHECK(address_conflict_code_get(&packet, &message));
	nquestions += message.is_question;
	return GROUP_SENT;
}

static void
begin(void)
{
	lone_keeper_init(&keeper, NO_DIRECTORY);
	lone_io.corosync_worker_send = count;
}

static void
says_that_it_has(uint32_t node, const char *address, struct moment now)
{
	struct address_conflict_message message = { .is_question = false };
	struct wire_packet packet;
	unsigned char buf[256];
	size_t n;

	snprintf(message.address, sizeof(message.address), "%s", address);
	n = address_conflict_code_put(buf, sizeof(buf), &message);
	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	CHECK(address_conflict_on_packet(&keeper, node, &packet, now));
}

static enum answer_kind
ask(const char *address, struct moment now)
{
	struct request request = { .kind = REQUEST_ADDRESS_CONFLICT };
	struct answer answer = { .kind = ANSWER_DONE };

	snprintf(request.address, sizeof(request.address), "%s", address);
	address_conflict_ask(&keeper, &request, now, &answer);
	return answer.kind;
}

/* Two starts on one node take turns in asking. */
static void
a_question_about_another_address_forgets_no_answer(void)
{
	struct moment now = { 100000 };

	begin();
	CHECK_EQ(ask("10.99.0.100", now), ANSWER_DONE);
	CHECK_EQ(ask("10.99.0.101", now), ANSWER_DONE);
	CHECK_EQ(nquestions, 2);
	says_that_it_has(2, "10.99.0.100", now);
	says_that_it_has(3, "10.99.0.101", now);
	for (int i = 0; i < 3; i++) {
		now.ms += 200;
		CHECK_EQ(ask("10.99.0.100", now), ANSWER_WAITING);
		CHECK_EQ(ask("10.99.0.101", now), ANSWER_WAITING);
	}
	CHECK_EQ(nquestions, 8);
	now.ms += 1000;
	CHECK_EQ(ask("10.99.0.100", now), ANSWER_DONE);
}

static void
what_nobody_asked_about_is_not_remembered(void)
{
	struct moment now = { 100000 };

	begin();
	says_that_it_has(2, "10.99.0.100", now);
	CHECK_EQ(ask("10.99.0.100", now), ANSWER_DONE);
}

CHECK_CASES(a_question_about_another_address_forgets_no_answer,
    what_nobody_asked_about_is_not_remembered)
