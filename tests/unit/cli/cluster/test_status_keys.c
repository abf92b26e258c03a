/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The keeper prints every key of cli/cluster/keeper_status.h, in
 * that object and with that type.  If it prints a new key only in some state,
 * add that state to add_nodes() or add_features().
 */
#include <json-c/json.h>
#include <stdio.h>
#include <string.h>

#include "cli/cluster/json_table.h"
#include "cli/cluster/keeper_status.h"
#include "fencing/lease.h"
#include "keeper/database.h"
#include "keeper/dispatch/all_databases.h"
#include "keeper/features/fencing/fencing_history.h"
#include "keeper/features/status/status_json.h"
#include "keeper/services/database/database_list.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"
#include "tests/unit/scratch.h"

static struct keeper keeper;

/* A record with a rule, a history and a fencing. */
#define STORED "tests/unit/compat/0.5.0"

static const struct moment earlier = { 1000000 }, now = { 1060000 };
static struct scratch stored;
static char text[ANSWER_TEXT_MAX];
static struct json_object *document;

/* A primary whose WAL piles up, and a standby that could take over. */
static void
add_nodes(struct database *database)
{
	static const uint32_t ids[] = { 1, 2 };
	struct report report = { .node = 1,
		.name = "n1",
		.has_database = true,
		.running = true,
		.answered = true,
		.role = ROLE_PRIMARY,
		.lsn = { 1 },
		.nsenders = 1,
		.has_more = true,
		.held = CONTENT_UNSEEN + 1,
		.drain.is_on = true,
		.service.client_port = 5432,
		.defect.kind = DEFECT_HOST,
		.fallback.last_s = 1,
		.survey = { .is_made = true,
		    .conf_mark = 1,
		    .wal.mb = 1,
		    .archive = { .from = { 1 }, .nwaiting = 1000 } } };

	peers_regroup(&database->peers, ids, 2);
	CHECK(peers_post(&database->peers, &report, earlier));
	report.lsn.bytes = 1 << 30;
	CHECK(peers_post(&database->peers, &report, now));
	report.node = 2;
	report.role = ROLE_STANDBY;
	CHECK(peers_post(&database->peers, &report, now));
	database->view.phase = VIEW_ACTIVE;
	database->view.verdict = (struct partition_verdict){ .quorate = true,
		.has_device = true,
		.is_gateway = true,
		.nvoters = 2,
		.voters = { { .node = 1 }, { .node = 2 } } };
	database->view.group =
	    (struct partition_group){ .nnodes = 2, .nodes = { 1, 2 } };
}

static void
add_features(struct database *database)
{
	struct region_state *region = &database->region;

	database->is_registered = database->observer.has_worker = true;
	keeper.snapshot_reader.last.has[SNAPSHOT_CIB] = true;
	(void)snprintf(keeper.snapshot_reader.last.cib.properties, 256,
	    "gaussha-backup-config-%s%cdirectory=/mnt instance=db keep=1 at=2:00",
	    database->name, '\0');
	database->switchover.node = 2;
	database->monitor_watch.is_lost = true;
	strcpy(database->registration.metadatabase, "host=192.0.2.9");
	database->registration.max_lag_bytes = 1;
	for (unsigned i = 0; i < database->history.n; i++)
		database->history.entries[i].details =
		    (struct promotion_details){ .risks = HISTORY_WITHIN_LAG,
			    .passed_over.node = "n2" };
	database->history.entries[database->history.n - 1].term =
	    view_last_record(&database->view)->term;
	database->history.entries[0].when_s = keeper_clock_s(&keeper);
	strcpy(database->registration.regions, "a=192.0.2.2 b=192.0.2.3");
	region->received_at = region->lag.complete_at = now;
	region->lag.seen_at = now;
	region->lag.arrived.lsn.bytes = 1;
}

static bool
has_type_of(const struct json_row *row, struct json_object *value)
{
	static const enum json_type types[] = { [JSON_ROW_FLAG] =
						    json_type_boolean,
		[JSON_ROW_NUMBER] = json_type_int,
		[JSON_ROW_TEXT] = json_type_string,
		[JSON_ROW_OBJECT] = json_type_object,
		[JSON_ROW_LIST] = json_type_array };

	return row->kind == JSON_ROW_HAS ||
	       json_object_is_type(value, types[row->kind]);
}

