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
#ifndef QUORUMD_VOTE_H
#define QUORUMD_VOTE_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/ring.h"
#include "lib/moment.h"

/*
 * The simulator in tests/simulators/votesim overrides this with a smaller
 * number.
 */
#ifndef VOTE_NODES_MAX
#define VOTE_NODES_MAX 16
#endif

/*
 * The rank decides which half continues if both are alive: the half with the
 * later record, then the one with the primary, then the one with the lower id.
 */
struct vote_rank {
	/*
	 * The version of the keepers' replicated record: the number of the view
	 * in which it was written, and its sequence number.
	 */
	uint64_t view, seq;
	bool has_primary;
	uint32_t node; /* 0: unknown, lower than all others */
};

/* The state of this node's keeper (protocol/qdevice.h), with nodes as sets.
 */
struct vote_keeper_state {
	bool is_known; /* the keeper answered, about the present ring */
	/*
	 * The number of the last view (agreed membership of the keepers) that
	 * the keeper has stored; 0: none.
	 */
	uint64_t view;
	uint32_t members;
	/*
	 * The number of the view's members, including those no longer in
	 * corosync.conf.
	 */
	unsigned nmembers;
	/* All members are known to have installed the view. */
	bool is_complete;
	/* The keeper is working in that view, with corosync's present ring. */
	bool is_active;
	/*
	 * For each missing member, take the time at which it last acknowledged
	 * this node's lease while the view was active; `heard` is the earliest
	 * of these times. `sent` is the latest time at which this node can have
	 * acknowledged a lease of any missing node.
	 */
	struct moment heard, sent;
	int64_t lease_ms;
	/*
	 * All missing nodes were fenced after this node last acknowledged their
	 * leases.
	 */
	bool are_fenced;
	/* A fence device has stopped them after their last messages. */
	bool are_switched_off;
	bool has_switch; /* the cluster has a power switch */
	/*
	 * The record entitles this half to act on silence
	 * (keeper/core/record/decide_entitled.h).
	 */
	bool is_entitled;
	struct vote_rank rank;
};

/* The report of one member of the partition to the others. */
struct vote_report {
	/* The member has recently sent a report about the present ring. */
	bool is_there;
	bool has_keeper;
	uint64_t view;
	uint32_t members;
	unsigned nmembers;
	bool is_complete;
	bool is_continuous;
	bool is_entitled;
	bool has_gateway;
	uint32_t hears; /* missing nodes that the member considers alive */
	/*
	 * The missing nodes that have told the member that they give up the
	 * vote.
	 */
	uint32_t yielded;
	/*
	 * The member has had evidence that the missing nodes do not act,
	 * without interruption, until their leases ended.
	 */
	bool is_due;
	struct vote_rank rank;
};

/*
 * An administrator's confirmation that these missing nodes are off, and were
 * off before they can have acted alone. It counts only until corosync's ring,
 * the keepers' view (agreed membership) or the counter vote_state.turn changes.
 */
struct vote_off {
	uint32_t nodes;
	struct ring ring;
	uint64_t view; /* the last installed view */
	uint32_t turn; /* vote_state.turn at the confirmation */
};

/* What the gateway's answers prove about silent nodes. */
enum vote_gateway {
	VOTE_GATEWAY_ANY, /* nothing: it may answer on both sides of a split */
	/* It is declared to be one device, and the measurements agree. */
	VOTE_GATEWAY_SINGLE,
	/*
	 * The other half may rely on that declaration, but here the gateway has
	 * paused or changed its hardware address, as one that splits does.
	 */
	VOTE_GATEWAY_SUSPECT,
};

struct vote_facts {
	struct moment now;
	bool has_corosync;
	const char *error; /* an error in the configuration; NULL: none */
	unsigned nnodes;
	unsigned self;
	uint32_t ring; /* the set of nodes in this partition */
	struct ring ring_id;
	struct moment ring_since; /* when this node learned of the ring */
	int64_t decision_ms;      /* how long corosync may wait for the vote */
	struct vote_keeper_state keeper;
	bool has_gateway;
	enum vote_gateway gateway;
	/*
	 * How much longer silence must last, so that the other half has time to
	 * use a power switch.
	 */
	int64_t switch_ms;
	uint32_t hears;
	/*
	 * The missing nodes that have announced, since they left the ring, that
	 * they give up the vote for the keepers' last view (agreed membership)
	 * or a later one.
	 */
	uint32_t yielded;
	struct vote_off off;
	/*
	 * For each missing node, the rank that decides which half of the nodes
	 * continues, from its messages.
	 */
	struct vote_rank ranks[VOTE_NODES_MAX];
	struct vote_report reports[VOTE_NODES_MAX]; /* of the other members */
};

/*
 * The values up to VOTE_LATCHED say why the device votes for the partition; the
 * others say why it does not.
 */
enum vote_reason {
	VOTE_MOST_NODES,
	VOTE_MOST_OF_VIEW,
	VOTE_SILENCE,
	VOTE_YIELDED,
	VOTE_CONFIRMED_OFF,
	VOTE_SWITCHED_OFF,
	/* No evidence: the vote only lets Pacemaker use a power switch. */
	VOTE_AWAITS_SWITCH,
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
	VOTE_GATEWAY_PAUSED,
	VOTE_NOT_ENTITLED,
	VOTE_LIFE_SEEN,
};

#endif
