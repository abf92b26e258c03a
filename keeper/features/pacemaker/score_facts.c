/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/pacemaker/score_facts.h"

#include "keeper/core/lease/node_watchdog.h"
#include "keeper/core/promotion/promotion_facts.h"
#include "keeper/core/promotion/promotion_status.h"
#include "keeper/database.h"
#include "keeper/features/pacemaker/decide_score.h"
#include "keeper/features/region/region_run.h"
#include "lib/array.h"

/* For this long after the loss of a primary, the scores are not changed. That
 * gives each keeper time to observe its standby's last position. */
#define UNSETTLED_MS 200
/* After the loss of a primary, new scores are delayed at most this long for
 * standbys that still replay WAL. */
#define REPLAY_MS 2000
/*
 * A standby loses its promotion score if its keeper has not been part of a
 * majority (an active view) for this long. A view normally forms within
 * milliseconds.
 */
#define VIEW_MISSING_MS 5000
/* For this long after its start, a standby leaves the promotion to a former
 * primary that has kept the rows of its unlogged tables. */
#define SAVED_ROWS_MS 30000

/*
 * Returns true if a standby is still replaying received WAL, and so will soon
 * report a later position. A standby whose replay lags by REPLAY_MS or more is
 * not counted.
 */
static bool
somebody_replays(const struct database *database, struct moment now)
{
	return PEERS_ANY(report, &database->peers, now,
	    report_has_position(report) && !report_is_primary(report) &&
		!report->replayed_all &&
		peers_get(&database->peers, report->node)->replay.delay_ms <
		    REPLAY_MS);
}

/* Returns true if a standby is promoting itself, as after gs_ctl switchover. If
 * Pacemaker promoted another node meanwhile, that standby would have to be
 * rebuilt. */
static bool
somebody_promotes_itself(const struct database *database, struct moment now)
{
	return PEERS_ANY(report, &database->peers, now,
	    report->running && !report->has_grant &&
		(report->db_state == DB_STATE_WAIT_PROMOTING ||
		    report->db_state == DB_STATE_PROMOTING));
}

/*
 * True if this standby is promoting itself, and the old primary has given up
 * its role. It then gets the score of a requested switchover, because Pacemaker
 * may be about to promote another node.
 */
static bool
takes_over_by_hand(const struct database *database, struct moment now)
{
	const struct report *own = &database->own;
	const struct report *old = peers_find(&database->peers,
	    view_last_record(&database->view)->primary.node, now);

	return own->db_state == DB_STATE_PROMOTING && !own->has_grant &&
	       !own->cascaded && old != NULL && !old->died &&
	       (!old->running || (old->answered && !report_is_primary(old)));
}

static bool
is_later(const struct report *a, const struct report *b)
{
	struct position of_a = { a->term, a->lsn }, of_b = { b->term, b->lsn };

	return report_has_position(a) &&
	       decide_promotion_compare(&of_a, &of_b) > 0;
}

/*
 * Returns true if the old primary was stopped on purpose: its node is online
 * and reports no failure. If its keeper has not known the database since its
 * start, the node has rebooted instead.
 */
static bool
was_stopped(const struct database *database, struct moment now)
{
	const struct record *record = view_last_record(&database->view);
	const struct report *old =
	    peers_find(&database->peers, record->primary.node, now);

	return old != NULL && !old->died &&
	       (old->has_database || old->application_name[0] != '\0');
}

/*
 * Returns true if this standby may only seem to have less WAL than another.
 * During a planned stop, the primary sends its last WAL to the standbys one
 * after the other. After a failure, the other standby may just have been
 * observed later.
 */
static bool
seems_behind(const struct database *database, struct moment now)
{
	const struct peers *peers = &database->peers;
	const struct observer *observer = &database->observer;
	const struct report *own = peers_find(peers, database->self, now);
	bool is_given = was_stopped(database, now);

	if (own == NULL || !observer_sees(database))
		return false;
	if (lsn_cmp(own->lsn, observer->seen.state.lsn) != 0)
		/* The standby's latest position is not in its report yet. */
		return true;
	EACH_OF (peer, peers->peer, peers->npeers)
		if (peer->node != database->self &&
		    peers_presence(peer, now) == PEERS_REPORTING &&
		    is_later(&peer->report, own) &&
		    (is_given || moment_between_ms(
				     observer->observed_at, peer->moved) >= 0))
			return true;
	return false;
}

/* Returns true if this node cannot be promoted because a standby that it needs
 * is down. Waiting for later WAL positions would not change that. */
static bool
lacks_refusal(const struct database *database,
    const struct promotion_facts *world, struct moment now)
{
	struct promotion_verdict verdict = decide_promotion(world);
	const struct report *needed =
	    peers_find(&database->peers, verdict.node, now);

	return verdict.veto == PROMOTION_TOO_FEW &&
	       (needed == NULL || !needed->answered) &&
	       !was_stopped(database, now);
}

