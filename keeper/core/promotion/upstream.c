/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/promotion/upstream.h"

#include <string.h>

#include "keeper/core/sync/lite.h"
#include "keeper/database.h"
#include "keeper/services/database/database_report.h"
#include "lib/id_list.h"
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
	struct upstream_call *call =
	    FIND_NODE(upstream->calls, PARTITION_NODES_MAX, candidate);

	if (call == NULL)
		call = FIND_NODE(upstream->calls, PARTITION_NODES_MAX, 0);
	if (call != NULL)
		return call;
	call = upstream->calls;
	for (unsigned i = 1; i < PARTITION_NODES_MAX; i++)
		if (upstream->calls[i].view < call->view)
			call = &upstream->calls[i];
	return call;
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
		.node = candidate,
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
		if (upstream->calls[i].node == candidate &&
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

		if (call->node == 0 || call->is_over ||
		    call->view != facts.record->view ||
		    call->term != facts.record->term)
			continue;
		facts.asked_in_view = call->view;
		facts.asked_at_term = call->term;
	}
	return facts;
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
 * True if the primary's node has left Corosync's ring, so it will be fenced, or
 * if its server has stopped. A silent keeper alone proves nothing.
 *
 * With a quorum device, the survivor of two nodes has no active view until the
 * other node's lease has expired. If the survivor's stream has already ended,
 * its stored record is used instead, because a refusal then cannot harm a live
 * primary.
 */
static bool
is_primary_lost(const struct database *database, struct moment now)
{
	const struct view *view = &database->view;
	const struct record *record = view_last_record(view);
	uint32_t node = record->primary.node;
	const struct voter *voter =
	    FIND_NODE(view->verdict.voters, view->verdict.nvoters, node);

	if (view_record(view) == NULL &&
	    (!view->verdict.has_device ||
		database->observer.seen.state.receiving))
		return false;
	return !record->paused && node != 0 && node != database->self &&
	       !lite_holds(database) &&
	       ((voter != NULL && !voter->in_ring) ||
		   has_ended(database, node, now));
}

