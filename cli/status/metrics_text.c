/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/metrics_text.h"

#include <glib.h>
#include <inttypes.h>
#include <stddef.h>
#include <string.h>

#include "cli/check/disks.h"
#include "cli/cluster/status_lookup.h"
#include "gauss/lsn.h"

/* The subject of a metric: a database, or one of its nodes. */
struct point {
	const char *cluster;
	const struct status_database *database;
	const struct status_node *primary;
	const struct status_node *node; /* NULL for the database */
};

static bool
connected_keepers(const struct point *point, int64_t *ret_value)
{
	const struct status_id *one = point->database->view.group;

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
	const struct status_rule *rule = point->database->record.rules;

	for (*ret_value = 0; rule != NULL; rule = rule->next)
		(*ret_value)++;
	return true;
}

/* Returns false, so that the metric is omitted, if no metadatabase is
 * configured or none was contacted yet. */
static bool
metadatabase_reached(const struct point *point, int64_t *ret_value)
{
	const struct status_metadatabase *of = &point->database->metadatabase;

	*ret_value = of->reached;
	return of->reached || of->trouble[0] != '\0';
}

static bool
last_loss_unreported(const struct point *point, int64_t *ret_value)
{
	*ret_value = (point->database->last_loss.unreported_ms + 999) / 1000;
	return point->database->has.last_loss;
}

static bool
node_online(const struct point *point, int64_t *ret_value)
{
	*ret_value = status_lookup_is_online(point->node);
	return true;
}

/* These two parse "1 of 2", and fail if the node's quorum device pings no
 * gateways. */
static bool
node_gateways(const struct point *point, int64_t *ret_value)
{
	return sscanf(point->node->gateway, "%*3d of %3" SCNd64, ret_value) ==
	       1;
}

static bool
node_gateways_answering(const struct point *point, int64_t *ret_value)
{
	return sscanf(point->node->gateway, "%3" SCNd64 " of", ret_value) ==
		   1 &&
	       node_gateways(point, &(int64_t){ 0 });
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
	*ret_value = point->node->term;
	return *ret_value != 0;
}

static bool
node_primary(const struct point *point, int64_t *ret_value)
{
	*ret_value = status_lookup_is_primary(point->node);
	return true;
}

static bool
node_could_take_over(const struct point *point, int64_t *ret_value)
{
	*ret_value = point->node->objection[0] == '\0';
	return true;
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
	return point->primary != NULL;
}

static bool
takeover_time(const struct point *point, int64_t *ret_value)
{
	*ret_value = (point->database->outlook.takeover_ms + 500) / 1000;
	return point->database->outlook.takeover_ms != 0;
}

static bool
node_waits_for_restart(const struct point *point, int64_t *ret_value)
{
	*ret_value = point->node->waits_for_restart[0] != '\0';
	return point->node->has.waits_for_restart;
}

/* Defines a metric that is read from a bool or int64_t member of the status. */
/* clang-format off */
#define MEMBER(tag, member)                                                    \
	.offset = offsetof(struct tag, member),                                \
	.is_flag = _Generic(((struct tag *)0)->member,                         \
	    bool: true, int64_t: false)
/* clang-format on */
#define DATABASE(member) MEMBER(status_database, member)
#define NODE(member)     MEMBER(status_node, member)
/*
 * With this initializer, a metric is omitted unless the keeper's status has the
 * key named by "flag".
 */
#define IF_DATABASE(flag) .has_offset = offsetof(struct status_database, flag)
#define IF_NODE(flag)     .has_offset = offsetof(struct status_node, flag)

/* For what a metric is printed. */
enum metric_scope {
	OF_DATABASE,
	OF_ALL_NODES,
	OF_ONLINE_NODES,
	OF_STANDBYS, /* the online nodes but the primary */
};

/* The unit of a member, if it differs from the metric's. */
enum metric_unit { AS_IT_IS, IN_MS, IN_MB };

