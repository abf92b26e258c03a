/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_electors.h - chooses the electors, the nodes of which a view needs a
 * majority.
 *
 * Nodes that are lost for a long time are removed, one at a time, so that
 * further nodes may fail until two are left.
 *
 * Pure. A set of nodes is a bit mask: bit i is the i-th node listed in
 * corosync.conf.
 */
#ifndef KEEPER_RECORD_DECIDE_ELECTORS_H
#define KEEPER_RECORD_DECIDE_ELECTORS_H

#include "keeper/record/electors.h"

struct electors_facts {
	uint32_t listed;
	uint32_t electors;
	/* Nodes of this view with a proven record: stored_state.counts. */
	uint32_t here;
	uint32_t stays; /* online for a while */
	uint32_t lost;  /* offline for a while */
};

/*
 * Returns the next set of electors, with at most one node added or removed.
 *
 * The number of electors should be odd, because an even number tolerates no
 * more failures than one less. To make it odd, a lost node is kept, or else an
 * online node is left out.
 */
uint32_t decide_electors(const struct electors_facts *facts);

/*
 * True if the record must name the present electors although they do not
 * change.
 *
 * A node that is new in corosync.conf becomes an elector only after it has been
 * online for a while. Otherwise a node that runs alone would lose its majority
 * until the new node has joined.
 */
bool decide_electors_must_name(
    const struct electors *electors, const struct partition_verdict *verdict);

/*
 * Returns the number of votes that corosync should expect, so that it needs no
 * more than a majority of the electors. 0: no change. Only valid in a partition
 * that has this majority.
 */
unsigned decide_electors_expected(
    const struct electors *electors, const struct partition_verdict *verdict);

#endif
