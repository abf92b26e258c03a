/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/recovery.h"

#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stddef.h>
#include <string.h>
#include <unistd.h>

#include "gauss/programs/process.h"
#include "gauss/sessions/session_internal.h"
#include "lib/proc_table.h"
#include "tests/unit/check.h"

/* A standby in the place of gauss/sessions/session.c, which streams once it has
 * been woken so often. */
static unsigned nwakes, nwakes_needed;

/* It has replayed all WAL after this many sleeps of its startup thread. */
#define PAUSES 10
static atomic_uint nsleeps;

/* With extreme RTO it also needs a rejected "prohibit_connection". */
static bool needs_rejection;

bool
session_execute(struct session *session, struct moment deadline,
    const char *sql, struct why *why)
{
	(void)session, (void)deadline, (void)why;
	nwakes += strstr(sql, "pg_reload_conf") != NULL;
	if (!needs_rejection || strstr(sql, "prohibit_connection") == NULL)
		return true;
	needs_rejection = false;
	return false;
}

bool
session_ask(struct session *session, struct moment deadline, const char *sql,
    unsigned ncolumns, session_row *row, void *context, struct why *why)
{
	(void)session, (void)deadline, (void)sql, (void)ncolumns;
	(void)row, (void)context, (void)why;
	return true;
}

bool
session_ask_once(struct session *session, struct moment deadline,
    const char *sql, unsigned ncolumns, session_row *row, void *context,
    struct why *why)
{
	return session_ask(session, deadline, sql, ncolumns, row, context, why);
}

bool
session_state(struct session *session, struct moment deadline,
    struct server_state *ret_state, struct why *why)
{
	(void)session, (void)deadline, (void)why;
	*ret_state =
	    (struct server_state){ .receiving = nwakes >= nwakes_needed,
		    .replayed_all = nsleeps >= PAUSES && !needs_rejection };
	return true;
}

bool
session_quote(
    struct session *session, const char *text, char *ret_literal, size_t size)
{
	(void)session, (void)text;
	snprintf(ret_literal, size, "''");
	return true;
}

bool
session_is_broken(struct session *session)
{
	return session != NULL;
}

struct session_memory *
session_memory(struct session *session)
{
	static struct session_memory memory;

	(void)session;
	return &memory;
}

static void
the_three_modes_are_known(void)
{
	CHECK_EQ(
	    recovery_parse_following("polling_connection"), FOLLOWING_ANYBODY);
	CHECK_EQ(recovery_parse_following("specify_connection"), FOLLOWING_ONE);
	CHECK_EQ(
	    recovery_parse_following("prohibit_connection"), FOLLOWING_NOBODY);
}

static void
another_word_says_nothing(void)
{
	CHECK_EQ(recovery_parse_following("prohibit"), FOLLOWING_UNKNOWN);
	CHECK_EQ(recovery_parse_following(""), FOLLOWING_UNKNOWN);
	CHECK_EQ(recovery_parse_following(NULL), FOLLOWING_UNKNOWN);
}

static bool
follows(unsigned needed)
{
	nwakes = 0;
	nwakes_needed = needed;
	return recovery_follow_one(NULL, moment_after(moment_now(), 10000),
	    (struct startup_thread){ 0 }, "10.0.0.1", 5433, NULL);
}

/* It may be lost, and a lite build then sleeps for a second. */
static void
one_that_does_not_stream_is_woken_again(void)
{
	CHECK(follows(1) && IS_EQ(nwakes, 1));
	CHECK(follows(2) && IS_EQ(nwakes, 2));
}

static void
one_that_cannot_stream_is_left_alone(void)
{
	CHECK(follows(1000) && IS_GT(nwakes, 0) && IS_LT(nwakes, 10));
}

static void
ignore_signal(int number)
{
	(void)number;
}

static void *
recover(void *unused)
{
	while (poll(NULL, 0, 60000) < 0)
		nsleeps++;
	return unused;
}

static struct startup_thread
start_recovery(void)
{
	pthread_t thread;

	signal(SIGUSR2, ignore_signal);
	CHECK_EQ(pthread_create(&thread, NULL, recover, NULL), 0);
	CHECK_EQ(pthread_setname_np(thread, "startup"), 0);
	return (struct startup_thread){ getpid(),
		proc_find_thread(getpid(), "startup") };
}

static unsigned long
await_sleep(struct startup_thread thread, struct moment deadline)
{
	unsigned long sleep;

	while ((sleep = proc_present_sleep(thread.id)) == 0 &&
	       moment_left_ms(deadline, moment_now()) > 0)
		(void)poll(NULL, 0, 1);
	return sleep;
}

/* The end of the sleep after the pauses would start a walreceiver. */
static void
a_refusal_ends_exactly_the_pauses_and_needs_no_reload(void)
{
	struct moment deadline = moment_after(moment_now(), 10000);
	struct startup_thread thread = start_recovery();
	unsigned long first = await_sleep(thread, deadline);
	struct recovery_pause pause = { 0 };

	nwakes = 0;
	nwakes_needed = 1000;
	CHECK(recovery_refuse_all(NULL, deadline, thread, &pause, NULL));
	CHECK_GT(await_sleep(thread, deadline), first);
	CHECK_EQ((unsigned)nsleeps, PAUSES);
	CHECK_EQ(nwakes, 0);
	CHECK(!startup_thread_end_sleep(thread, first));
}

static void
a_standby_with_extreme_rto_is_made_to_finish_its_replay(void)
{
	struct recovery_pause pause = { 0 };

	nsleeps = PAUSES;
	nwakes_needed = 1000;
	needs_rejection = true;
	CHECK(recovery_refuse_all(NULL, moment_after(moment_now(), 10000),
	    (struct startup_thread){ 0 }, &pause, NULL));
	nsleeps = 0;
}

CHECK_CASES(a_refusal_ends_exactly_the_pauses_and_needs_no_reload,
    a_standby_with_extreme_rto_is_made_to_finish_its_replay,
    the_three_modes_are_known, another_word_says_nothing,
    one_that_does_not_stream_is_woken_again,
    one_that_cannot_stream_is_left_alone)
