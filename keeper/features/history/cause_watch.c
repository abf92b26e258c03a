/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/history/cause_watch.h"

#include "fencing/tolerance.h"
#include "keeper/core/promotion/activity.h"
#include "keeper/keeper.h"
#include "keeper/services/store/disk_queue.h"
#include "keeper/services/store/store.h"
#include "lib/text.h"

/*
 * A gap between two ticks counts as a stall of this node if it lasts this long.
 * The limit is higher if the cluster tolerates longer stalls.
 */
#define STALL_MS 2000
/* After a stall, the keeper needs this time to learn what it has missed. */
#define AFTER_STALL_MS 3000
#define HUNG_MS        2500
#define VIEWLESS_MS    1000
/* Only the keeper counts as lost if its node stays in the ring for this long,
 * because Corosync also reports the loss of a keeper shortly before that of its
 * whole node. */
#define KEEPERLESS_MS 750
/*
 * The primary's keeper counts as silent if its last report is SILENT_MS older
 * than this node's own, and that is still so SILENT_AGAIN_MS later. A single
 * report of this node could be left over from a broken ring.
 */
#define SILENT_MS       1000
#define SILENT_AGAIN_MS 400
#define ADD_AGAIN_MS    1000

static void
load_ending(struct database *database)
{
	const struct keeper *keeper = database->keeper;
	struct cause_watch *watch = &database->cause_watch;
	char name[FILES_NAME_MAX], mark[2];
	struct why why;
	bool has_booted;

	(void)keeper->io->store_load(keeper->state_directory, STORED_ENDING,
	    database->name, &watch->stored, &why);
	TEXT_FORMAT(name, "%s." RUN_SUFFIX_ENDING_READ, database->name);
	has_booted = keeper->io->small_file_read_head(
			 keeper->run_directory, name, mark, sizeof(mark)) < 0;
	if (has_booted)
		(void)keeper->io->own_file_replace(
		    keeper->run_directory, name, "", 0);
	watch->ending = decide_ending_at_start(watch->stored, has_booted);
}

/*
 * Writes the event that last ended this node's service (its "ending") to a file
 * if it has changed. During a failover the write is postponed, because it would
 * delay the writes of the record, unless this node may be switched off before
 * the failover ends.
 */
static void
store_ending(struct database *database, struct moment now)
{
	struct cause_watch *watch = &database->cause_watch;

	if ((watch->ending.kind == watch->stored.kind &&
		watch->ending.term == watch->stored.term) ||
	    watch->is_writing || moment_left_ms(watch->write_at, now) > 0 ||
	    (activity_is_busy(database) && database->is_registered &&
		view_is_active(&database->view) &&
		!fence_is_target(database->keeper)))
		return;
	watch->is_writing =
	    store_queue(database->keeper, database->tag | DATABASE_TAG_ENDING,
		STORED_ENDING, database->name, &watch->ending);
	if (watch->is_writing)
		watch->stored = watch->ending;
}

void
cause_watch_on_written(struct database *database, bool ok, struct moment now)
{
	struct cause_watch *watch = &database->cause_watch;

	watch->is_writing = false;
	if (ok)
		return;
	watch->stored.kind = ENDING_UNKNOWN;
	watch->write_at = moment_after(now, DISK_QUEUE_AGAIN_MS);
}

/* Returns true if the server or its logins give no answer. A server that
 * refuses a session, or is shutting down, does not count as hanging. */
static bool
server_hangs(struct database *database, struct moment now)
{
	const struct observer *observer = &database->observer;
	struct cause_watch *watch = &database->cause_watch;

	if (observer->pid == 0 || observer->is_standing_down ||
	    (observer->is_seen &&
		(observer->seen.run != 0 ||
		    observer->seen.failure != SESSION_NO_ANSWER)))
		watch->answered_at = observer->observed_at;
	if (observer->pid == 0 || observer->is_standing_down)
		return false;
	return moment_is_due(watch->answered_at, HUNG_MS, now) ||
	       database->stop_watch.troubles[TROUBLE_STANDSTILL].is_overdue ||
	       (observer->login_hangs &&
		   database->commit_watch.wait.cause == WAIT_NONE);
}

