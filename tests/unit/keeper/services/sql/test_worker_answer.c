/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the keeper takes from workers that may have been taken over. */
#include "tests/unit/fuzz/worker_answer.h"

#include "tests/unit/chance.h"
#include "tests/unit/check.h"

#define ROUNDS 20000

static struct db_worker_answer said;

static const struct db_worker_answer *
receive_answer(void)
{
	return worker_answer_of_db(&said, sizeof(said));
}

static void
begin(void)
{
	memset(&said, 0, sizeof(said));
	said.id = WORKER_ANSWER_ID;
	said.operation = DB_WORKER_OBSERVE;
}

static void
a_count_beyond_its_array_is_refused(void)
{
	begin();
	said.seen.nsenders = SENDERS_MAX;
	CHECK(receive_answer() != NULL);
	said.seen.nsenders = SENDERS_MAX + 1;
	CHECK(receive_answer() == NULL);
}

static void
an_answer_to_another_request_is_refused(void)
{
	begin();
	said.operation = DB_WORKER_REFUSE;
	CHECK(receive_answer() == NULL);
	said.operation = DB_WORKER_END_DRAIN + 1;
	CHECK(receive_answer() == NULL);
	begin();
	said.outcome = DB_WORKER_UNANSWERED;
	CHECK(receive_answer() == NULL);
	begin();
	said.id++;
	CHECK(receive_answer() == NULL);
}

static void
texts_are_ended(void)
{
	const struct db_worker_answer *answer;

	begin();
	memset(&said.why, 'x', sizeof(said.why));
	memset(said.seen.senders, 'x', sizeof(said.seen.senders));
	memset(said.survey.peers, 'x', sizeof(said.survey.peers));
	answer = receive_answer();
	CHECK(answer != NULL);
	if (answer == NULL)
		return;
	CHECK_EQ(strlen(answer->why.text), WHY_MAX - 1);
	CHECK_EQ(strlen(answer->seen.senders[0].name),
	    sizeof(answer->seen.senders[0].name) - 1);
	CHECK_EQ(strlen(answer->survey.peers), SURVEY_PEERS_MAX - 1);
}

static void
enumerators_of_another_release_read_as_unknown(void)
{
	const struct db_worker_answer *answer;

	begin();
	said.seen.state.role = ROLE_PENDING + 1;
	said.seen.state.db_state = DB_STATE_COREDUMP + 1;
	said.seen.state.detail = DETAIL_DCF_LOG_LOSS + 1;
	said.seen.following = FOLLOWING_NOBODY + 1;
	said.seen.failure = SESSION_DENIED + 1;
	answer = receive_answer();
	CHECK(answer != NULL && IS_EQ(answer->seen.state.role, ROLE_UNKNOWN) &&
	      IS_EQ(answer->seen.state.db_state, DB_STATE_UNKNOWN) &&
	      IS_EQ(answer->seen.state.detail, DETAIL_UNKNOWN) &&
	      IS_EQ(answer->seen.following, FOLLOWING_UNKNOWN) &&
	      IS_EQ(answer->seen.failure, SESSION_DENIED));
}

static void
a_share_above_all_leaves_the_report_readable(void)
{
	const struct db_worker_answer *answer;

	begin();
	said.survey.used_percent = 200;
	said.percent = 300;
	answer = receive_answer();
	CHECK(answer != NULL && IS_EQ(answer->survey.used_percent, 100) &&
	      IS_EQ(answer->percent, -1));
	if (answer != NULL)
		worker_answer_report(answer);
}

/* An earlier release's ends before the survey. */
static void
what_a_shorter_answer_lacks_is_not_the_former_ones(void)
{
	const struct db_worker_answer *answer;

	begin();
	said.survey.is_made = true;
	CHECK(receive_answer() != NULL);
	answer = worker_answer_of_db(&said, DB_WORKER_ANSWER_LEAST);
	CHECK(answer != NULL && !answer->survey.is_made);
	CHECK(worker_answer_of_db(&said, DB_WORKER_ANSWER_LEAST - 1) == NULL);
}

static void
counts_of_the_corosync_worker_are_within_their_arrays(void)
{
	static struct corosync_worker_event news, received;

	news.kind = COROSYNC_WORKER_TALLY;
	news.tally.nvoters = RING_MEMBERS_MAX;
	CHECK_EQ(worker_answer_of_corosync(&news, sizeof(news), &received),
	    WORKER_MESSAGE);
	news.tally.nvoters++;
	CHECK_EQ(worker_answer_of_corosync(&news, sizeof(news), &received),
	    WORKER_GONE);
	news.tally.nvoters = 0;
	news.nmembers = RING_MEMBERS_MAX + 1;
	CHECK_EQ(worker_answer_of_corosync(&news, sizeof(news), &received),
	    WORKER_GONE);
	news.nmembers = 0;
	news.kind = COROSYNC_WORKER_NODES;
	CHECK_EQ(worker_answer_of_corosync(&news, sizeof(news), &received),
	    WORKER_GONE);
}

static void
counts_of_the_link_worker_are_within_their_arrays(void)
{
	static struct link_update news, received;

	news.peers[1].lease.nreplies = LEASE_NODES_MAX;
	CHECK_EQ(worker_answer_of_links(&news, sizeof(news), &received),
	    WORKER_MESSAGE);
	news.peers[1].lease.nreplies++;
	CHECK_EQ(worker_answer_of_links(&news, sizeof(news), &received),
	    WORKER_GONE);
}

/* The fuzzer, with bytes that are the same in every run. */
static void
no_bytes_lead_out_of_the_answer(void)
{
	uint8_t data[600];

	seed = 1;
	for (int i = 0; i < ROUNDS; i++) {
		size_t n = 2 + random_below(sizeof(data) - 2);

		for (size_t at = 0; at < n; at++)
			data[at] = (uint8_t)random_below(256);
		worker_answer_try((uint8_t)random_below(256), data, n);
	}
}

CHECK_CASES(a_count_beyond_its_array_is_refused,
    an_answer_to_another_request_is_refused, texts_are_ended,
    enumerators_of_another_release_read_as_unknown,
    a_share_above_all_leaves_the_report_readable,
    what_a_shorter_answer_lacks_is_not_the_former_ones,
    counts_of_the_corosync_worker_are_within_their_arrays,
    counts_of_the_link_worker_are_within_their_arrays,
    no_bytes_lead_out_of_the_answer)
