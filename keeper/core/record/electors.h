/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * electors.h - electors: the nodes of which a view needs a majority.
 *
 * Initially these are all nodes in corosync.conf, with their votes. When nodes
 * have been lost for a while, the record names the remaining ones, so that the
 * cluster survives a further failure. The set changes by one node at a time, in
 * an active view. So any old majority and any new majority have a node in
 * common, and that node knows about the change
 * (tests/simulators/electorsim/README.md).
 *
 * A node may miss several changes, because a group of keepers uses the electors
 * of the newest record that any member has (decide_view_electors()). A change
 * begins only after a majority has stored the previous one, so every majority
 * of an outdated set includes a node that knows a newer set.
 */
#ifndef KEEPER_CORE_RECORD_ELECTORS_H
#define KEEPER_CORE_RECORD_ELECTORS_H

#include "cpg/partition.h"

struct electors {
	unsigned n; /* 0: all nodes in corosync.conf, with their votes */
	/*
	 * True if all nodes are electors again and a quorum device is
	 * configured. The votes of corosync.conf then apply, as with n == 0.
	 */
	bool is_whole;
	uint32_t nodes[PARTITION_NODES_MAX]; /* ascending */
};

bool electors_have(const struct electors *electors, uint32_t node);
bool electors_equal(const struct electors *a, const struct electors *b);

/*
 * Returns how many of the nodes in `electors` are still listed in
 * corosync.conf.
 */
unsigned electors_listed(
    const struct electors *electors, const struct partition_verdict *verdict);

/*
 * True if the votes of corosync.conf apply, instead of one vote for each listed
 * elector.
 */
bool electors_are_open(const struct electors *electors);

/*
 * Rewrites verdict so that each elector has one vote, and the other nodes have
 * none. Electors that were removed from corosync.conf do not count. Returns
 * false without a change if no elector is left, or if the votes of
 * corosync.conf apply.
 */
bool electors_weigh(
    const struct electors *electors, struct partition_verdict *verdict);

#endif
