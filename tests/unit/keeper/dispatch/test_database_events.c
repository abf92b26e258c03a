/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Three keepers in one process: what one sends, all hear, in one order; what
 * one writes is on its disk at once.
 */
#include "keeper/dispatch/database_events.h"

#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "keeper/core/promotion/promotion_status.h"
#include "keeper/core/sync/decide_sync_set.h"
#include "keeper/core/sync/syncrep_facts.h"
#include "keeper/dispatch/messages.h"
#include "keeper/dispatch/registration.h"
#include "keeper/features/pacemaker/decide_score.h"
#include "keeper/features/pacemaker/node_attributes.h"
#include "keeper/features/pacemaker/pacemaker_messages.h"
#include "keeper/features/pacemaker/score_facts.h"
#include "keeper/services/database/database_report.h"
#include "keeper/services/database/database_send.h"
#include "lib/why.h"
#include "lib/wire.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"

#define KEEPERS 3
#define QUEUE   512
#define PACKET  4096

static struct keeper nodes[KEEPERS];
static struct database *keepers[KEEPERS];
static struct {
	uint32_t sender;
	size_t n;
	unsigned char bytes[PACKET];
} queue[QUEUE];
static unsigned first, last;
static struct {
	bool is_waiting;
	uint32_t tag;
} writes[KEEPERS];
static unsigned acting;
static struct moment now;

static enum group_sent
send_packet(struct corosync_worker *worker, const void *bytes, size_t nbytes)
{
	(void)worker;
	CHECK(IS_LT(last, QUEUE) && IS_LE(nbytes, PACKET));
	if (last >= QUEUE || nbytes > PACKET)
		return GROUP_GONE;
	queue[last].sender = acting + 1;
	queue[last].n = nbytes;
	memcpy(queue[last].bytes, bytes, nbytes);
	last++;
	return GROUP_SENT;
}

static bool
write_file(struct store_worker *worker, uint32_t tag, const char *file,
    const void *bytes, size_t nbytes)
{
	(void)worker;
	(void)file;
	(void)bytes;
	(void)nbytes;
	CHECK(!writes[acting].is_waiting);
	writes[acting].is_waiting = true;
	writes[acting].tag = tag;
	return true;
}

static void
skip_task(struct background_task *task, bool (*work)(const void *subject),
    const void *subject, void (*ended)(void *context), void *context)
{
	(void)task, (void)work, (void)subject, (void)ended, (void)context;
}

/* Gives all nodes a watchdog that has failed, or a soft lease. */
static void
break_watchdogs(bool is_broken)
{
	for (unsigned i = 0; i < KEEPERS; i++) {
		struct node_watchdog *watchdog = &nodes[i].node_watchdog;

		watchdog->has_failed = is_broken;
		strcpy(watchdog->tried, is_broken ? WATCHDOG_DEFAULT : "");
		strcpy(keepers[i]->registration.watchdog, watchdog->tried);
		why_set(&watchdog->failure, "there is no watchdog");
	}
}

static void
end_writes(void)
{
	for (acting = 0; acting < KEEPERS; acting++)
		if (writes[acting].is_waiting) {
			writes[acting].is_waiting = false;
			database_events_on_written(
			    keepers[acting], writes[acting].tag, true, now);
		}
}

static void
deliver(unsigned members)
{
	struct wire_packet packet;

	CHECK_EQ(
	    wire_open(queue[first].bytes, queue[first].n, &packet), WIRE_GOOD);
	for (acting = 0; acting < KEEPERS; acting++)
		if (members >> acting & 1)
			messages_receive(&nodes[acting], queue[first].sender,
			    queue[first].bytes, queue[first].n, now);
	first++;
}

static void
settle(unsigned members)
{
	end_writes();
	while (first < last) {
		deliver(members);
		end_writes();
	}
	first = last = 0;
}

/* A new ring with these members, and its verdict. */
static void
regroup(unsigned members, uint64_t seq)
{
	struct partition_group group = { .ring = { 1, seq } };
	struct partition_verdict verdict = { .ring = { 1, seq }, .quorum = 2 };

	for (unsigned i = 0; i < KEEPERS; i++) {
		bool is_in = members >> i & 1;

		verdict.voters[verdict.nvoters++] =
		    (struct voter){ i + 1, 1, is_in };
		if (is_in)
			group.nodes[group.nnodes++] = i + 1;
	}
	verdict.quorate = group.nnodes >= 2;
	for (acting = 0; acting < KEEPERS; acting++)
		if (members >> acting & 1) {
			database_events_on_group(
			    keepers[acting], acting + 1, &group, now);
			database_events_on_verdict(
			    keepers[acting], &verdict, NULL, now);
		}
	settle(members);
}

static void
begin(void)
{
	first = last = 0;

	now = (struct moment){ 100000 };
	memset(writes, 0, sizeof(writes));
	for (unsigned i = 0; i < KEEPERS; i++) {
		lone_keeper_init(&nodes[i], NO_DIRECTORY);
		lone_keeper_lease(&nodes[i]);
		keepers[i] = &nodes[i].databases.all[nodes[i].databases.n++];
		database_events_init(
		    keepers[i], "db", 0, &nodes[i], NULL, NULL);
	}
	lone_io.corosync_worker_send = send_packet;
	lone_io.store_worker_write = write_file;
	lone_io.background_task_begin = skip_task;
	regroup(7, 1);
}

/* A standby that runs at this position, for who only looks at what was seen. */
static void
see_standby(unsigned i, uint64_t lsn)
{
	struct database *database = keepers[i];
	struct db_worker_observation *seen = &database->observer.seen;

	database->is_registered = true;
	database->registration.full = true;
	database->registration.ndatabases = KEEPERS;
	database->registration.nsync_targets = 1;
	database->registration.sync_targets[0] =
	    (struct request_sync_target){ 0, 2, 1, 0 };
	snprintf(database->registration.node,
	    sizeof(database->registration.node), "n%u", i + 1);
	database->observer.pid = 1;
	database->observer.is_seen = true;
	seen->run = 1;
	seen->state.role = ROLE_STANDBY;
	seen->state.term = 1;
	seen->state.lsn.bytes = lsn;
	seen->incarnation = 100 + i;
	acting = i;
	database_report(database, moment_after(now, 1000));
}

