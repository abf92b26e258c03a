/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/promotion/upstream.h"

#include <string.h>

#include "keeper/core/region/region_state.h"
#include "keeper/core/region/region_upstream.h"
#include "keeper/core/sync/lite.h"
#include "keeper/database.h"
#include "keeper/services/database/database_report.h"
#include "lib/log.h"
#include "lib/text.h"

/*
 * Timeout of the standby's attempt to disconnect from the old primary. The
 * candidate waits equally long for the members' answers.
 */
#define REFUSE_MS 1000
/*
 * Pause before a failed attempt to disconnect from the old primary is repeated.
 * Attempts fail for a while after the primary has lost power, because the
 * standby's server is blocked on the dead connection.
 */
#define REFUSE_AGAIN_MS 100
#define FOLLOW_MS       2000
/* The pause between attempts to let the standby connect again. */
#define AGAIN_MS 1000
/*
 * For this long after the loss of the primary, a standby refuses that primary
 * without a candidate's request, because such a request is expected.
 */
#define AHEAD_MS 10000
/*
 * Time for a standby to receive the last data that a failed primary had sent.
 */
#define RECEIVED_MS 50
/*
 * The reason why the standby could not refuse the old primary is discarded
 * after this time. Pacemaker retries a rejected promotion sooner, so an older
 * reason is out of date.
 */
#define STALE_MS 30000

/*
 * Returns the entry of upstream->calls in which to store this candidate's
 * request: its previous entry, a free one, or else the oldest.
 */
static struct upstream_call *
slot_for(struct upstream *upstream, uint32_t candidate)
{
	struct upstream_call *oldest = &upstream->calls[0];

	for (unsigned i = 0; i < PARTITION_NODES_MAX; i++)
		if (upstream->calls[i].candidate == candidate)
			return &upstream->calls[i];
	for (unsigned i = 0; i < PARTITION_NODES_MAX; i++) {
		struct upstream_call *call = &upstream->calls[i];

		if (call->candidate == 0)
			return call;
		if (call->view < oldest->view)
			oldest = call;
	}
	return oldest;
}

uint32_t
upstream_on_call(struct database *database, uint32_t candidate,
    const struct message_call *call, struct moment now)
{
	struct upstream *upstream = &database->upstream;

	if (database->view.phase != VIEW_ACTIVE ||
	    call->view != database->view.number)
		return 0;
	if (upstream->view != call->view) {
		upstream->view = call->view;
		upstream->ncalls = 0;
		upstream->nprocessed = 0;
		upstream->nattempted = 0;
	}
	*slot_for(upstream, candidate) = (struct upstream_call){
		.candidate = candidate,
		.serial = call->serial,
		.view = call->view,
		.term = call->term,
	};
	upstream->ncalls++;
	upstream_tick(database, now);
	return upstream->ncalls;
}

void
upstream_on_over(struct database *database, uint32_t candidate,
    const struct message_call *call)
{
	struct upstream *upstream = &database->upstream;

	for (unsigned i = 0; i < PARTITION_NODES_MAX; i++)
		if (upstream->calls[i].candidate == candidate &&
		    upstream->calls[i].serial <= call->serial)
			upstream->calls[i].is_over = true;
}

static void
mark_processed(struct database *database, uint32_t n, struct moment now)
{
	if (database->upstream.nprocessed >= n)
		return;
	database->upstream.nprocessed = n;
	database->upstream.nattempted = 0;
	database_report(database, now);
}

/*
 * Handles the result of an attempt to refuse the old primary. A failure is
 * reported to the other nodes too, so that the candidate does not wait in vain.
 */
void
upstream_on_answer(struct database *database,
    const struct db_worker_answer *answer, struct moment now)
{
	uint32_t n = database->upstream.nattempted;

	database->upstream.failed_at = MOMENT_UNSET;
	database->upstream.failure.text[0] = '\0';
	/*
	 * After a failure, an earlier observation that the standby refuses its
	 * primary is no longer reliable.
	 */
	if (answer->outcome != DB_WORKER_DONE) {
		observer_forget_refusal(database);
		database->upstream.failed_at = now;
		database->upstream.failure = answer->why;
	}
	database->upstream.nattempted = 0;
	mark_processed(database, n, now);
}

void
upstream_forget_attempt(struct database *database)
{
	database->upstream.nattempted = 0;
}

/*
 * Collects the facts for decide_refusal(). A request to refuse is binding if
 * its candidate has not given up, and the record still has its view and term.
 */
