/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/commit_watch.h"

#include <string.h>
#include <strings.h>

#include "gauss/sessions/state_query.h"
#include "gauss/settings/sync_settings.h"
#include "keeper/core/promotion/promotion_facts.h"
#include "keeper/database.h"
#include "keeper/services/database/database_list.h"
#include "keeper/services/group/port_results.h"
#include "keeper/services/sql/db_worker_request.h"
#include "lib/array.h"
#include "lib/log.h"

/*
 * Notes whether a standby's stream has broken since its WAL last grew. Returns
 * true if its WAL has grown since the last call.
 */
static bool
follow_stream(struct handover_stream *stream, const struct candidate *candidate,
    const struct handover_standby *standby)
{
	if (stream->node != candidate->data.node ||
	    lsn_cmp(candidate->position.lsn, stream->highest) > 0) {
		*stream =
		    (struct handover_stream){ .node = candidate->data.node,
			    .highest = candidate->position.lsn };
		return true;
	}
	stream->has_broken |= !standby->streams;
	stream->has_retried |= stream->has_broken && standby->wants_wal;
	return false;
}

static bool
is_usable(const struct handover_standby *standby)
{
	return standby->is_healthy && standby->may_acknowledge;
}

/*
 * Returns true if the keepers would allow the promotion of standby i after this
 * primary has given up its role. The demoted primary stays online, with WAL
 * that the standbys lack. So no other node may be promoted if the record still
 * lists the demoted one as a synchronous standby of an earlier primary.
 */
static bool
would_get_grant(const struct handover_facts *facts, unsigned i)
{
	struct promotion_facts world = facts->world;

	world.node = world.candidates[i].data.node;
	if (world.ncandidates < PARTITION_NODES_MAX)
		world.candidates[world.ncandidates++] = facts->primary;
	return decide_promotion(&world).veto == PROMOTION_SAFE;
}

/*
 * Counts the standbys that could stream from the successor. A standby with more
 * WAL than the successor could not.
 */
static unsigned
count_followers(const struct handover_facts *facts, unsigned successor)
{
	const struct candidate *candidates = facts->world.candidates;
	unsigned n = 0;

	for (unsigned i = 0; i < facts->world.ncandidates; i++)
		n += i != successor && is_usable(&facts->standbys[i]) &&
		     facts->standbys[i].reaches[successor] &&
		     decide_promotion_compare(&candidates[i].position,
			 &candidates[successor].position) <= 0;
	return n;
}

static bool
has_successor(const struct handover_facts *facts)
{
	for (unsigned i = 0; i < facts->world.ncandidates; i++)
		if (facts->standbys[i].is_healthy &&
		    count_followers(facts, i) >= facts->nneeded &&
		    would_get_grant(facts, i))
			return true;
	return false;
}

bool
decide_handover(struct handover *handover, const struct handover_facts *facts,
    struct moment now)
{
	unsigned nusable = 0, nprobed = 0, ncut_off = 0, nstarved = 0;
	bool helps = has_successor(facts);
	int64_t probed_ms, unprobed_ms, starved_ms;

	for (unsigned i = 0; i < facts->world.ncandidates; i++) {
		const struct candidate *candidate = &facts->world.candidates[i];
		const struct handover_standby *standby = &facts->standbys[i];
		struct handover_stream *stream = &handover->streams[i];
		/* Blame the primary for a failed stream only if the standby has
		 * received WAL in this term. So a fault that affects all nodes
		 * moves the role at most once. */
		bool has_worked =
		    candidate->position.term == facts->primary.position.term;

		nusable += is_usable(standby);
		if (follow_stream(stream, candidate, standby) ||
		    !is_usable(standby))
			continue;
		nprobed += standby->fails_probe;
		ncut_off +=
		    standby->fails_probe || (has_worked && stream->has_retried);
		/* Also count a standby that gets no WAL although its stream is
		 * open, because openGauss keeps a stream open as long as
		 * heartbeats get through. */
		nstarved += standby->fails_probe ||
			    (has_worked &&
				(stream->has_retried || standby->replayed_all));
	}
	probed_ms = moment_lasted_ms(&handover->probed_since,
	    helps && nusable - nprobed < facts->nneeded, now);
	unprobed_ms = moment_lasted_ms(&handover->unprobed_since,
	    helps && nusable - ncut_off < facts->nneeded, now);
	starved_ms = moment_lasted_ms(&handover->starved_since,
	    helps && nusable - nstarved < facts->nneeded, now);
	if (facts->has_tried)
		return starved_ms >= HANDOVER_AGAIN_MS;
	return probed_ms >= HANDOVER_PROBED_MS ||
	       unprobed_ms >= HANDOVER_UNPROBED_MS ||
	       starved_ms >= HANDOVER_STARVED_MS;
}

