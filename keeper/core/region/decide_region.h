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
	 * This region knows that the other has not replaced it. That is lost
	 * after a boot, or after REGION_AWAY_MS without a majority or a server.
	 */
	bool is_confirmed;
	bool has_primary;
	bool
	    is_stalled; /* without a primary for longer than a failover takes */
	/* A recent notice has supplied the fields below. */
	bool is_reporting;
	bool is_since_return; /* that notice is newer than our last absence */
	struct region other;
	bool other_is_taking_over, other_is_paused;
	bool other_is_unconfirmed; /* release 0.5.0 does not report it */
	/*
	 * The other region has three nodes or more, and none but its leader
	 * streams.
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
	REGION_GATE_OPEN,        /* promotions follow the cluster's own rules */
	REGION_GATE_UNCONFIRMED, /* it may have been replaced while it was away
				  */
	REGION_GATE_CLOSED,      /* only a forced takeover may promote */
	/* Only a node with the offered WAL is promoted. */
	REGION_GATE_OFFERED,
};

/*
 * The largest believable lead of the other region's turn. A takeover adds at
 * most four turns, so an absent region never misses this many.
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
 * True if this region must give up its confirmation: it has long had no
 * primary, and the other region leads too and may have later commits.
 */
bool decide_region_doubts(const struct region_facts *facts);

/* True if both regions lead, in different turns. If each has taken over without
 * hearing of the other, the higher turn need not be the later takeover. */
bool decide_region_is_contested(const struct region_facts *facts);

/*
 * True if this region's primary needs a new grant in a later turn, because the
 * other region has a higher turn but no primary, and waits for confirmation.
 * The other region then sees that it was replaced, and can follow.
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
 * Returns the state that offers the next turn to the other region. end is a WAL
 * position that covers all acknowledged commits. If no offer is allowed, the
 * returned stance is REGION_LEADS.
 */
struct region decide_region_offer(
    const struct region_facts *facts, const struct position *end);

/*
 * Returns the turn that a takeover begins. term is the highest term of any
 * node's data.
 */
uint64_t decide_region_forced_turn(
    const struct region_facts *facts, uint64_t term);

/* True if position own has reached position wanted in the same turn. A later
 * turn voids the offer to hand over the lead. */
bool decide_region_has(
    const struct position *own, const struct position *wanted);

/*
 * Returns the turn that this region or the other one offers in a switch, or 0.
 */
uint64_t decide_region_offered_turn(const struct region_facts *facts);

/*
 * True if the present turn continues the WAL of this term: the term is in that
 * turn, or its turn was handed over by a switch. Otherwise a node with such WAL
 * may have rows that the primary lacks. offered_turn is the last turn that a
 * switch began, or 0.
 */
bool decide_region_has_inherited(
    uint64_t term, uint64_t present_turn, uint64_t offered_turn);

/*
 * True if the term is in this region's present turn, or in the previous one if
 * the region now follows. Otherwise a node's own commits of that term may have
 * been made while the regions were separated.
 */
bool decide_region_has_led(const struct region *own, uint64_t term);

struct region_node {
	uint32_t node;
	bool must_be_built;
	bool is_last; /* never_promoted, or its replay is delayed */
	struct position position;
};

/* Chooses the node that streams from the other region, among nodes whose
 * servers run. On a tie the node with the id present wins. Returns 0 if n is 0.
 */
uint32_t decide_region_leader(
    const struct region_node nodes[], unsigned n, uint32_t present);

struct region_data {
	uint32_t node;
	bool answers; /* its server answers, so it has data */
	bool must_be_built;
};

struct region_reserve {
	bool is_last; /* no other node is known to have data */
	/* A node without data that should become the leader instead, or 0. */
	uint32_t substitute;
};

/*
 * Decides whether the leader's rebuild would overwrite the last data of its
 * region. nodes lists the nodes that are online.
 */
struct region_reserve decide_region_reserve(
    const struct region_data nodes[], unsigned n, uint32_t leader);

#endif
