/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A database worker that has a data directory, but no server. */
#include "keeper/services/sql/db_worker.h"

#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>

#include "tests/unit/check.h"
#include "tests/unit/db_worker_here.h"
#include "tests/unit/scratch.h"

#define PATIENCE_MS 5000

struct bed {
	struct scratch scratch;
	struct db_worker worker;
};

static struct bed bed;

static void
set_up(void)
{
	struct instance *instance = &bed.worker.instance;
	struct instance copy;
	struct why why = { "" };

	bed.scratch = scratch_make();
	memset(instance, 0, sizeof(*instance));
	strcpy(instance->datadir, bed.scratch.datadir);
	strcpy(instance->socket_dir, bed.scratch.datadir);
	strcpy(instance->owner, getpwuid(bed.scratch.uid)->pw_name);
	instance->uid = bed.scratch.uid;
	instance->gid = bed.scratch.gid;
	instance->port = 1;
	copy = *instance;
	CHECK(db_worker_start(&bed.worker, &copy, "n1", moment_now(), &why));
}

static void
tear_down(void)
{
	db_worker_stop(&bed.worker);
	scratch_drop(&bed.scratch);
}

static uint32_t
begin(enum db_worker_operation operation, int64_t ms)
{
	struct moment now = moment_now();
	struct db_worker_request request = { .operation = operation,
		.deadline = moment_after(now, ms) };

	return db_worker_send(&bed.worker, &request, now);
}

/* As a keeper's loop does it. */
static const struct db_worker_answer *
end(void)
{
	struct moment give_up = moment_after(moment_now(), PATIENCE_MS);

	while (moment_left_ms(give_up, moment_now()) > 0) {
		const struct db_worker_answer *answer =
		    db_worker_receive(&bed.worker, moment_now());
		struct pollfd fd = { .fd = db_worker_fd(&bed.worker),
			.events = POLLIN };
		struct moment now = moment_now();

		if (answer != NULL)
			return answer;
		(void)poll(&fd, 1,
		    (int)moment_left_ms(
			moment_earlier(
			    db_worker_due(&bed.worker, now), give_up),
			now));
	}
	return NULL;
}

static void
await_another(pid_t former)
{
	struct moment give_up = moment_after(moment_now(), PATIENCE_MS);

	while ((bed.worker.child.pid == 0 || bed.worker.child.pid == former) &&
	       moment_left_ms(give_up, moment_now()) > 0) {
		(void)poll(NULL, 0, 5);
		(void)db_worker_receive(&bed.worker, moment_now());
	}
	CHECK(IS_NE(bed.worker.child.pid, 0) &&
	      IS_NE(bed.worker.child.pid, former));
}

static void
answers_come_in_order_and_name_their_request(void)
{
	const struct db_worker_answer *answer;
	uint32_t first, second;

	set_up();
	first = begin(DB_WORKER_RENEW, 2000);
	second = begin(DB_WORKER_OBSERVE, 2000);
	CHECK(IS_NE(first, 0) && IS_NE(second, 0) && IS_NE(first, second));
	CHECK(db_worker_is_busy_with(&bed.worker, DB_WORKER_OBSERVE));
	answer = end();
	CHECK(answer != NULL && IS_EQ(answer->id, first) &&
	      IS_EQ(answer->operation, DB_WORKER_RENEW) &&
	      IS_EQ(answer->outcome, DB_WORKER_DONE) &&
	      IS_NE(answer->incarnation, 0));
	answer = end();
	CHECK(answer != NULL && IS_EQ(answer->id, second) &&
	      IS_EQ(answer->outcome, DB_WORKER_DONE) &&
	      IS_EQ(answer->seen.run, 0) && IS_NE(answer->seen.incarnation, 0));
	CHECK(!db_worker_is_busy_with(&bed.worker, DB_WORKER_OBSERVE));
	CHECK(db_worker_receive(&bed.worker, moment_now()) == NULL);
	tear_down();
}

static void
where_no_server_is_a_deed_fails_with_a_sentence(void)
{
	static const enum db_worker_operation deeds[] = { DB_WORKER_REFUSE,
		DB_WORKER_FOLLOW, DB_WORKER_RELEASE, DB_WORKER_NAME,
		DB_WORKER_REPAIR, DB_WORKER_RAISE_TERM };

	set_up();
	for (size_t i = 0; i < sizeof(deeds) / sizeof(deeds[0]); i++) {
		const struct db_worker_answer *answer;

		CHECK_NE(begin(deeds[i], 2000), 0);
		answer = end();
		CHECK(answer != NULL &&
		      IS_EQ(answer->outcome, DB_WORKER_FAILED) &&
		      HAS_STR(answer->why.text, "nobody listens"));
	}
	tear_down();
}

