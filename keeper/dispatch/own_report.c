/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/dispatch/own_report.h"

#include <stdio.h>
#include <string.h>

#include "keeper/core/promotion/promotion_status.h"
#include "keeper/keeper.h"
#include "lib/text.h"

static void
report_senders(const struct db_worker_observation *seen, struct report *report)
{
	for (unsigned i = 0; i < seen->nsenders && i < REPORT_SENDERS_MAX;
	     i++) {
		const struct sender *sender = &seen->senders[i];
		struct report_sender *to = &report->senders[report->nsenders++];

		TEXT_COPY(to->name, sender->name);
		TEXT_COPY(to->state, sender->state);
		TEXT_COPY(to->sync_state, sender->sync_state);
		to->flushed = sender->flushed;
		to->replayed = sender->replayed;
	}
}

static void
report_server(const struct db_worker_observation *seen, struct report *report)
{
	report->incarnation.id = seen->incarnation;
	report->answered = seen->run != 0;
	if (!report->answered)
		return;
	report->role = seen->state.role;
	report->cascaded |= seen->state.role == ROLE_CASCADE_STANDBY;
	report->db_state = seen->state.db_state;
	report->detail = seen->state.detail;
	report->term = seen->state.term;
	report->lsn = seen->state.lsn;
	report->receiving = seen->state.receiving;
	report->replayed_all = seen->state.replayed_all;
	report->building |= seen->state.db_state == DB_STATE_BUILDING;
	report->refusing = seen->is_refusing;
	TEXT_COPY(report->upstream, seen->state.upstream);
	TEXT_COPY(report->ha_host, seen->ha_host);
	report->ha_port = seen->ha_port & 0xffff;
	report_senders(seen, report);
}

static unsigned
region_bits(const struct database *database, const struct report *report,
    struct moment now)
{
	unsigned bits = REPORT_REGION_KNOWN;

	if (!region_state_is_on(database))
		return 0;
	if (database->region.is_confirmed)
		bits |= REPORT_REGION_CONFIRMED;
	if (report->cascaded && !database->registration.cascaded)
		bits |= REPORT_REGION_CASCADE;
	if (region_state_is_leaving(database, now) &&
	    node_attributes_has_no_score(database))
		bits |= REPORT_REGION_GIVES_WAY;
	if (database->region.trust.verifies)
		bits |= REPORT_REGION_VERIFIES;
	if (database->region.trust.key.is_marked)
		bits |= REPORT_REGION_REQUIRES;
	return bits;
}

static void
report_obstacles(const struct database *database, struct moment now,
    struct promotion_obstacles *obstacles)
{
	hot_standby_blocker_text(
	    database, obstacles->reader, sizeof(obstacles->reader));
	snprintf(obstacles->refusal, sizeof(obstacles->refusal), "%.*s",
	    (int)sizeof(obstacles->refusal) - 1,
	    database->upstream.failure.text);
	snprintf(obstacles->request, sizeof(obstacles->request), "%.*s",
	    (int)sizeof(obstacles->request) - 1,
	    promotion_status_obstacle(database, now));
}

static void
add_more(
    const struct database *database, struct moment now, struct report *report)
{
	const struct observer *observer = &database->observer;

	report->has_more = true;
	report->preferences = database->registration.preferences;
	report->task = database->standby_task.kind;
	report->survey = observer->survey;
	archive_handover_correct(database, &report->survey);
	report->survey_request = observer->survey_request;
	strcpy(report->fullest, observer->fullest);
	report->limits = observer->limits;
	if (report->answered)
		report->replayed = observer->replayed;
	report->defect = database->own_defect.defect;
	report->tls = database->own_defect.tls;
	report->fallback = database->own_defect.fallback;
	if (!report->answered)
		report->fallback.lacking[0] = '\0';
	report->ending = database->cause_watch.ending.kind;
	report->knows_electors = true;
	report->region = region_bits(database, report, now);
	report->access = database->access;
	drain_run_report(database, now, &report->drain);
	wal_test_report(database, now, &report->wal_test);
	report->is_requested = switchover_is_for_us(database, now);
	report->has_saved_rows =
	    database->is_registered && database->has_saved_rows;
	own_data_report(database, report);
	port_watch_report(database, &report->service);
	commit_watch_report(database, &report->service);
	stop_watch_report(database, now, report);
	report_obstacles(database, now, &report->obstacles);
	result_watch_report(database, &report->symptoms);
	file_watch_report(database, report);
	report->rebuild_error = database->rebuild_error;
	report->is_inconsistent =
	    database->consistency.doubt != CONSISTENCY_SOUND;
	if (report->answered)
		report->began = observer->seen.run;
}

void
own_report_make(const struct database *database, struct report *report)
{
	struct keeper *keeper = database->keeper;
	const struct request_registration *of = &database->registration;
	const struct observer *observer = &database->observer;
	struct moment now = keeper_now(keeper);
	struct why why;

	memset(report, 0, sizeof(*report));
	report->node = database->self;
	report->counter = database->own.counter;
	report->percent = observer->percent;
	report->building = observer->is_building;
	report->has_database = database->is_registered;
	/* The agent reports the node's name. Until then, use the one in
	 * corosync.conf. */
	TEXT_COPY(report->name,
	    of->node[0] != '\0' ? of->node
				: connection_name_of(keeper, database->self));
	TEXT_COPY(report->zone, of->zone);
	TEXT_COPY(report->version, GAUSSHA_VERSION);
	report->location =
	    (struct location){ of->zone_number & 0xff, of->city_number & 0xff };
	report->cascaded = of->cascaded;
	report->running = observer->pid != 0;
	report->died = node_attributes_has_died(database, now);
	report->reviving = database->restart_in_place.is_under_way
			       ? database->restart_in_place.number
			       : 0;
	report->yields = node_attributes_yields(database, now);
	report->sick = of->sick[0] != '\0';
	/* Report a requested rebuild before it begins, because the primary must
	 * first choose other synchronous standbys; see add_standby() and
	 * can_acknowledge(). */
	report->wants_build =
	    of->wants_build ||
	    (database->standby_task.kind == REQUEST_TASK_REBUILD &&
		!standby_task_awaits_check(database));
	report->reach = qdevice_state_reach(&keeper->qdevice_state, now);
	report->leased = node_lease_is_held(keeper, now);
	report->watchdog = node_watchdog_state(database, &why);
	report->has_grant = promotion_status_may_have_grant(database);
	report->heeded.view = database->upstream.view;
	report->heeded.ncalls = database->upstream.nprocessed;
	TEXT_COPY(report->application_name, database->application_name);
	if (observer->is_seen && report->running)
		report_server(&observer->seen, report);
	if (report->role == ROLE_PRIMARY && report->term == 0)
		report->term = database->incumbent.term;
	add_more(database, now, report);
	loss_limit_report(database, now, report);
}