static void
all_see_standbys(void)
{
	for (unsigned i = 0; i < KEEPERS; i++)
		see_standby(i, 1000 + i);
	settle(7);
}

static struct answer
state_of(unsigned i)
{
	struct answer answer;

	memset(&answer, 0, sizeof(answer));
	promotion_status(keepers[i], &answer);
	return answer;
}

static void
tick_all(int64_t after_ms)
{
	now = moment_after(now, after_ms);
	for (acting = 0; acting < KEEPERS; acting++)
		database_events_tick(keepers[acting], now);
	settle(7);
}

static void
three_keepers_have_a_view(void)
{
	begin();
	for (unsigned i = 0; i < KEEPERS; i++) {
		CHECK(view_is_active(&keepers[i]->view));
		CHECK_EQ(view_record(&keepers[i]->view)->nmembers, 3);
	}
	for (unsigned i = 0; i < KEEPERS; i++)
		CHECK(!nodes[i].connection.is_leaving);
}

static void
two_of_three_go_on_and_one_does_not(void)
{
	begin();
	regroup(3, 2);
	CHECK(view_is_active(&keepers[0]->view));
	CHECK_EQ(view_record(&keepers[0]->view)->nmembers, 2);
	begin();
	regroup(1, 2);
	CHECK(!view_is_active(&keepers[0]->view));
}

static void
everybody_has_the_same_reports(void)
{
	begin();
	all_see_standbys();
	for (unsigned i = 0; i < KEEPERS; i++)
		for (uint32_t node = 1; node <= KEEPERS; node++) {
			const struct report *report =
			    peers_find(&keepers[i]->peers, node, now);

			CHECK(report != NULL);
			CHECK(report != NULL &&
			      IS_EQ(report->lsn.bytes, 999 + node));
		}
}

static void
without_a_view_a_grant_waits_and_then_is_refused(void)
{
	begin();
	all_see_standbys();
	regroup(1, 2);
	acting = 0;
	promotion_run_ask(keepers[0], "test", 5000, now);
	CHECK_EQ(state_of(0).kind, ANSWER_WAITING);
	now = moment_after(now, 5000);
	promotion_run_tick(keepers[0], now);
	CHECK_EQ(state_of(0).kind, ANSWER_REFUSED);
	CHECK_HAS(state_of(0).why.text, "no majority");
}

/* Without a database worker nobody can refuse, and that must not be taken for
 * granted. */
static void
who_does_not_refuse_is_not_promoted(void)
{
	begin();
	all_see_standbys();
	acting = 2;
	promotion_run_ask(keepers[2], "test", 60000, now);
	settle(7);
	CHECK_EQ(state_of(2).kind, ANSWER_WAITING);
	for (int i = 0; i < 5; i++)
		tick_all(250);
	CHECK_EQ(state_of(2).kind, ANSWER_REFUSED);
	CHECK_HAS(state_of(2).why.text, "n3 may not be promoted");
	CHECK_EQ(keepers[2]->promotion_run.step, PROMOTION_IDLE);
	CHECK_EQ(view_record(&keepers[0]->view)->term, 0);
}

static void
pretend_refusals(void)
{
	for (unsigned i = 0; i < KEEPERS; i++) {
		keepers[i]->observer.seen.is_refusing = true;
		keepers[i]->upstream.nprocessed = keepers[i]->upstream.ncalls;
		acting = i;
		database_report(keepers[i], now);
	}
	settle(7);
}

static void
the_latest_of_all_who_refuse_is_granted_the_first_term(void)
{
	begin();
	all_see_standbys();
	acting = 2;
	promotion_run_ask(keepers[2], "test", 60000, now);
	settle(7);
	pretend_refusals();
	CHECK_EQ(state_of(2).kind, ANSWER_GRANTED);
	CHECK_EQ(state_of(2).term, 2);
	for (unsigned i = 0; i < KEEPERS; i++) {
		const struct record *record = view_record(&keepers[i]->view);

		CHECK(IS_EQ(record->term, 2) && IS_EQ(record->primary.node, 3));
		CHECK_EQ(record->nrules, 1);
		CHECK_EQ(record->rules[0].groups[0].nmembers, 2);
	}
}

/* Otherwise status and health checks find no primary for half a second. */
static void
in_a_new_group_all_report_at_once(void)
{
	begin();
	all_see_standbys();
	tick_all(600);
	regroup(3, 2);
	for (unsigned i = 0; i < 2; i++)
		CHECK(peers_find(&keepers[0]->peers, i + 1, now) != NULL);
}

static void
a_promotion_waits_for_a_pending_update_of_the_record(void)
{
	begin();
	all_see_standbys();
	acting = 2;
	promotion_run_ask(keepers[2], "test", 60000, now);
	settle(7);
	keepers[2]->view.updating = true;
	pretend_refusals();
	CHECK_NE(state_of(2).kind, ANSWER_REFUSED);
	keepers[2]->view.updating = false;
	tick_all(10);
	CHECK_EQ(state_of(2).kind, ANSWER_GRANTED);
}

/* The old primary's keeper cannot say which data it has: it will come back. */
static void
a_database_that_has_just_ended_counts_as_the_data_it_was(void)
{
	struct database *old = keepers[2];
	struct sync_facts facts;
	unsigned nfound = 0;

	the_latest_of_all_who_refuse_is_granted_the_first_term();
	old->observer.pid = 0;
	memset(&old->observer.seen, 0, sizeof(old->observer.seen));
	acting = 2;
	database_report(old, moment_after(now, 2000));
	settle(7);
	syncrep_facts_of_candidate(keepers[1], now, &facts);
	for (unsigned i = 0; i < facts.nstandbys; i++)
		if (facts.standbys[i].data.node == 3) {
			nfound++;
			CHECK_EQ(facts.standbys[i].data.incarnation.id, 102);
			CHECK(!facts.standbys[i].streaming);
		}
	CHECK_EQ(nfound, 1);
}

