/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/database_manager.h"

#include <string.h>

#include "fencing/tolerance.h"
#include "keeper/daemon.h"
#include "keeper/keeper.h"
#include "keeper/observer.h"
#include "keeper/own_report.h"
#include "keeper/promotion/gateway_reach.h"
#include "keeper/promotion/loss_limit.h"
#include "keeper/record/history.h"
#include "keeper/record/store.h"
#include "keeper/region/region_link.h"
#include "keeper/region/region_run.h"
#include "keeper/replication/standby_task.h"
#include "lib/log.h"
#include "lib/text.h"

static void apply_effects(struct database *database,
    const struct view_effects *effects, struct moment now);

static void
send_message(struct database *database, const struct message *message)
{
	static unsigned char buf[MESSAGE_CODE_MAX];
	size_t n =
	    message_code_put_message(buf, sizeof(buf), database->name, message);

	if (n == 0)
		daemon_leave_group(database->keeper, "a message is too large");
	else
		(void)connection_send(database->keeper, buf, n);
}

static void
write_stored_state(struct database *database, struct moment now)
{
	static unsigned char buf[STORE_BYTES_MAX];
	struct view_effects effects;
	char file[STORE_NAME_MAX];
	size_t n = store_put_state(
	    buf, sizeof(buf), database->name, &database->view.writing);

	store_record_file(database->name, file);
	database->manager.writing_since = now;
	if (n > 0 && database->manager.nabandoned == 0 &&
	    daemon_write(database->keeper, database->tag | DATABASE_TAG_STATE,
		file, buf, n))
		return;
	if (database->manager.nabandoned == 0)
		log_error("%s: the record cannot be given to the disk",
		    database->name);
	view_on_written(&database->view, false, &effects);
	apply_effects(database, &effects, now);
}

/* Reports the result of an update only to the part that requested it, and all
 * other effects to both: promotion_run.h and syncrep.h. */
static void
dispatch_effect(
    struct database *database, enum view_effect effect, struct moment now)
{
	bool is_update = effect == VIEW_UPDATE_DONE ||
			 effect == VIEW_UPDATE_REFUSED ||
			 effect == VIEW_UPDATE_UNKNOWN;
	enum database_requester requester = database->manager.requester;

	if (is_update)
		database->manager.requester = DATABASE_NOBODY;
	if (!is_update || requester == DATABASE_PROMOTION)
		promotion_run_on_effect(database, effect, now);
	if (!is_update || requester == DATABASE_SYNCREP)
		syncrep_on_effect(database, effect, now);
}

static void
log_effect(const struct database *database, enum view_effect effect)
{
	const struct record *record = view_last_record(&database->view);

	if (effect == VIEW_BEGINS)
		log_info("%s: view %llu of %u keepers is active",
		    database->name, (unsigned long long)record->view,
		    record->nmembers);
	else if (effect == VIEW_ENDS)
		log_info(
		    "%s: view %llu has ended: nothing is decided until the next",
		    database->name, (unsigned long long)record->view);
}

/* The parts may request another update, which has its own effects. So they are
 * notified after all present effects were carried out, one after the other. */
static void
queue_effect(struct database *database, enum view_effect effect)
{
	if (database->manager.nqueued < DATABASE_MANAGER_QUEUED_MAX)
		database->manager.queued[database->manager.nqueued++] = effect;
	else
		log_error("%s: too many effects at once", database->name);
}

static void
notify_parts(struct database *database, struct moment now)
{
	if (database->manager.is_dispatching)
		return;
	database->manager.is_dispatching = true;
	for (unsigned i = 0; i < database->manager.nqueued; i++) {
		log_effect(database, database->manager.queued[i]);
		dispatch_effect(database, database->manager.queued[i], now);
	}
	database->manager.nqueued = 0;
	database->manager.is_dispatching = false;
}

/* Carries out the effects of the view: writes, messages, and leaving the group.
 * Passes the results to the parts of the database. */
static void
apply_effects(struct database *database, const struct view_effects *effects,
    struct moment now)
{
	for (unsigned i = 0; i < effects->n; i++)
		switch (effects->effects[i]) {
		case VIEW_WRITE:
			write_stored_state(database, now);
			break;
		case VIEW_SEND:
			send_message(database, &effects->message);
			break;
		case VIEW_LEAVE:
			daemon_leave_group(database->keeper,
			    database->view.disk_fails
				? "the record cannot be written here"
				: "the record can be written here again");
			break;
		case VIEW_BEGINS:
		case VIEW_ENDS:
		case VIEW_CHANGED:
		case VIEW_UPDATE_DONE:
		case VIEW_UPDATE_REFUSED:
		case VIEW_UPDATE_UNKNOWN:
			queue_effect(database, effects->effects[i]);
			break;
		}
	notify_parts(database, now);
}