static struct refusal_facts
facts_of(const struct database *database)
{
	const struct upstream *upstream = &database->upstream;
	struct refusal_facts facts = {
		.record = view_record(&database->view),
		.own_term = database->observer.seen.state.term,
	};

	for (unsigned i = 0; facts.record != NULL && i < PARTITION_NODES_MAX;
	     i++) {
		const struct upstream_call *call = &upstream->calls[i];

		if (call->candidate == 0 || call->is_over ||
		    call->view != facts.record->view ||
		    call->term != facts.record->term)
			continue;
		facts.asked_in_view = call->view;
		facts.asked_at_term = call->term;
	}
	return facts;
}

static bool
is_in_ring(const struct partition_verdict *verdict, uint32_t node)
{
	for (unsigned i = 0; i < verdict->nvoters; i++)
		if (verdict->voters[i].node == node)
			return verdict->voters[i].in_ring;
	return true;
}

/*
 * True if the server on `node`, the recorded primary's node, has stopped and
 * will not be restarted there as primary. The result stays true after the
 * demote action has restarted that server as a standby, which happens before a
 * candidate requests the refusals.
 */
static bool
has_ended(const struct database *database, uint32_t node, struct moment now)
{
	const struct report *report = peers_find(&database->peers, node, now);

	if (report == NULL || !report->has_database || report->reviving != 0 ||
	    report->building)
		return false;
	/*
	 * A keeper that has just started reports no server until it has found
	 * the process. If this standby still receives WAL, the primary is
	 * alive.
	 */
	if (!peers_get(&database->peers, node)->has_run &&
	    database->observer.seen.state.receiving)
		return false;
	return !report->running ||
	       (moment_is_set(database->upstream.lost_at) &&
		   !report->has_grant && !report_is_primary(report));
}

/*
 * Returns the record from which is_primary_lost() takes the primary, or NULL.
 * With a quorum device, the survivor of two nodes has no active view until the
 * other node's lease has expired. If the survivor's stream has already ended,
 * its stored record is used instead, because a refusal then cannot harm a live
 * primary.
 */
static const struct record *
record_for_loss(const struct database *database)
{
	return database->view.verdict.has_device &&
		       !database->observer.seen.state.receiving
		   ? view_last_record(&database->view)
		   : view_record(&database->view);
}

/* True if the primary's node has left Corosync's ring, so it will be fenced, or
 * if its server has stopped. A silent keeper alone proves nothing. */
static bool
is_primary_lost(const struct database *database, struct moment now)
{
	const struct record *record = record_for_loss(database);

	return record != NULL && !record->paused && record->primary.node != 0 &&
	       record->primary.node != database->self &&
	       !lite_holds(database) &&
	       (!is_in_ring(&database->view.verdict, record->primary.node) ||
		   has_ended(database, record->primary.node, now));
}

static bool
has_died(const struct database *database, struct moment now)
{
	const struct record *record = view_last_record(&database->view);
	const struct report *report =
	    peers_find(&database->peers, record->primary.node, now);

	return report != NULL && report->died;
}

static void
note_loss(struct database *database, struct moment now)
{
	struct upstream *upstream = &database->upstream;
	const struct observer *observer = &database->observer;

	if (!is_primary_lost(database, now)) {
		upstream->lost_at = MOMENT_UNSET;
		upstream->is_ahead = false;
	} else if (!moment_is_set(upstream->lost_at)) {
		upstream->lost_at = moment_after(
		    now, has_died(database, now) ? RECEIVED_MS : 0);
	} else if (observer_sees_standby(database) &&
		   !observer->seen.state.receiving &&
		   moment_is_recent(observer->observed_at, RECEIVED_MS, now)) {
		/* The stream has ended, so no more WAL will arrive. */
		upstream->lost_at =
		    moment_earlier(upstream->lost_at, observer->observed_at);
	}
}

/*
 * True if the standby should refuse the lost primary before a candidate
 * requests that. Disconnecting from a dead primary takes the server up to 1 s.
 * The keeper begins while Pacemaker still fences or demotes, so that the
 * candidate gets its answer without delay.
 */
static bool
refuses_early(const struct database *database, struct moment now)
{
	struct moment lost_at = database->upstream.lost_at;

	return moment_is_recent(lost_at, AHEAD_MS, now) &&
	       moment_between_ms(lost_at, now) >= 0 &&
	       observer_sees_standby(database);
}

/*
 * True if the standby's WAL position was read after the primary was lost. The
 * keeper waits for this before it refuses the primary unasked: Pacemaker
 * chooses the successor by that position, and the database worker cannot read
 * it while it is busy with the refusal.
 */