static void
no_more_is_sent_than_can_be_kept_in_mind(void)
{
	set_up();
	kill(bed.worker.child.pid, SIGSTOP);
	for (int i = 0; i < DB_WORKER_PENDING_MAX; i++)
		CHECK_NE(begin(DB_WORKER_OBSERVE, 300), 0);
	CHECK_EQ(begin(DB_WORKER_OBSERVE, 300), 0);
	for (int i = 0; i < DB_WORKER_PENDING_MAX; i++) {
		const struct db_worker_answer *answer = end();

		CHECK(answer != NULL &&
		      IS_EQ(answer->outcome, DB_WORKER_UNANSWERED) &&
		      IS_EQ(answer->id, (uint32_t)i + 1));
	}
	tear_down();
}

static void
what_is_too_late_is_not_sent(void)
{
	set_up();
	CHECK_EQ(begin(DB_WORKER_OBSERVE, 0), 0);
	CHECK(!db_worker_is_busy_with(&bed.worker, DB_WORKER_OBSERVE));
	tear_down();
}

static void
a_child_that_hangs_is_replaced_soon_after_the_deadline(void)
{
	const struct db_worker_answer *answer;
	struct moment begun = moment_now();
	pid_t former;

	set_up();
	former = bed.worker.child.pid;
	kill(former, SIGSTOP);
	CHECK_NE(begin(DB_WORKER_OBSERVE, 200), 0);
	answer = end();
	CHECK(answer != NULL && IS_EQ(answer->outcome, DB_WORKER_UNANSWERED));
	CHECK_GE(moment_between_ms(begun, moment_now()), 200);
	CHECK_SPEED(moment_between_ms(begun, moment_now()), 2000);
	await_another(former);
	CHECK_NE(kill(former, 0), 0);
	CHECK_NE(begin(DB_WORKER_RENEW, 2000), 0);
	answer = end();
	CHECK(answer != NULL && IS_EQ(answer->outcome, DB_WORKER_DONE));
	tear_down();
}

/* It is not the child's fault. */
static void
a_request_may_be_late_behind_a_longer_one(void)
{
	const struct db_worker_answer *answer;
	struct moment until;

	set_up();
	kill(bed.worker.child.pid, SIGSTOP);
	CHECK_NE(begin(DB_WORKER_RENEW, 5000), 0);
	CHECK_NE(begin(DB_WORKER_OBSERVE, 100), 0);
	until = moment_after(moment_now(), 600);
	while (moment_left_ms(until, moment_now()) > 0) {
		CHECK(db_worker_receive(&bed.worker, moment_now()) == NULL);
		(void)poll(NULL, 0, 50);
	}
	kill(bed.worker.child.pid, SIGCONT);
	answer = end();
	CHECK(answer != NULL && IS_EQ(answer->operation, DB_WORKER_RENEW) &&
	      IS_EQ(answer->outcome, DB_WORKER_DONE));
	answer = end();
	CHECK(answer != NULL && IS_EQ(answer->operation, DB_WORKER_OBSERVE) &&
	      IS_EQ(answer->outcome, DB_WORKER_FAILED));
	tear_down();
}

static void
a_child_that_dies_is_noticed_at_once_and_its_descriptor_stays(void)
{
	const struct db_worker_answer *answer;
	struct moment begun;
	pid_t former;
	int fd;

	set_up();
	former = bed.worker.child.pid;
	fd = db_worker_fd(&bed.worker);
	kill(former, SIGSTOP);
	/* end() gives up before this deadline could cause the answer. */
	CHECK_NE(begin(DB_WORKER_OBSERVE, 10 * PATIENCE_MS), 0);
	kill(former, SIGKILL);
	begun = moment_now();
	answer = end();
	CHECK(answer != NULL && IS_EQ(answer->outcome, DB_WORKER_UNANSWERED));
	CHECK_SPEED(moment_between_ms(begun, moment_now()), 1000);
	CHECK_EQ(begin(DB_WORKER_OBSERVE, 2000), 0);
	await_another(former);
	CHECK_EQ(db_worker_fd(&bed.worker), fd);
	CHECK(IS_NE(begin(DB_WORKER_OBSERVE, 2000), 0) && end() != NULL);
	tear_down();
}

