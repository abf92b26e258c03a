/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_region.h - which of two regions may write, and which node streams from
 * the other one?
 *
 * The regions have no consensus. Each reads the other's record now and then,
 * and changes only its own. build/keepersim or build/regionsim finds the fault
 * when a rule is left out.
 */
#ifndef KEEPER_CORE_REGION_DECIDE_REGION_H
#define KEEPER_CORE_REGION_DECIDE_REGION_H

#include "keeper/core/promotion/candidate.h"
#include "keeper/core/record/region.h"

struct region_facts {
	unsigned side; /* 0 or 1: it leads in even turns, or in odd ones */
	struct region own;
	/* It has known that it may write ever since it last had a majority. */
	bool is_confirmed;
	bool has_primary;
	bool
	    is_stalled; /* without a primary for longer than a failover takes */
	bool is_reporting;    /* the fields below are recent */
	bool is_since_return; /* they are from after this region's last absence
			       */
	struct region other;
	bool other_is_taking_over, other_is_paused;
	bool other_is_unconfirmed; /* release 0.5.0 does not report it */
	/* It has three nodes or more, and at most its leader streams. */
	bool other_lacks_standby;
	/* The other region has a primary, or a leader that streams. */
	bool has_head;
	struct position head;
};

enum region_gate {
	REGION_GATE_OPEN,        /* promotions follow the cluster's own rules */
	REGION_GATE_UNCONFIRMED, /* it may have been replaced while it was away
				  */
	REGION_GATE_CLOSED,      /* only a takeover promotes */
	REGION_GATE_OFFERED,     /* to a node that has the offer's WAL */
};

/* A takeover adds up to four turns, so a region does not miss more than these.
 */
#define REGION_TURNS_AHEAD 100

/* True if the other region names a turn that is too far ahead to be believed.
 * Only gaussha region follow records it. */
bool decide_region_is_far_ahead(const struct region_facts *facts);

enum region_gate decide_region_gate(const struct region_facts *facts);

/* True if the other region confirms that this one still leads. */
bool decide_region_confirms(const struct region_facts *facts);

/* True if this region loses its confirmation: it does not serve, and the other
 * one leads too and may have the later commits. */
bool decide_region_doubts(const struct region_facts *facts);

/* True if both regions lead, in different turns. If each has taken over without
 * hearing of the other, the higher turn need not be the later takeover. */
bool decide_region_is_contested(const struct region_facts *facts);

/* True if this region's primary needs a turn above the other region's, which
 * waits with a higher one. That region is then replaced, and can follow. */
bool decide_region_renews(const struct region_facts *facts);

/* True if the other region answers, leads and has a primary. */
bool decide_region_other_serves(const struct region_facts *facts);

/* Returns this region's state after it has heard the other one. */
struct region decide_region_next(const struct region_facts *facts);

/* These return why the administrator's command is refused, or NULL. */
const char *decide_region_switch(const struct region_facts *facts);
const char *decide_region_takeover(const struct region_facts *facts);
const char *decide_region_follow(const struct region_facts *facts);

/* Returns the state that offers the next turn to the other region. end has all
 * acknowledged commits. The stance is REGION_LEADS if that is not allowed. */
struct region decide_region_offer(
    const struct region_facts *facts, const struct position *end);

/* Returns the turn that a takeover begins. term: the highest one in the data.
 */
uint64_t decide_region_forced_turn(
    const struct region_facts *facts, uint64_t term);

/* True if position own has reached position wanted in the same turn. A later
 * turn voids the offer to hand over the lead. */
bool decide_region_has(
    const struct position *own, const struct position *wanted);

/* Returns the turn that a notice or the record offers in a switch, or 0. */
uint64_t decide_region_offered_turn(const struct region_facts *facts);

/* True if the present turn has continued the WAL of this term: it is the same
 * turn, or was handed over. Otherwise a node with such WAL may have rows that
 * the primary lacks. offered_turn: last turn begun by a switch, or 0. */
bool decide_region_has_inherited(
    uint64_t term, uint64_t present_turn, uint64_t offered_turn);

/* Returns false if own commits of this term may be from a separation. */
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
	bool answers; /* its server, so it has data */
	bool must_be_built;
};

struct region_reserve {
	bool is_last; /* no other node is known to have data */
	/* A node without data that is to be the leader in its place, or 0. */
	uint32_t substitute;
};

/* Would the leader's rebuild overwrite the last data of its region? nodes are
 * those that are online. */
struct region_reserve decide_region_reserve(
    const struct region_data nodes[], unsigned n, uint32_t leader);

#endif