static const struct metric_family {
	const char *name, *help;
	enum metric_scope scope;
	/*
	 * Computes the metric, and returns false if its value is unknown. NULL
	 * if the value is read directly from a member of the status.
	 */
	bool (*measure)(const struct point *point, int64_t *ret_value);
	bool is_flag;
	enum metric_unit unit;
	size_t offset, has_offset;
} families[] = {
	{ "view_active", "1 while the keepers here may decide",
	    DATABASE(view.active) },
	{ "keepers_configured", "Keepers of all configured nodes",
	    DATABASE(view.keepers) },
	{ "keepers_here", "Keepers that this keeper is connected to",
	    .measure = connected_keepers },
	{ "promotions_paused", "1 between gaussha pause and resume",
	    DATABASE(record.held) },
	{ "has_primary", "1 while there is a primary", .measure = has_primary },
	{ "takeover_safe",
	    "1 if another node would take over without losing a commit if the primary failed",
	    DATABASE(outlook.safe) },
	{ "takeover_seconds",
	    "How long commits would wait if the primary's node failed now",
	    .measure = takeover_time },
	{ "writes_waiting_seconds",
	    "How long commits on the primary have waited for standbys",
	    DATABASE(service.writes_waiting_s),
	    IF_DATABASE(service.has.writes_waiting_s) },
	{ "ports_unreachable",
	    "Client and replication ports that no other node reaches",
	    DATABASE(service.ports_unreachable), IF_DATABASE(has.service) },
	{ "region_leads",
	    "1 if this region leads, 0 if it follows the other one",
	    DATABASE(region.leads), IF_DATABASE(has.region) },
	{ "region_other_answers", "1 while the other region answers",
	    DATABASE(region.other_answers), IF_DATABASE(has.region) },
	{ "region_lag_bytes", "WAL that the following region is known to lack",
	    DATABASE(region.lag_bytes), IF_DATABASE(region.has.lag_bytes) },
	{ "region_lag_seconds",
	    "The following region has all commits that are older than this",
	    DATABASE(region.lag_ms), IF_DATABASE(region.has.lag_ms),
	    .unit = IN_MS },
	{ "max_lag_bytes", "The parameter max_lag_bytes, if it is set",
	    DATABASE(loss_limit.max_lag_bytes), IF_DATABASE(has.loss_limit) },
	{ "takeover_would_lose",
	    "1 if another node would take over by max_lag_bytes, and commits could be lost",
	    DATABASE(loss_limit.would_lose), IF_DATABASE(has.loss_limit) },
	{ "last_loss_timestamp_seconds",
	    "Time of the last takeover by max_lag_bytes",
	    DATABASE(last_loss.when), IF_DATABASE(has.last_loss) },
	{ "last_loss_bytes", "Reported WAL that this takeover lost",
	    DATABASE(last_loss.bytes), IF_DATABASE(has.last_loss) },
	{ "last_loss_unreported_seconds",
	    "Time after the last report whose commits it may have lost, too",
	    .measure = last_loss_unreported },
	{ "last_backup_timestamp_seconds",
	    "Start of the newest good backup, or 0 if there is none",
	    DATABASE(backup.when), IF_DATABASE(has.backup) },
	{ "record_term", "Term of the last granted promotion",
	    DATABASE(record.term) },
	{ "record_rules", "Rules that a promotion must satisfy",
	    .measure = record_rules },
	{ "waits_for_rearm",
	    "1 after the one failover of mode=lite, until gaussha rearm",
	    DATABASE(record.spent) },
	{ "metadatabase_reached",
	    "1 if this node's last connection to the metadatabase succeeded",
	    .measure = metadatabase_reached },
	{ "metadatabase_backlog",
	    "Events that this node has not yet written to the metadatabase",
	    DATABASE(metadatabase.backlog), IF_DATABASE(has.metadatabase) },
	{ "slot_wal_kept_bytes",
	    "WAL that is kept for the oldest logical or unused replication slot",
	    DATABASE(wal.slot_mb), IF_DATABASE(has.wal), .unit = IN_MB },
	{ "wal_disk_full_seconds",
	    "When WAL that piles up would fill the primary's disk at the present rate",
	    DATABASE(wal.full_in_s), IF_DATABASE(wal.has.full_in_s) },
	{ "node_heard", "1 while the node's keeper responds", OF_ALL_NODES,
	    .measure = node_online },
	{ "node_running", "1 while the node's database runs", OF_ONLINE_NODES,
	    NODE(running) },
	{ "node_answers", "1 while the node's database answers",
	    OF_ONLINE_NODES, NODE(answered) },
	{ "node_building", "1 while the node's data is rebuilt",
	    OF_ONLINE_NODES, NODE(building) },
	{ "node_receiving", "1 if a standby is connected to its upstream",
	    OF_ONLINE_NODES, NODE(receiving) },
	{ "node_leased", "1 if the node has the lease", OF_ONLINE_NODES,
	    NODE(leased) },
	{ "node_gateways", "Gateways that the node pings", OF_ONLINE_NODES,
	    .measure = node_gateways },
	{ "node_gateways_answering", "Gateways that answer the node's pings",
	    OF_ONLINE_NODES, .measure = node_gateways_answering },
	{ "node_primary", "1 if the database is the primary", OF_ONLINE_NODES,
	    .measure = node_primary },
	{ "node_could_take_over",
	    "1 if the node could be promoted if the primary failed",
	    OF_STANDBYS, .measure = node_could_take_over },
	{ "node_could_serve",
	    "1 if the node's database runs and has all that clients need",
	    OF_ONLINE_NODES, NODE(could_serve), IF_NODE(has.could_serve) },
	{ "node_defect",
	    "1 with the kind, cause and remedy of a node's worst defect",
	    OF_ALL_NODES, .measure = node_defect },
	{ "node_synchronous", "1 for a standby that commits wait for",
	    OF_STANDBYS, .measure = node_synchronous },
	{ "node_term", "Highest term that the database knows", OF_ONLINE_NODES,
	    .measure = node_term },
	{ "node_lsn_bytes", "End of the database's WAL", OF_ALL_NODES,
	    .measure = node_lsn },
	{ "node_lag_bytes", "WAL that the primary has and this node lacks",
	    OF_ALL_NODES, .measure = node_lag },
	{ "node_replay_age_seconds",
	    "Age of the WAL that a standby replays, while more is waiting",
	    OF_STANDBYS, NODE(replay_age_ms), IF_NODE(has.replay_age_ms),
	    .unit = IN_MS },
	{ "node_replay_paused",
	    "1 if a standby's replay is paused, which can delay a failover",
	    OF_STANDBYS, NODE(replay_paused), IF_NODE(has.replay_paused) },
	{ "node_disk_percent", "How full the database's disk is",
	    OF_ONLINE_NODES, NODE(disk_percent), IF_NODE(has.disk_percent) },
	{ "node_wal_bytes", "WAL files on the node", OF_ONLINE_NODES,
	    NODE(wal_mb), IF_NODE(has.wal_mb), .unit = IN_MB },
	{ "node_wal_kept_bytes",
	    "WAL that the primary keeps because this node does not stream",
	    OF_ALL_NODES, NODE(wal_kept_mb), IF_NODE(has.wal_kept_mb),
	    .unit = IN_MB },
	{ "node_archive_waiting", "WAL files that the primary has to archive",
	    OF_ONLINE_NODES, NODE(archive_waiting),
	    IF_NODE(has.archive_waiting) },
	{ "node_archive_late_seconds",
	    "How long the first of these files has been waiting",
	    OF_ONLINE_NODES, NODE(archive_late_s),
	    IF_NODE(has.archive_late_s) },
	{ "node_read_only", "1 if default_transaction_read_only is on",
	    OF_ONLINE_NODES, NODE(read_only), IF_NODE(has.read_only) },
	{ "node_waits_for_restart",
	    "1 if a changed setting waits for a restart", OF_ONLINE_NODES,
	    .measure = node_waits_for_restart },
};

