/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/metrics_text.h"

#include <inttypes.h>
#include <string.h>

#include "cli/check/disks.h"
#include "cli/status_lookup.h"
#include "gauss/lsn.h"

/* What a metric is measured of: a database, or one of its nodes. */
struct point {
	const struct json_value *database, *primary;
	const struct json_value *node; /* NULL for the database */
};

static const struct json_value *
part(const struct point *point, const char *name)
{
	return json_read_member(point->database, name);
}

static bool
connected_keepers(const struct point *point, int64_t *ret_value)
{
	const struct json_value *one =
	    json_read_first(part(point, "view"), "group");

	for (*ret_value = 0; one != NULL; one = one->next)
		(*ret_value)++;
	return true;
}

static bool
has_primary(const struct point *point, int64_t *ret_value)
{
	*ret_value = point->primary != NULL;
	return true;
}

static bool
record_rules(const struct point *point, int64_t *ret_value)
{
	const struct json_value *rule =
	    json_read_first(part(point, "record"), "rules");

	for (*ret_value = 0; rule != NULL; rule = rule->next)
		(*ret_value)++;
	return true;
}

/* Returns false, so that the metric is omitted, if no metadatabase is
 * configured or none was contacted yet. */
static bool
metadatabase_reached(const struct point *point, int64_t *ret_value)
{
	const struct json_value *of = part(point, "metadatabase");

	*ret_value = json_read_flag(of, "reached");
	return of != NULL &&
	       (*ret_value || json_read_text(of, "trouble")[0] != '\0');
}

static bool
metadatabase_backlog(const struct point *point, int64_t *ret_value)
{
	const struct json_value *of = part(point, "metadatabase");

	*ret_value = json_read_number(of, "backlog");
	return of != NULL;
}

static bool
last_loss_unreported(const struct point *point, int64_t *ret_value)
{
	const struct json_value *of = part(point, "last_loss");

	*ret_value = (json_read_number(of, "unreported_ms") + 999) / 1000;
	return of != NULL;
}

static bool
region_lag(const struct point *point, int64_t *ret_value)
{
	const struct json_value *of = part(point, "region");

	*ret_value = json_read_number(of, "lag_ms") / 1000;
	return json_read_member(of, "lag_ms") != NULL;
}

static bool
node_online(const struct point *point, int64_t *ret_value)
{
	*ret_value = status_lookup_is_heard(point->node);
	return true;
}

/* Parses "1 of 2".  Fails if the node's quorum device pings no gateways. */
static bool
parse_gateways(const struct point *point, int *ret_answering, int *ret_all)
{
	return status_lookup_is_heard(point->node) &&
	       sscanf(json_read_text(point->node, "gateway"), "%3d of %3d",
		   ret_answering, ret_all) == 2;
}

static bool
node_gateways(const struct point *point, int64_t *ret_value)
{
	int answering, all;

	if (!parse_gateways(point, &answering, &all))
		return false;
	*ret_value = all;
	return true;
}

static bool
node_gateways_answering(const struct point *point, int64_t *ret_value)
{
	int answering, all;

	if (!parse_gateways(point, &answering, &all))
		return false;
	*ret_value = answering;
	return true;
}

static bool
node_primary(const struct point *point, int64_t *ret_value)
{
	*ret_value = status_lookup_is_primary(point->node);
	return status_lookup_is_heard(point->node);
}

static bool
node_could_take_over(const struct point *point, int64_t *ret_value)
{
	*ret_value = json_read_text(point->node, "objection")[0] == '\0';
	return status_lookup_is_heard(point->node) &&
	       point->node != point->primary;
}

static bool
node_defect(const struct point *point, int64_t *ret_value)
{
	*ret_value = 1;
	return status_lookup_defect(point->node) != NULL;
}

static bool
node_term(const struct point *point, int64_t *ret_value)
{
	*ret_value = json_read_number(point->node, "term");
	return status_lookup_is_heard(point->node) && *ret_value != 0;
}

static bool
node_lsn(const struct point *point, int64_t *ret_value)
{
	struct lsn lsn;

	if (!status_lookup_lsn(point->node, &lsn) || lsn.bytes > INT64_MAX)
		return false;
	*ret_value = (int64_t)lsn.bytes;
	return true;
}