static void
clients_wait_from_the_loss_of_the_primary_on(void)
{
	struct database *database = keepers[2];

	begin();
	all_see_standbys();
	CHECK_EQ(promotion_cause_since(database, now).ms, now.ms);
	database->had_primary_at = moment_after(now, -3000);
	promotion_run_ask(database, "test", 60000, now);
	CHECK_EQ(database->promotion_run.lost_at.ms, now.ms - 3000);
}

/* The primary that ended gave both the last of its log, one after the other. */
static void
a_node_observed_earlier_is_not_behind_yet(void)
{
	struct observer *observer = &nodes[0].databases.all[0].observer;
	static struct score_facts facts;

	begin();
	for (unsigned i = 0; i < KEEPERS; i++)
		keepers[i]->observer.seen.state.replayed_all = true;
	all_see_standbys();
	keepers[0]->had_primary_at = moment_after(now, -500);
	observer->observed_at = moment_after(now, -10);
	score_facts_gather(keepers[0], now, &facts);
	CHECK(facts.is_unsettled);
	observer->observed_at = moment_after(now, 10);
	score_facts_gather(keepers[0], now, &facts);
	CHECK(!facts.is_unsettled);
	/* Stopped, the old primary gives it the last of its log yet. */
	keepers[0]->view.stored.record.primary.node = 3;
	score_facts_gather(keepers[0], now, &facts);
	CHECK(facts.is_unsettled);
	keepers[0]->view.stored.record.primary.node = 0;
	/* What was seen is later than what the others have been told. */
	observer->seen.state.lsn.bytes = 1002;
	score_facts_gather(keepers[0], now, &facts);
	CHECK(facts.is_unsettled);
}

/* The first node serves, and has never been a standby; the others follow it. */
static void
a_primary_from_before_serves(void)
{
	struct db_worker_observation *seen = &keepers[0]->observer.seen;

	all_see_standbys();
	for (unsigned i = 1; i < KEEPERS; i++) {
		struct sender *sender = &seen->senders[seen->nsenders++];

		snprintf(sender->name, sizeof(sender->name), "dn_%u", i + 1);
		snprintf(keepers[i]->application_name,
		    sizeof(keepers[i]->application_name), "%s", sender->name);
		snprintf(sender->state, sizeof(sender->state), "Streaming");
	}
	seen->state.role = ROLE_PRIMARY;
	seen->state.term = 0;
	seen->state.lsn.bytes = 5000;
}

/* The stream of the third has ended with the primary's last record, and its
 * report is the first to tell. The second is the target of a switchover. */
static void
no_standby_is_ahead_of_a_primary_whose_stop_is_not_reported_yet(void)
{
	static struct score_facts facts;
	const struct candidate *standbys = facts.world.candidates;

	begin();
	a_primary_from_before_serves();
	for (unsigned i = 0; i < KEEPERS; i++)
		keepers[i]->observer.seen.state.term = 2;
	keepers[1]->observer.seen.state.receiving = true;
	keepers[2]->observer.seen.state.receiving = false;
	keepers[2]->observer.seen.state.lsn.bytes = 5100;
	tick_all(600);
	score_facts_gather(keepers[1], now, &facts);
	CHECK(facts.world.has_primary && IS_EQ(facts.world.ncandidates, 2));
	CHECK_EQ(standbys[0].position.lsn.bytes, 5000);
	CHECK_EQ(standbys[1].position.lsn.bytes, 5000);
	keepers[2]->observer.seen.state.lsn.bytes = 4900;
	tick_all(600);
	score_facts_gather(keepers[1], now, &facts);
	CHECK_EQ(standbys[1].position.lsn.bytes, 4900);
}

static void
a_primary_from_before_is_granted_the_first_term_in_its_place(void)
{
	begin();
	a_primary_from_before_serves();
	tick_all(1000);
	tick_all(250);
	CHECK_EQ(keepers[0]->promotion_run.step, PROMOTION_REFUSING);
	pretend_refusals();
	/* The standbys have got what it wrote since it was looked at. */
	CHECK_EQ(state_of(0).kind, ANSWER_WAITING);
	keepers[0]->observer.nseen += 2;
	tick_all(20);
	CHECK_EQ(state_of(0).kind, ANSWER_GRANTED);
	CHECK_EQ(view_record(&keepers[1]->view)->primary.node, 1);
	CHECK_EQ(view_record(&keepers[1]->view)->term, 2);
}

static void
a_primary_from_before_is_not_granted_what_another_may_have(void)
{
	begin();
	a_primary_from_before_serves();
	keepers[2]->observer.seen.state.role = ROLE_PRIMARY;
	tick_all(1000);
	tick_all(250);
	CHECK_EQ(keepers[0]->promotion_run.step, PROMOTION_IDLE);
	keepers[2]->observer.seen.state.role = ROLE_STANDBY;
	keepers[2]->observer.seen.run = 0;
	tick_all(1000);
	tick_all(250);
	CHECK_EQ(keepers[0]->promotion_run.step, PROMOTION_IDLE);
	keepers[2]->observer.seen.run = 1;
	tick_all(1000);
	tick_all(250);
	CHECK_EQ(keepers[0]->promotion_run.step, PROMOTION_REFUSING);
}

static void
a_node_whose_watchdog_does_not_work_waits_until_it_does(void)
{
	begin();
	break_watchdogs(true);
	all_see_standbys();
	acting = 2;
	promotion_run_ask(keepers[2], "test", 60000, now);
	settle(7);
	/* Nobody is asked to refuse in vain. */
	CHECK_EQ(keepers[0]->upstream.ncalls, 0);
	CHECK_EQ(state_of(2).kind, ANSWER_WAITING);
	CHECK_STR(state_of(2).why.text, "there is no watchdog");
	break_watchdogs(false);
	tick_all(250);
	CHECK_GT(keepers[0]->upstream.ncalls, 0);
	pretend_refusals();
	CHECK_EQ(state_of(2).kind, ANSWER_GRANTED);
}