static void
children_that_die_again_and_again_come_back_more_slowly(void)
{
	int64_t pause_ms = 0;

	set_up();
	for (int i = 0; i < 4; i++) {
		pid_t former = bed.worker.child.pid;

		CHECK_GT(bed.worker.pause_ms, pause_ms);
		pause_ms = bed.worker.pause_ms;
		kill(former, SIGKILL);
		await_another(former);
	}
	CHECK(IS_NE(begin(DB_WORKER_OBSERVE, 2000), 0) && end() != NULL);
	CHECK_LT(bed.worker.pause_ms, pause_ms);
	tear_down();
}

/* On a busy host a killed process lives on for a moment.  A keeper looks only
 * when db_worker_due() has come. */
static void
a_killed_child_that_has_not_gone_yet_is_looked_for_again_when_it_is_due(void)
{
	struct moment give_up = moment_after(moment_now(), PATIENCE_MS);
	pid_t former, slow;

	set_up();
	former = bed.worker.child.pid;
	kill(former, SIGSTOP);
	CHECK(IS_NE(begin(DB_WORKER_OBSERVE, 50), 0) && end() != NULL);
	/* In the killed one's place, one that takes its time to die. */
	while (bed.worker.child.dying != 0 &&
	       waitpid(bed.worker.child.dying, NULL, WNOHANG) == 0)
		(void)poll(NULL, 0, 1);
	slow = fork();
	if (slow == 0) {
		(void)poll(NULL, 0, 100);
		_exit(0);
	}
	bed.worker.child.dying = slow;
	while (bed.worker.child.pid == 0 &&
	       moment_left_ms(give_up, moment_now()) > 0) {
		struct moment now = moment_now();

		if (moment_left_ms(db_worker_due(&bed.worker, now), now) == 0)
			(void)db_worker_receive(&bed.worker, now);
		(void)poll(NULL, 0, 5);
	}
	CHECK(
	    IS_NE(bed.worker.child.pid, 0) && IS_EQ(bed.worker.child.dying, 0));
	CHECK(IS_NE(begin(DB_WORKER_OBSERVE, 2000), 0) && end() != NULL);
	tear_down();
}

static void
nothing_is_left_when_it_is_stopped(void)
{
	pid_t pid;

	set_up();
	pid = bed.worker.child.pid;
	kill(pid, SIGSTOP);
	CHECK_NE(begin(DB_WORKER_OBSERVE, 4000), 0);
	db_worker_stop(&bed.worker);
	CHECK_NE(kill(pid, 0), 0);
	CHECK_LT(waitpid(-1, NULL, WNOHANG), 0);
	CHECK(db_worker_receive(&bed.worker, moment_now()) == NULL);
	CHECK(!db_worker_is_busy_with(&bed.worker, DB_WORKER_OBSERVE));
	scratch_drop(&bed.scratch);
}

/* The packet filter closes the port that the worker's instance has. */
static void
a_worker_stays_and_gets_the_port_of_the_next_start(void)
{
	struct instance instance;

	set_up();
	instance = bed.worker.instance;
	instance.port = 25400;
	CHECK(db_worker_reuse(&bed.worker, &instance, "n1"));
	CHECK_EQ(bed.worker.instance.port, 25400);
	CHECK(!db_worker_reuse(&bed.worker, &instance, "n2"));
	tear_down();
}

CHECK_CASES(answers_come_in_order_and_name_their_request,
    where_no_server_is_a_deed_fails_with_a_sentence,
    no_more_is_sent_than_can_be_kept_in_mind, what_is_too_late_is_not_sent,
    a_child_that_hangs_is_replaced_soon_after_the_deadline,
    a_request_may_be_late_behind_a_longer_one,
    a_child_that_dies_is_noticed_at_once_and_its_descriptor_stays,
    children_that_die_again_and_again_come_back_more_slowly,
    a_killed_child_that_has_not_gone_yet_is_looked_for_again_when_it_is_due,
    nothing_is_left_when_it_is_stopped,
    a_worker_stays_and_gets_the_port_of_the_next_start)