static void
note_loss(struct database *database, struct moment now)
{
	struct upstream *upstream = &database->upstream;
	const struct observer *observer = &database->observer;
	const struct report *primary = peers_find(&database->peers,
	    view_last_record(&database->view)->primary.node, now);

	if (!is_primary_lost(database, now)) {
		upstream->lost_at = MOMENT_UNSET;
		upstream->is_ahead = false;
	} else if (!moment_is_set(upstream->lost_at)) {
		upstream->lost_at = moment_after(
		    now, primary != NULL && primary->died ? RECEIVED_MS : 0);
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
 * Returns true if the standby must try again to refuse the old primary, because
 * a candidate waits for the refusal or is expected to. Either the last attempt
 * has failed, or this standby did not run yet when the request was answered.
 */
static bool
must_try_again(const struct database *database, struct moment now)
{
	struct moment failed_at = database->upstream.failed_at;

	if (!observer_sees_standby(database))
		return false;
	if (!moment_is_set(failed_at))
		return !database->observer.seen.is_refusing &&
		       facts_of(database).asked_in_view != 0;
	return moment_is_due(failed_at, REFUSE_AGAIN_MS, now) &&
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
		if (upstream->calls[i].node == database->self &&
		    upstream->calls[i].view == upstream->view &&
		    !upstream->calls[i].is_over)
			return true;
	return decide_refusal_is_needed(
	    view_last_record(&database->view), database->self);
}

static bool
is_cascade(const struct database *database)
{
	return database->observer.seen.state.role == ROLE_CASCADE_STANDBY;
}

static void
attempt_refusal(struct database *database, struct moment now)
{
	struct upstream *upstream = &database->upstream;
	struct db_worker_request request = { .operation = DB_WORKER_REFUSE };
	/*
	 * Refuse unasked only after the WAL position was read since the loss:
	 * Pacemaker chooses the successor by that position, and the database
	 * worker cannot read it while it is busy with the refusal.
	 */
	bool is_ahead =
	    refuses_early(database, now) &&
	    database->observer.observed_at.ms >= upstream->lost_at.ms;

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
	    (!region_state_leads(database) && is_cascade(database))) {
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
	const struct db_worker_observation *seen = &database->observer.seen;
	struct upstream *upstream = &database->upstream;
	const struct record *record = view_record(&database->view);
	const struct report *primary =
	    peers_find(&database->peers, record->primary.node, now);
	struct db_worker_request request = { .operation = DB_WORKER_FOLLOW };

	if (primary == NULL || primary->role != ROLE_PRIMARY ||
	    !primary->answered || primary->term < record->term ||
	    primary->ha_host[0] == '\0')
		return;
	if (seen->following == FOLLOWING_ONE && seen->state.receiving &&
	    strcmp(seen->state.upstream, primary->ha_host) == 0)
		return;
	TEXT_COPY(request.host, primary->ha_host);
	request.port = primary->ha_port;
	request.prove = upstream_verdict(database) == REFUSAL_FOLLOWS &&
			(decide_refusal_is_needed(record, database->self) ||
			    is_missed_by(database, primary));
	if (observer_ask(database, &request, FOLLOW_MS, now) == 0)
		return;
	upstream->tried_at = now;
	if (upstream->logged_node != primary->node ||
	    upstream->logged_term != record->term)
		log_info("%s: the standby follows %s, primary of term %llu",
		    database->name, primary->name,
		    (unsigned long long)record->term);
	upstream->logged_node = primary->node;
	upstream->logged_term = record->term;
}

/* Returns true if the standby was told to choose its upstream by itself. */
static bool
ask_to_release(struct database *database, struct moment now)
{
	struct db_worker_request request = { .operation = DB_WORKER_RELEASE };
	enum following following = database->observer.seen.following;

	return (following == FOLLOWING_NOBODY || following == FOLLOWING_ONE) &&
	       observer_ask(database, &request, FOLLOW_MS, now) != 0;
}

/*
 * With two regions, replconninfo lists both, and openGauss connects to the
 * first server of the right role that it finds. So the keeper sets each
 * standby's upstream explicitly, except that of the leader, which finds the
 * other region's primary by itself.
 */

static bool
follow_leader(
    struct database *database, const struct report *leader, struct moment now)
{
	const struct db_worker_observation *seen = &database->observer.seen;
	struct db_worker_request request = { .operation = DB_WORKER_FOLLOW,
		.port = leader->ha_port };
	struct upstream *state = &database->upstream;

	if (seen->following == FOLLOWING_ONE &&
	    state->pinned_run == seen->run &&
	    strcmp(state->pinned, leader->ha_host) == 0)
		return false;
	strcpy(request.host, leader->ha_host);
	if (observer_ask(database, &request, FOLLOW_MS, now) == 0)
		return false;
	state->pinned_run = seen->run;
	strcpy(state->pinned, leader->ha_host);
	log_info("%s: the standby follows %s, the leader of this region",
	    database->name, leader->name);
	return true;
}

/*
 * True if this standby has WAL that the leader cannot get any more. Its server
 * would then demand a rebuild, although it may be the only node that can
 * complete a switch of the regions.
 */
static bool
is_ahead_of(const struct database *database, const struct report *leader)
{
	const struct server_state *own = &database->observer.seen.state;

	return !leader->receiving && own->term == leader->term &&
	       lsn_cmp(own->lsn, leader->lsn) > 0;
}

/*
 * In a region that does not lead, tells this node's standby which server to
 * stream from. Call it only if no promotion relies on the standby's refusal.
 * Returns true if a request was sent to the server.
 */
static bool
connect_in_region(struct database *database, struct moment now)
{
	const struct report *leader = region_state_head(database, now);

	if (is_cascade(database))
		return leader != NULL && leader->node != database->self &&
		       leader->ha_host[0] != '\0' &&
		       !is_ahead_of(database, leader) &&
		       follow_leader(database, leader, now);
	if (region_state_own(database).stance == REGION_HELD ||
	    !ask_to_release(database, now))
		return false;
	log_info("%s: the standby looks for the other region's primary",
	    database->name);
	return true;
}

/*
 * Turns a cascaded standby into an ordinary one if it has become the leader, or
 * if its region leads. The opposite change needs a restart, so the agent does
 * it.
 *
 * The keeper tries this once in each run of the server. If the standby stays
 * cascaded, the agent restarts the server. So a server that demands a rebuild
 * stays cascaded: only a restart makes it compare its WAL with a primary's.
 */
static void
lift_cascade(struct database *database, struct moment now)
{
	struct db_worker_request request = { .operation =
						 DB_WORKER_LIFT_CASCADE };
	int64_t run = database->observer.seen.run;

	if (!region_state_is_on(database) ||
	    view_record(&database->view) == NULL || !observer_sees(database) ||
	    !is_cascade(database) ||
	    db_detail_needs_build(database->observer.seen.state.detail) ||
	    region_state_role(database) != ROLE_STANDBY ||
	    database->upstream.lifted_run == run ||
	    observer_ask(database, &request, FOLLOW_MS, now) == 0)
		return;
	database->upstream.lifted_run = run;
	database->upstream.pinned_run = 0;
	observer_poll_soon(database);
	log_info("%s: the cascade becomes an ordinary standby", database->name);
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

static void
end_refusal(struct database *database, struct moment now)
{
	const struct observer *observer = &database->observer;
	struct upstream *upstream = &database->upstream;
	enum refusal_verdict verdict = upstream_verdict(database);

	if (verdict == REFUSAL_STAYS || !observer_sees_standby(database) ||
	    (is_cascade(database) &&
		upstream->lifted_run == observer->seen.run) ||
	    upstream->nattempted != 0 ||
	    db_worker_is_busy_with(&observer->worker, DB_WORKER_FOLLOW) ||
	    db_worker_is_busy_with(&observer->worker, DB_WORKER_RELEASE) ||
	    database->grant == DATABASE_GRANT_HELD ||
	    was_tried_lately(database, now))
		return;
	if (!region_state_leads(database)) {
		if (connect_in_region(database, now))
			upstream->tried_at = now;
		return;
	}
	if (verdict == REFUSAL_ENDS && refuses_early(database, now))
		return;
	/*
	 * With two regions, a standby that searches by itself could connect to
	 * the other region's primary. A cascaded standby may always choose its
	 * upstream: it streams from standbys only, so it cannot acknowledge
	 * commits of the old primary.
	 */
	if (!is_cascade(database) &&
	    (verdict == REFUSAL_FOLLOWS || region_state_is_on(database))) {
		follow_primary(database, now);
	} else if (ask_to_release(database, now)) {
		upstream->tried_at = now;
		log_info(
		    "%s: the standby looks for its primary by itself again",
		    database->name);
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
	lift_cascade(database, now);
	end_refusal(database, now);
}
