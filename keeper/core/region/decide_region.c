/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/region/decide_region.h"

#include <stddef.h>

#define NO_ANSWER "the other region does not answer"
/*
 * The lowest number of a turn (a region's period with the primary) that a
 * forced takeover can begin.
 */
#define FIRST_TAKEOVER 3
#define NO_TURN        "all terms are used up"

static bool
has_offer(const struct region *region)
{
	return region->offer_lsn.bytes != 0;
}

static uint64_t
turn_after(uint64_t turn, unsigned side)
{
	return (turn + 1) % 2 == side ? turn + 1 : turn + 2;
}

bool
decide_region_is_far_ahead(const struct region_facts *facts)
{
	return facts->is_reporting &&
	       facts->other.turn > facts->own.turn + REGION_TURNS_AHEAD;
}

static bool
is_believed(const struct region_facts *facts)
{
	return facts->is_reporting && !decide_region_is_far_ahead(facts);
}

bool
decide_region_other_serves(const struct region_facts *facts)
{
	return facts->is_reporting && facts->other.stance == REGION_LEADS &&
	       facts->has_head;
}

bool
decide_region_is_contested(const struct region_facts *facts)
{
	return is_believed(facts) && facts->own.stance == REGION_LEADS &&
	       facts->other.stance == REGION_LEADS &&
	       facts->other.turn != facts->own.turn;
}

static bool
other_waits(const struct region_facts *facts)
{
	return facts->other_is_unconfirmed && !facts->has_head;
}

enum region_gate
decide_region_gate(const struct region_facts *facts)
{
	if (facts->own.stance == REGION_LEADS)
		return facts->is_confirmed ? REGION_GATE_OPEN
					   : REGION_GATE_UNCONFIRMED;
	if (facts->own.stance == REGION_FOLLOWS && is_believed(facts) &&
	    has_offer(&facts->other) && facts->other.turn > facts->own.turn)
		return REGION_GATE_OFFERED;
	return REGION_GATE_CLOSED;
}

bool
decide_region_confirms(const struct region_facts *facts)
{
	return facts->own.stance == REGION_LEADS && facts->is_reporting &&
	       facts->is_since_return && !facts->other_is_taking_over &&
	       facts->other.turn <= facts->own.turn &&
	       !decide_region_is_contested(facts);
}

bool
decide_region_doubts(const struct region_facts *facts)
{
	return decide_region_is_contested(facts) && facts->is_stalled &&
	       (facts->has_head || facts->other.turn > facts->own.turn);
}

bool
decide_region_renews(const struct region_facts *facts)
{
	return decide_region_is_contested(facts) && facts->has_primary &&
	       other_waits(facts) && facts->other.turn > facts->own.turn &&
	       decide_region_forced_turn(facts, 0) <= REGION_TURN_MAX;
}

/*
 * True if this region keeps leading although the other one leads too. That
 * requires that the other region has no primary, and that either this region
 * has a primary or the other region still waits to learn whether it leads.
 */
static bool
holds_out(const struct region_facts *facts)
{
	return decide_region_is_contested(facts) && !facts->has_head &&
	       (facts->has_primary || other_waits(facts));
}

struct region
decide_region_next(const struct region_facts *facts)
{
	const struct region *own = &facts->own, *other = &facts->other;
	struct region next = { own->stance, other->turn, own->leader, 0,
		{ 0 } };

	if (!is_believed(facts) || other->turn < own->turn || holds_out(facts))
		return *own;
	if (own->stance != REGION_LEADS && other->stance != REGION_LEADS)
		return *own;
	/*
	 * If the other region's turn is later than the turn in which this
	 * region led, or which it offered, the other region has taken over by
	 * force, and may lack this region's last commits.
	 */
	if (other->turn > own->turn &&
	    (own->stance == REGION_LEADS || has_offer(own)))
		next.stance = REGION_HELD;
	return next;
}

static const char *
handover_veto(const struct region_facts *facts)
{
	if (facts->own.stance != REGION_LEADS)
		return "this region does not lead: gaussha region switch in the other one moves the primary here";
	if (!facts->is_reporting)
		return NO_ANSWER;
	if (facts->other.stance == REGION_RETURNS)
		return "not all nodes of the other region stream yet";
	if (facts->other.stance != REGION_FOLLOWS)
		return "the other region does not follow: run gaussha region follow there";
	if (facts->other_is_paused)
		return "the other region is paused or in maintenance, and would not promote a node";
	if (facts->other.turn != facts->own.turn || has_offer(&facts->other))
		return "the other region has not heard this one yet";
	return facts->own.turn + 2 > REGION_TURN_MAX ? NO_TURN : NULL;
}

const char *
decide_region_switch(const struct region_facts *facts)
{
	const char *veto = handover_veto(facts);

	if (veto != NULL)
		return veto;
	if (!facts->has_primary)
		return "this region has no primary";
	if (!facts->has_head)
		return "the other region's leader does not stream";
	return facts->other_lacks_standby
		   ? "only the other region's leader streams: it would have no standby for its commits"
		   : NULL;
}

bool
decide_region_has(const struct position *own, const struct position *wanted)
{
	return own->term >= wanted->term &&
	       own->term / REGION_TERMS == wanted->term / REGION_TERMS &&
	       lsn_cmp(own->lsn, wanted->lsn) >= 0;
}

/*
 * An offer cannot be withdrawn, so it is made only if the other region already
 * has all WAL. The other region could not fetch more later, because this region
 * then has no primary.
 */
