/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/status_table.h"

#include <inttypes.h>
#include <string.h>

#include "cli/cib.h"
#include "cli/items.h"
#include "cli/output.h"
#include "cli/status_lookup.h"
#include "cli/table.h"
#include "gauss/lsn.h"
#include "lib/why.h"

enum column {
	COLUMN_NODE,
	COLUMN_ZONE,
	COLUMN_KEEPER,
	COLUMN_ROLE,
	COLUMN_STATE,
	COLUMN_TERM,
	COLUMN_LSN,
	COLUMN_LAG,
	COLUMN_SYNC,
	COLUMN_LEASE,
	COLUMN_GATEWAY,
	COLUMN_VERSION,
	COLUMNS_COUNT,
};

static const char *const headings[] = {
	[COLUMN_NODE] = "NODE",
	[COLUMN_ZONE] = "ZONE",
	[COLUMN_KEEPER] = "KEEPER",
	[COLUMN_ROLE] = "ROLE",
	[COLUMN_STATE] = "STATE",
	[COLUMN_TERM] = "TERM",
	[COLUMN_LSN] = "LSN",
	[COLUMN_LAG] = "LAG",
	[COLUMN_SYNC] = "SYNC",
	[COLUMN_LEASE] = "LEASE",
	[COLUMN_GATEWAY] = "GATEWAY",
	[COLUMN_VERSION] = "VERSION",
};

/* STATE is last, because its length varies most. */
struct table_layout
status_table_layout(void)
{
	struct table_layout layout = { .last = COLUMN_STATE };

	layout.reserved[COLUMN_ROLE] = strlen("Primary");
	layout.reserved[COLUMN_TERM] = strlen("TERM");
	layout.reserved[COLUMN_LSN] = strlen("0/5000148");
	layout.reserved[COLUMN_LAG] = strlen("9999 B");
	layout.reserved[COLUMN_SYNC] = strlen("Quorum");
	layout.reserved[COLUMN_LEASE] = strlen("held (watchdog)");
	return layout;
}

/* Writes "Need repair (Disconnected)": the state, and its reason if there is
 * one. */
static void
put_server_state(
    struct table *table, const struct json_value *node, bool is_terminal)
{
	const char *detached =
	    is_terminal ? ", waits for a new primary" : ", cut off by GaussHA";
	const char *state = json_read_text(node, "db_state");
	const char *detail = json_read_text(node, "detail");
	int64_t percent = json_read_number(node, "percent");
	bool is_bare = detail[0] == '\0' || strcmp(detail, "Normal") == 0 ||
		       strcmp(detail, "Unknown") == 0;

	if (json_read_flag(node, "inconsistent") && is_bare)
		state = "Catchup";
	if (json_read_flag(node, "building") && percent >= 0)
		table_set(
		    table, COLUMN_STATE, "%s %" PRId64 "%%", state, percent);
	else
		table_set(table, COLUMN_STATE, "%s%s%s%s%s", state,
		    is_bare ? "" : " (", is_bare ? "" : detail,
		    is_bare ? "" : ")",
		    json_read_flag(node, "refusing") ? detached : "");
}

/* Returns true if the server was stopped for a rebuild, which may not have
 * started yet. */
static bool
is_ended_for_build(const struct json_value *node)
{
	return !json_read_flag(node, "running") &&
	       (json_read_flag(node, "building") ||
		   json_read_flag(node, "wants_build"));
}

static void
put_build(struct table *table, const struct json_value *node)
{
	int64_t percent = json_read_number(node, "percent");

	if (json_read_flag(node, "building") && percent >= 0)
		table_set(
		    table, COLUMN_STATE, "Building %" PRId64 "%%", percent);
	else
		table_set(table, COLUMN_STATE, "Building");
}

static void
put_state(struct table *table, const struct json_value *node, bool is_terminal)
{
	if (!json_read_flag(node, "has_database"))
		table_set(table, COLUMN_STATE, "no database");
	else if (is_ended_for_build(node))
		put_build(table, node);
	else if (!json_read_flag(node, "running"))
		table_set(table, COLUMN_STATE, "not running");
	else if (!json_read_flag(node, "answered"))
		table_set(table, COLUMN_STATE, "does not answer");
	else
		put_server_state(table, node, is_terminal);
}