/* Returns true if this value, or one below it, fills the wanted row. */
static bool
fills(const struct json_table *table, struct json_object *value,
    const struct json_row *wanted)
{
	for (size_t i = 0; i < table->nrows; i++) {
		const struct json_row *row = &table->rows[i];
		struct json_object *member = value;

		if (row->key != NULL)
			json_object_object_get_ex(value, row->key, &member);
		if (member == NULL || !has_type_of(row, member))
			continue;
		if (row == wanted || (row->kind == JSON_ROW_OBJECT &&
					 fills(row->table, member, wanted)))
			return true;
		if (row->kind != JSON_ROW_LIST)
			continue;
		for (size_t k = 0; k < json_object_array_length(member); k++)
			if (fills(row->table,
				json_object_array_get_idx(member, k), wanted))
				return true;
	}
	return false;
}

static void
list_unfilled(const struct json_table *root, const struct json_table *table,
    const char *path, FILE *out)
{
	for (size_t i = 0; i < table->nrows; i++) {
		const struct json_row *row = &table->rows[i];
		char below[256];

		snprintf(below, sizeof(below), "%s.%s", path,
		    row->key == NULL ? "[]" : row->key);
		if (!fills(root, document, row))
			fprintf(out, "%s ", below);
		else if (row->table != NULL)
			list_unfilled(root, row->table, below, out);
	}
}

/* Returns the paths of the rows for which the text has no value. */
static const char *
never_printed(const struct json_table *table)
{
	static char paths[8192];
	FILE *out = fmemopen(paths, sizeof(paths), "w");
	struct why why;

	paths[0] = '\0';
	document = json_table_parse_tree(text, &why);
	CHECK(document != NULL);
	list_unfilled(table, table, "", out);
	json_object_put(document);
	fclose(out);
	return paths;
}

static void
set_up(void)
{
	lone_keeper_init(&keeper, stored.root);
	lone_keeper_lease(&keeper);
	databases_init(&keeper);
	fencing_history_init(&keeper);
	keeper.snapshot_reader.last = (struct snapshot){
		.has[SNAPSHOT_CIB] = true,
		.cib = { .ndatabases = 1,
		    .databases = { { .nips = 1, .ips = { "192.0.2.1" } } } },
	};
	strcpy(keeper.snapshot_reader.last.cib.databases[0].name,
	    databases_at(&keeper, 0)->name);
	add_nodes(databases_at(&keeper, 0));
	add_features(databases_at(&keeper, 0));
}

/* The key "error" replaces a reply that does not fit. */
static void
the_keeper_prints_every_key_of_the_status(void)
{
	set_up();
	(void)status_json_print(&keeper, "", now, text, sizeof(text));
	CHECK_STR(never_printed(&keeper_status_table), ".error ");
	(void)status_json_print(&keeper, "", now, text, 64);
	CHECK_LACKS(never_printed(&keeper_status_table), ".error ");
}

static void
the_keeper_prints_every_key_of_the_history(void)
{
	set_up();
	(void)status_json_print_history(&keeper, "", text, sizeof(text));
	CHECK_STR(never_printed(&keeper_history_table), ".error ");
	(void)status_json_print_history(&keeper, "", text, 64);
	CHECK_LACKS(never_printed(&keeper_history_table), ".error ");
}

static void
a_wrong_key_or_type_is_found(void)
{
	static const struct json_row rows[] = {
		{ .key = "tolerance_s", .kind = JSON_ROW_NUMBER },
		{ .key = "tolerence_s", .kind = JSON_ROW_NUMBER },
		{ .key = "version", .kind = JSON_ROW_NUMBER },
		{ .key = "name", .kind = JSON_ROW_TEXT },
	};
	static const struct json_table table = JSON_TABLE(keeper_status, rows);

	set_up();
	(void)status_json_print(&keeper, "", now, text, sizeof(text));
	CHECK_STR(never_printed(&table), ".tolerence_s .version .name ");
}

/* The keeper gets a copy, because it renames a record that it cannot use. */
static void
copy_stored(void)
{
	char command[256];

	stored = scratch_make();
	snprintf(command, sizeof(command),
	    "cp " STORED "/db.* " STORED "/fencings %s", stored.root);
	CHECK_EQ(system(command), 0);
}

static void
drop_stored(void)
{
	scratch_drop(&stored);
}

CHECK_CASES_WITH(copy_stored, drop_stored,
    the_keeper_prints_every_key_of_the_status,
    the_keeper_prints_every_key_of_the_history, a_wrong_key_or_type_is_found)
