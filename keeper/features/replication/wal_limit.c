/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/replication/wal_limit.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "cpg/partition.h"
#include "keeper/database.h"
#include "lib/array.h"
#include "lib/log.h"
#include "lib/text.h"

/* The lowest limit that GaussHA sets. openGauss keeps this much WAL anyway, by
 * the default of wal_keep_segments. */
#define LEAST_MB 256
/* The highest value of max_size_for_xlog_prune that openGauss accepts, which is
 * also its default. */
#define MOST_KB INT32_MAX
/*
 * GaussHA's values of max_size_for_xlog_prune are 1 kB short of a whole MB,
 * like openGauss's default. So any other value is known to be an
 * administrator's.
 */
#define OUR_MARK 1023

static bool
is_limit_enabled(const struct database *database)
{
	const struct wal_usage *wal = &database->observer.survey.wal;

	return database->registration.wal_limit != 0 && wal->mb != 0 &&
	       wal->limit_kb != 0;
}

/*
 * Returns the space that the WAL could use: its present size plus the least
 * free space of the primary and its streaming standbys, which keep the same
 * WAL. The other region's space is a limit also while that region is absent,
 * because it will receive all WAL that is kept for it.
 */
static uint64_t
capacity_kb(const struct database *database, struct moment now)
{
	const struct wal_usage *wal = &database->observer.survey.wal;
	uint64_t other_mb = database->region.other_capacity_mb;
	uint64_t free_mb = wal->free_mb, mb;

	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (report->receiving && report->survey.wal.mb != 0)
			free_mb = MIN(free_mb, report->survey.wal.free_mb);
	mb = wal->mb + free_mb;
	return (other_mb != 0 ? MIN(mb, other_mb) : mb) << 10;
}

static uint32_t
wanted_kb(const struct database *database, struct moment now)
{
	uint64_t mb = (capacity_kb(database, now) >> 10) *
		      database->registration.wal_limit / 100;

	return (uint32_t)MIN((MAX(mb, LEAST_MB) << 10) - 1, MOST_KB);
}

uint32_t
decide_wal_limit_kb(const struct database *database, struct moment now)
{
	uint32_t present = database->observer.survey.wal.limit_kb;
	uint32_t wanted = wanted_kb(database, now);
	bool fits = present < capacity_kb(database, now);

	if (!is_limit_enabled(database) || present == wanted)
		return 0;
	if (present % 1024 != OUR_MARK)
		return fits ? 0 : wanted;
	/* Free space changes all the time: ignore small differences. */
	return fits && present > wanted - wanted / 5 &&
		       present < (uint64_t)wanted + wanted / 10
		   ? 0
		   : wanted;
}

/*
 * Never drops a logical slot, because its subscriber would miss rows. Drops no
 * slot while a standby is being rebuilt, because the rebuild may need it.
 */
bool
decide_wal_limit_drops(const struct database *database, struct moment now)
{
	const struct survey *survey = &database->observer.survey;
	uint32_t wanted = wanted_kb(database, now);

	return is_limit_enabled(database) &&
	       !PEERS_ANY(report, &database->peers, now, report->building) &&
	       !survey->slots.oldest.is_logical &&
	       survey->slots.oldest.mb > MAX(survey->wal.limit_kb, wanted) >>
		   10;
}

#define SET_MS 5000
/*
 * Interval between attempts to set the WAL limit or drop a slot, so that the
 * keeper's next survey of the server can show the result.
 */
#define AGAIN_MS 15000

uint32_t
wal_limit_least_capacity_mb(const struct database *database, struct moment now)
{
	uint32_t least = 0;

	PEERS_EACH_REPORTING (report, &database->peers, now) {
		const struct wal_usage *wal = &report->survey.wal;
		uint32_t mb = wal->mb + MIN(wal->free_mb, UINT32_MAX - wal->mb);

		if (report->receiving && wal->mb != 0 &&
		    (least == 0 || mb < least))
			least = mb;
	}
	return least;
}

static bool
send_throttled(struct database *database, struct db_worker_request *request,
    struct moment *asked_at, struct moment now)
{
	if (moment_is_recent(*asked_at, AGAIN_MS, now) ||
	    observer_ask(database, request, SET_MS, now) == 0)
		return false;
	*asked_at = now;
	return true;
}

