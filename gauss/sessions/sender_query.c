/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/sender_query.h"

#include <stdio.h>
#include <strings.h>

#include "gauss/sessions/server_text.h"
#include "gauss/sessions/session.h"

enum column {
	COLUMN_NAME,
	COLUMN_ADDRESS,
	COLUMN_STATE,
	COLUMN_SYNC_STATE,
	COLUMN_SENT,
	COLUMN_FLUSHED,
	COLUMN_REPLAYED,
};

/* Does not use pg_stat_get_wal_senders(), because that lacks application_name,
 * which identifies a standby in synchronous_standby_names. */
const char *
sender_query_sql(void)
{
	return "select application_name, client_addr, state, sync_state,"
	       " sender_sent_location, receiver_flush_location,"
	       " receiver_replay_location from pg_stat_replication";
}

static void
copy_column(const char *text, char *buf, size_t size)
{
	snprintf(buf, size, "%s", text == NULL ? "" : text);
}

bool
sender_query_read(
    const char *const columns[SENDER_QUERY_COLUMNS], struct sender *ret_sender)
{
	if (columns[COLUMN_NAME] == NULL ||
	    !server_text_standby(columns[COLUMN_NAME], ret_sender->name))
		return false;
	copy_column(columns[COLUMN_ADDRESS], ret_sender->address,
	    sizeof(ret_sender->address));
	copy_column(columns[COLUMN_STATE], ret_sender->state,
	    sizeof(ret_sender->state));
	copy_column(columns[COLUMN_SYNC_STATE], ret_sender->sync_state,
	    sizeof(ret_sender->sync_state));
	ret_sender->sent = lsn_of(columns[COLUMN_SENT]);
	ret_sender->flushed = lsn_of(columns[COLUMN_FLUSHED]);
	ret_sender->replayed = lsn_of(columns[COLUMN_REPLAYED]);
	return true;
}

bool
sender_query_is_streaming(const struct sender *sender)
{
	return strcasecmp(sender->state, "Streaming") == 0;
}
