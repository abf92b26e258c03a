/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/checkpoint.h"

#include <poll.h>
#include <stddef.h>
#include <stdint.h>

#include "gauss/sessions/decide_sent.h"
#include "gauss/sessions/session.h"

/* Sizes in bytes of WAL. Switching segments early has a cost: the unused rest
 * of the old segment is sent to the standbys as well. */
#define SEGMENT_BYTES (UINT64_C(16) << 20)
#define WORTH_BYTES   (UINT64_C(2) << 20)

/* Do not wait longer than this for standbys that lag behind. */
#define SENT_MS 3000
#define LOOK_MS 20

static bool
take_end(void *context, const char *const columns[])
{
	return columns[0] != NULL && lsn_parse(columns[0], context);
}

/*
 * Switches to a new WAL segment and returns its start, or 0 if the current
 * segment is nearly empty. pg_switch_xlog() returns the end of the old
 * segment's last record; it also runs a checkpoint and waits for it.
 */
static struct lsn
begin_segment(struct session *session, struct moment deadline)
{
	struct server_state state;
	struct lsn end;

	if (!session_state(session, deadline, &state, NULL) ||
	    state.lsn.bytes % SEGMENT_BYTES < WORTH_BYTES ||
	    !session_ask(session, deadline, "select pg_switch_xlog()", 1,
		take_end, &end, NULL))
		return (struct lsn){ 0 };
	return (struct lsn){ (end.bytes + SEGMENT_BYTES - 1) / SEGMENT_BYTES *
			     SEGMENT_BYTES };
}

static void
await_standbys(struct session *session, struct moment deadline, struct lsn end)
{
	struct moment until =
	    moment_earlier(deadline, moment_after(moment_now(), SENT_MS));
	struct sender senders[SENDERS_MAX];
	unsigned n = 0;

	while (session_senders(session, until, senders, &n, NULL) &&
	       !decide_sent(senders, n, end) &&
	       moment_left_ms(until, moment_now()) > 0)
		(void)poll(NULL, 0, LOOK_MS);
}

bool
checkpoint_take(
    const struct instance *instance, struct moment deadline, struct why *why)
{
	enum session_failure failure;
	struct session *session =
	    session_open(instance, deadline, &failure, why);
	struct lsn begin;
	bool done;

	if (session == NULL)
		return false;
	/* Run the long checkpoint first: clients continue to write meanwhile,
	 * and would fill the new segment. */
	done =
	    session_tell(session, deadline, "set statement_timeout = 0", why) &&
	    session_tell(session, deadline, "checkpoint", why);
	if (done && (begin = begin_segment(session, deadline)).bytes != 0)
		await_standbys(session, deadline, begin);
	session_close(session);
	return done;
}