static bool
has_stream(
    const struct db_worker_observation *seen, const struct report *report)
{
	EACH_OF (sender, seen->senders, seen->nsenders)
		if (strcasecmp(sender->name, report->application_name) == 0 &&
		    state_query_is_streaming(sender))
			return report->receiving;
	return false;
}

/* Returns true if a probe shows that this standby cannot stream. Checks the
 * standby's probe of the primary, because the standby opens the connection, and
 * the primary's probe with long packets, because the primary sends the WAL. */
static bool
fails_probe(const struct database *database, const struct report *report)
{
	const struct peers *peers = &database->peers;

	return port_results_is_failure(port_results_get(
		   peers, report, database->self, PORT_REPLICATION)) ||
	       port_results_get(peers, &database->own, report->node,
		   PORT_REPLICATION) == PORT_LOSES_LONG;
}

static struct handover_standby
standby_of(const struct database *database, const struct report *report,
    const struct promotion_facts *world)
{
	struct handover_standby standby = {
		.is_healthy = report->role == ROLE_STANDBY && !report->sick &&
			      !report->refusing &&
			      !report_must_be_built(report),
		.may_acknowledge = !report->cascaded &&
				   (database_preferences(database, report) &
				       PREFERENCE_NEVER_SYNC) == 0,
		.streams = has_stream(&database->observer.seen, report),
		.wants_wal = report->replayed_all || report->receiving ||
			     report->detail == DETAIL_CONNECTING,
		.replayed_all = report->replayed_all,
		.fails_probe = fails_probe(database, report),
	};

	for (unsigned i = 0; i < world->ncandidates; i++)
		standby.reaches[i] = port_results_get(&database->peers, report,
					 world->candidates[i].data.node,
					 PORT_REPLICATION) == PORT_OPEN;
	return standby;
}

static void
gather_handover_facts(const struct database *database, struct moment now,
    struct handover_facts *ret_facts)
{
	struct promotion_facts *world = &ret_facts->world;
	unsigned least = database->registration.sync_least;

	memset(ret_facts, 0, sizeof(*ret_facts));
	promotion_facts_simulate(database, 0, now, world);
	for (unsigned i = 0; i < world->ncandidates; i++) {
		struct candidate *candidate = &world->candidates[i];
		const struct report *report =
		    peers_find(&database->peers, candidate->data.node, now);

		candidate->position =
		    (struct position){ report->term, report->lsn };
		ret_facts->standbys[i] = standby_of(database, report, world);
	}
	/* Give the primary the highest position, because its shutdown will
	 * write WAL that no standby gets. */
	ret_facts->primary =
	    (struct candidate){ .data = database_data(database),
		    .refusing = true,
		    .position = { database->own.term, { UINT64_MAX } } };
	ret_facts->nneeded = least > 0 ? least : 1;
	ret_facts->has_tried = database->commit_watch.has_tried;
}

static void
check_handover(struct database *database, struct moment now)
{
	static struct handover_facts facts;
	struct commit_watch *watch = &database->commit_watch;
	bool was_overdue = watch->is_overdue;

	if ((watch->wait.cause != WAIT_TOO_FEW &&
		watch->wait.cause != WAIT_FLUSH) ||
	    watch->wait.waited_ms <
		(int64_t)database->peers.tolerance_s * 1000) {
		watch->handover = (struct handover){ 0 };
		watch->is_overdue = false;
		return;
	}
	gather_handover_facts(database, now, &facts);
	watch->is_overdue = decide_handover(&watch->handover, &facts, now);
	if (watch->is_overdue && !was_overdue)
		log_warning(
		    "%s: the standbys reach each other, but get no WAL from this primary",
		    database->name);
}

static void
check_commits(struct database *database, struct moment now)
{
	const struct observer *observer = &database->observer;
	struct commit_watch *watch = &database->commit_watch;
	struct commit_wait before = watch->wait;

	decide_commit_wait(
	    &watch->wait, &observer->seen, observer->observed_at, now);
	decide_commit_pace(
	    &watch->pace, &before, &watch->wait, observer->observed_at);
	if (before.cause == WAIT_NONE && watch->wait.cause != WAIT_NONE)
		log_warning("%s: writes wait; gaussha status shows why",
		    database->name);
	if (before.cause != WAIT_NONE && watch->wait.cause == WAIT_NONE)
		log_info("%s: writes continue after %.0f s", database->name,
		    (double)before.waited_ms / 1000);
	if (moment_is_set(before.since) &&
	    before.since.ms != watch->wait.since.ms)
		watch->has_tried = false;
	if (!observer->is_standing_down)
		check_handover(database, now);
}

void
commit_watch_tick(struct database *database, struct moment now)
{
	const struct observer *observer = &database->observer;
	struct commit_watch *watch = &database->commit_watch;
	bool is_standby = observer_sees_standby(database);

	if (is_standby && observer->seen.state.receiving) {
		*watch = (struct commit_watch){ 0 };
	} else if (is_standby || observer->pid == 0) {
		*watch = (struct commit_watch){ .hands_over = watch->hands_over,
			.has_tried = watch->has_tried || watch->hands_over };
	} else if (observer_sees_primary(database) &&
		   watch->nseen != observer->nseen) {
		watch->nseen = observer->nseen;
		check_commits(database, now);
	}
}