/* Writes how many bytes of WAL the primary has and this node lacks. */
static void
put_lag(struct table *table, const struct json_value *primary,
    const struct json_value *node)
{
	static const char *const units[] = { "B", "kB", "MB", "GB", "TB" };
	struct lsn ours = { 0 }, theirs = { 0 };
	int64_t late_s = json_read_number(node, "replay_age_ms") / 1000;
	uint64_t lag;
	size_t unit = 0;

	if (primary == NULL || node == primary ||
	    !lsn_parse(json_read_text(node, "lsn"), &ours) ||
	    !lsn_parse(json_read_text(primary, "lsn"), &theirs))
		return;
	lag = theirs.bytes > ours.bytes ? theirs.bytes - ours.bytes : 0;
	while (lag >= 10000 && unit + 1 < sizeof(units) / sizeof(units[0])) {
		lag /= 1024;
		unit++;
	}
	/* The bytes do not include WAL that the node has received but not yet
	 * replayed, so print the delay of replay as well. */
	if (late_s > 0)
		table_set(table, COLUMN_LAG,
		    "%" PRIu64 " %s, replays %" PRId64 " s late", lag,
		    units[unit], late_s);
	else
		table_set(
		    table, COLUMN_LAG, "%" PRIu64 " %s", lag, units[unit]);
}

/* Fills in what the database has reported, unless it has stopped answering. */
static void
put_database(struct table *table, const struct json_value *primary,
    const struct json_value *node)
{
	int64_t term = json_read_number(node, "term");

	if (!json_read_flag(node, "answered"))
		return;
	table_set(table, COLUMN_ROLE, "%s", json_read_text(node, "role"));
	if (term != 0)
		table_set(table, COLUMN_TERM, "%" PRId64, term);
	table_set(table, COLUMN_LSN, "%s", json_read_text(node, "lsn"));
	put_lag(table, primary, node);
	table_set(table, COLUMN_SYNC, "%s",
	    json_read_text(status_lookup_standby(primary, node), "sync"));
}

static void
put_node(struct table *table, const struct json_value *primary,
    const struct json_value *node)
{
	char buf[32];

	table_row(table);
	table_set(table, COLUMN_NODE, "%s", status_lookup_name(node, buf));
	table_set(table, COLUMN_ZONE, "%s", json_read_text(node, "zone"));
	table_set(table, COLUMN_KEEPER, "%s", status_lookup_presence(node));
	/* The last report of a silent node is out of date. */
	if (!status_lookup_is_heard(node))
		return;
	table_set(table, COLUMN_GATEWAY, "%s", json_read_text(node, "gateway"));
	/* A standby can still have a lease, but only that of a primary has a
	 * meaning. */
	if (json_read_flag(node, "leased") &&
	    strcmp(json_read_text(node, "role"), "Standby") != 0)
		table_set(table, COLUMN_LEASE, "held (%s)",
		    json_read_text(node, "guard"));
	put_database(table, primary, node);
}

/*
 * Colours: red if an administrator has to act, yellow if the problem may pass
 * by itself.
 */

static enum color
keeper_color(const struct json_value *node)
{
	return status_lookup_is_heard(node) ? COLOR_GOOD : COLOR_BAD;
}

static enum color
state_color(const struct json_value *node)
{
	const char *state = json_read_text(node, "db_state");

	if (!json_read_flag(node, "has_database"))
		return COLOR_NONE;
	if (!json_read_flag(node, "running") ||
	    !json_read_flag(node, "answered") ||
	    strcmp(state, "Need repair") == 0 || strcmp(state, "Coredump") == 0)
		return COLOR_BAD;
	return strcmp(state, "Normal") == 0 && !json_read_flag(node, "refusing")
		   ? COLOR_GOOD
		   : COLOR_WARNING;
}

static enum color
lease_color(const struct json_value *node)
{
	return strcmp(json_read_text(node, "guard"), "no watchdog") == 0
		   ? COLOR_WARNING
		   : COLOR_NONE;
}

static enum color
gateway_color(const struct json_value *node)
{
	unsigned nreplying, n;

	if (sscanf(json_read_text(node, "gateway"), "%u of %u", &nreplying,
		&n) != 2)
		return COLOR_NONE;
	if (nreplying == 0)
		return COLOR_BAD;
	return nreplying < n ? COLOR_WARNING : COLOR_GOOD;
}

static enum color
heading_color(const struct json_value *database)
{
	const struct json_value *record = json_read_member(database, "record");

	if (status_lookup_primary(database) == NULL ||
	    json_read_number(
		json_read_member(database, "service"), "writes_waiting_s") > 0)
		return COLOR_BAD;
	return json_read_flag(record, "held") || json_read_flag(record, "spent")
		   ? COLOR_WARNING
		   : COLOR_NONE;
}

