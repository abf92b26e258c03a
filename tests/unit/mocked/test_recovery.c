/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/recovery.h"

#include <stddef.h>
#include <string.h>

#include "gauss/sessions/session_internal.h"
#include "tests/unit/check.h"

/* A standby in the place of gauss/sessions/session.c, which streams once it has
 * been woken so often. */
static unsigned nwakes, nwakes_needed;

bool
session_execute(struct session *session, struct moment deadline,
    const char *sql, struct why *why)
{
	(void)session, (void)deadline, (void)why;
	nwakes += strstr(sql, "pg_reload_conf") != NULL;
	return true;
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
	    (struct server_state){ .receiving = nwakes >= nwakes_needed };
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
	return recovery_follow_one(
	    NULL, moment_after(moment_now(), 10000), "10.0.0.1", 5433, NULL);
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

CHECK_CASES(the_three_modes_are_known, another_word_says_nothing,
    one_that_does_not_stream_is_woken_again,
    one_that_cannot_stream_is_left_alone)