/* It ends between the question and the grant. */
static void
a_grant_waits_for_a_watchdog_that_failed_meanwhile(void)
{
	begin();
	all_see_standbys();
	acting = 2;
	promotion_run_ask(keepers[2], "test", 60000, now);
	settle(7);
	break_watchdogs(true);
	for (unsigned i = 0; i < KEEPERS; i++) {
		keepers[i]->observer.seen.is_refusing = true;
		keepers[i]->upstream.nprocessed = keepers[i]->upstream.ncalls;
	}
	tick_all(250);
	CHECK_NE(state_of(2).kind, ANSWER_GRANTED);
}

/* Or promote would demote what only waits for its standbys. */
static void
a_primary_whose_names_are_still_to_come_waits_while_nobody_can_say_more(void)
{
	struct server_state *state = &keepers[2]->observer.seen.state;

	the_latest_of_all_who_refuse_is_granted_the_first_term();
	state->role = ROLE_PRIMARY;
	state->term = 2;
	acting = 2;
	promotion_run_tick(keepers[2], now);
	promotion_run_tick(keepers[2], now);
	CHECK_EQ(keepers[2]->promotion_run.step, PROMOTION_IDLE);
	CHECK_EQ(state_of(2).kind, ANSWER_WAITING);
	/* A look that the database did not answer says nothing against it. */
	state->role = ROLE_UNKNOWN;
	CHECK_EQ(state_of(2).kind, ANSWER_WAITING);
	state->role = ROLE_STANDBY;
	CHECK_EQ(state_of(2).kind, ANSWER_REFUSED);
	state->role = ROLE_PRIMARY;
	regroup(4, 2);
	CHECK(view_record(&keepers[2]->view) == NULL);
	CHECK_EQ(state_of(2).kind, ANSWER_WAITING);
}

/* It followed another meanwhile, and nobody has looked since. */
static void
a_refusal_that_fails_is_not_answered_by_an_earlier_one(void)
{
	struct db_worker_answer failed = { .operation = DB_WORKER_REFUSE,
		.outcome = DB_WORKER_FAILED };
	const struct report *report;

	begin();
	all_see_standbys();
	keepers[1]->observer.seen.is_refusing = true;
	acting = 2;
	promotion_run_ask(keepers[2], "test", 60000, now);
	settle(7);
	acting = 1;
	keepers[1]->upstream.nattempted = keepers[1]->upstream.ncalls;
	upstream_on_answer(keepers[1], &failed, now);
	settle(7);
	report = peers_find(&keepers[2]->peers, 2, now);
	CHECK(report != NULL && IS_EQ(report->heeded.ncalls, 1));
	CHECK(report != NULL && !report->refusing);
}

/* What the database worker of this node was asked last, as far as it has one.
 */
static bool
is_asked_to_refuse(int fd)
{
	struct db_worker_request request;

	return IS_EQ(recv(fd, &request, sizeof(request), MSG_DONTWAIT),
		   (ssize_t)sizeof(request)) &&
	       IS_EQ(request.operation, DB_WORKER_REFUSE);
}

/* What a keeper sends to its database worker arrives here. */
static int
watch_worker(unsigned i)
{
	static int ends[2] = { -1, -1 };

	if (ends[0] >= 0) {
		close(ends[0]);
		close(ends[1]);
	}
	CHECK_EQ(socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends), 0);
	keepers[i]->observer.has_worker = true;
	keepers[i]->observer.worker.socket_fd = ends[0];
	return ends[1];
}

static void
a_refusal_that_failed_is_tried_again_while_somebody_waits_for_it(void)
{
	struct db_worker_answer failed = { .operation = DB_WORKER_REFUSE,
		.outcome = DB_WORKER_FAILED };
	int worker;

	begin();
	all_see_standbys();
	acting = 2;
	promotion_run_ask(keepers[2], "test", 60000, now);
	settle(7);
	acting = 1;
	keepers[1]->upstream.nattempted = keepers[1]->upstream.ncalls;
	upstream_on_answer(keepers[1], &failed, now);
	worker = watch_worker(1);
	upstream_tick(keepers[1], now);
	CHECK(!is_asked_to_refuse(worker));
	upstream_tick(keepers[1], moment_after(now, 100));
	CHECK(is_asked_to_refuse(worker));
	keepers[1]->observer.has_worker = false;
}

/* The third is the primary.  In the ring without its keeper, and lost. */
static void
who_has_lost_its_primary_refuses_it_before_anybody_asks(void)
{
	struct partition_verdict verdict;
	int worker;

	the_latest_of_all_who_refuse_is_granted_the_first_term();
	regroup(3, 2);
	see_standby(0, 2000);
	verdict = keepers[0]->view.verdict;
	worker = watch_worker(0);
	verdict.voters[2].in_ring = true;
	acting = 0;
	database_events_on_verdict(keepers[0], &verdict, NULL, now);
	upstream_tick(keepers[0], now);
	CHECK(!is_asked_to_refuse(worker));
	verdict.voters[2].in_ring = false;
	database_events_on_verdict(keepers[0], &verdict, NULL, now);
	upstream_tick(keepers[0], now);
	CHECK(!is_asked_to_refuse(worker));
	keepers[0]->observer.observed_at = now;
	upstream_tick(keepers[0], now);
	CHECK(is_asked_to_refuse(worker));
	upstream_tick(keepers[0], now);
	CHECK(!is_asked_to_refuse(worker));
	keepers[0]->observer.has_worker = false;
}

static void
a_survivor_without_a_stream_refuses_before_it_has_a_view(void)
{
	struct partition_verdict verdict;
	int worker;

	the_latest_of_all_who_refuse_is_granted_the_first_term();
	regroup(1, 2);
	see_standby(0, 2000);
	verdict = keepers[0]->view.verdict;
	verdict.voters[2].in_ring = verdict.quorate = false;
	worker = watch_worker(0);
	acting = 0;
	verdict.has_device = true;
	for (int receives = 1; receives >= 0; receives--) {
		keepers[0]->observer.seen.state.receiving = receives;
		database_events_on_verdict(keepers[0], &verdict, NULL, now);
		keepers[0]->observer.observed_at = now;
		upstream_tick(keepers[0], now);
		CHECK(!view_is_active(&keepers[0]->view));
		CHECK_EQ(is_asked_to_refuse(worker), !receives);
	}
	keepers[0]->observer.has_worker = false;
}