static bool
was_observed_since_loss(const struct database *database)
{
	return moment_between_ms(database->upstream.lost_at,
		   database->observer.observed_at) >= 0;
}

/*
 * Returns true if a failed attempt to refuse the old primary must be repeated,
 * because a candidate waits for the refusal or is expected to.
 */
static bool
must_try_again(const struct database *database, struct moment now)
{
	struct moment failed_at = database->upstream.failed_at;

	return moment_is_due(failed_at, REFUSE_AGAIN_MS, now) &&
	       observer_sees_standby(database) &&
	       (facts_of(database).asked_in_view != 0 ||
		   refuses_early(database, now));
}

/*
 * True if, in order to refuse the old primary, the keeper may resume a paused
 * replay and end queries that block replay. That is justified only if this node
 * is a candidate, or if a promotion needs this node's answer.
 */
static bool
may_resume_replay(const struct database *database)
{
	const struct upstream *upstream = &database->upstream;

	for (unsigned i = 0; i < PARTITION_NODES_MAX; i++)
		if (upstream->calls[i].candidate == database->self &&
		    upstream->calls[i].view == upstream->view &&
		    !upstream->calls[i].is_over)
			return true;
	return decide_refusal_is_needed(
	    view_last_record(&database->view), database->self);
}

static void
attempt_refusal(struct database *database, struct moment now)
{
	struct upstream *upstream = &database->upstream;
	struct db_worker_request request = { .operation = DB_WORKER_REFUSE };
	bool is_ahead =
	    refuses_early(database, now) && was_observed_since_loss(database);

	if (upstream->nattempted != 0 ||
	    (upstream->nprocessed >= upstream->ncalls &&
		(upstream->is_ahead || !is_ahead) &&
		!must_try_again(database, now)))
		return;
	/*
	 * Answer the candidates at once if no stream must be cut: no server
	 * runs here, or the server is a primary, or it is a cascaded standby in
	 * the region that does not lead. Such a standby is in no rule, and
	 * would need a second to disconnect.
	 */
	if (database->observer.pid == 0 || observer_sees_primary(database) ||
	    (!region_state_leads(database) &&
		database->observer.seen.state.role == ROLE_CASCADE_STANDBY)) {
		mark_processed(database, upstream->ncalls, now);
		return;
	}
	request.prove = may_resume_replay(database);
	/*
	 * An attempt that is already running also answers the requests that
	 * have arrived since it began.
	 */
	if (!db_worker_is_busy_with(
		&database->observer.worker, DB_WORKER_REFUSE) &&
	    observer_ask(database, &request, REFUSE_MS, now) == 0)
		return;
	upstream->nattempted = upstream->ncalls;
	upstream->logged_node = 0;
	upstream->is_ahead = is_ahead;
	upstream->failed_at = MOMENT_UNSET;
}

enum refusal_verdict
upstream_verdict(const struct database *database)
{
	struct refusal_facts facts = facts_of(database);

	return decide_refusal(&facts);
}

/* Logs each new primary once. */
static void
log_new_primary(
    struct database *database, const struct report *primary, uint64_t term)
{
	struct upstream *upstream = &database->upstream;

	if (upstream->logged_node == primary->node &&
	    upstream->logged_term == term)
		return;
	upstream->logged_node = primary->node;
	upstream->logged_term = term;
	log_info("%s: the standby follows %s, primary of term %llu",
	    database->name, primary->name, (unsigned long long)term);
}

static bool
follows(const struct database *database, const char *host)
{
	const struct db_worker_observation *seen = &database->observer.seen;

	return seen->following == FOLLOWING_ONE && seen->state.receiving &&
	       strcmp(seen->state.upstream, host) == 0;
}

/*
 * True if the primary's commits wait for lack of standbys, and this standby may
 * become synchronous. The record's rule cannot show that this standby is
 * needed, because a standby is added to the rule only once it streams.
 */
static bool
is_missed_by(const struct database *database, const struct report *primary)
{
	return primary->service.cause == WAIT_TOO_FEW &&
	       (database->registration.preferences & PREFERENCE_NEVER_SYNC) ==
		   0;
}

/*
 * Points the standby at the recorded primary, as soon as that node reports the
 * primary role, the record's term and its replication address.
 */
