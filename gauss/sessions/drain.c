/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/drain.h"

#include <stdlib.h>
#include <string.h>

#define CLIENTS DRAIN_CLIENTS_OF("pg_stat_activity")

enum column { COLUMN_CLIENTS, COLUMN_REPAIRS, COLUMN_END, COLUMNS };

static bool
take_drain(void *context, const char *const columns[])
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
drain_look(struct session *session, struct moment deadline,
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
	    COLUMNS, take_drain, ret_drain, why);
}

bool
drain_end_clients(
    struct session *session, struct moment deadline, struct why *why)
{
	return session_tell(session, deadline,
	    "select pg_terminate_session(pid, sessionid) " CLIENTS, why);
}