/* The power of the third's node is cut; the first is still busy with the stream
 * that it had from there, and cannot refuse it yet. */
static void
a_standby_that_cannot_refuse_yet_is_waited_for(void)
{
	the_latest_of_all_who_refuse_is_granted_the_first_term();
	regroup(3, 2);
	see_standby(0, 2000);
	see_standby(1, 2000);
	keepers[0]->observer.seen.is_refusing = false;
	acting = 1;
	promotion_run_ask(keepers[1], "test", 60000, now);
	settle(3);
	keepers[1]->observer.seen.is_refusing = true;
	for (unsigned i = 0; i < 2; i++)
		keepers[i]->upstream.nprocessed = keepers[i]->upstream.ncalls;
	for (int i = 0; i < 8; i++)
		tick_all(250);
	CHECK_EQ(state_of(1).kind, ANSWER_WAITING);
	keepers[0]->observer.seen.is_refusing = true;
	tick_all(20);
	CHECK_EQ(state_of(1).kind, ANSWER_GRANTED);
}

static bool
has_grant(unsigned i)
{
	const struct report *report =
	    peers_find(&keepers[0]->peers, i + 1, now);

	return report != NULL && report->has_grant;
}

/* gs_ctl may be at work for it, or its file not found yet. */
static void
a_keeper_that_comes_anew_does_not_deny_the_grant_of_the_one_before(void)
{
	struct stored_state disk;

	the_latest_of_all_who_refuse_is_granted_the_first_term();
	disk = keepers[2]->view.stored;
	regroup(3, 2);
	database_events_init(keepers[2], "db", 0, &nodes[2], &disk, NULL);
	regroup(7, 3);
	see_standby(2, 1002);
	settle(7);
	CHECK_EQ(keepers[2]->promotion_run.step, PROMOTION_IDLE);
	CHECK(has_grant(2) && !has_grant(1));
	acting = 2;
	promotion_run_give_up(keepers[2], now);
	database_report(keepers[2], now);
	settle(7);
	CHECK(!has_grant(2));
}

static void
the_third_is_primary_and_its_keeper_comes_anew(void)
{
	struct stored_state disk;

	the_latest_of_all_who_refuse_is_granted_the_first_term();
	disk = keepers[2]->view.stored;
	regroup(3, 2);
	database_events_init(keepers[2], "db", 0, &nodes[2], &disk, NULL);
	regroup(7, 3);
	see_standby(2, 1002);
	keepers[2]->observer.seen.state.role = ROLE_PRIMARY;
	keepers[2]->observer.seen.state.term = 2;
}

/* It knows the rule, and has not heard yet who streams. */
static void
a_restarted_keeper_observes_before_it_reports_waiting_commits(void)
{
	struct why why;

	the_third_is_primary_and_its_keeper_comes_anew();
	acting = 2;
	syncrep_tick(keepers[2], now);
	registration_complaint(keepers[2], now, &why);
	CHECK_EQ(why.text[0], '\0');
	now = moment_after(now, 5000);
	syncrep_tick(keepers[2], now);
	registration_complaint(keepers[2], now, &why);
	CHECK_HAS(why.text, "commits wait");
}

/* The first two are known by these names, and stream to the third. */
static void
the_others_stream(void)
{
	struct db_worker_observation *seen = &keepers[2]->observer.seen;

	for (unsigned i = 0; i < 2; i++) {
		struct sender *sender = &seen->senders[i];
		char *name = keepers[i]->application_name;

		snprintf(name, sizeof(keepers[i]->application_name), "dn%u", i);
		snprintf(sender->name, sizeof(sender->name), "dn%u", i);
		snprintf(sender->state, sizeof(sender->state), "Streaming");
		sender->flushed.bytes = 1200;
		acting = i;
		database_report(keepers[i], now);
	}
	seen->nsenders = 2;
	settle(7);
}

static void
observe_at(struct moment at)
{
	now = at;
	for (unsigned i = 0; i < 2; i++) {
		acting = i;
		database_report(keepers[i], now);
	}
	settle(7);
	acting = 2;
	keepers[2]->observer.nseen++;
	syncrep_tick(keepers[2], now);
	settle(7);
}

/* The server's flag may be later than the probe; it says so no second time. */
static void
a_commit_that_was_not_seen_to_wait_is_probed_again(void)
{
	struct db_worker_answer named = { .operation = DB_WORKER_NAME,
		.outcome = DB_WORKER_DONE,
		.mark = { 1200 },
		.probe_waited = false };
	struct syncrep *syncrep = &keepers[2]->syncrep;

	the_third_is_primary_and_its_keeper_comes_anew();
	the_others_stream();
	keepers[2]->observer.seen.sync_settings.bypasses = 1;
	observe_at(now);
	CHECK_EQ(syncrep->step, RULE_CHANGE_NAMING);
	CHECK(decide_sync_names_had_empty_rule(view_record(&keepers[2]->view)));
	keepers[2]->observer.seen.sync_settings.bypasses = 0;
	observe_at(moment_after(now, 500));
	syncrep_on_answer(keepers[2], &named, now);
	CHECK_EQ(syncrep->step, RULE_CHANGE_ENFORCING);
	observe_at(moment_after(now, 500));
	CHECK_EQ(syncrep->step, RULE_CHANGE_ENFORCING);
	observe_at(moment_after(now, 10000));
	CHECK_EQ(syncrep->step, RULE_CHANGE_NAMING);
	named.probe_waited = true;
	syncrep_on_answer(keepers[2], &named, now);
	observe_at(moment_after(now, 500));
	CHECK_EQ(syncrep->step, RULE_CHANGE_WAITING);
}

static void
observe_for(int64_t ms)
{
	for (; ms > 0; ms -= 500)
		observe_at(moment_after(now, 500));
}

/* Ends the pending attempt with this outcome, without a commit that waited.
 * Returns the attempt's request. */
