/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * electors_update.h - updates the electors in the record when nodes are lost
 * for long or return.
 */
#ifndef KEEPER_CORE_RECORD_ELECTORS_UPDATE_H
#define KEEPER_CORE_RECORD_ELECTORS_UPDATE_H

#include "cpg/partition.h"
#include "keeper/core/record/electors.h"
#include "lib/moment.h"

struct database;

/*
 * The input of decide_electors(), which chooses the electors: the nodes of
 * which a view needs a majority.
 *
 * Nodes that are lost for a long time are removed, one at a time, so that
 * further nodes may fail until two are left.
 *
 * A set of nodes is a bit mask: bit i is the i-th node listed in corosync.conf.
 */

struct electors_facts {
	uint32_t listed;
	uint32_t electors;
	/*
	 * The online nodes whose copy of the record counts toward a majority:
	 * see stored_state.counts.
	 */
	uint32_t here;
	uint32_t stays; /* online for at least BACK_MS */
	uint32_t lost;  /* offline for at least LOST_MS */
};

/*
 * Returns the next set of electors, with at most one node added or removed.
 *
 * The number of electors should be odd, because four tolerate no more failures
 * than three. To make it odd, a lost node remains an elector, or else an online
 * node is left out.
 */
uint32_t decide_electors(const struct electors_facts *facts);

/*
 * True if the record must list the present electors explicitly, although the
 * set does not change.
 *
 * With such a list, a node that is added to corosync.conf becomes an elector
 * only after it has been online for a while. Without the list, the only node of
 * a cluster would lose its majority until the added node has joined.
 */
bool decide_electors_must_name(
    const struct electors *electors, const struct partition_verdict *verdict);

/*
 * Returns the value for corosync's expected_votes with which a majority of the
 * electors has quorum, or 0 if no change is needed. Call it only in a partition
 * that has such a majority.
 */
unsigned decide_electors_expected(
    const struct electors *electors, const struct partition_verdict *verdict);

/* For each configured node, whether it is in the view and since when. */
struct attendance {
	unsigned n;
	struct {
		uint32_t node;
		bool is_here;
		struct moment since;
	} nodes[PARTITION_NODES_MAX];
};

/*
 * Updates the electors if needed; only the member with the lowest node id does
 * so. may_change is false while another operation needs the record.
 */
void electors_tick(
    struct database *database, bool may_change, struct moment now);

#endif
