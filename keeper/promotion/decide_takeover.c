/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/decide_takeover.h"

#include "keeper/promotion/decide_promotion.h"

/* A promote action may begin this long before the expected end of replay. Its
 * timeout allows for several times as much. */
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

/* Extends the wait to the first end of a replay after which the condition
 * holds. It stays as it is if no replay helps. */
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

struct takeover
decide_takeover(const struct promotion_facts *world)
{
	struct replay_wait own = { .node = world->node };
	struct takeover takeover;

	for (unsigned i = 0; i < world->ncandidates; i++)
		if (world->candidates[i].data.node == world->node)
			own.ms = world->candidates[i].replay_ms;
	takeover.grant = extend_until(world, own, has_grant_after);
	takeover.commits =
	    extend_until(world, takeover.grant, has_standbys_after);
	return takeover;
}

/* A replay that does not advance is no reason, because it may take a promotion
 * to resume it or to end its readers. The promote action of a restarted primary
 * also waits for its standbys. */
uint32_t
decide_takeover_postponed_by(const struct promotion_facts *world)
{
	struct promotion_facts advancing = *world;
	bool is_restart =
	    world->record != NULL && world->record->primary.node == world->node;
	struct takeover takeover;
	struct replay_wait wait;

	for (unsigned i = 0; i < world->ncandidates; i++)
		if (!world->candidates[i].replay_advances)
			advancing.candidates[i].replay_ms = 0;
	takeover = decide_takeover(&advancing);
	wait = is_restart ? takeover.commits : takeover.grant;
	return wait.ms > LEAD_MS ? wait.node : 0;
}