static struct db_worker_request
fail_probe(int worker, enum db_worker_outcome outcome)
{
	struct db_worker *own = &keepers[2]->observer.worker;
	struct db_worker_request request = { 0 };
	struct db_worker_answer answer = { .operation = DB_WORKER_NAME,
		.outcome = outcome,
		.mark = { 1200 } };

	CHECK_EQ(recv(worker, &request, sizeof(request), MSG_DONTWAIT),
	    (ssize_t)sizeof(request));
	CHECK(IS_EQ(request.operation, DB_WORKER_NAME) && request.from_nothing);
	CHECK_EQ(
	    moment_left_ms(request.deadline, now), request.probe_ms * 5 / 2);
	observe_for(request.probe_ms);
	memset(own->pending, 0, sizeof(own->pending));
	syncrep_on_answer(keepers[2], &answer, now);
	return request;
}

static void
a_slow_host_gets_more_time_for_each_test_commit(void)
{
	struct db_worker_answer waited = { .operation = DB_WORKER_NAME,
		.outcome = DB_WORKER_DONE,
		.mark = { 1200 },
		.probe_waited = true };
	struct syncrep *syncrep = &keepers[2]->syncrep;
	int worker;

	the_third_is_primary_and_its_keeper_comes_anew();
	the_others_stream();
	for (unsigned i = 0; i < 2; i++) {
		keepers[i]->observer.seen.state.receiving = true;
		keepers[i]->observer.seen.state.lsn.bytes = 1200;
	}
	keepers[2]->observer.seen.sync_settings.bypasses = 1;
	observe_at(now);
	keepers[2]->observer.seen.sync_settings.bypasses = 0;
	worker = watch_worker(2);
	observe_at(moment_after(now, 500));
	CHECK_EQ(fail_probe(worker, DB_WORKER_FAILED).probe_ms, 2000);
	observe_at(now);
	CHECK_EQ(fail_probe(worker, DB_WORKER_UNANSWERED).probe_ms, 4000);
	observe_at(now);
	CHECK_EQ(fail_probe(worker, DB_WORKER_DONE).probe_ms, 8000);
	for (unsigned i = 0; i < 40; i++) {
		/* Clients can write between two attempts. */
		observe_for(9500);
		CHECK_EQ(syncrep->step, RULE_CHANGE_ENFORCING);
		observe_for(500);
		CHECK_EQ(fail_probe(worker, DB_WORKER_DONE).probe_ms, 16000);
	}
	observe_for(10000);
	syncrep_on_answer(keepers[2], &waited, now);
	observe_at(moment_after(now, 500));
	CHECK_EQ(syncrep->step, RULE_CHANGE_WAITING);
	CHECK_EQ(syncrep->nprobes_failed, 0);
}

/* The server has but the name to tell its standbys by. */
static void
who_streams_under_the_name_of_a_standby_that_does_not_is_not_counted(void)
{
	struct force_facts facts;
	struct why why;

	the_third_is_primary_and_its_keeper_comes_anew();
	the_others_stream();
	snprintf(keepers[2]->observer.seen.senders[1].address,
	    sizeof(keepers[2]->observer.seen.senders[1].address), "192.0.2.9");
	keepers[0]->observer.seen.state.receiving = true;
	keepers[1]->observer.seen.state.receiving = true;
	keepers[0]->observer.seen.state.lsn.bytes = 1200;
	keepers[1]->observer.seen.state.lsn.bytes = 1200;
	observe_at(now);
	observe_at(moment_after(now, 5000));
	CHECK(syncrep_duplicate_address(keepers[2], 1, now) == NULL);
	CHECK(syncrep_duplicate_address(keepers[2], 2, now) == NULL);

	keepers[1]->observer.seen.state.receiving = false;
	observe_at(moment_after(now, 100));
	CHECK(syncrep_duplicate_address(keepers[2], 2, now) == NULL);
	for (unsigned i = 0; i < 4; i++)
		observe_at(moment_after(now, 2499));
	CHECK(syncrep_duplicate_address(keepers[2], 2, now) == NULL);
	observe_at(moment_after(now, 4));
	CHECK(syncrep_duplicate_address(keepers[2], 1, now) == NULL);
	CHECK_STR(syncrep_duplicate_address(keepers[2], 2, now), "192.0.2.9");
	registration_complaint(keepers[2], now, &why);
	CHECK_HAS(why.text, "192.0.2.9 streams as \"dn1\"");
	syncrep_facts_of_force(keepers[2], now, &facts);
	CHECK(IS_EQ(facts.nsenders, 2) &&
	      IS_EQ(facts.senders[0].incarnation.id, 100));
	CHECK_EQ(facts.senders[1].incarnation.id, 0);

	keepers[1]->observer.seen.state.receiving = true;
	observe_at(moment_after(now, 100));
	CHECK(syncrep_duplicate_address(keepers[2], 2, now) == NULL);
}

/* Cut off, it believes in its stream for as long as its server does. */
static void
who_has_not_what_it_is_said_to_have_flushed_is_not_counted(void)
{
	struct sender *sender = &keepers[2]->observer.seen.senders[1];

	the_third_is_primary_and_its_keeper_comes_anew();
	the_others_stream();
	keepers[0]->observer.seen.state.receiving = true;
	keepers[1]->observer.seen.state.receiving = true;
	keepers[0]->observer.seen.state.lsn.bytes = 9000;
	for (unsigned i = 0; i < 30; i++) {
		keepers[1]->observer.seen.state.lsn = sender->flushed;
		sender->flushed.bytes += 100;
		observe_at(moment_after(now, 500));
		CHECK(syncrep_duplicate_address(keepers[2], 2, now) == NULL);
	}
	for (unsigned i = 0; i < 21; i++) {
		sender->flushed.bytes += 100;
		observe_at(moment_after(now, 500));
	}
	CHECK(syncrep_duplicate_address(keepers[2], 1, now) == NULL);
	CHECK(syncrep_duplicate_address(keepers[2], 2, now) != NULL);
}

static void
who_has_less_is_refused_with_the_name_of_who_has_more(void)
{
	begin();
	all_see_standbys();
	acting = 0;
	promotion_run_ask(keepers[0], "test", 60000, now);
	settle(7);
	pretend_refusals();
	CHECK_EQ(state_of(0).kind, ANSWER_REFUSED);
	CHECK(HAS_STR(state_of(0).why.text, "n2 has newer data") ||
	      HAS_STR(state_of(0).why.text, "n3 has newer data"));
}