static bool
drop_slot(struct database *database, const char *name, enum content content,
    struct moment now)
{
	struct db_worker_request request = { .operation = DB_WORKER_DROP_SLOT };
	struct overwrite_facts slot = { .content = content };

	if (decide_overwrite(&slot) != OVERWRITE_ALLOWED)
		return false;
	TEXT_COPY(request.names, name);
	return send_throttled(
	    database, &request, &database->wal_limit.dropped_at, now);
}

static enum content
content_of(const struct database *database, const struct slot *slot)
{
	if (!slot->is_logical &&
	    region_notice_names(&database->region.other, slot->name))
		return CONTENT_CONTAINED;
	return wal_slot_names_content(&database->wal_limit.names, slot);
}

static void
enforce_limit(struct database *database, struct moment now)
{
	const struct slot *oldest = &database->observer.survey.slots.oldest;
	unsigned percent = database->registration.wal_limit;
	struct db_worker_request request = {
		.operation = DB_WORKER_LIMIT_WAL,
		.limit_kb = decide_wal_limit_kb(database, now),
	};

	if (request.limit_kb != 0 && database->registration.full &&
	    send_throttled(
		database, &request, &database->wal_limit.limited_at, now))
		log_info(
		    "%s: max_size_for_xlog_prune becomes %u MB, by wal_limit=%u",
		    database->name, (unsigned)((request.limit_kb + 1) >> 10),
		    percent);
	if (decide_wal_limit_drops(database, now) &&
	    drop_slot(
		database, oldest->name, content_of(database, oldest), now))
		log_warning(
		    "%s: the unused replication slot %s is dropped: it keeps %u MB of WAL, more than wal_limit=%u allows",
		    database->name, oldest->name, oldest->mb, percent);
}

/*
 * Drops the slot of a node that has left the cluster. Runs on a standby too,
 * because a former primary keeps its slots, and they would hold WAL after its
 * next promotion.
 */
static void
drop_former(struct database *database, struct moment now)
{
	const char *name = wal_slot_names_find_orphan(
	    &database->wal_limit.names, &database->observer.survey.slots);

	if (name != NULL && drop_slot(database, name, CONTENT_CONTAINED, now))
		log_info(
		    "%s: the replication slot %s is dropped: its node has left the cluster",
		    database->name, name);
}

/*
 * Drops the slot of the node of the other region that formerly streamed from
 * this primary. That node now streams from another node of its region, and its
 * slot here would keep WAL up to the limit.
 */
static void
drop_former_leader(struct database *database, struct moment now)
{
	const struct region_notice *other = &database->region.other;
	struct region_facts facts = region_state_facts(database, now);
	struct slots slots = database->observer.survey.slots;
	char *rest;

	if (!facts.is_reporting || facts.other.stance != REGION_FOLLOWS ||
	    !facts.has_head || other->nstreaming < other->nnodes ||
	    region_state_namesake(database, now) != NULL)
		return;
	for (const char *name = strtok_r(slots.unused, " ", &rest);
	     name != NULL; name = strtok_r(NULL, " ", &rest))
		if (region_notice_names(other, name) &&
		    drop_slot(database, name, CONTENT_CONTAINED, now))
			log_info(
			    "%s: the replication slot %s is dropped: its node streams from the other region's leader",
			    database->name, name);
}

void
wal_limit_tick(struct database *database, struct moment now)
{
	wal_slot_names_update(&database->wal_limit.names, &database->peers,
	    &database->view.verdict);
	if (!database->observer.survey.is_made || !observer_sees(database) ||
	    database->grant != DATABASE_GRANT_NONE)
		return;
	if (observer_sees_primary(database)) {
		enforce_limit(database, now);
		drop_former_leader(database, now);
	}
	drop_former(database, now);
}

/* Kept WAL causes a warning when it reaches this size, a quarter of the limit,
 * or the size of the free space. */
#define MUCH_MB 2048
/* Less kept WAL than this is ignored, because even an active subscriber can lag
 * by a few files. */
#define PILE_MB  64
#define TEXT_MAX 32

uint32_t
wal_forecast_retained_mb(
    const struct peers *peers, const struct peer *peer, struct moment now)
{
	const struct report *primary = peers_primary(peers, now);
	struct lsn has = peer->rate.last.end;
	uint64_t mb;

	if (primary == NULL || peer->node == primary->node ||
	    !peer->has_report || !peer->report.has_database ||
	    peer->report.cascaded || has.bytes > primary->lsn.bytes ||
	    (peers_presence(peer, now) != PEERS_AWAY && peer->report.receiving))
		return 0;
	mb = (primary->lsn.bytes - has.bytes) >> 20;
	return (uint32_t)MIN(mb, primary->survey.wal.mb);
}

