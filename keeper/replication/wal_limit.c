/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/wal_limit.h"

#include <stdio.h>
#include <string.h>

#include "keeper/database.h"
#include "keeper/region/region_state.h"
#include "keeper/replication/decide_wal_limit.h"
#include "lib/log.h"

#define SET_MS 5000
/* Interval between attempts, so that the next survey can show the change. */
#define AGAIN_MS 15000

uint32_t
wal_limit_least_room_mb(const struct database *database, struct moment now)
{
	uint32_t least = 0;

	PEERS_EACH_HEARD (report, &database->peers, now) {
		const struct wal_kept *wal = &report->survey.wal;
		uint32_t mb = wal->free_mb < UINT32_MAX - wal->mb
				  ? wal->mb + wal->free_mb
				  : UINT32_MAX;

		if (report->receiving && wal->mb != 0 &&
		    (least == 0 || mb < least))
			least = mb;
	}
	return least;
}

static struct wal_limit_facts
gather_limit_facts(const struct database *database, struct moment now)
{
	const struct survey *survey = &database->observer.survey;
	const struct peers *peers = &database->peers;
	struct wal_limit_facts facts = {
		.percent = database->registration.wal_limit,
		.wal = survey->wal,
		.other_room_mb = database->region->other_room_mb,
		.oldest = survey->slots.oldest,
	};

	PEERS_EACH_HEARD (report, peers, now) {
		facts.is_building |= report->building;
		if (report->receiving && report->survey.wal.mb != 0 &&
		    report->survey.wal.free_mb < facts.wal.free_mb)
			facts.wal.free_mb = report->survey.wal.free_mb;
	}
	return facts;
}

static bool
send_throttled(struct database *database, struct db_worker_request *request,
    struct moment *asked_at, struct moment now)
{
	if ((asked_at->ms != 0 &&
		moment_between_ms(*asked_at, now) < AGAIN_MS) ||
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
	snprintf(request.names, sizeof(request.names), "%s", name);
	return send_throttled(database, &request, &database->wal_limit->dropped_at, now);
}

static enum content
content_of(const struct database *database, const struct slot *slot)
{
	if (!slot->is_logical &&
	    region_notice_names(&database->region->other, slot->name))
		return CONTENT_CONTAINED;
	return former_names_slot_content(&database->wal_limit->names, slot);
}

static void
enforce_limit(struct database *database, struct moment now)
{
	struct wal_limit_facts facts = gather_limit_facts(database, now);
	struct db_worker_request request = {
		.operation = DB_WORKER_LIMIT_WAL,
		.limit_kb = decide_wal_limit_kb(&facts),
	};

	if (request.limit_kb != 0 && database->registration.full &&
	    send_throttled(database, &request, &database->wal_limit->limited_at, now))
		log_info(
		    "%s: max_size_for_xlog_prune becomes %u MB, by wal_limit=%u",
		    database->name, (unsigned)((request.limit_kb + 1) >> 10),
		    facts.percent);
	if (decide_wal_limit_drops(&facts) &&
	    drop_slot(database, facts.oldest.name,
		content_of(database, &facts.oldest), now))
		log_warning(
		    "%s: the unused replication slot %s is dropped: it keeps %u MB of WAL, more than wal_limit=%u allows",
		    database->name, facts.oldest.name, facts.oldest.mb,
		    facts.percent);
}

/* Also on a standby: a former primary keeps its slots, and they would hold WAL
 * after its next promotion. */
static void
drop_former(struct database *database, struct moment now)
{
	const char *name = former_names_find_slot(
	    &database->wal_limit->names, &database->observer.survey.slots);

	if (name != NULL && drop_slot(database, name, CONTENT_CONTAINED, now))
		log_info(
		    "%s: the replication slot %s is dropped: its node has left the cluster",
		    database->name, name);
}

/* A former leader of the other region streams from the present one, and its
 * slot here would keep WAL up to the limit. */
static void
drop_former_leader(struct database *database, struct moment now)
{
	const struct region_notice *other = &database->region->other;
	struct region_facts facts = region_state_facts(database, now);
	struct slots slots = database->observer.survey.slots;
	char *rest;

	if (!facts.is_heard || facts.other.stance != REGION_FOLLOWS ||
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
wal_limit_review(struct database *database, struct moment now)
{
	former_names_note(&database->wal_limit->names, &database->peers,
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
