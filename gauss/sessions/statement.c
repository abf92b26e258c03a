/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/statement.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/sessions/session.h"

#define US_OF(when) "(extract(epoch from " when ") * 1000000)::int8"

struct old_statements {
	int64_t number, session;
};

static bool
parse_old_row(void *context, const char *const columns[])
{
	struct old_statements *old = context;

	if (columns[0] == NULL)
		return false;
	old->number = strtoll(columns[0], NULL, 10);
	if (columns[1] != NULL)
		old->session = strtoll(columns[1], NULL, 10);
	return true;
}

static bool
parse_number_row(void *context, const char *const columns[])
{
	if (columns[0] == NULL)
		return false;
	*(int64_t *)context = strtoll(columns[0], NULL, 10);
	return true;
}

bool
statement_clock(struct session *session, struct moment deadline,
    int64_t *ret_us, struct why *why)
{
	return session_ask(session, deadline,
	    "select " US_OF("clock_timestamp()"), 1, parse_number_row, ret_us,
	    why);
}

/* Counts clients only: the server's own threads, which have no client port, and
 * walsenders commit nothing, but are always "active". */
bool
statement_is_old(struct session *session, struct moment deadline,
    int64_t since_us, bool *ret_is_old, int64_t *ret_session, struct why *why)
{
	char sql[640];
	struct old_statements old = { 0, 0 };

	snprintf(sql, sizeof(sql),
	    "select count(*), min(pid) from pg_stat_activity a"
	    " where client_port is not null and pid <> pg_backend_pid()"
	    " and not exists (select 1 from pg_stat_replication r"
	    " where r.pid = a.pid)"
	    " and coalesce(state, '') not in ('idle', 'idle in transaction',"
	    " 'idle in transaction (aborted)')"
	    " and (query_start is null or query_start > clock_timestamp()"
	    " or " US_OF("query_start") " < %" PRId64 ")",
	    since_us);
	if (!session_ask(session, deadline, sql, 2, parse_old_row, &old, why))
		return false;
	*ret_is_old = old.number > 0;
	*ret_session = old.session;
	return true;
}

/* With track_activities=off a session shows no transaction, so it counts as
 * long as it exists. */
bool
statement_count_transactions(struct session *session, struct moment deadline,
    int64_t since_us, int64_t *ret_number, struct why *why)
{
	char sql[512];

	snprintf(sql, sizeof(sql),
	    "select count(*) from pg_stat_activity a"
	    " where client_port is not null and pid <> pg_backend_pid()"
	    " and not exists (select 1 from pg_stat_replication r"
	    " where r.pid = a.pid)"
	    " and (state = 'disabled' or " US_OF("xact_start") " < %" PRId64
							       ")",
	    since_us);
	return session_ask(
	    session, deadline, sql, 1, parse_number_row, ret_number, why);
}