static void
of_two_who_ask_at_once_the_first_goes_on(void)
{
	begin();
	for (unsigned i = 0; i < KEEPERS; i++)
		see_standby(i, 1000);
	settle(7);
	acting = 1;
	promotion_run_ask(keepers[1], "test", 60000, now);
	acting = 2;
	promotion_run_ask(keepers[2], "test", 60000, now);
	settle(7);
	pretend_refusals();
	CHECK_EQ(state_of(1).kind, ANSWER_GRANTED);
	CHECK_EQ(state_of(2).kind, ANSWER_REFUSED);
	CHECK(
	    HAS_STR(state_of(2).why.text, "n2 requested its promotion first") ||
	    HAS_STR(state_of(2).why.text, "another node is to be"));
}

static void
a_later_candidate_replaces_the_grant_of_a_hanging_one(void)
{
	begin();
	for (unsigned i = 0; i < KEEPERS; i++)
		see_standby(i, 1000);
	settle(7);
	acting = 1;
	promotion_run_ask(keepers[1], "test", 60000, now);
	settle(7);
	pretend_refusals();
	CHECK_EQ(state_of(1).kind, ANSWER_GRANTED);
	acting = 2;
	promotion_run_ask(keepers[2], "test", 60000, now);
	settle(7);
	CHECK_EQ(state_of(1).kind, ANSWER_WITHDRAWN);
	pretend_refusals();
	CHECK(IS_EQ(state_of(2).kind, ANSWER_GRANTED) &&
	      IS_EQ(state_of(2).term, 3));
	acting = 1;
	promotion_run_give_up(keepers[1], now);
	CHECK_EQ(state_of(1).kind, ANSWER_REFUSED);
}

static void
a_grant_ends_with_its_deadline(void)
{
	begin();
	all_see_standbys();
	acting = 2;
	promotion_run_ask(keepers[2], "test", 2000, now);
	settle(7);
	pretend_refusals();
	CHECK_EQ(state_of(2).kind, ANSWER_GRANTED);
	now = moment_after(now, 2000);
	acting = 2;
	promotion_run_tick(keepers[2], now);
	CHECK_EQ(state_of(2).kind, ANSWER_WITHDRAWN);
	CHECK(promotion_status_has_grant(keepers[2]));
}

static void
a_disk_that_hangs_counts_as_one_that_fails(void)
{
	begin();
	acting = 0;
	keepers[0]->view.is_writing = true;
	keepers[0]->view_run.writing_since = now;
	database_events_tick(keepers[0], moment_after(now, 2000));
	CHECK(!nodes[0].connection.is_leaving);
	database_events_tick(keepers[0], moment_after(now, 4000));
	CHECK(nodes[0].connection.is_leaving && keepers[0]->view.disk_fails);
	/* The answer to the write that was given up says nothing. */
	database_events_on_written(
	    keepers[0], keepers[0]->tag | DATABASE_TAG_STATE, true, now);
	CHECK(keepers[0]->view.disk_fails);
	database_events_tick(keepers[0], moment_after(now, 10000));
	CHECK(writes[0].is_waiting);
	end_writes();
	CHECK(!keepers[0]->view.disk_fails);
}

/* Without a metadatabase there is nobody to send, and no child. */
static void
nobody_is_sent_where_there_is_no_metadatabase(void)
{
	struct promotion_entry entry = { .term = 4, .to = "n2" };

	begin();
	CHECK(!metadatabase_export_is_wanted(keepers[0]));
	acting = 1;
	(void)DATABASE_SEND(keepers[1], PACKET_PROMOTION, &entry);
	settle(7);
	acting = 0;
	database_events_tick(keepers[0], moment_after(now, 120000));
	CHECK(IS_EQ(keepers[0]->metadatabase_export.fd, -1) &&
	      !keepers[0]->metadatabase_export.was_tried);
	CHECK_EQ(metadatabase_export_backlog(keepers[0]), 0);
}

/* Corosync is away, so nobody is sent. */
static void
the_newest_wait_for_a_metadatabase_that_is_away(void)
{
	struct database *database = keepers[0];

	begin();
	database->is_registered = true;
	database->observer.has_worker = true;
	strcpy(database->registration.metadatabase, "host=meta");
	acting = 1;
	for (uint64_t term = 4; term < 4 + HISTORY_MAX + 3; term++) {
		struct promotion_entry entry = { .term = term, .to = "n2" };

		(void)DATABASE_SEND(keepers[1], PACKET_PROMOTION, &entry);
		settle(7);
		acting = 1;
	}
	CHECK_EQ(metadatabase_export_backlog(database), HISTORY_MAX);
	CHECK_EQ(database->history.entries[0].term, 7);
	CHECK(history_mark(&database->history, 7, 0));
	CHECK_EQ(metadatabase_export_backlog(database), HISTORY_MAX - 1);
	/* Who joins hears all of them again, and none is untold for that. */
	acting = 1;
	(void)DATABASE_SEND(
	    keepers[1], PACKET_PROMOTION, &keepers[1]->history.entries[0]);
	settle(7);
	CHECK_EQ(metadatabase_export_backlog(database), HISTORY_MAX - 1);
	acting = 0;
	metadatabase_export_tick(database, moment_after(now, 120000));
	CHECK(IS_EQ(database->metadatabase_export.fd, -1) &&
	      !database->metadatabase_export.was_tried);
	/* The name of it is new here: what was marked was for another. */
	CHECK_EQ(metadatabase_export_backlog(database), HISTORY_MAX);
	database->observer.has_worker = false;
	database->is_registered = false;
}

static void
a_promotion_is_in_the_history_of_all(void)
{
	struct promotion_entry entry = { .term = 4, .to = "n2" };

	begin();
	acting = 1;
	(void)DATABASE_SEND(keepers[1], PACKET_PROMOTION, &entry);
	settle(7);
	for (unsigned i = 0; i < KEEPERS; i++)
		CHECK_EQ(keepers[i]->history.n, 1);
}