static enum color
forecast_color(const struct json_value *database)
{
	if (json_read_flag(json_read_member(database, "outlook"), "safe"))
		return COLOR_GOOD;
	return status_lookup_primary(database) == NULL ? COLOR_BAD
						       : COLOR_WARNING;
}

static void
color_node(struct table *table, const struct json_value *node)
{
	table_color(table, COLUMN_KEEPER, keeper_color(node));
	table_color(table, COLUMN_STATE, state_color(node));
	table_color(table, COLUMN_LEASE, lease_color(node));
	table_color(table, COLUMN_GATEWAY, gateway_color(node));
}

/* Returns true if the database does not run because its node is in standby. */
static bool
is_in_standby(const struct json_value *node, const char *in_standby)
{
	return status_lookup_is_heard(node) &&
	       !json_read_flag(node, "running") &&
	       items_have(in_standby, json_read_text(node, "name"));
}

/* Returns true if the keepers are active but no node has the database: it was
 * returned to its administrator, or its agents have not started yet. */
static bool
is_unmanaged(const struct json_value *database)
{
	const struct json_value *node = json_read_first(database, "nodes");

	if (!json_read_flag(json_read_member(database, "view"), "active"))
		return false;
	while (node != NULL && !json_read_flag(node, "has_database"))
		node = node->next;
	return node == NULL;
}

static void
put_nodes(struct table *table, const struct json_value *database,
    const struct status_options *options)
{
	const struct json_value *primary = status_lookup_primary(database);
	bool is_mixed = status_lookup_is_mixed(database);

	table_begin(table, headings, COLUMNS_COUNT);
	for (const struct json_value *node = json_read_first(database, "nodes");
	     node != NULL; node = node->next) {
		put_node(table, primary, node);
		if (is_in_standby(node, options->in_standby))
			table_set(table, COLUMN_STATE, "node in standby");
		else if (status_lookup_is_heard(node) && is_unmanaged(database))
			table_set(table, COLUMN_STATE, "not managed");
		else if (status_lookup_is_heard(node))
			put_state(table, node, options->is_terminal);
		if (is_mixed)
			table_set(table, COLUMN_VERSION, "%s",
			    json_read_text(node, "version"));
		if (options->in_color)
			color_node(table, node);
	}
}

/* Marks the cells that have changed, except for WAL positions, which change all
 * the time. */
static void
mark_changes(struct table *table, const struct json_value *before,
    const struct status_options *options)
{
	static struct table table_before;

	put_nodes(&table_before, before, options);
	for (size_t column = 0; column < COLUMNS_COUNT; column++)
		if (column != COLUMN_LSN && column != COLUMN_LAG)
			table_mark_changes(table, column, &table_before);
}

/* Writes "db: primary n1, term 7, promotions are paused". */
static void
write_heading(const struct json_value *database, char *line, size_t size)
{
	const struct json_value *record = json_read_member(database, "record");
	const struct json_value *primary = status_lookup_primary(database);
	const char *wait =
	    json_read_text(json_read_member(database, "service"), "sentence");
	char buf[32];
	size_t n;

	if (is_unmanaged(database)) {
		snprintf(line, size, "%s: not managed by the cluster",
		    json_read_text(database, "name"));
		return;
	}
	n = (size_t)snprintf(line, size, "%s: %s%s, term %" PRId64,
	    json_read_text(database, "name"),
	    primary != NULL                          ? "primary "
	    : status_lookup_follows_region(database) ? "read-only region"
						     : "no primary",
	    primary == NULL ? "" : status_lookup_name(primary, buf),
	    json_read_number(record, "term"));
	if (json_read_flag(record, "held") && n < size)
		n += (size_t)snprintf(
		    line + n, size - n, ", promotions are paused");
	if (json_read_flag(record, "spent") && n < size)
		n += (size_t)snprintf(line + n, size - n,
		    ", has failed over and waits for gaussha rearm");
	if (wait[0] != '\0' && n < size)
		snprintf(line + n, size - n, ", %s", wait);
}

static const char *
forecast_of(const struct json_value *database)
{
	return json_read_text(
	    json_read_member(database, "outlook"), "sentence");
}

/* The keeper uses this condition only while the device works, so it is no cause
 * for doubt. */
static void
write_forecast(const struct json_value *database, bool is_terminal,
    struct why *ret_forecast)
{
	static const char condition[] = "if the quorum device votes for it";
	const char *sentence = forecast_of(database);
	const char *found = strstr(sentence, condition);