void
commit_watch_report(
    const struct database *database, struct service_state *service)
{
	const struct commit_wait *wait = &database->commit_watch.wait;

	service->hands_over = database->commit_watch.hands_over;
	if (wait->cause == WAIT_NONE)
		return;
	service->cause = wait->cause;
	service->waited_s = (uint32_t)(wait->waited_ms / 1000);
	service->nneeded = wait->nneeded & 0xff;
	service->nstreaming = wait->nstreaming;
}

/*
 * Returns true if this standby's confirmations count for the given group of
 * synchronous standbys. A group without members stands for "*" in
 * synchronous_standby_names.
 */
static bool
counts_for(const struct sender *sender, const struct sync_group *group)
{
	return state_query_is_streaming(sender) &&
	       state_query_is_listed(sender) &&
	       strcasecmp(sender->sync_state, "Potential") != 0 &&
	       (group->nmembers == 0 ||
		   sync_names_group_has(group, sender->name));
}

static enum wait_cause
judge_group(struct commit_wait *wait, const struct db_worker_observation *seen,
    const struct sync_group *group)
{
	unsigned nflushed = 0, nreplayed = 0;

	wait->nneeded = group->k;
	wait->nstreaming = 0;
	EACH_OF (sender, seen->senders, seen->nsenders) {
		if (!counts_for(sender, group))
			continue;
		wait->nstreaming++;
		nflushed += lsn_cmp(sender->flushed, wait->mark) >= 0;
		nreplayed += lsn_cmp(sender->replayed, wait->mark) >= 0;
	}
	if (wait->nstreaming < group->k)
		return WAIT_TOO_FEW;
	if (nflushed < group->k)
		return WAIT_FLUSH;
	if (seen->sync_settings.awaits_replay && nreplayed < group->k)
		return WAIT_REPLAY;
	return WAIT_NONE;
}

/* Returns why a commit whose WAL ends at wait->mark would still wait, or
 * WAIT_NONE. */
static enum wait_cause
find_wait_cause(
    struct commit_wait *wait, const struct db_worker_observation *seen)
{
	const struct sync_settings *settings = &seen->sync_settings;
	enum wait_cause cause = WAIT_NONE;
	struct sync_rule rule;

	if (settings->bypasses != 0)
		return WAIT_NONE;
	if (strcmp(settings->names, SYNC_SETTINGS_NAMES_CLOSED) == 0)
		return WAIT_NOT_ALLOWED;
	if (!sync_names_parse(settings->names, &rule, NULL))
		rule = (struct sync_rule){ .ngroups = 1, .groups[0].k = 1 };
	for (unsigned g = 0; g < rule.ngroups && cause == WAIT_NONE; g++)
		cause = judge_group(wait, seen, &rule.groups[g]);
	return cause;
}

void
decide_commit_wait(struct commit_wait *wait,
    const struct db_worker_observation *seen, struct moment asked_at,
    struct moment answered_at)
{
	enum wait_cause cause = WAIT_NONE;

	if (moment_is_set(wait->since) && !wait->is_confirmed)
		cause = find_wait_cause(wait, seen);
	if (cause == WAIT_NONE) {
		*wait = (struct commit_wait){ .mark = seen->state.lsn,
			.since = answered_at };
		wait->is_confirmed = find_wait_cause(wait, seen) == WAIT_NONE;
		return;
	}
	wait->waited_ms = moment_left_ms(asked_at, wait->since);
	if (cause == WAIT_FLUSH)
		wait->unflushed_ms = wait->waited_ms;
	if (wait->cause != WAIT_NONE ||
	    wait->waited_ms >=
		(cause == WAIT_REPLAY ? COMMIT_WAIT_REPLAY_MS : COMMIT_WAIT_MS))
		wait->cause = cause;
}

/*
 * If the end of the WAL has not moved between two measurements, the server is
 * idle, and the measurement does not count as a fast commit.
 */
void
decide_commit_pace(struct commit_pace *pace, const struct commit_wait *before,
    const struct commit_wait *after, struct moment at)
{
	bool has_ended = before->since.ms != after->since.ms;

	if (has_ended && before->unflushed_ms >= COMMIT_SLOW_MS)
		*pace = (struct commit_pace){
			.slow_ms = (uint32_t)before->unflushed_ms, .slow_at = at
		};
	else if (has_ended && lsn_cmp(before->mark, after->mark) != 0)
		pace->nfast++;
	if (pace->nfast >= COMMIT_FAST_COUNT ||
	    !moment_is_recent(pace->slow_at, COMMIT_CALM_MS, at))
		*pace = (struct commit_pace){ 0 };
}
