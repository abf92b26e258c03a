/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vote.h - everything that the quorum device's vote may depend on.
 *
 * Nodes are bits: bit i is the i-th configured node, ascending by id, the same
 * on every node. A partition is the set of nodes in the present ring. Missing
 * nodes are configured, but not in the ring.
 *
 * A view is a group of keepers that decide together, with a number that grows
 * from one view to the next (keeper/core/record/view.h).
 */
#ifndef QDEVICE_VOTE_H
#define QDEVICE_VOTE_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/ring.h"
#include "lib/moment.h"

/* Only the simulator in tests/simulators/votesim is built with a smaller bound.
 */
#ifndef VOTE_NODES_MAX
#define VOTE_NODES_MAX 16
#endif

/*
 * The rank decides which half continues if both are alive: the half with the
 * later record, then the one with the primary, then the one with the lower id.
 */
struct vote_rank {
	uint64_t view, seq; /* of the keepers' record */
	bool has_primary;
	uint32_t node; /* 0: unknown, lower than all others */
};

/* The state of this node's keeper (keeper/api/qdevice.h), with nodes as sets.
 */
struct vote_keeper_state {
	bool is_known; /* the keeper answered, about the present ring */
	uint64_t view; /* the last installed view; 0: none */
	uint32_t members;
	unsigned nmembers; /* also counts nodes that are no longer configured */
	bool is_complete;  /* all members are known to have installed it */
	bool is_active;    /* the keeper has it active in the present ring */
	/* heard: when the missing members acknowledged this node's lease for
	 * the last time while that view was active; the earliest of these
	 * times. sent: the latest time at which this node can have acknowledged
	 * a lease of any missing node. */
	struct moment heard, sent;
	int64_t lease_ms;
	bool are_fenced; /* all missing nodes were fenced after the time sent */
	struct vote_rank rank;
};

/* The report of one member of the partition to the others. */
struct vote_report {
	bool is_there; /* a recent report about the present ring */
	bool has_keeper;
	uint64_t view;
	uint32_t members;
	unsigned nmembers;
	bool is_complete;
	bool is_continuous;
	bool has_gateway;
	uint32_t hears;   /* missing nodes that it considers alive */
	uint32_t yielded; /* missing nodes known to it to have given up */
	bool is_due;      /* its evidence has lasted for the whole wait */
	struct vote_rank rank;
};

/*
 * An administrator's confirmation that these missing nodes are off, and were
 * off before they can have acted alone. It counts only in the situation in
 * which it was given.
 */
struct vote_off {
	uint32_t nodes;
	struct ring ring;
	uint64_t view; /* the last installed view */
	uint32_t turn; /* the value of vote_state.turn */
};

struct vote_facts {
	struct moment now;
	bool has_corosync;
	const char *error; /* an error in the configuration; NULL: none */
	unsigned nnodes;
	unsigned self;
	uint32_t ring; /* the partition */
	struct ring ring_id;
	struct moment ring_since; /* when this node learned of the ring */
	int64_t decision_ms;      /* how long corosync may wait for the vote */
	struct vote_keeper_state keeper;
	bool has_gateway;
	/* The gateway is required to relay messages, but did not. So a silent
	 * node may still be alive. */
	bool lacks_relay;
	uint32_t hears;
	/* Missing nodes that have announced, while they were missing, that they
	 * gave up this view or a later one. */
	uint32_t yielded;
	struct vote_off off;
	/* Ranks of the missing nodes, from their messages. */
	struct vote_rank ranks[VOTE_NODES_MAX];
	struct vote_report reports[VOTE_NODES_MAX]; /* of the other members */
};

/* Up to VOTE_LATCHED: why the device votes for the partition. The rest: why it
 * does not. */
enum vote_reason {
	VOTE_MOST_NODES,
	VOTE_MOST_OF_VIEW,
	VOTE_SILENCE,
	VOTE_YIELDED,
	VOTE_CONFIRMED_OFF,
	VOTE_LATCHED,
	VOTE_NO_COROSYNC,
	VOTE_NOT_SENSIBLE,
	VOTE_TOO_FEW,
	VOTE_NOT_REPORTED,
	VOTE_NO_KEEPER,
	VOTE_VIEW_UNKNOWN,
	VOTE_OTHERS_HAVE_MORE,
	VOTE_NO_CONTINUITY,
	VOTE_NO_GATEWAY,
	VOTE_NO_RELAY,
	VOTE_LIFE_SEEN,
};

#endif
