/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_region.h - which of two regions may write, and which node streams from
 * the other one?
 *
 * The regions run no consensus protocol. Each regularly reads a "notice" with
 * the other's state, and changes only its own record. record/region.h explains
 * turn, offer, switch, takeover and leader. build/keepersim or build/regionsim
 * finds a fault if one of these decisions is left out.
 */
#ifndef KEEPER_CORE_REGION_DECIDE_REGION_H
#define KEEPER_CORE_REGION_DECIDE_REGION_H

#include "keeper/core/promotion/candidate.h"
#include "keeper/core/record/region.h"

struct region_facts {
	unsigned side; /* this region leads in even (0) or odd (1) turns */
	struct region own;
	/*
	 * This region knows that the other region has not taken over. It loses
	 * that knowledge at a boot, or after REGION_AWAY_MS without a majority
	 * or a server.
	 */
	bool is_confirmed;
	bool has_primary;
	/*
	 * This region has had no primary for longer than a failover takes.
	 */
	bool is_stalled;
	/*
	 * The other region has recently published its state in a notice, from
	 * which the fields below are taken.
	 */
	bool is_reporting;
	/*
	 * The other region's notice was posted after this region last regained
	 * its majority or a running server.
	 */
	bool is_since_return;
	struct region other;
	bool other_is_taking_over, other_is_paused;
	/*
	 * The other region does not know whether this one has taken over.
	 */
	bool other_is_unconfirmed;
	/*
	 * The other region has three nodes or more, and only its leader
	 * receives WAL.
	 */
	bool other_lacks_standby;
	/*
	 * The other region has a "head": a primary, or a leader that streams.
	 * head is that server's WAL position.
	 */
	bool has_head;
	struct position head;
};

enum region_gate {
	REGION_GATE_OPEN, /* promotions follow the cluster's own rules */
	/*
	 * No promotion: the other region may have taken over while this one was
	 * away.
	 */
	REGION_GATE_UNCONFIRMED,
	REGION_GATE_CLOSED, /* only a forced takeover may promote */
	/*
	 * The other region has offered the lead. Only a node that has the WAL
	 * up to the offered position is promoted.
	 */
	REGION_GATE_OFFERED,
};

/*
 * The other region's turn number is believed only if it is at most this far
 * ahead of ours. A takeover adds at most four, so a region never misses this
 * many turns while it is absent.
 */
#define REGION_TURNS_AHEAD 100

/*
 * True if the other region reports a turn that is too far ahead to be believed.
 * Only `gaussha region follow` records such a turn.
 */
bool decide_region_is_far_ahead(const struct region_facts *facts);

enum region_gate decide_region_gate(const struct region_facts *facts);

/* True if the other region confirms that this one still leads. */
bool decide_region_confirms(const struct region_facts *facts);

/*
 * True if this region must no longer assume that it leads (is_confirmed): it
 * has had no primary for long, and the other region leads too and may have
 * later commits.
 */
bool decide_region_doubts(const struct region_facts *facts);

/* True if both regions lead, in different turns. If each has taken over without
 * hearing of the other, the higher turn need not be the later takeover. */
bool decide_region_is_contested(const struct region_facts *facts);

/*
 * True if this region's primary needs a new grant in a later turn. That is so
 * if the other region has a higher turn but no primary, and waits to learn
 * whether it still leads. The later turn shows the other region that it was
 * replaced, so that it can follow.
 */
bool decide_region_renews(const struct region_facts *facts);

/* True if the other region answers, leads and has a primary. */
bool decide_region_other_serves(const struct region_facts *facts);

/* Returns this region's next state, given the other region's notice. */
struct region decide_region_next(const struct region_facts *facts);

/*
 * These three return why `gaussha region switch`, `takeover` or `follow` is
 * refused, or NULL if it is allowed.
 */
const char *decide_region_switch(const struct region_facts *facts);
const char *decide_region_takeover(const struct region_facts *facts);
const char *decide_region_follow(const struct region_facts *facts);

/*
 * Returns the new state of this region, in which it offers the next turn to the
 * other region. `end` is a WAL position that covers all acknowledged commits.
 * If no offer is allowed, the returned stance is REGION_LEADS.
 */
struct region decide_region_offer(
    const struct region_facts *facts, const struct position *end);

/*
 * Returns the turn that a takeover begins. term is the highest term of any
 * node's data.
 */
uint64_t decide_region_forced_turn(
    const struct region_facts *facts, uint64_t term);

/*
 * True if position `own` has reached position `wanted`, and both terms belong
 * to the same turn. WAL of a later turn does not count, because a later turn
 * voids an offer to hand over the lead.
 */
bool decide_region_has(
    const struct position *own, const struct position *wanted);

/*
 * Returns the number of the turn (a region's period with the primary) that
 * either region offers to the other in a planned switch, or 0.
 */
uint64_t decide_region_offered_turn(const struct region_facts *facts);

/*
 * True if the primary of the present turn is known to have continued the WAL of
 * `term`: the term belongs to that turn, or to the turn that a planned switch
 * has ended. Otherwise a node with WAL of that term may have rows that the
 * primary lacks. offered_turn is the last turn that began with a switch, or 0.
 */
bool decide_region_has_inherited(
    uint64_t term, uint64_t present_turn, uint64_t offered_turn);

/*
 * True if `term` belongs to this region's present turn, or to the previous turn
 * if the region now follows. Otherwise a node may have made its commits of that
 * term while the regions were separated.
 */
bool decide_region_has_led(const struct region *own, uint64_t term);

struct region_node {
	uint32_t node;
	bool must_be_built;
	/*
	 * must_be_built may only mean that the node has more WAL than the
	 * leader to which it connected. A restart ends that state.
	 */
	bool may_be_ahead;
	bool has_offered_wal; /* all WAL of the other region's offer */
	/*
	 * The node is chosen only if no other can be: the resource parameter
	 * "never_promoted" lists it, or its replay is delayed.
	 */
	bool is_last;
	struct position position;
};

/*
 * Chooses the leader, the node that streams from the other region, among n
 * nodes whose servers run. On a tie, the node `present` stays the leader.
 * Returns 0 if n is 0.
 */
uint32_t decide_region_leader(
    const struct region_node nodes[], unsigned n, uint32_t present);

#endif