	if (is_terminal && found != NULL)
		why_set(ret_forecast, "%.*swith the quorum device's vote%s",
		    (int)(found - sentence), sentence,
		    found + strlen(condition));
	else
		why_set(ret_forecast, "%s", sentence);
}

static bool
follows_primary(
    const struct cib *cib, const struct cib_vip *vip, const char *name)
{
	const char *clone = name;

	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (strcmp(cib->databases[i].name, name) == 0)
			clone = cib->databases[i].clone;
	for (unsigned i = 0; i < cib->nbonds; i++) {
		const struct cib_bond *bond = &cib->bonds[i];

		if (!bond->is_order && bond->is_promoted &&
		    bond->is_mandatory &&
		    (strcmp(bond->what, vip->name) == 0 ||
			strcmp(bond->what, vip->whole) == 0) &&
		    (strcmp(bond->with, name) == 0 ||
			strcmp(bond->with, clone) == 0))
			return true;
	}
	return false;
}

/* Prints "virtual IP 10.0.0.100, port 15400", or the part that is known.
 * Without the CIB, the addresses are those that the keeper has last read from
 * it. */
static void
print_address(
    const struct json_value *database, const struct cib *cib, FILE *out)
{
	const struct json_value *node = json_read_first(database, "nodes");
	int64_t port =
	    json_read_number(status_lookup_primary(database), "port");
	const struct json_value *ip = json_read_first(database, "virtual_ips");
	char vips[WHY_MAX] = "";

	for (; port == 0 && node != NULL; node = node->next)
		port = json_read_number(node, "port");
	for (; cib == NULL && ip != NULL; ip = ip->next)
		items_append(vips, sizeof(vips), ip->text);
	for (unsigned i = 0; cib != NULL && i < cib->nvips; i++)
		if (!cib->vips[i].is_disabled &&
		    follows_primary(
			cib, &cib->vips[i], json_read_text(database, "name")))
			items_append(vips, sizeof(vips), cib->vips[i].ip);
	if (vips[0] != '\0' && port != 0)
		output_line_format(
		    out, "virtual IP%s, port %" PRId64, vips, port);
	else if (vips[0] != '\0')
		output_line_format(out, "virtual IP%s", vips);
	else if (port != 0)
		output_line_format(out, "port %" PRId64, port);
}

static void
print_remarks(const struct json_value *database, FILE *out)
{
	const struct json_value *remark = json_read_first(database, "remarks");

	for (; remark != NULL; remark = remark->next)
		output_line(out, remark->text);
}

/* Refers to crm_mon if a database does not run: only Pacemaker, not the
 * keepers, knows the error of a failed resource action. */
static void
print_crm_mon_hint(
    const struct json_value *database, const char *in_standby, FILE *out)
{
	const struct json_value *node = json_read_first(database, "nodes");

	while (
	    node != NULL &&
	    (!status_lookup_is_heard(node) || json_read_flag(node, "running") ||
		json_read_flag(status_lookup_defect(node), "prevents_start") ||
		is_ended_for_build(node) || is_in_standby(node, in_standby)))
		node = node->next;
	if (node != NULL)
		output_line(
		    out, "crm_mon -1 shows why a database does not run");
}

/* Suggests gaussha survive if too few nodes are left for a quorum.  A keeper
 * that has left its group cannot tell which other nodes are in it, and suggests
 * nothing. */
static void
print_survive_hint(const struct json_value *database, FILE *out)
{
	const struct json_value *view = json_read_member(database, "view");

	if (view == NULL || json_read_flag(view, "active") ||
	    json_read_first(view, "group") == NULL ||
	    json_read_flag(view, "quorate") ||
	    status_lookup_taken_out(database)[0] != '\0')
		return;
	if (json_read_number(view, "keepers") == 2)
		output_line(out,
		    "if the other node is off and the gateway has no vote for this one, run gaussha quorum confirm --off NODE");
	output_line(out,
	    "if the missing nodes are permanently lost, run gaussha survive");
}

static void
print_metadatabase(const struct json_value *of, FILE *out)
{
	const char *trouble = json_read_text(of, "trouble");
	char line[512];

	if (trouble[0] == '\0')
		return;
	snprintf(line, sizeof(line),
	    "the metadatabase gets no events, %" PRId64 " waiting: %s",
	    json_read_number(of, "backlog"), trouble);
	output_line(out, line);
}

static void
describe_region_lag(const struct json_value *region, char *text, size_t size)
{
	if (json_read_member(region, "lag_ms") == NULL)
		snprintf(text, size, ", lag unknown");
	else
		snprintf(text, size,
		    ", lag %" PRId64 " s and %s%" PRId64 " bytes",
		    json_read_number(region, "lag_ms") / 1000,
		    json_read_flag(region, "other_answers") ||
			    json_read_flag(region, "leads")
			? ""
			: "at least ",
		    json_read_number(region, "lag_bytes"));
}