static bool
node_lag(const struct point *point, int64_t *ret_value)
{
	return status_lookup_lag(point->primary, point->node, ret_value);
}

static bool
node_synchronous(const struct point *point, int64_t *ret_value)
{
	*ret_value = status_lookup_is_synchronous(point->primary, point->node);
	return point->primary != NULL && point->node != point->primary &&
	       status_lookup_is_heard(point->node);
}

/* Returns false, so that the metric is omitted, for keepers before 0.3.0, which
 * do not send this member. */
static bool
number_of(const struct point *point, const char *name, int64_t *ret_value)
{
	*ret_value = json_read_number(point->node, name);
	return status_lookup_is_heard(point->node) &&
	       json_read_member(point->node, name) != NULL;
}

static bool
node_replay_age(const struct point *point, int64_t *ret_value)
{
	bool is_known = number_of(point, "replay_age_ms", ret_value);

	*ret_value /= 1000;
	return is_known && point->node != point->primary;
}

static bool
node_replay_paused(const struct point *point, int64_t *ret_value)
{
	*ret_value = json_read_flag(point->node, "replay_paused");
	return status_lookup_is_heard(point->node) &&
	       json_read_member(point->node, "replay_paused") != NULL &&
	       point->node != point->primary;
}

static bool
node_waits_for_restart(const struct point *point, int64_t *ret_value)
{
	*ret_value =
	    json_read_text(point->node, "waits_for_restart")[0] != '\0';
	return status_lookup_is_heard(point->node) &&
	       json_read_member(point->node, "waits_for_restart") != NULL;
}

static bool
node_wal(const struct point *point, int64_t *ret_value)
{
	bool is_known = number_of(point, "wal_mb", ret_value);

	*ret_value *= 1024 * 1024;
	return is_known;
}

/* Also of a node that is off. */
static bool
node_wal_retained(const struct point *point, int64_t *ret_value)
{
	*ret_value = json_read_number(point->node, "wal_kept_mb") * 1024 * 1024;
	return json_read_member(point->node, "wal_kept_mb") != NULL;
}

static bool
slot_wal_retained(const struct point *point, int64_t *ret_value)
{
	const struct json_value *wal = part(point, "wal");

	*ret_value = json_read_number(wal, "slot_mb") * 1024 * 1024;
	return wal != NULL;
}

