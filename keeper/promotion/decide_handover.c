/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/decide_handover.h"

/* Returns true if the standby's WAL has grown. */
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

/* The demoted primary stays online, with WAL that the standbys lack. If a rule
 * of an earlier primary names it, no other node gets a grant. */
static bool
would_get_grant(const struct handover_facts *facts, unsigned i)
{
	struct promotion_facts world = facts->world;

	world.node = world.candidates[i].data.node;
	if (world.ncandidates < PARTITION_NODES_MAX)
		world.candidates[world.ncandidates++] = facts->primary;
	return decide_promotion(&world).objection == PROMOTION_SAFE;
}

/* A standby with more WAL than the successor could not follow it. */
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
		/* A stream counts only if it has worked in this term, so a
		 * fault of all nodes moves the role at most once. */
		bool has_worked =
		    candidate->position.term == facts->primary.position.term;

		nusable += is_usable(standby);
		if (follow_stream(stream, candidate, standby) ||
		    !is_usable(standby))
			continue;
		nprobed += standby->fails_probe;
		ncut_off +=
		    standby->fails_probe || (has_worked && stream->has_retried);
		/* openGauss keeps a stream open while its heartbeats pass. */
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