/* Implements database_request(). */
void
database_request(struct database *database, enum database_requester requester,
    const struct record *next)
{
	struct view_effects effects;
	struct moment now = keeper_now(database->keeper);

	/* Only one request can be pending. */
	if (database->manager.requester != DATABASE_NOBODY) {
		if (requester == DATABASE_PROMOTION)
			promotion_run_on_effect(
			    database, VIEW_UPDATE_REFUSED, now);
		else if (requester == DATABASE_SYNCREP)
			syncrep_on_effect(database, VIEW_UPDATE_REFUSED, now);
		return;
	}
	database->manager.requester = requester;
	view_request(&database->view, next, &effects);
	apply_effects(database, &effects, now);
}

#define REPORT_MS     500  /* between reports without changes */
#define WRITE_LATE_MS 3000 /* a write that takes longer counts as failed */
#define DISK_AGAIN_MS 5000 /* between attempts after a failed write */
/* After the loss of a primary, the standbys' positions are observed often for
 * this long. */
#define ORPHANED_MS 5000

static int64_t
write_late_ms(const struct database *database)
{
	return tolerance_silence_ms(database->peers.tolerance_s, WRITE_LATE_MS);
}

void
database_manager_done(struct database *database)
{
	observer_stop(database);
	region_link_stop(database);
	port_watch_stop(database);
	metadatabase_export_stop(database);
}

static void
write_history(struct database *database)
{
	static unsigned char buf[STORE_BYTES_MAX];
	char file[STORE_NAME_MAX];
	size_t n;

	if (!database->manager.is_history_new ||
	    database->manager.is_history_written)
		return;
	store_history_file(database->name, file);
	n = store_put_history(
	    buf, sizeof(buf), database->name, &database->history);
	if (n == 0 || !daemon_write(database->keeper,
			  database->tag | DATABASE_TAG_HISTORY, file, buf, n))
		return;
	database->manager.is_history_written = true;
	database->manager.is_history_new = false;
}

static void
on_history_written(struct database *database, bool ok, struct moment now)
{
	struct database_manager *manager = &database->manager;

	manager->is_history_written = false;
	if (ok) {
		write_history(database);
		return;
	}
	manager->is_history_new = true;
	manager->history_retry_at = moment_after(now, DAEMON_WRITE_AGAIN_MS);
}

bool
database_manager_has_stored_history(const struct database *database)
{
	return !database->manager.is_history_new &&
	       !database->manager.is_history_written;
}

/* Send the history to nodes that have just joined. */
static void
send_history(struct database *database)
{
	for (unsigned i = 0; i < database->history.n; i++)
		database_send_promotion(
		    database, &database->history.entries[i]);
}

void
database_manager_on_group(struct database *database, uint32_t self,
    const struct partition_group *group, struct moment now)
{
	bool is_sender =
	    decide_history_sender(self, &database->view.group, group);
	struct view_effects effects;

	database->self = self;
	database->view.self = self;
	peers_regroup(&database->peers, group->nodes, group->nnodes);
	view_on_group(&database->view, group, &effects);
	apply_effects(database, &effects, now);
	if (group->nnodes == 0)
		return;
	if (is_sender)
		send_history(database);
	/* No earlier report counts in a new group, so repeat it at once. */
	database->manager.reported_at = moment_after(now, -REPORT_MS);
	database_report(database, now);
}

void
database_manager_on_verdict(struct database *database,
    const struct partition_verdict *verdict, const char *not_exclusive,
    struct moment now)
{
	struct view_effects effects;

	database->not_exclusive = not_exclusive;
	view_on_verdict(&database->view, verdict, &effects);
	apply_effects(database, &effects, now);
}

void
database_manager_on_written(
    struct database *database, uint32_t tag, bool ok, struct moment now)
{
	struct view_effects effects;