static void
follow_primary(struct database *database, struct moment now)
{
	const struct record *record = view_record(&database->view);
	const struct report *primary =
	    peers_find(&database->peers, record->primary.node, now);
	struct db_worker_request request = { .operation = DB_WORKER_FOLLOW };

	if (primary == NULL || primary->role != ROLE_PRIMARY ||
	    !primary->answered || primary->term < record->term ||
	    primary->ha_host[0] == '\0' || follows(database, primary->ha_host))
		return;
	TEXT_COPY(request.host, primary->ha_host);
	request.port = primary->ha_port;
	request.prove = upstream_verdict(database) == REFUSAL_FOLLOWS &&
			(decide_refusal_is_needed(record, database->self) ||
			    is_missed_by(database, primary));
	if (observer_ask(database, &request, FOLLOW_MS, now) == 0)
		return;
	database->upstream.tried_at = now;
	log_new_primary(database, primary, record->term);
}

static void
release_upstream(struct database *database, struct moment now)
{
	struct db_worker_request request = { .operation = DB_WORKER_RELEASE };
	enum following following = database->observer.seen.following;

	if ((following != FOLLOWING_NOBODY && following != FOLLOWING_ONE) ||
	    observer_ask(database, &request, FOLLOW_MS, now) == 0)
		return;
	database->upstream.tried_at = now;
	log_info("%s: the standby looks for its primary by itself again",
	    database->name);
}

static bool
is_cascade(const struct database *database)
{
	return database->observer.seen.state.role == ROLE_CASCADE_STANDBY;
}

/*
 * Returns true if it is too early for another attempt to let the standby
 * connect. The first attempt to follow a new primary is never delayed.
 */
static bool
was_tried_lately(const struct database *database, struct moment now)
{
	const struct upstream *upstream = &database->upstream;
	bool is_new =
	    region_state_leads(database) &&
	    upstream_verdict(database) == REFUSAL_FOLLOWS &&
	    !is_cascade(database) &&
	    upstream->logged_term != view_last_record(&database->view)->term;

	return !is_new && moment_between_ms(upstream->tried_at, now) < AGAIN_MS;
}

static bool
is_being_lifted(const struct database *database)
{
	return is_cascade(database) && database->region_upstream.lifted_run ==
					   database->observer.seen.run;
}

static void
end_refusal(struct database *database, struct moment now)
{
	if (!observer_sees_standby(database) || is_being_lifted(database) ||
	    database->upstream.nattempted != 0 ||
	    db_worker_is_busy_with(
		&database->observer.worker, DB_WORKER_FOLLOW) ||
	    db_worker_is_busy_with(
		&database->observer.worker, DB_WORKER_RELEASE) ||
	    database->grant == DATABASE_GRANT_HELD ||
	    was_tried_lately(database, now))
		return;
	if (!region_state_leads(database)) {
		if (upstream_verdict(database) != REFUSAL_STAYS &&
		    region_upstream_connect(database, now))
			database->upstream.tried_at = now;
		return;
	}
	switch (upstream_verdict(database)) {
	case REFUSAL_STAYS:
		break;
	case REFUSAL_FOLLOWS:
		/*
		 * A cascaded standby may choose its upstream freely: it streams
		 * from standbys only, so it cannot acknowledge commits of the
		 * old primary.
		 */
		if (is_cascade(database))
			release_upstream(database, now);
		else
			follow_primary(database, now);
		break;
	case REFUSAL_ENDS:
		if (refuses_early(database, now))
			break;
		/*
		 * With two regions, a standby that searches by itself could
		 * connect to the other region's primary.
		 */
		if (region_state_is_on(database) && !is_cascade(database))
			follow_primary(database, now);
		else
			release_upstream(database, now);
		break;
	}
}

/*
 * Discards the reason for a failed refusal once it no longer matters. The
 * reason is kept between two attempts of a candidate, because it explains why
 * there is no primary.
 */
static void
forget_failure(struct database *database, struct moment now)
{
	struct upstream *upstream = &database->upstream;
	bool is_stale = moment_is_due(upstream->failed_at, STALE_MS, now) &&
			database->observer.seen.state.replayed_all;

	if (upstream->failure.text[0] != '\0' &&
	    (is_stale || database->observer.pid == 0 ||
		(facts_of(database).asked_in_view == 0 &&
		    peers_primary(&database->peers, now) != NULL)))
		upstream->failure.text[0] = '\0';
}

void
upstream_tick(struct database *database, struct moment now)
{
	note_loss(database, now);
	forget_failure(database, now);
	attempt_refusal(database, now);
	region_upstream_lift(database, now);
	end_refusal(database, now);
}