static const struct family {
	const char *name, *help;
	/* Returns false if the value is unknown. NULL: the value is the member
	 * of the node, or of this part of the database. */
	bool (*measure)(const struct point *point, int64_t *ret_value);
	bool of_nodes;
	const char *member, *part;
} families[] = {
	{ "view_active", "1 while the keepers here may decide", .part = "view",
	    .member = "active" },
	{ "keepers_configured", "Keepers of all configured nodes",
	    .part = "view", .member = "keepers" },
	{ "keepers_here", "Keepers that this keeper is connected to",
	    .measure = connected_keepers },
	{ "promotions_paused", "1 between gaussha pause and resume",
	    .part = "record", .member = "held" },
	{ "has_primary", "1 while there is a primary", .measure = has_primary },
	{ "takeover_safe",
	    "1 if another node would take over without losing a commit if the primary failed",
	    .part = "outlook", .member = "safe" },
	{ "writes_waiting_seconds",
	    "How long commits on the primary have waited for standbys",
	    .part = "service", .member = "writes_waiting_s" },
	{ "ports_unreachable",
	    "Client and replication ports that no other node reaches",
	    .part = "service", .member = "ports_unreachable" },
	{ "region_leads",
	    "1 if this region leads, 0 if it follows the other one",
	    .part = "region", .member = "leads" },
	{ "region_other_answers", "1 while the other region answers",
	    .part = "region", .member = "other_answers" },
	{ "region_lag_bytes", "WAL that the following region is known to lack",
	    .part = "region", .member = "lag_bytes" },
	{ "region_lag_seconds",
	    "The following region has all commits that are older than this",
	    .measure = region_lag },
	{ "max_lag_bytes", "The parameter max_lag_bytes, if it is set",
	    .part = "loss_limit", .member = "max_lag_bytes" },
	{ "takeover_would_lose",
	    "1 if another node would take over by max_lag_bytes, and commits could be lost",
	    .part = "loss_limit", .member = "would_lose" },
	{ "last_loss_timestamp_seconds",
	    "Time of the last takeover by max_lag_bytes", .part = "last_loss",
	    .member = "when" },
	{ "last_loss_bytes", "Reported WAL that this takeover lost",
	    .part = "last_loss", .member = "bytes" },
	{ "last_loss_unreported_seconds",
	    "Time after the last report whose commits it may have lost, too",
	    .measure = last_loss_unreported },
	{ "record_term", "Term of the last granted promotion", .part = "record",
	    .member = "term" },
	{ "record_rules", "Rules that a promotion must satisfy",
	    .measure = record_rules },
	{ "waits_for_rearm",
	    "1 after the one failover of mode=lite, until gaussha rearm",
	    .part = "record", .member = "spent" },
	{ "metadatabase_reached",
	    "1 if this node's last connection to the metadatabase succeeded",
	    .measure = metadatabase_reached },
	{ "metadatabase_backlog",
	    "Events that this node has not yet written to the metadatabase",
	    .measure = metadatabase_backlog },
	{ "slot_wal_kept_bytes",
	    "WAL that is kept for the oldest logical or unused replication slot",
	    .measure = slot_wal_retained },
	{ "wal_disk_full_seconds",
	    "When WAL that piles up would fill the primary's disk at the present rate",
	    .part = "wal", .member = "full_in_s" },
	{ "node_heard", "1 while the node's keeper responds", .of_nodes = true,
	    .measure = node_online },
	{ "node_running", "1 while the node's database runs", .of_nodes = true,
	    .member = "running" },
	{ "node_answers", "1 while the node's database answers",
	    .of_nodes = true, .member = "answered" },
	{ "node_building", "1 while the node's data is rebuilt",
	    .of_nodes = true, .member = "building" },
	{ "node_receiving", "1 if a standby is connected to its upstream",
	    .of_nodes = true, .member = "receiving" },
	{ "node_leased", "1 if the node has the lease", .of_nodes = true,
	    .member = "leased" },
	{ "node_gateways", "Gateways that the node pings", .of_nodes = true,
	    .measure = node_gateways },
	{ "node_gateways_answering", "Gateways that answer the node's pings",
	    .of_nodes = true, .measure = node_gateways_answering },
	{ "node_primary", "1 if the database is the primary", .of_nodes = true,
	    .measure = node_primary },
	{ "node_could_take_over",
	    "1 if the node could be promoted if the primary failed",
	    .of_nodes = true, .measure = node_could_take_over },
	{ "node_could_serve",
	    "1 if the node's database runs and has all that clients need",
	    .of_nodes = true, .member = "could_serve" },
	{ "node_defect",
	    "1 with the kind, cause and remedy of a node's worst defect",
	    .of_nodes = true, .measure = node_defect },
	{ "node_synchronous", "1 for a standby that commits wait for",
	    .of_nodes = true, .measure = node_synchronous },
	{ "node_term", "Highest term that the database knows", .of_nodes = true,
	    .measure = node_term },
	{ "node_lsn_bytes", "End of the database's WAL", .of_nodes = true,
	    .measure = node_lsn },
	{ "node_lag_bytes", "WAL that the primary has and this node lacks",
	    .of_nodes = true, .measure = node_lag },
	{ "node_replay_age_seconds",
	    "Age of the WAL that a standby replays, while more is waiting",
	    .of_nodes = true, .measure = node_replay_age },
	{ "node_replay_paused",
	    "1 if a standby's replay is paused, which can delay a failover",
	    .of_nodes = true, .measure = node_replay_paused },
	{ "node_disk_percent", "How full the database's disk is",
	    .of_nodes = true, .member = "disk_percent" },
	{ "node_wal_bytes", "WAL files on the node", .of_nodes = true,
	    .measure = node_wal },
	{ "node_wal_kept_bytes",
	    "WAL that the primary keeps because this node does not stream",
	    .of_nodes = true, .measure = node_wal_retained },
	{ "node_archive_waiting", "WAL files that the primary has to archive",
	    .of_nodes = true, .member = "archive_waiting" },
	{ "node_archive_late_seconds",
	    "How long the first of these files has been waiting",
	    .of_nodes = true, .member = "archive_late_s" },
	{ "node_read_only", "1 if default_transaction_read_only is on",
	    .of_nodes = true, .member = "read_only" },
	{ "node_waits_for_restart",
	    "1 if a changed setting waits for a restart", .of_nodes = true,
	    .measure = node_waits_for_restart },
};