static const char *
size_text(uint32_t mb, char buf[TEXT_MAX])
{
	if (mb < 10240)
		snprintf(buf, TEXT_MAX, "%u MB", mb);
	else
		snprintf(buf, TEXT_MAX, "%u GB", mb >> 10);
	return buf;
}

static void
append_time_to_full(struct wal_forecast *forecast)
{
	int64_t minutes = (forecast->full_in_s + 59) / 60;
	bool is_soon = minutes < 120;

	if (forecast->full_in_s >= 0)
		why_set(&forecast->warning,
		    "%s; at this rate its disk would be full in %" PRId64 " %s",
		    forecast->warning.text, is_soon ? minutes : minutes / 60,
		    is_soon ? "min" : "h");
}

static void
warn_of_node(const struct report *primary, const char *node, uint32_t mb,
    struct wal_forecast *forecast)
{
	const struct wal_usage *wal = &primary->survey.wal;
	uint32_t limit_mb = wal->limit_kb / 1024 + 1;
	char size[TEXT_MAX];

	why_set(&forecast->warning,
	    "%s keeps %s of WAL, because %s does not stream", primary->name,
	    size_text(mb, size), node);
	append_time_to_full(forecast);
	if (limit_mb < (uint64_t)wal->mb + wal->free_mb)
		why_set(&forecast->warning,
		    "%s, but beyond %s %s is given up and must be rebuilt",
		    forecast->warning.text, size_text(limit_mb, size), node);
	why_set(&forecast->remedy,
	    "start %s, or if it is lost: pcs cluster node remove %s --skip-offline",
	    node, node);
}

static void
warn_of_slot(const struct report *primary, bool is_dropped,
    struct wal_forecast *forecast)
{
	const struct slot *slot = &primary->survey.slots.oldest;
	char size[TEXT_MAX];

	why_set(&forecast->warning,
	    "%s keeps %s of WAL for the %s replication slot %s", primary->name,
	    size_text(slot->mb, size), slot->is_logical ? "logical" : "unused",
	    slot->name);
	append_time_to_full(forecast);
	if (is_dropped)
		why_set(&forecast->warning,
		    "%s, but the slot is dropped before",
		    forecast->warning.text);
	why_set(&forecast->remedy,
	    "start its reader, or: select pg_drop_replication_slot('%s'); in gsql, on %s",
	    slot->name, primary->name);
}

/* Returns true if the node with this name has left. */
static bool
has_left(const struct slot_names *names, const char *name)
{
	for (unsigned i = 0; i < names->n; i++)
		if (strcmp(names->list[i].name, name) == 0)
			return names->list[i].node == 0;
	return false;
}

/* Returns the node for which most WAL is kept, or NULL. */
static const struct peer *
find_absent(const struct peers *peers, const struct slot_names *names,
    struct moment now, uint32_t *ret_mb)
{
	const struct peer *absent = NULL;

	*ret_mb = 0;
	EACH_OF (peer, peers->peer, peers->npeers) {
		uint32_t mb = wal_forecast_retained_mb(peers, peer, now);

		if (mb > *ret_mb &&
		    !has_left(names, peer->report.application_name)) {
			*ret_mb = mb;
			absent = peer;
		}
	}
	return absent;
}

static bool
is_much(const struct wal_usage *wal, uint32_t mb)
{
	return mb >= PILE_MB && (mb >= MUCH_MB || mb >= wal->limit_kb / 4096 ||
				    mb >= wal->free_mb);
}

