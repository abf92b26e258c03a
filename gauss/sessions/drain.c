/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/drain.h"

#include <poll.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/sessions/session.h"

bool
decide_sent(const struct sender senders[], unsigned nsenders, struct lsn end)
{
	for (unsigned i = 0; i < nsenders; i++)
		if (lsn_cmp(senders[i].flushed, end) < 0)
			return false;
	return true;
}

#define CLIENTS DRAIN_CLIENTS_OF("pg_stat_activity")

enum column { COLUMN_CLIENTS, COLUMN_REPAIRS, COLUMN_END, COLUMNS };

static bool
parse_drain_row(void *context, const char *const columns[])
{
	struct drain *drain = context;

	for (size_t i = 0; i < COLUMNS; i++)
		if (columns[i] == NULL)
			return false;
	drain->nclients = (unsigned)strtoul(columns[COLUMN_CLIENTS], NULL, 10);
	drain->repairs_pages = strcmp(columns[COLUMN_REPAIRS], "on") == 0;
	return lsn_parse(columns[COLUMN_END], &drain->end);
}

/* The query returns 'on' or 'off' because a boolean is printed as "t" or "1",
 * depending on the database's compatibility mode. */
bool
drain_observe(struct session *session, struct moment deadline,
    struct drain *ret_drain, struct why *why)
{
	if (!session_senders(session, deadline, ret_drain->senders,
		&ret_drain->nsenders, why))
		return false;
	ret_drain->seen = moment_now();
	return session_ask(session, deadline,
	    "select (select count(*) " CLIENTS "),"
	    " case when 'on' in (current_setting('full_page_writes'),"
	    " current_setting('enable_double_write')) then 'on' else 'off'"
	    " end,"
	    " pg_current_xlog_insert_location()",
	    COLUMNS, parse_drain_row, ret_drain, why);
}

bool
drain_end_clients(
    struct session *session, struct moment deadline, struct why *why)
{
	return session_execute(session, deadline,
	    "select pg_terminate_session(pid, sessionid) " CLIENTS, why);
}

/* Sizes in bytes of WAL. Switching segments early has a cost: the unused rest
 * of the old segment is sent to the standbys as well. */
#define SEGMENT_BYTES (UINT64_C(16) << 20)
#define WORTH_BYTES   (UINT64_C(2) << 20)

/* Do not wait longer than this for standbys that lag behind. */
#define SENT_MS 3000
#define LOOK_MS 20

static bool
parse_end_row(void *context, const char *const columns[])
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
		parse_end_row, &end, NULL))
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
drain_checkpoint(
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
	done = session_execute(
		   session, deadline, "set statement_timeout = 0", why) &&
	       session_execute(session, deadline, "checkpoint", why);
	if (done && (begin = begin_segment(session, deadline)).bytes != 0)
		await_standbys(session, deadline, begin);
	session_close(session);
	return done;
}