	if (tag % DATABASE_TAGS == DATABASE_TAG_WATERMARK) {
		own_data_on_written(database, ok, now);
		return;
	}
	if (tag % DATABASE_TAGS == DATABASE_TAG_ENDING) {
		cause_watch_on_written(database, ok, now);
		return;
	}
	if (tag % DATABASE_TAGS == DATABASE_TAG_EXPORTED) {
		metadatabase_export_on_written(database, ok);
		return;
	}
	if (tag % DATABASE_TAGS == DATABASE_TAG_HISTORY) {
		on_history_written(database, ok, now);
		return;
	}
	if (database->manager.nabandoned > 0) {
		database->manager.nabandoned--;
		return;
	}
	view_on_written(&database->view, ok, &effects);
	apply_effects(database, &effects, now);
}

/*
 * The other nodes wait for this node's answer, so a disk that hangs counts as
 * failed. Results arrive in the order of the writes, which allows counting the
 * abandoned ones.
 */
static void
abandon_write(struct database *database, struct moment now)
{
	struct view_effects effects;

	log_error("%s: the disk has not taken the record for %.1f s",
	    database->name, (double)write_late_ms(database) / 1000);
	database->manager.nabandoned++;
	view_on_written(&database->view, false, &effects);
	apply_effects(database, &effects, now);
}

static void
check_disk(struct database *database, struct moment now)
{
	int64_t ms = moment_between_ms(database->manager.writing_since, now);
	struct view_effects effects;

	if (database->view.is_writing && ms >= write_late_ms(database))
		abandon_write(database, now);
	if (!database->view.disk_fails || ms < DISK_AGAIN_MS)
		return;
	view_retry_disk(&database->view, &effects);
	apply_effects(database, &effects, now);
}

void
database_manager_on_message(
    struct database *database, const struct message *message, struct moment now)
{
	struct view_effects effects;

	view_on_message(&database->view, message, &effects);
	apply_effects(database, &effects, now);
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
	database->manager.is_orphaned =
	    !database->has_primary &&
	    moment_is_recent(database->had_primary_at, ORPHANED_MS, now);
	if (!had || database->has_primary)
		return;
	observer_poll_soon(database);
	observer_tick(database, now);
}

void
database_manager_on_report(
    struct database *database, const struct report *report, struct moment now)
{
	const struct peer *peer = peers_get(&database->peers, report->node);
	unsigned last_request = peer == NULL ? 0 : peer->report.survey_request;

	if (!peers_post(&database->peers, report, now))
		return;
	loss_watch_on_report(&database->loss_watch, report, now);
	loss_limit_tick(database, now);
	if (report->node != database->self && report->survey_request != 0 &&
	    report->survey_request != last_request)
		observer_survey_now(database);
	promotion_run_tick(database, now);
	if (report->node != database->self)
		upstream_tick(database, now);
	track_primary(database, now);
	database_manager_publish(database, now);
}

void
database_manager_on_call(struct database *database, uint32_t sender,
    unsigned kind, const struct message_call *call, struct moment now)
{
	uint32_t number;

	if (kind == MESSAGE_CODE_OVER) {
		upstream_on_over(database, sender, call);
		promotion_run_on_over(database, sender, call, now);
		upstream_tick(database, now);
		return;
	}
	number = upstream_on_call(database, sender, call, now);
	if (number != 0)
		promotion_run_on_call(database, sender, call, number, now);
}

void
database_manager_on_promotion(struct database *database,
    const struct promotion_entry *entry, struct moment now)
{
	bool is_full = database->history.n == HISTORY_MAX;
	struct promotion_entry oldest = database->history.entries[0];

	if (history_add(&database->history, entry))
		metadatabase_export_on_event(
		    database, is_full ? &oldest : NULL, now);
	else if (!history_amend(&database->history, entry))
		return;
	database->manager.is_history_new = true;
	write_history(database);
}

void
database_manager_on_switchover(struct database *database,
    const struct switchover_message *switchover, struct moment now)
{
	if (switchover->node == REGION_NODE)
		region_run_on_switch(database, switchover->for_ms, now);
	else
		switchover_on_message(database, switchover, now);
	database_manager_publish(database, now);
}

void
database_manager_on_order(struct database *database,
    const struct close_order *order, struct moment now)
{
	if (database->is_registered ||
	    (order->node != 0 && order->node != database->self))
		return;
	database->order = *order;
	database->ordered_at = now;
}

void
database_report(struct database *database, struct moment now)
{
	static unsigned char buf[MESSAGE_CODE_MAX];
	static struct report report;
	size_t n;

	if (database->view.group.nnodes == 0)
		return;
	own_report_make(database, &report);
	if (!own_report_has_changed(&database->own, &report) &&
	    moment_between_ms(database->manager.reported_at, now) < REPORT_MS)
		return;
	report.counter++;
	n = message_code_put_report(buf, sizeof(buf), database->name, &report);
	if (n == 0 || !connection_send(database->keeper, buf, n))
		return;
	database->own = report;
	database->manager.reported_at = now;
}