/*
 * Prints a label. OpenMetrics requires an escape for a newline, a quote and a
 * backslash.
 */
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

/* The label is not called "cluster", which many sites add by themselves. */
static void
put_cluster_label(FILE *out, const char *cluster)
{
	if (cluster[0] != '\0')
		put_label(out, ",cluster_name", cluster);
}

static void
put_defect_labels(FILE *out, const struct status_defect *defect)
{
	put_label(out, ",kind", defect->kind);
	put_label(out, ",cause", defect->cause);
	put_label(out, ",remedy", defect->remedy);
}

/* Returns false if the metric is omitted for this database or node. */
static bool
measure(const struct metric_family *family, const struct point *point,
    int64_t *ret_value)
{
	const char *of =
	    point->node != NULL ? (const void *)point->node : point->database;
	const void *member = of + family->offset;

	if ((family->scope >= OF_ONLINE_NODES &&
		!status_lookup_is_online(point->node)) ||
	    (family->scope == OF_STANDBYS && point->node == point->primary))
		return false;
	if (family->measure != NULL)
		return family->measure(point, ret_value);
	*ret_value =
	    family->is_flag ? *(const bool *)member : *(const int64_t *)member;
	if (family->unit == IN_MS)
		*ret_value /= 1000;
	if (family->unit == IN_MB)
		*ret_value *= 1024 * 1024;
	return family->has_offset == 0 ||
	       *(const bool *)(of + family->has_offset);
}

