/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/wal_events.h"

void
wal_events_begin(struct wal_events *ret_events)
{
	*ret_events = (struct wal_events){ .to_us = INT64_MAX,
		.open = g_hash_table_new_full(
		    g_int64_hash, g_int64_equal, NULL, g_free),
		.removals = g_array_new(false, false, sizeof(struct wal_event)),
		.largest =
		    g_array_new(false, false, sizeof(struct wal_event)) };
}

void
wal_events_done(struct wal_events *events)
{
	g_hash_table_unref(events->open);
	g_array_unref(events->removals);
	g_array_unref(events->largest);
}

static void
add_commit(struct wal_events *events, const struct wal_event *event)
{
	GArray *largest = events->largest;
	unsigned at = largest->len;

	if (event->nremoved > 0)
		g_array_append_vals(events->removals, event, 1);
	while (
	    at > 0 && g_array_index(largest, struct wal_event, at - 1).bytes <
			  event->bytes)
		at--;
	g_array_insert_vals(largest, at, event, 1);
	g_array_set_size(largest, MIN(largest->len, WAL_EVENTS_LARGEST));
}

bool
wal_events_add_record(const struct wal_record *record, void *context)
{
	struct wal_events *events = context;
	const uint64_t xid =
	    record->was_prepared ? record->prepared_xid : record->xid;
	struct wal_event *event = g_hash_table_lookup(events->open, &xid);

	if (!record->is_intact || xid == 0)
		return record->is_intact;
	if (event == NULL) {
		event = g_new0(struct wal_event, 1);
		event->xid = xid;
		g_hash_table_insert(events->open, &event->xid, event);
	}
	event->bytes += record->end.bytes - record->begin.bytes;
	event->has_created |= record->creates_file;
	if (record->database != 0)
		event->database = record->database;
	event->time_us = record->time_us;
	event->nremoved = record->nremoved;
	if (record->kind == WAL_COMMIT && record->time_us >= events->from_us &&
	    record->time_us <= events->to_us)
		add_commit(events, event);
	if (record->kind == WAL_COMMIT || record->kind == WAL_ABORT)
		g_hash_table_remove(events->open, &xid);
	return true;
}
