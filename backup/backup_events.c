/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_events.h"

#include <inttypes.h>

#include "backup/backup_host.h"
#include "backup/restore/restore_steps.h"
#include "cli/arguments.h"
#include "cli/report/time_span.h"
#include "cli/terminal/output.h"
#include "cli/terminal/table.h"
#include "cli/times.h"
#include "lib/json.h"

void
backup_events_begin(struct wal_events *ret_events)
{
	*ret_events = (struct wal_events){
		.open = g_hash_table_new_full(
		    g_int64_hash, g_int64_equal, NULL, g_free),
		.removals = g_array_new(false, false, sizeof(struct wal_event)),
		.largest = g_array_new(false, false, sizeof(struct wal_event))
	};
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
backup_events_add_record(const struct wal_record *record, void *context)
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

#define SECOND_US      INT64_C(1000000)
#define EVENT_JSON_MAX 1024
/* Allows for a difference between the clocks of two nodes. */
#define SKEW_S 60

struct event_search {
	struct restore restore;
	struct backup_place place;
	struct time_span span;
	struct wal_events events;
	/* The last commit that was read, and the files that could not be. */
	int64_t last_us;
	unsigned nunread;
	GHashTable *databases; /* their names, by the texts of their OIDs */
};

static bool
visit_record(const struct wal_record *record, void *context)
{
	struct event_search *search = context;

	if (record->is_intact && record->kind == WAL_COMMIT)
		search->last_us = record->time_us;
	return backup_events_add_record(record, &search->events);
}

/*
 * Reads the history that has ended at before_s, from the first file that was
 * archived after from_s until a commit lies beyond the span.
 */
static void
read_history(struct event_search *search, const struct archived_wal *archive,
    time_t from_s, time_t before_s)
{
	struct wal_events *events = &search->events;
	struct wal_reader reader = { 0 };
	const struct archived_file *file = &(struct archived_file){ 0 };
	uint64_t next = 0; /* the position that the reader expects */

	AS_OWNER_OR(&search->restore.present, return );
	events->from_us = from_s * SECOND_US;
	events->to_us = (search->span.to + 1) * SECOND_US - 1;
	if (before_s != 0)
		events->to_us = MIN(events->to_us, before_s * SECOND_US);
	search->last_us = 0;
	g_hash_table_remove_all(events->open);
	while (
	    search->last_us < events->to_us + SKEW_S * SECOND_US &&
	    (file = wal_history_next(archive, before_s, file->begin)) != NULL) {
		const struct lsn begin = file->begin;

		if (file->time < from_s - SKEW_S)
			continue;
		if (next != 0 && begin.bytes > next) {
			search->nunread += (unsigned)((begin.bytes - next) /
						      WAL_ARCHIVE_FILE_BYTES);
			reader = (struct wal_reader){ 0 };
		}
		next = begin.bytes + WAL_ARCHIVE_FILE_BYTES;
		SCOPED_FD fd =
		    small_file_open_regular(search->place.archive, file->name);

		progress_update(file->name, 0);
		if (fd < 0 || file->is_damaged ||
		    !wal_records_add_file(
			&reader, fd, begin, visit_record, search)) {
			search->nunread++;
			reader = (struct wal_reader){ 0 };
		}
	}
}

/* The primary first archives its last WAL, which may have the mistake. */
static bool
read_archive(struct event_search *search, struct why *why)
{
	const struct restore *restore = &search->restore;
	g_auto(ArchivedWal) archive = { 0 };
	time_t from_s = search->span.from;

	if (!restore_last_wal_archive(restore, why))
		output_line_format(
		    stderr, "The archive may lack the last WAL: %s", why->text);
	if (!wal_archived_read(
		&restore->present, search->place.archive, &archive))
		return why_fail(why,
		    "the WAL archive %s cannot be read: is the storage mounted?",
		    search->place.archive);
	progress_begin(_("reading the archive"));
	do {
		const time_t before_s = wal_archived_next_history(
		    &archive, restore->resource.restored_s, from_s);

		read_history(search, &archive, from_s, before_s);
		from_s = before_s > from_s ? before_s : 0;
	} while (from_s != 0 && from_s <= search->span.to);
	progress_end();
	return true;
}

static bool
note_database(void *databases, const char *const columns[])
{
	g_hash_table_insert(
	    databases, g_strdup(columns[0]), g_strdup(columns[1]));
	return true;
}

struct event_texts {
	char before[TIMES_TEXT_MAX], database[64];
	const char *kind;
};

/* A restore includes the commits at its time, so this is a microsecond less. */
static struct event_texts
describe(const struct event_search *search, const struct wal_event *event)
{
	const int64_t us = event->time_us - 1;
	struct event_texts texts = { .kind = event->has_created ? "truncate"
								: "drop" };
	const char *name;

	if (event->nremoved == 0)
		texts.kind = "write";
	(void)times_text(
	    (struct timespec){ us / SECOND_US, us % SECOND_US * 1000 },
	    texts.before);
	if (event->database != 0)
		sprintf(texts.database, "%" PRIu32, event->database);
	if ((name = g_hash_table_lookup(search->databases, texts.database)) !=
	    NULL)
		TEXT_COPY(texts.database, name);
	return texts;
}

static void
add_events(struct json *json, const char *name,
    const struct event_search *search, const GArray *events)
{
	json_open(json, name, '[');
	for (unsigned i = 0; i < events->len; i++) {
		const struct wal_event *event =
		    &g_array_index(events, struct wal_event, i);
		const struct event_texts texts = describe(search, event);

		json_open(json, NULL, '{');
		json_text(json, "restore_to", texts.before);
		json_text(json, "kind", texts.kind);
		json_text(json, "dbname", texts.database);
		json_number(json, "xid", (int64_t)event->xid);
		json_number(json, "files", event->nremoved);
		json_number(json, "wal_bytes", (int64_t)event->bytes);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void
print_json(const struct event_search *search)
{
	const struct wal_events *events = &search->events;
	const size_t size = (size_t)EVENT_JSON_MAX *
			    (events->removals->len + events->largest->len + 1);
	g_autofree char *text = g_malloc(size);
	struct json json = json_begin(text, size);

	json_open(&json, NULL, '{');
	json_text(&json, "database", search->restore.resource.name);
	json_number(&json, "from", search->span.from);
	json_number(&json, "to", search->span.to);
	json_number(&json, "unread_files", search->nunread);
	add_events(&json, "removals", search, events->removals);
	add_events(&json, "largest", search, events->largest);
	json_close(&json, '}');
	printf("%s\n", text);
}

static void
print_events(const struct event_search *search, const GArray *events)
{
	static struct table table;
	const char *const heads[] = { "restore --to", _("event"), _("database"),
		_("files"), "WAL" };

	if (events->len == 0)
		output_line_format(stdout, "none");
	for (unsigned i = 0; i < events->len; i++) {
		const struct wal_event *event =
		    &g_array_index(events, struct wal_event, i);
		const struct event_texts texts = describe(search, event);

		if (i % TABLE_ROWS_MAX == 0)
			table_begin(&table, heads, G_N_ELEMENTS(heads));
		table_add(&table, "", texts.kind, texts.database, (char *)NULL);
		table_set(&table, 0, "'%s'", texts.before);
		table_set(&table, 3, "%" PRIu32, event->nremoved);
		table_set(
		    &table, 4, "%" PRIu64 " kB", (event->bytes + 1023) / 1024);
		if (table.nrows == TABLE_ROWS_MAX || i + 1 == events->len)
			table_print(&table, stdout);
	}
}

int
backup_events_list(const struct arguments *arguments)
{
	static struct event_search search;
	char from[TIMES_TEXT_MAX], to[TIMES_TEXT_MAX];
	struct restore_order order = { .database = arguments->database,
		.backups = "",
		.directory = "",
		.is_plain = true,
		.has_time = true,
		.now_s = time(NULL),
		.timeout_s = arguments->timeout_s };
	struct why why;

	if (!time_span_parse(NULL, arguments->begin, arguments->end,
		order.now_s, &search.span, &why))
		return output_usage_error("%s", why.text);
	order.time.tv_sec = MIN(search.span.to, order.now_s);
	search.databases = g_hash_table_new(g_str_hash, g_str_equal);
	backup_events_begin(&search.events);
	if (!restore_observe(&order, &search.restore, &why) ||
	    !restore_source_place(&search.restore, &search.place, &why) ||
	    !read_archive(&search, &why))
		return output_failure(&why);
	/* Without an answer from this node's server, a database keeps its OID.
	 */
	g_autoptr(BackupSession) session =
	    backup_session_follow(&search.restore.present);
	if (session != NULL)
		(void)session_ask(session, moment_in(BACKUP_QUERY_MS),
		    "select oid, datname from pg_database", 2, note_database,
		    search.databases, NULL);
	if (arguments->json) {
		print_json(&search);
		return 0;
	}
	output_line_format(stdout, "Dropped or truncated from %s to %s:",
	    times_seconds(search.span.from, from),
	    times_seconds(search.span.to, to));
	print_events(&search, search.events.removals);
	putchar('\n');
	output_line_format(stdout, "The largest transactions:");
	print_events(&search, search.events.largest);
	if (search.nunread > 0)
		output_line_format(stdout,
		    "%u WAL files are missing, or were not read to their end.",
		    search.nunread);
	return 0;
}