static void
print_point(size_t family, const struct point *point, FILE *out)
{
	int64_t value;
	char buf[32];

	if (!measure(&families[family], point, &value))
		return;
	fprintf(out, "gaussha_%s{", families[family].name);
	put_label(out, "database", point->database->name);
	if (point->node != NULL)
		put_label(out, ",node", status_lookup_name(point->node, buf));
	if (families[family].measure == node_defect)
		put_defect_labels(out, status_lookup_defect(point->node));
	put_cluster_label(out, point->cluster);
	fprintf(out, "} %" PRId64 "\n", value);
}

static void
print_database(size_t family, const char *cluster,
    const struct status_database *database, FILE *out)
{
	struct point point = { .cluster = cluster,
		.database = database,
		.primary = status_lookup_primary(database) };

	if (families[family].scope == OF_DATABASE) {
		print_point(family, &point, out);
		return;
	}
	point.node = database->nodes;
	for (; point.node != NULL; point.node = point.node->next)
		print_point(family, &point, out);
}

/* Returns false for a finding that repeats an earlier id and node, because a
 * time series must not appear twice. */
static bool
is_first_of_series(const struct status_database *database,
    const struct status_finding *finding)
{
	const struct status_finding *other = database->findings;

	for (; other != finding; other = other->next)
		if (strcmp(other->id, finding->id) == 0 &&
		    strcmp(other->node, finding->node) == 0)
			return false;
	return true;
}

static void
print_findings(
    const char *cluster, const struct status_database *database, FILE *out)
{
	const struct status_finding *finding = database->findings;

	for (; finding != NULL; finding = finding->next) {
		if (!is_first_of_series(database, finding))
			continue;
		put_label(out, "gaussha_finding{database", database->name);
		put_label(out, ",node", finding->node);
		put_label(out, ",id", finding->id);
		put_label(out, ",severity", finding->severity);
		put_cluster_label(out, cluster);
		fprintf(out, "} %d\n", !finding->accepted);
	}
}

static void
print_head(const char *name, const char *help, FILE *out)
{
	fprintf(out, "# HELP gaussha_%s %s.\n# TYPE gaussha_%s gauge\n", name,
	    help, name);
}

static void
print_status(const struct keeper_status *status, FILE *out)
{
	const struct status_database *database;

	for (size_t i = 0; i < G_N_ELEMENTS(families); i++) {
		print_head(families[i].name, families[i].help, out);
		for (database = status->databases; database != NULL;
		     database = database->next)
			print_database(i, status->cluster_name, database, out);
	}
	print_head("finding",
	    "1 for each finding of the keeper, or 0 if it is accepted", out);
	for (database = status->databases; database != NULL;
	     database = database->next)
		print_findings(status->cluster_name, database, out);
	disks_print_metrics(out);
}

void
metrics_text_print(const struct keeper_status *status, FILE *out)
{
	print_head(
	    "keeper_answers", "1 while the keeper of this node answers", out);
	fprintf(out, "gaussha_keeper_answers %d\n", status != NULL);
	if (status != NULL)
		print_status(status, out);
	fputs("# EOF\n", out);
}

char *
metrics_text(const struct keeper_status *status)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	if (out != NULL)
		metrics_text_print(status, out);
	if (out == NULL || fclose(out) != 0)
		g_error("out of memory");
	return text;
}