#define NFAMILIES (sizeof(families) / sizeof(families[0]))

/* OpenMetrics requires an escape for these three characters. */
static void
put_label(FILE *out, const char *name, const char *value)
{
	fprintf(out, "%s=\"", name);
	for (; *value != '\0'; value++)
		if (*value == '\n')
			fputs("\\n", out);
		else if (*value == '"' || *value == '\\')
			fprintf(out, "\\%c", *value);
		else
			fputc(*value, out);
	fputc('"', out);
}

static void
put_defect_labels(FILE *out, const struct json_value *defect)
{
	static const char *const labels[] = { "kind", "cause", "remedy" };

	for (size_t i = 0; i < sizeof(labels) / sizeof(labels[0]); i++) {
		fputc(',', out);
		put_label(out, labels[i], json_read_text(defect, labels[i]));
	}
}

/* Returns false for a member that the node's release does not report. */
static bool
measure_member(
    const struct family *family, const struct point *point, int64_t *ret_value)
{
	const struct json_value *of =
	    family->of_nodes ? point->node : part(point, family->part);

	*ret_value = json_read_flag(of, family->member)
			 ? 1
			 : json_read_number(of, family->member);
	return json_read_member(of, family->member) != NULL &&
	       (!family->of_nodes || status_lookup_is_heard(of));
}

static bool
measure(
    const struct family *family, const struct point *point, int64_t *ret_value)
{
	return family->measure != NULL
		   ? family->measure(point, ret_value)
		   : measure_member(family, point, ret_value);
}

static void
print_point(size_t family, const struct point *point, FILE *out)
{
	int64_t value;
	char buf[32];

	if (!measure(&families[family], point, &value))
		return;
	fprintf(out, "gaussha_%s{", families[family].name);
	put_label(out, "database", json_read_text(point->database, "name"));
	if (point->node != NULL) {
		fputc(',', out);
		put_label(out, "node", status_lookup_name(point->node, buf));
	}
	if (families[family].measure == node_defect)
		put_defect_labels(out, status_lookup_defect(point->node));
	fprintf(out, "} %" PRId64 "\n", value);
}

static void
print_database(size_t family, const struct json_value *database, FILE *out)
{
	struct point point = { .database = database,
		.primary = status_lookup_primary(database) };

	if (!families[family].of_nodes) {
		print_point(family, &point, out);
		return;
	}
	point.node = json_read_first(database, "nodes");
	for (; point.node != NULL; point.node = point.node->next)
		print_point(family, &point, out);
}

static void
print_keeper(bool answers, FILE *out)
{
	fprintf(out,
	    "# HELP gaussha_keeper_answers 1 while the keeper of this node answers.\n# TYPE gaussha_keeper_answers gauge\n"
	    "gaussha_keeper_answers %d\n",
	    answers);
}

void
metrics_text_print_silence(FILE *out)
{
	print_keeper(false, out);
	fputs("# EOF\n", out);
}

void
metrics_text_print(const struct json_document *document, FILE *out)
{
	print_keeper(true, out);
	for (size_t i = 0; i < NFAMILIES; i++) {
		const struct json_value *database =
		    json_read_first(document->root, "databases");

		fprintf(out, "# HELP gaussha_%s %s.\n# TYPE gaussha_%s gauge\n",
		    families[i].name, families[i].help, families[i].name);
		for (; database != NULL; database = database->next)
			print_database(i, database, out);
	}
	disks_print_metrics(out);
	fputs("# EOF\n", out);
}