/*
 * Returns true while the standbys' positions cannot be compared yet after the
 * loss of the primary. For example, the target of a switchover receives all WAL
 * of the stopping primary, but other standbys may have it slightly earlier.
 */
static bool
is_unsettled(const struct database *database,
    const struct promotion_facts *world, struct moment now)
{
	int64_t since_ms = moment_between_ms(database->had_primary_at, now);

	if (peers_have_locked_primary(&database->peers, now))
		return true;
	if (since_ms < UNSETTLED_MS || since_ms >= REPLAY_MS)
		return since_ms < UNSETTLED_MS;
	if (switchover_is_for_us(database, now) ||
	    somebody_promotes_itself(database, now))
		return true;
	return (somebody_replays(database, now) ||
		   seems_behind(database, now)) &&
	       !lacks_refusal(database, world, now);
}

/*
 * True only for a standby that has started since the last primary ended, so
 * that no failover and no switchover waits.
 */
static bool
awaits_saved_rows(const struct database *database, struct moment now)
{
	const uint32_t former = view_last_record(&database->view)->primary.node;
	const struct report *report = peers_find(&database->peers, former, now);
	const struct moment started_at = database->observer.found_at;

	return former != database->self && report != NULL &&
	       report->has_saved_rows && !report->sick && !report->died &&
	       moment_is_recent(started_at, SAVED_ROWS_MS, now) &&
	       moment_between_ms(database->had_primary_at, started_at) > 0;
}

static void
simulate(const struct database *database, struct moment now,
    struct promotion_facts *ret_world)
{
	static struct why unguarded;

	promotion_facts_simulate(database, database->self, now, ret_world);
	(void)node_watchdog_state(database, &unguarded);
	ret_world->unguarded = unguarded.text;
	loss_limit_facts(database, now, &ret_world->loss);
	/* The loss that max_lag_bytes allows affects the scores only while
	 * there is no primary. */
	for (unsigned i = 0;
	     !ret_world->has_primary && i < ret_world->ncandidates; i++) {
		struct candidate *candidate = &ret_world->candidates[i];

		candidate->max_lag_bytes =
		    peers_find(&database->peers, candidate->data.node, now)
			->max_lag_bytes;
	}
}

void
score_facts_gather(const struct database *database, struct moment now,
    struct score_facts *ret_facts)
{
	const struct observer *observer = &database->observer;
	const struct server_state *state = &observer->seen.state;
	const bool is_by_hand = takes_over_by_hand(database, now);

	*ret_facts = (struct score_facts){
		.is_checked = observer->is_found,
		.runs = observer->pid != 0,
		.answers = observer->is_seen && observer->seen.run != 0,
		.has_answered = observer->has_answered,
		.was_primary = observer->was_primary,
		.has_ended_as_primary = observer->holds_back,
		.is_primary = observer_sees_primary(database),
		.has_grant =
		    promotion_status_has_grant(database) &&
		    database->promotion_run.step != PROMOTION_WITHDRAWING,
		.is_standby = state->role == ROLE_STANDBY,
		.needs_build = observer->is_building ||
			       state->db_state == DB_STATE_BUILDING ||
			       db_detail_needs_build(state->detail),
		.stands_down = observer->is_standing_down,
		.is_wanted = is_by_hand || switchover_is_for_us(database, now),
		.is_forced = switchover_forces_us(database, now),
		.is_reviving = database->restart_in_place.is_under_way,
		.others_yield = database->restart_in_place.others_yield,
		.is_revived_elsewhere =
		    restart_in_place_elsewhere(database, now) != 0,
		.awaits_saved_rows = awaits_saved_rows(database, now),
		.is_superseded = database->double_primary.is_superseded,
		.is_usurper = incumbent_is_usurper(database, now),
		.is_barred = region_run_bars(database, now),
		.hands_over = stop_watch_lowers_score(database),
		.is_view_missing = !view_is_active(&database->view) &&
				   moment_between_ms(database->active_at,
				       now) >= VIEW_MISSING_MS,
	};
	simulate(database, now, &ret_facts->world);
	ret_facts->is_unsettled =
	    !ret_facts->world.has_primary && !is_by_hand &&
	    is_unsettled(database, &ret_facts->world, now);
}

bool
score_facts_have_other_candidate(
    const struct database *database, struct moment now)
{
	struct promotion_facts world;

	simulate(database, now, &world);
	EACH_OF (candidate, world.candidates, world.ncandidates) {
		const struct report *report;

		world.node = candidate->data.node;
		report = peers_find(&database->peers, world.node, now);
		if (world.node != database->self && !candidate->needs_build &&
		    !report->sick &&
		    !stop_watch_is_no_better(database, report) &&
		    decide_promotion(&world).veto == PROMOTION_SAFE)
			return true;
	}
	return false;
}