void
database_manager_publish(struct database *database, struct moment now)
{
	static struct report own;

	if (database->registration.node[0] != '\0') {
		restart_in_place_tick(database, now);
		own_report_make(database, &own);
		node_attributes_tick(database, &own, now);
	}
	pacemaker_messages_send(database->keeper);
}

/* Events of the observer. */

void
database_manager_on_death(struct database *database, struct moment now)
{
	node_attributes_on_death(database, now);
	database_manager_publish(database, now);
	syncrep_on_cut(database, now);
	promotion_run_on_down(database, now);
	upstream_tick(database, now);
	database_report(database, now);
}

/* Reports the failure of a primary to Pacemaker at once. */
void
database_manager_on_observation(struct database *database, struct moment now)
{
	if (database->observer.pid == 0 && database->observer.has_died)
		database_manager_publish(database, now);
	promotion_run_tick(database, now);
	syncrep_tick(database, now);
	upstream_tick(database, now);
	commit_watch_tick(database, now);
	stop_watch_tick(database, now);
	database_report(database, now);
}

void
database_manager_on_act(struct database *database,
    const struct db_worker_answer *answer, struct moment now)
{
	hot_standby_on_answer(database, answer);
	if (answer->operation == DB_WORKER_REFUSE)
		upstream_on_answer(database, answer, now);
	else if (answer->operation == DB_WORKER_NAME)
		syncrep_on_answer(database, answer, now);
	else if (answer->operation == DB_WORKER_DRAIN ||
		 answer->operation == DB_WORKER_END_DRAIN)
		drain_run_on_answer(database, answer, now);
	else if (answer->operation == DB_WORKER_ARCHIVE)
		archive_handover_on_answer(database, answer);
}

bool
database_manager_is_promoting(const struct database *database)
{
	return database->promotion_run.step != PROMOTION_IDLE ||
	       database->promotion_run.is_asked;
}

bool
database_manager_is_busy(const struct database *database)
{
	return database_manager_is_promoting(database) ||
	       database->syncrep.step != RULE_CHANGE_IDLE ||
	       database->manager.is_orphaned || region_state_is_busy(database);
}

static void
tick_electors(struct database *database, struct moment now)
{
	struct view_effects effects;

	view_announce_witness(&database->view, &effects);
	apply_effects(database, &effects, now);
	electors_tick(database, &database->manager.attendance,
	    !database_manager_is_busy(database), now);
}

static void
note_active_view(struct database *database, struct moment now)
{
	if (view_is_active(&database->view))
		database->active_at = now;
}

static void
tick_history(struct database *database, struct moment now)
{
	if (moment_left_ms(database->manager.history_retry_at, now) == 0)
		write_history(database);
}

/* The parts of a database, in the order in which they are polled. The order is
 * behaviour: observations come first, and the report after all that it
 * describes. */
static void (*const ticks[])(struct database *database, struct moment now) = {
	check_disk,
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
	standby_task_stall_tick,
	standby_task_tick,
	own_data_tick,
	read_only_tick,
	archive_handover_tick,
	archive_permit_tick,
	wal_limit_tick,
	switchover_tick,
	drain_run_tick,
	incumbent_tick,
	double_primary_tick,
	tick_electors,
	gateway_reach_tick,
	port_watch_tick,
	stop_watch_tick,
	track_primary,
	note_active_view,
	cause_watch_tick,
	result_watch_tick,
	file_watch_tick,
	tick_history,
	metadatabase_export_tick,
	database_report,
	database_manager_publish,
	monitor_watch_tick,
	reload_probe_record_tick,
	start_retry_tick,
};

void
database_manager_tick(struct database *database, struct moment now)
{
	for (size_t i = 0; i < sizeof(ticks) / sizeof(ticks[0]); i++)
		ticks[i](database, now);
}

void
database_manager_init(struct database *database, const char *name, uint32_t tag,
    struct keeper *keeper, const struct stored_state *found,
    const struct history *history)
{
	memset(database, 0, sizeof(*database));
	database->region.side = -1;
	database->keeper = keeper;
	TEXT_COPY(database->name, name);
	database->tag = tag;
	if (history != NULL)
		database->history = *history;
	view_init(&database->view, 0, found);
	peers_init(&database->peers);
	observer_init(database);
	node_attributes_init(database);
	metadatabase_export_init(database);
}
