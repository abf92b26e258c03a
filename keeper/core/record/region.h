/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region.h - this cluster's part in a pair of regions, as the record has it.
 *
 * Two regions are two clusters. The one that "leads" has the primary. The other
 * "follows": one of its nodes, the "leader", streams from that primary, and its
 * other nodes are cascaded standbys of the leader.
 *
 * The right to write passes between the regions in turns. A turn is a range of
 * terms, so openGauss itself rejects the primary of an earlier turn. One region
 * leads only in even turns and the other only in odd ones, except in turn 0, in
 * which every cluster begins. A planned "switch" ends with an "offer" of the
 * next turn to the other region. A "takeover" begins a turn without an offer.
 *
 * A cluster that leads has an ordinary record. Otherwise the other region is
 * the recorded primary and owns the only rule, which is empty. So the record
 * keeps its format, and even a keeper that knows nothing of regions promotes no
 * node without force.
 */
#ifndef KEEPER_CORE_RECORD_REGION_H
#define KEEPER_CORE_RECORD_REGION_H

#include "gauss/lsn.h"
#include "keeper/core/record/record.h"

#define REGION_TERMS 100000 /* number of terms in one turn */
/* openGauss stores a term in 31 bits. */
#define REGION_TURN_MAX (INT32_MAX / REGION_TERMS - 1)
/*
 * The node id that stands for the other region in record.primary. In the owner
 * of the record's rule, the other region has the id REGION_NODE plus this
 * region's enum region_stance.
 */
#define REGION_NODE (UINT32_MAX - 3)

enum region_stance {
	REGION_LEADS,
	REGION_FOLLOWS,
	/*
	 * The other region took over while this region was leading. No node is
	 * rebuilt until `gaussha region follow`.
	 */
	REGION_HELD,
	/*
	 * After `gaussha region follow`: this region follows again, and each
	 * node keeps a copy of its data before it is rebuilt.
	 */
	REGION_RETURNS,
};

struct region {
	enum region_stance stance;
	/*
	 * The number of the turn, a period in which one region has the primary.
	 * If this region does not lead, it is the turn in which the other
	 * region may lead.
	 */
	uint64_t turn;
	uint32_t leader; /* node that streams from the other region; or 0 */
	/*
	 * In a planned switch, this region's offer to the other: the other
	 * region may begin the turn once it has the WAL up to this term and
	 * LSN. An LSN of 0 means no offer.
	 */
	uint64_t offer_term;
	struct lsn offer_lsn;
};

struct region region_of(const struct record *record);

/*
 * Stores region in the record, in place of its primary and rules. The stance
 * must not be REGION_LEADS.
 */
void region_follow(struct record *record, const struct region *region);

/*
 * Begins a turn in which this cluster leads. heir is the node to be promoted.
 * If the cluster has followed so far, the record gets a rule which states that
 * only heir has the other region's commits. That rule stays until heir's
 * standbys have them too.
 */
void region_lead(
    struct record *record, uint64_t turn, const struct member *heir);

const char *region_stance_text(enum region_stance stance);

#endif