static void
observe_own_node(struct database *database, struct moment now)
{
	const struct keeper *keeper = database->keeper;
	const struct observer *observer = &database->observer;
	const struct record *record = view_record(&database->view);
	struct cause_watch *watch = &database->cause_watch;
	struct member data = database_data(database);
	struct ending_facts facts = {
		.streams = observer_sees_standby(database) &&
			   observer->seen.state.receiving,
		.is_fenced = fence_is_target(keeper),
		.lacks_corosync =
		    !keeper->connection.is_there &&
		    keeper->connection.absence.last.text[0] != '\0',
		.has_died = observer->has_died,
		.is_stopped =
		    observer->is_standing_down || !database->is_registered,
	};

	if (moment_is_due(watch->ticked_at,
		tolerance_silence_ms(database->peers.tolerance_s, STALL_MS),
		now))
		watch->stalled_at = now;
	facts.has_stalled =
	    moment_is_recent(watch->stalled_at, AFTER_STALL_MS, now);
	facts.lacks_quorum =
	    links_are_left_out(keeper) || (database->view.verdict.nvoters > 0 &&
					      !database->view.verdict.quorate);
	facts.lacks_view =
	    moment_lasted_ms(&watch->viewless_since,
		!view_is_active(&database->view), now) >= VIEWLESS_MS;
	facts.hangs = server_hangs(database, now);
	if (record != NULL && observer_sees_primary(database) &&
	    record_is_primary(record, &data))
		facts.serves_term = record->term;
	watch->ending = decide_ending(watch->ending, &facts);
	if (watch->ending.term != 0)
		watch->last_as_primary = watch->ending;
}

/*
 * Returns true if the primary's reports are missing while this node's own still
 * arrive. Corosync delivers messages only while it runs on all members, so the
 * primary's keeper must be hanging. Waiting until that keeper is excluded from
 * the group would not do, because the watchdog may reset its node first.
 */
static bool
is_keeper_silent(struct database *database, const struct peer *primary)
{
	const struct peer *own = peers_get(&database->peers, database->self);

	return own != NULL &&
	       moment_lasted_ms(&database->cause_watch.silent_since,
		   primary->is_member && report_is_primary(&primary->report) &&
		       moment_is_due(
			   primary->received_at, SILENT_MS, own->received_at),
		   own->received_at) >= SILENT_AGAIN_MS;
}

static void
observe_departure(struct database *database, struct moment now)
{
	const struct report *primary = peers_primary(&database->peers, now);
	struct cause_watch *watch = &database->cause_watch;
	const struct peer *peer;
	bool is_gone, is_in_ring;

	if (primary != NULL && primary->leased) {
		watch->primary = primary->node;
		watch->departure = DEPARTURE_NONE;
	}
	peer = peers_get(&database->peers, watch->primary);
	if (peer == NULL || watch->departure != DEPARTURE_NONE)
		return;
	is_gone = !peer->is_member && database->view.group.nnodes > 0;
	is_in_ring = connection_is_in_ring(database->keeper, watch->primary);
	if (moment_lasted_ms(&watch->keeperless_since, is_gone && is_in_ring,
		now) >= KEEPERLESS_MS)
		watch->departure = DEPARTURE_KEEPER;
	else if (is_keeper_silent(database, peer))
		watch->departure = DEPARTURE_SILENT;
	else if (is_gone && !is_in_ring)
		watch->departure = DEPARTURE_NODE;
}

/*
 * Adds the event that ended this node's service as the primary to the history
 * entry of the promotion that replaced it. Repeats the message until the
 * history has it, because another node may be changing the same entry.
 */
static void
add_to_history(struct database *database, struct moment now)
{
	struct cause_watch *watch = &database->cause_watch;
	struct promotion_entry entry;

	if (moment_is_recent(watch->added_at, ADD_AGAIN_MS, now))
		return;
	watch->added_at = now;
	if (decide_cause_addition(&database->history, database->own.name,
		watch->last_as_primary, &entry))
		(void)DATABASE_SEND(database, PACKET_PROMOTION, &entry);
}

void
cause_watch_tick(struct database *database, struct moment now)
{
	struct cause_watch *watch = &database->cause_watch;

	if (!moment_is_set(watch->ticked_at))
		load_ending(database);
	observe_own_node(database, now);
	watch->ticked_at = now;
	store_ending(database, now);
	observe_departure(database, now);
	add_to_history(database, now);
}