struct region
decide_region_offer(
    const struct region_facts *facts, const struct position *end)
{
	if (handover_veto(facts) != NULL || end->lsn.bytes == 0 ||
	    !decide_region_has(&facts->head, end))
		return (struct region){ REGION_LEADS };
	return (struct region){ .stance = REGION_FOLLOWS,
		.turn = turn_after(facts->own.turn, 1 - facts->side),
		.offer_term = end->term,
		.offer_lsn = end->lsn };
}

/*
 * Skips the turn that the other region may have offered to this one. So the
 * other region can tell a takeover from the completion of its planned switch.
 */
uint64_t
decide_region_forced_turn(const struct region_facts *facts, uint64_t term)
{
	uint64_t turn = facts->own.turn;

	if (is_believed(facts) && facts->other.turn > turn)
		turn = facts->other.turn;
	if (term / REGION_TERMS > turn)
		turn = term / REGION_TERMS;
	return turn_after(turn + 2, facts->side);
}

const char *
decide_region_takeover(const struct region_facts *facts)
{
	if (facts->own.stance == REGION_LEADS && facts->is_confirmed)
		return "this region leads already: gaussha status shows its primary";
	if (decide_region_other_serves(facts) &&
	    (facts->own.stance == REGION_HELD ||
		decide_region_is_contested(facts)))
		return "the other region has taken over and has a primary: run gaussha region follow here";
	if (decide_region_other_serves(facts))
		return "the other region answers and has a primary: run gaussha region switch there";
	return decide_region_forced_turn(facts, 0) > REGION_TURN_MAX ? NO_TURN
								     : NULL;
}

const char *
decide_region_follow(const struct region_facts *facts)
{
	if (!facts->is_reporting)
		return NO_ANSWER;
	if (facts->own.stance == REGION_LEADS &&
	    facts->other.stance != REGION_LEADS)
		return "only this region leads: run the command in the other one";
	if (!decide_region_other_serves(facts))
		return "the other region has no primary";
	if (facts->other.turn < facts->own.turn &&
	    decide_region_gate(facts) == REGION_GATE_UNCONFIRMED)
		return "the other region needs a later turn first, which it begins when it hears this one and is not paused: see gaussha status there";
	if (facts->other.turn < facts->own.turn)
		return "this region has led after the other one, which must follow";
	/*
	 * A new cluster must be able to follow one that has been through many
	 * turns. So a turn that is far ahead is refused only if it is beyond
	 * half of REGION_TURN_MAX.
	 */
	if (decide_region_is_far_ahead(facts) &&
	    facts->other.turn > REGION_TURN_MAX / 2)
		return "the other region's turn is too far ahead: see gaussha check";
	return NULL;
}

uint64_t
decide_region_offered_turn(const struct region_facts *facts)
{
	if (has_offer(&facts->own))
		return facts->own.turn;
	return is_believed(facts) && has_offer(&facts->other)
		   ? facts->other.turn
		   : 0;
}

/*
 * Consecutive turn numbers alone do not prove a planned switch, because two
 * regions that take over without contact may choose them too. So the present
 * turn must have been offered: a takeover never begins an offered turn.
 */
bool
decide_region_has_inherited(
    uint64_t term, uint64_t present_turn, uint64_t offered_turn)
{
	uint64_t turn = term / REGION_TERMS;

	if (turn >= present_turn)
		return turn == present_turn;
	return present_turn < FIRST_TAKEOVER ||
	       (offered_turn == present_turn && turn + 1 == present_turn);
}

/*
 * A switch raises the turn by one, so a region that follows may have led in the
 * previous turn. Nothing is known about earlier turns.
 */
bool
decide_region_has_led(const struct region *own, uint64_t term)
{
	uint64_t turn = term / REGION_TERMS;

	return turn + (own->stance != REGION_LEADS) >= own->turn;
}

static bool
is_later(const struct region_node *a, const struct region_node *b)
{
	if (a->position.term != b->position.term)
		return a->position.term > b->position.term;
	return lsn_cmp(a->position.lsn, b->position.lsn) > 0;
}

static bool
is_usable(const struct region_node *node, const struct region_node nodes[],
    unsigned n)
{
	if (!node->must_be_built)
		return true;
	for (unsigned i = 0; i < n; i++)
		if (!nodes[i].must_be_built && is_later(&nodes[i], node))
			return false;
	return node->may_be_ahead;
}

/*
 * The WAL of an offer counts more than is_last, because the other nodes can get
 * it only from the leader. One of them then becomes the leader.
 */
static bool
is_better(const struct region_node *a, const struct region_node *b,
    const struct region_node nodes[], unsigned n)
{
	if (is_usable(a, nodes, n) != is_usable(b, nodes, n))
		return is_usable(a, nodes, n);
	if (a->has_offered_wal != b->has_offered_wal)
		return a->has_offered_wal;
	if (a->is_last != b->is_last)
		return b->is_last;
	return is_later(a, b);
}

uint32_t
decide_region_leader(
    const struct region_node nodes[], unsigned n, uint32_t present)
{
	unsigned best = 0;

	for (unsigned i = 1; i < n; i++)
		if (nodes[i].node == present
			? !is_better(&nodes[best], &nodes[i], nodes, n)
			: is_better(&nodes[i], &nodes[best], nodes, n))
			best = i;
	return n == 0 ? 0 : nodes[best].node;
}