/* After whatever else there is to tell. */
static bool
publishes_failure(unsigned i, int64_t after_ms)
{
	static const struct pacemaker_worker_answer answer = { .ok = true };
	struct pacemaker_worker_message message;
	bool is_published = false;

	now = moment_after(now, after_ms);
	for (int n = 0; n < 20 && !is_published; n++) {
		if (!node_attributes_next(keepers[i], now, &message))
			return false;
		is_published = message.is_failure;
		node_attributes_on_answer(keepers[i], &answer, now);
	}
	CHECK(is_published);
	return is_published;
}

static unsigned
count_scores_sent(struct database *database, unsigned seconds)
{
	static const struct pacemaker_worker_answer answer = { .ok = true };
	struct pacemaker_worker_message message;
	unsigned n = 0;

	while (seconds-- > 0) {
		now = moment_after(now, 1000);
		node_attributes_tick(database, &database->own, now);
		if (!node_attributes_next(database, now, &message))
			continue;
		n += database->node_attributes.is_sent[ATTR_SCORE];
		node_attributes_on_answer(database, &answer, now);
	}
	return n;
}

static void
the_score_of_a_released_database_is_deleted_only_once(void)
{
	begin();
	all_see_standbys();
	CHECK(count_scores_sent(keepers[0], 200) >= 3);
	keepers[0]->is_registered = false;
	CHECK_EQ(count_scores_sent(keepers[0], 200), 1);
}

static void
a_withdrawn_score_outlasts_the_moment_between_stop_and_start(void)
{
	all_see_standbys();
	keepers[0]->observer.is_standing_down = true;
	(void)count_scores_sent(keepers[0], 20);
	keepers[0]->is_registered = false;
	CHECK_EQ(count_scores_sent(keepers[0], 1), 0);
	CHECK(node_attributes_has_no_score(keepers[0]));
	CHECK_EQ(count_scores_sent(keepers[0], 20), 1);
}

/* Pacemaker may lose a monitor, which would have it built. */
static void
a_standby_that_died_half_built_has_failed_when_no_agent_comes(void)
{
	struct observer *observer;

	begin();
	all_see_standbys();
	observer = &keepers[0]->observer;
	observer->pid = 0;
	observer->is_found = observer->is_building = true;
	keepers[0]->attended_at = now;
	now = moment_after(now, 1000);
	node_attributes_on_death(keepers[0], now);
	CHECK(!publishes_failure(0, 50000));
	CHECK(publishes_failure(0, 60000));
	CHECK(!publishes_failure(0, 100000));
	node_attributes_on_death(keepers[0], now);
	keepers[0]->attended_at = moment_after(now, 3000);
	CHECK(!publishes_failure(0, 200000));
	observer->is_building = false;
	node_attributes_on_death(keepers[0], now);
	CHECK(publishes_failure(0, 100));
}

static ssize_t
read_trial_notice(
    const char *directory, const char *name, char *buf, size_t size)
{
	(void)directory, (void)name;
	return (ssize_t)FILES_PUT((unsigned char *)buf, size, NULL,
	    STORED_FALLBACK, &(struct fallback){ .is_on_trial = true });
}

static void
the_death_of_a_standby_on_trial_is_left_to_the_agent(void)
{
	all_see_standbys();
	keepers[0]->observer.pid = 0;
	keepers[0]->observer.is_found = true;
	node_attributes_on_death(keepers[0], now);
	CHECK(publishes_failure(0, 50000));
	lone_io.small_file_read_head = read_trial_notice;
	node_attributes_on_death(keepers[0], now);
	CHECK(!publishes_failure(0, 50000));
}

CHECK_CASES_WITH(begin, NULL,
    a_withdrawn_score_outlasts_the_moment_between_stop_and_start,
    the_death_of_a_standby_on_trial_is_left_to_the_agent,
    three_keepers_have_a_view, two_of_three_go_on_and_one_does_not,
    everybody_has_the_same_reports,
    without_a_view_a_grant_waits_and_then_is_refused,
    who_does_not_refuse_is_not_promoted,
    a_primary_whose_names_are_still_to_come_waits_while_nobody_can_say_more,
    the_latest_of_all_who_refuse_is_granted_the_first_term,
    a_database_that_has_just_ended_counts_as_the_data_it_was,
    clients_wait_from_the_loss_of_the_primary_on,
    in_a_new_group_all_report_at_once,
    a_promotion_waits_for_a_pending_update_of_the_record,
    a_node_observed_earlier_is_not_behind_yet,
    no_standby_is_ahead_of_a_primary_whose_stop_is_not_reported_yet,
    a_primary_from_before_is_granted_the_first_term_in_its_place,
    a_primary_from_before_is_not_granted_what_another_may_have,
    a_node_whose_watchdog_does_not_work_waits_until_it_does,
    a_grant_waits_for_a_watchdog_that_failed_meanwhile,
    a_refusal_that_fails_is_not_answered_by_an_earlier_one,
    a_refusal_that_failed_is_tried_again_while_somebody_waits_for_it,
    who_has_lost_its_primary_refuses_it_before_anybody_asks,
    a_survivor_without_a_stream_refuses_before_it_has_a_view,
    a_standby_that_cannot_refuse_yet_is_waited_for,
    a_keeper_that_comes_anew_does_not_deny_the_grant_of_the_one_before,
    a_restarted_keeper_observes_before_it_reports_waiting_commits,
    a_commit_that_was_not_seen_to_wait_is_probed_again,
    a_slow_host_gets_more_time_for_each_test_commit,
    who_streams_under_the_name_of_a_standby_that_does_not_is_not_counted,
    who_has_not_what_it_is_said_to_have_flushed_is_not_counted,
    who_has_less_is_refused_with_the_name_of_who_has_more,
    of_two_who_ask_at_once_the_first_goes_on,
    a_later_candidate_replaces_the_grant_of_a_hanging_one,
    a_grant_ends_with_its_deadline, a_disk_that_hangs_counts_as_one_that_fails,
    a_promotion_is_in_the_history_of_all,
    nobody_is_sent_where_there_is_no_metadatabase,
    the_newest_wait_for_a_metadatabase_that_is_away,
    a_standby_that_died_half_built_has_failed_when_no_agent_comes,
    the_score_of_a_released_database_is_deleted_only_once)
