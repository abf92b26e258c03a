/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/promotion/decide_takeover.h"

#include "keeper/core/promotion/decide_promotion.h"
#include "keeper/services/group/wal_progress.h"
#include "lib/why.h"

/*
 * A promote action may begin at most this long before the expected end of the
 * replay that it waits for. The action's timeout is several times as long.
 */
#define LEAD_MS 5000

static bool
has_grant_after(const struct promotion_facts *world, int64_t ms)
{
	struct promotion_facts then = *world;

	for (unsigned i = 0; i < then.ncandidates; i++)
		then.candidates[i].refusing =
		    then.candidates[i].replay_ms <= ms;
	return decide_promotion(&then).veto == PROMOTION_SAFE;
}

static bool
has_standbys_after(const struct promotion_facts *world, int64_t ms)
{
	unsigned n = 0;

	for (unsigned i = 0; i < world->ncandidates; i++) {
		const struct candidate *other = &world->candidates[i];

		n += other->data.node != world->node &&
		     other->may_acknowledge && other->replay_ms <= ms;
	}
	return n >= world->sync_least;
}

/*
 * Returns the shortest wait after which holds() is true; the end of each
 * standby's replay is tried. Returns `wait` unchanged if holds() is true by
 * then, or if it never becomes true.
 */
static struct replay_wait
extend_until(const struct promotion_facts *world, struct replay_wait wait,
    bool (*holds)(const struct promotion_facts *world, int64_t ms))
{
	struct replay_wait first = { 0, INT64_MAX };

	for (unsigned i = 0; i < world->ncandidates; i++) {
		const struct candidate *one = &world->candidates[i];

		if (one->replay_ms > wait.ms && one->replay_ms < first.ms &&
		    holds(world, one->replay_ms))
			first = (struct replay_wait){ one->data.node,
				one->replay_ms };
	}
	return first.node == 0 || holds(world, wait.ms) ? wait : first;
}

static bool
is_recorded_primary(const struct promotion_facts *world, uint32_t node)
{
	return world->record != NULL && world->record->primary.node == node;
}

/*
 * True if `standby` could be promoted instead of the candidate `own`, assuming
 * that no node had later WAL than `standby`.
 */
static bool
could_replace(const struct promotion_facts *world,
    const struct candidate *standby, const struct candidate *own)
{
	struct promotion_facts theirs = *world;

	theirs.node = standby->data.node;
	for (unsigned i = 0; i < theirs.ncandidates; i++)
		theirs.candidates[i].position = standby->position;
	return own->may_acknowledge && !standby->is_last &&
	       !decide_defect_is_worse(standby->defect, own->defect) &&
	       decide_promotion(&theirs).veto == PROMOTION_SAFE;
}

struct takeover
decide_takeover(const struct promotion_facts *world)
{
	const struct candidate *own =
	    decide_promotion_candidate(world, world->node);
	struct takeover takeover = { 0 };

	if (own == NULL)
		return takeover;
	takeover.grant = extend_until(world,
	    (struct replay_wait){ world->node, own->replay_ms },
	    has_grant_after);
	takeover.commits =
	    extend_until(world, takeover.grant, has_standbys_after);
	takeover.may_rebuild =
	    takeover.commits.node != takeover.grant.node &&
	    !could_replace(world,
		decide_promotion_candidate(world, takeover.commits.node), own);
	return takeover;
}

/*
 * A replay that does not advance is ignored, because only the promotion itself
 * may resume it or end the queries that block it. If world->node is the
 * recorded primary, its promote action lasts until commits return, so the
 * replay of its standbys counts too.
 */
uint32_t
decide_takeover_postponed_by(const struct promotion_facts *world)
{
	struct promotion_facts advancing = *world;
	bool is_restart = is_recorded_primary(world, world->node);
	struct takeover takeover;
	struct replay_wait wait;

	for (unsigned i = 0; i < world->ncandidates; i++)
		if (!world->candidates[i].replay_advances)
			advancing.candidates[i].replay_ms = 0;
	takeover = decide_takeover(&advancing);
	wait = is_restart ? takeover.commits : takeover.grant;
	return wait.ms > LEAD_MS ? wait.node : 0;
}

/*
 * True if the candidate should leave the promotion to this standby for now: the
 * standby's replay is late but has a known end, or the primary was lost only
 * seconds ago. Both conditions expire, so the candidate does not wait for ever
 * if Pacemaker never promotes that standby.
 */
static bool
is_worth_waiting_for(
    const struct promotion_facts *world, const struct candidate *standby)
{
	return standby->replay_ms == 0
		   ? world->is_loss_recent
		   : standby->replay_ms != REPLAY_UNKNOWN_MS;
}

/*
 * The recorded primary never leaves the promotion to a standby. It has all WAL
 * that any standby has, even if it reports a lower position during its crash
 * recovery.
 */
uint32_t
decide_takeover_yields_to(const struct promotion_facts *world)
{
	const struct candidate *own =
	    decide_promotion_candidate(world, world->node);
	unsigned nfollowers = 0;
	uint32_t node = 0;

	if (own == NULL || world->is_wanted ||
	    is_recorded_primary(world, world->node))
		return 0;
	for (unsigned i = 0; i < world->ncandidates; i++) {
		const struct candidate *other = &world->candidates[i];

		if (other == own || !other->may_acknowledge ||
		    is_recorded_primary(world, other->data.node))
			continue;
		if (decide_promotion_compare(
			&other->position, &own->position) <= 0)
			nfollowers++;
		else if (is_worth_waiting_for(world, other) &&
			 could_replace(world, other, own))
			node = other->data.node;
	}
	return nfollowers < world->sync_least ? node : 0;
}

bool
decide_takeover_why_yield(const struct promotion_facts *world,
    const char *(*name)(uint32_t node), struct why *ret_why)
{
	uint32_t node = decide_takeover_yields_to(world);

	if (node != 0)
		why_set(ret_why,
		    "%s has later WAL, and commits would wait for its rebuild",
		    name(node));
	return node != 0;
}