void
wal_forecast_make(const struct peers *peers, const struct slot_names *names,
    bool is_limited, struct moment now, struct wal_forecast *ret_forecast)
{
	const struct report *primary = peers_primary(peers, now);
	const struct peer *absent;
	const struct slot *slot;
	uint32_t mb;
	uint64_t rate;

	*ret_forecast = (struct wal_forecast){ .full_in_s = -1 };
	if (primary == NULL || primary->survey.wal.mb == 0)
		return;
	slot = &primary->survey.slots.oldest;
	absent = find_absent(peers, names, now, &mb);
	rate = wal_rate_get(&peers_get(peers, primary->node)->rate);
	ret_forecast->slot_mb = slot->mb;
	if (rate != 0 && (absent != NULL || slot->mb >= PILE_MB ||
			     primary->survey.archive.nwaiting * 16 >= PILE_MB))
		ret_forecast->full_in_s =
		    (int64_t)(((uint64_t)primary->survey.wal.free_mb << 20) /
			      rate);
	if (absent != NULL && is_much(&primary->survey.wal, mb) &&
	    (mb >= slot->mb ||
		strcmp(slot->name, absent->report.application_name) == 0))
		warn_of_node(primary, absent->report.name, mb, ret_forecast);
	else if (is_much(&primary->survey.wal, slot->mb))
		warn_of_slot(primary,
		    is_limited && decide_overwrite_is_proof(
				      wal_slot_names_content(names, slot)),
		    ret_forecast);
}

/* The owners of replication slots. */

static void
add_name(struct slot_names *names, const char *name, uint32_t node)
{
	unsigned at = 0;

	while (at < names->n && strcmp(names->list[at].name, name) != 0)
		at++;
	if (at == SLOT_OWNERS_MAX)
		memmove(&names->list[0], &names->list[1],
		    --at * sizeof(names->list[0]));
	else if (at == names->n)
		names->n++;
	TEXT_COPY(names->list[at].name, name);
	names->list[at].node = node;
}

/* Returns true if the node reports a different application_name. An empty one
 * does not count: a node without data reports none, and may get its former name
 * again. */
static bool
has_another_name(const struct peer *peer, const char *name)
{
	return peer != NULL && peer->report.application_name[0] != '\0' &&
	       strcmp(peer->report.application_name, name) != 0;
}

void
wal_slot_names_update(struct slot_names *names, const struct peers *peers,
    const struct partition_verdict *cluster)
{
	EACH_OF (one, names->list, names->n)
		if (!partition_is_configured(cluster, one->node) ||
		    has_another_name(peers_get(peers, one->node), one->name))
			one->node = 0;
	EACH_OF (peer, peers->peer, peers->npeers)
		if (peer->has_report &&
		    peer->report.application_name[0] != '\0' &&
		    partition_is_configured(cluster, peer->node))
			add_name(
			    names, peer->report.application_name, peer->node);
}

/* True for a slot name of openGauss's installer, such as "dn_6002". */
static bool
is_installers_name(const char *name)
{
	return text_starts(name, "dn_") && text_has_only(name + 3, TEXT_DIGITS);
}

enum content
wal_slot_names_content(const struct slot_names *names, const struct slot *slot)
{
	bool is_of_node = is_installers_name(slot->name);

	for (unsigned i = 0; i < names->n; i++)
		is_of_node |= strcmp(names->list[i].name, slot->name) == 0;
	return is_of_node && !slot->is_logical ? CONTENT_CONTAINED
					       : CONTENT_UNPROVEN;
}

const char *
wal_slot_names_find_orphan(
    const struct slot_names *names, const struct slots *slots)
{
	for (unsigned i = 0; i < names->n; i++)
		if (names->list[i].node == 0 &&
		    slots_is_unused(slots, names->list[i].name))
			return names->list[i].name;
	return NULL;
}

void
wal_slot_loss_find(const struct peers *peers, struct moment now,
    struct why *ret_warning, struct why *ret_remedy)
{
	const struct report *primary = peers_primary(peers, now);

	ret_warning->text[0] = ret_remedy->text[0] = '\0';
	if (primary == NULL || primary->survey.slots.nlogical == 0)
		return;
	PEERS_EACH_REPORTING (report, peers, now) {
		if (!report->answered || !report->survey.slots.is_known)
			continue;
		if (!report->survey.slots.are_logged) {
			why_set(ret_warning,
			    "enable_slot_log is off on %s: a failover can lose the logical replication slots, and subscribers then miss rows",
			    report->name);
			why_set(ret_remedy,
			    "gs_guc reload -D DATADIR -c enable_slot_log=on   # on every node, as the database's user");
			return;
		}
		if (report->receiving && report->survey.slots.nlogical <
					     primary->survey.slots.nlogical) {
			why_set(ret_warning,
			    "%s lacks a logical replication slot of %s: after a failover to it the subscriber misses rows",
			    report->name, primary->name);
			why_set(ret_remedy, "gaussha rebuild %s", report->name);
		}
	}
}