static void
describe_region(const struct json_value *of, const char *which, const char *lag,
    struct why *line)
{
	const char *stance = json_read_text(of, "stance");
	const char *head = json_read_text(of, "head");
	const char *name = json_read_text(of, "name");

	if (stance[0] == '\0')
		why_set(
		    line, "%s region %s: does not answer%s", which, name, lag);
	else if (strcmp(stance, "leads") == 0)
		why_set(line, "%s region %s: leads, %s%s", which, name,
		    head[0] == '\0' ? "no primary" : "primary ", head);
	else
		why_set(line,
		    "%s region %s: %s, %s%s, %" PRId64 " of %" PRId64
		    " nodes stream%s",
		    which, name, stance,
		    head[0] == '\0' ? "no leader" : "leader ", head,
		    json_read_number(of, "streaming"),
		    json_read_number(of, "nodes"), lag);
}

/* One line for this region, and one for the other.  The line of the region
 * that follows has the lag. */
static void
describe_regions(const struct json_value *region, struct why ret_lines[2])
{
	bool leads = json_read_flag(region, "leads");
	char lag[96];

	describe_region_lag(region, lag, sizeof(lag));
	describe_region(region, "this", leads ? "" : lag, &ret_lines[0]);
	describe_region(json_read_member(region, "other"), "other",
	    leads ? lag : "", &ret_lines[1]);
}

static void
print_regions(const struct json_value *region, FILE *out)
{
	const struct json_value *warning = json_read_first(region, "warnings");
	struct why lines[2];

	if (region == NULL)
		return;
	describe_regions(region, lines);
	output_line(out, lines[0].text);
	output_line(out, lines[1].text);
	for (; warning != NULL; warning = warning->next)
		output_line(out, json_read_text(warning, "sentence"));
}

/* before: the same database in the previous status, or NULL. */
static void
print_database(const struct json_document *document,
    const struct json_value *database, const struct json_value *before,
    const struct status_options *options, FILE *out)
{
	const bool in_color = options->in_color;
	int64_t tolerance_s = json_read_number(document->root, "tolerance_s");
	static struct table table;
	char heading[512], heading_before[512];
	struct why forecast;

	write_heading(database, heading, sizeof(heading));
	write_heading(before, heading_before, sizeof(heading_before));
	output_line_in_color(out, heading,
	    in_color ? heading_color(database) : COLOR_NONE,
	    before != NULL && strcmp(heading, heading_before) != 0);
	if (options->is_terminal)
		print_address(database, options->cib, out);
	put_nodes(&table, database, options);
	if (before != NULL)
		mark_changes(&table, before, options);
	if (options->layout != NULL)
		table_print_steady(&table, options->layout, out);
	else
		table_print(&table, out);
	if (is_unmanaged(database)) {
		output_line(out,
		    "its resource was removed, or has not started yet; if a start has failed, crm_mon -1 says why");
		print_remarks(database, out);
		return;
	}
	if (tolerance_s != 0)
		output_line_format(out,
		    "the cluster tolerates stalls of %" PRId64 " s",
		    tolerance_s);
	print_regions(json_read_member(database, "region"), out);
	print_crm_mon_hint(database, options->in_standby, out);
	print_remarks(database, out);
	if (options->find_differences != NULL)
		fputs(options->find_differences(document, database), out);
	print_survive_hint(database, out);
	write_forecast(database, options->is_terminal, &forecast);
	output_line_in_color(out, forecast.text,
	    in_color ? forecast_color(database) : COLOR_NONE,
	    before != NULL &&
		strcmp(forecast_of(database), forecast_of(before)) != 0);
	print_metadatabase(json_read_member(database, "metadatabase"), out);
}

void
status_table_print(const struct json_document *document,
    const struct status_options *options, FILE *out)
{
	const struct json_document *before =
	    options->in_color ? options->before : NULL;
	const struct json_value *database =
	    json_read_first(document->root, "databases");
	struct why why;

	if (database == NULL)
		output_line(out,
		    "the keeper knows no database yet: an agent registers it when it is started");
	for (; database != NULL; database = database->next) {
		print_database(document, database,
		    before == NULL
			? NULL
			: status_lookup_database(
			      before, json_read_text(database, "name"), &why),
		    options, out);
		if (database->next != NULL)
			fputc('\n', out);
	}
}
