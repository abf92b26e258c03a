/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/dispatch/database_events.h"

#include <string.h>

#include "keeper/core/promotion/activity.h"
#include "keeper/dispatch/observer_events.h"
#include "keeper/dispatch/own_report.h"
#include "keeper/features/region/region_link.h"
#include "keeper/features/region/region_run.h"
#include "keeper/keeper.h"
#include "keeper/services/database/database_report.h"
#include "lib/text.h"

/* For this long after the loss of a primary, each keeper polls its standby's
 * WAL position at a short interval. */
#define ORPHANED_MS 5000

void
database_events_done(struct database *database)
{
	observer_stop(database);
	region_link_stop(database);
	port_watch_stop(database);
	metadatabase_export_stop(database);
}

void
database_events_on_group(struct database *database, uint32_t self,
    const struct partition_group *group, struct moment now)
{
	bool is_sender =
	    decide_history_sender(self, &database->view.group, group);

	database->self = self;
	peers_regroup(&database->peers, group->nodes, group->nnodes);
	view_run_on_group(database, group, now);
	if (group->nnodes == 0)
		return;
	if (is_sender)
		history_run_send(database);
	/* Earlier reports do not count in a new group, so send one at once. */
	database_report_again(database, now);
}

void
database_events_on_verdict(struct database *database,
    const struct partition_verdict *verdict, const char *not_exclusive,
    struct moment now)
{
	database->not_exclusive = not_exclusive;
	view_run_on_verdict(database, verdict, now);
}

void
database_events_on_written(
    struct database *database, uint32_t tag, bool ok, struct moment now)
{
	uint32_t file = tag % DATABASE_TAGS;

	if (file == DATABASE_TAG_WATERMARK)
		own_data_on_written(database, ok, now);
	else if (file == DATABASE_TAG_ENDING)
		cause_watch_on_written(database, ok, now);
	else if (file == DATABASE_TAG_EXPORTED)
		metadatabase_export_on_written(database, ok);
	else if (file == DATABASE_TAG_HISTORY)
		history_run_on_written(database, ok, now);
	else
		view_run_on_written(database, ok, now);
}

/* When the primary is lost, observes the server at once, because the choice of
 * the successor depends on the standbys' present positions. */
static void
track_primary(struct database *database, struct moment now)
{
	bool had = database->has_primary;

	database->has_primary = peers_primary(&database->peers, now) != NULL;
	if (database->has_primary || had)
		database->had_primary_at = now;
	database->is_orphaned =
	    !database->has_primary &&
	    moment_is_recent(database->had_primary_at, ORPHANED_MS, now);
	if (!had || database->has_primary)
		return;
	observer_poll_soon(database);
	observer_tick(database, now);
}

void
database_events_on_report(
    struct database *database, const struct report *report, struct moment now)
{
	const struct peer *peer = peers_get(&database->peers, report->node);
	unsigned last_request = peer == NULL ? 0 : peer->report.survey_request;

	if (!peers_post(&database->peers, report, now))
		return;
	loss_limit_on_report(database, report, now);
	loss_limit_tick(database, now);
	if (report->node != database->self && report->survey_request != 0 &&
	    report->survey_request != last_request) {
		observer_survey_now(database);
		observer_tick(database, now);
	}
	promotion_run_tick(database, now);
	if (report->node != database->self)
		upstream_tick(database, now);
	wal_test_tick(database, now);
	track_primary(database, now);
	database_events_publish(database, now);
}

void
database_events_on_promotion(struct database *database,
    const struct promotion_entry *entry, struct moment now)
{
	history_run_add(database, entry, now);
	metadatabase_export_warn_of_dropped(database);
}

void
database_events_publish(struct database *database, struct moment now)
{
	static struct report own;

	if (database->registration.node[0] != '\0') {
		restart_in_place_tick(database, now);
		own_report_make(database, &own);
		node_attributes_tick(database, &own, now);
	}
	pacemaker_messages_send(database->keeper, now);
}

static void
tick_electors(struct database *database, struct moment now)
{
	view_run_announce_witness(database, now);
	electors_tick(database, !activity_is_busy(database), now);
}

static void
note_active_view(struct database *database, struct moment now)
{
	if (view_is_active(&database->view))
		database->active_at = now;
}

/*
 * The parts of a database, in the order in which they are polled. The order
 * matters: observations come first, and the report follows all parts that it
 * describes.
 */
static void (*const ticks[])(struct database *database, struct moment now) = {
	view_run_check_disk,
	own_defect_tick,
	observer_tick,
	hot_standby_consistency_tick,
	region_link_tick,
	region_run_tick,
	loss_limit_tick,
	promotion_run_tick,
	syncrep_tick,
	upstream_tick,
	hot_standby_blockers_tick,
	standby_task_tick,
	own_data_tick,
	read_only_tick,
	archive_handover_tick,
	archive_hold_tick,
	archive_permit_tick,
	wal_limit_tick,
	switchover_tick,
	drain_run_tick,
	wal_test_tick,
	incumbent_tick,
	double_primary_tick,
	address_conflict_tick,
	tick_electors,
	port_watch_tick,
	standstill_tick,
	stop_watch_tick,
	track_primary,
	note_active_view,
	cause_watch_tick,
	stop_watch_kill_tick,
	result_watch_tick,
	file_watch_tick,
	history_run_tick,
	metadatabase_export_tick,
	database_report,
	database_events_publish,
	monitor_watch_tick,
	lrm_watch_tick,
	start_retry_tick,
	alerts_tick,
};

void
database_events_tick(struct database *database, struct moment now)
{
	for (size_t i = 0; i < sizeof(ticks) / sizeof(ticks[0]); i++)
		ticks[i](database, now);
}

void
database_events_init(struct database *database, const char *name, uint32_t tag,
    struct keeper *keeper, const struct stored_state *found,
    const struct history *history)
{
	memset(database, 0, sizeof(*database));
	database->region.side = -1;
	database->keeper = keeper;
	TEXT_COPY(database->name, name);
	database->tag = tag;
	database->make_report = own_report_make;
	if (history != NULL)
		database->history = *history;
	view_run_init(database, found);
	observer_init(database);
	node_attributes_init(database);
	metadatabase_export_init(database);
}
