/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/drain.h"

#include <string.h>

#include "gauss/sessions/session.h"
#include "tests/unit/check.h"

/* Replaces gauss/sessions/session.c, and records the statements. */
static char statements[512];
static struct lsn position, switched_at, sent;
static unsigned nlooks;

struct session *
session_open(const struct instance *instance, struct moment deadline,
    enum session_failure *ret_failure, struct why *why)
{
	(void)instance, (void)deadline, (void)ret_failure, (void)why;
	statements[0] = '\0';
	nlooks = 0;
	return (struct session *)statements;
}

void
session_close(struct session *session)
{
	(void)session;
}

static void
note(const char *sql)
{
	strcat(strcat(statements, sql), "; ");
}

bool
session_execute(struct session *session, struct moment deadline,
    const char *sql, struct why *why)
{
	(void)session, (void)deadline, (void)why;
	note(sql);
	return true;
}

bool
session_ask(struct session *session, struct moment deadline, const char *sql,
    unsigned ncolumns, session_row *row, void *context, struct why *why)
{
	char text[LSN_TEXT_MAX];
	const char *columns[] = { lsn_text(switched_at, text) };

	(void)session, (void)deadline, (void)why;
	note(sql);
	return ncolumns == 1 && row(context, columns);
}

bool
session_state(struct session *session, struct moment deadline,
    struct server_state *ret_state, struct why *why)
{
	(void)session, (void)deadline, (void)why;
	*ret_state = (struct server_state){ .lsn = position };
	return true;
}

/* The standby has the new segment's begin when it is looked at again. */
bool
session_senders(struct session *session, struct moment deadline,
    struct sender ret_senders[SENDERS_MAX], unsigned *ret_nsenders,
    struct why *why)
{
	(void)session, (void)deadline, (void)why;
	ret_senders[0] = (struct sender){ .state = "Streaming" };
	ret_senders[0].sent.bytes = sent.bytes - (nlooks == 0);
	ret_senders[0].flushed = ret_senders[0].sent;
	*ret_nsenders = 1;
	nlooks++;
	return true;
}

#define MB (UINT64_C(1) << 20)

static bool
take(void)
{
	return drain_checkpoint(NULL, moment_after(moment_now(), 2000), NULL);
}

/* pg_switch_xlog() does a checkpoint as well, which then is short. */
static void
a_segment_begins_after_the_long_checkpoint(void)
{
	position.bytes = 165 * MB;
	switched_at.bytes = 167 * MB;
	sent.bytes = 176 * MB;
	CHECK(take());
	CHECK_STR(statements, "set statement_timeout = 0; checkpoint; "
			      "select pg_switch_xlog(); ");
	CHECK_EQ(nlooks, 2);
}

static void
clients_may_have_filled_the_segment_meanwhile(void)
{
	position.bytes = 175 * MB;
	switched_at.bytes = 177 * MB;
	sent.bytes = 192 * MB;
	CHECK(take() && IS_EQ(nlooks, 2));
	switched_at.bytes = sent.bytes = 176 * MB;
	CHECK(take() && IS_EQ(nlooks, 2));
}

static void
a_segment_that_has_just_begun_stays(void)
{
	position.bytes = 161 * MB;
	CHECK(take() && !HAS_STR(statements, "switch") && IS_EQ(nlooks, 0));
}

CHECK_CASES(a_segment_begins_after_the_long_checkpoint,
    clients_may_have_filled_the_segment_meanwhile,
    a_segment_that_has_just_begun_stays)
